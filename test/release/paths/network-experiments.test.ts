// The experiments that need no image have one result on every path.

import { IMAGES, describePaths, scenariosIn } from '../../full/examples/paths.js';

describePaths(scenariosIn('examples/experiments').filter((file) => !(file in IMAGES)));
