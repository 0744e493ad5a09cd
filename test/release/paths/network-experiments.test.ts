// The experiments that need no image have the result of one process on another path.

import { IMAGES, describePaths, scenariosIn } from '../../full/examples/paths.js';

describePaths(scenariosIn('examples/experiments').filter((file) => !(file in IMAGES)));
