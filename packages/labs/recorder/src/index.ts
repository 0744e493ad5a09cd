export { recordingHistory } from './history/recording.js';
export { RECORDER } from './record/paths/path-log.js';
export { type PathSample, readPathSamples } from './record/paths/read-paths.js';
export { ClusterRecorder } from './record/recorder.js';
export { replayRecording } from './record/replay.js';
export { recordedUntilMs } from './record/stretch.js';
export { type RegressionTest, SEARCH_SECONDS_MAX } from './regression/regression.js';
