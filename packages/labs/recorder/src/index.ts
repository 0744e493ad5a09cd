export { ClusterRecorder } from './record/recorder.js';
export { replayRecording } from './record/replay.js';
export { recordedUntilMs } from './record/stretch.js';
export { type RegressionTest, SEARCH_SECONDS_MAX } from './regression/regression.js';
