// The entry point of a `LabProcess`.

import { repeatingLab } from '../cause/shared-set-up.js';
import { serveSpawned } from './lab-server.js';
import { recordedLab } from './recorded-lab.js';
import { startedLab } from './started-lab.js';

const LABS = { runs: recordedLab, trials: startedLab, causes: repeatingLab };

serveSpawned(LABS[process.argv[2] as keyof typeof LABS]());
