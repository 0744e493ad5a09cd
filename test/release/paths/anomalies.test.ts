// The anomalies of real servers have the result of one process on another path.

import { IMAGES, describePaths } from '../../full/examples/paths.js';

describePaths(Object.keys(IMAGES).filter((file) => file.startsWith('examples/anomalies/')));
