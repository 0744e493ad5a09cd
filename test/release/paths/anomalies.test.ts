// The anomalies of real servers have one result on every path.

import { IMAGES, describePaths } from '../../full/examples/paths.js';

describePaths(Object.keys(IMAGES).filter((file) => file.startsWith('examples/anomalies/')));
