// The entry point of a `LabProcess`.

import { serveSpawned } from './lab-server.js';
import { recordedLab } from './recorded-lab.js';
import { startedLab } from './started-lab.js';

serveSpawned(process.argv[2] === 'runs' ? recordedLab() : startedLab());
