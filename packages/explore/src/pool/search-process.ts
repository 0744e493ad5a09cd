// A process of a search: takes jobs, one at a time, and reports. It reads and writes synchronously, so that it can be
// copied at any moment of a job.

import { closeSync } from 'node:fs';
import { takeFiles } from '@netreel/share';
import { systemCalls } from '@netreel/native';
import type { Job } from '../job.js';
import { readFrame, writeFrame } from './frames.js';
import { SharedPast } from './shared-past.js';

const JOBS = 0;
const REPORTS = 3;

const system = systemCalls();
system?.endWithParent();
// Files that scenarios share come first, each behind its digest; then an empty one.
for (let digest = readFrame(JOBS)!; digest.length > 0; digest = readFrame(JOBS)!) {
  takeFiles([[digest.toString(), readFrame(JOBS)!]]);
}
const past = new SharedPast(system);
serve();

function serve(): void {
  const job = readFrame(JOBS);
  if (job === undefined) {
    closeSync(REPORTS);
    process.exit(0);
  }
  writeFrame(REPORTS, JSON.stringify(past.run(JSON.parse(job.toString()) as Job)));
  // Node.js frees the handles that the run has closed only when its event loop turns.
  setImmediate(serve);
}
