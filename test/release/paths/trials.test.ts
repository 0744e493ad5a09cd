// The trials of real images have one result on every path.

import { IMAGES, TRIALS, describePaths } from '../../full/examples/paths.js';

describePaths(Object.keys(IMAGES).filter((file) => file.startsWith(TRIALS)));
