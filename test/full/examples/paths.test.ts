// Scenarios that mix many features have one result on every path. `test/release/paths` gives each example one path.

import { MIXED, describePaths, scenariosIn } from './paths.js';

describePaths(scenariosIn(MIXED));
