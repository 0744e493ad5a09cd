// Scenarios that mix many features have one result on every path. `test/release/paths` takes the examples.

import { MIXED, describePaths, scenariosIn } from './paths.js';

describePaths(scenariosIn(MIXED));
