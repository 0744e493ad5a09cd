export { buildName } from './build.js';
export { localRunner } from './local-runner.js';
export { openLink, refusalOf } from './redis/link.js';
export { listWorkers } from './redis/presence.js';
export { placeLab, remoteExecutor, remoteRunner } from './submit/remote.js';
export type { SubmitOptions } from './submit/submission.js';
export type { PlacedLab, Progress, RunResult, RunTask, ScenarioRunner } from './task.js';
export type { WorkerSettings } from './worker/settings.js';
export { QueueWorker } from './worker/worker.js';
