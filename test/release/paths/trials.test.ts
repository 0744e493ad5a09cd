// The trials of real images have the result of one process on another path.

import { IMAGES, TRIALS, describePaths } from '../../full/examples/paths.js';

describePaths(Object.keys(IMAGES).filter((file) => file.startsWith(TRIALS)));
