export type { Reports, RequestContext } from './context.js';
export { tellOfFullDisk } from './full-disk.js';
export { type SecretOptions, mustKeepSecrets, refusalToPassOn } from './remote/leaving.js';
export { poolFor } from './remote/pool.js';
export { fetchRun } from './remote/stored.js';
export { type OnOptions, submitOptions } from './remote/submit.js';
export { type BranchObserver, recordBranch } from './rerun/branch.js';
export { checksText } from './rerun/checks-text.js';
export { explainRun } from './rerun/explain.js';
export { type RerunRequest, type RerunResult, rerunIfOfOtherBuild, runAgain } from './rerun/rerun.js';
export { type BatchResult, type Tally, isFinished, isUndecided, rowOf } from './run/batch-result.js';
export { type BatchObserver, type Entry, labelOf } from './run/batch.js';
export { type FileRuns, openFile } from './run/file-runs.js';
export type { Limit } from './run/limit-search.js';
export { checkRelativeMeasures } from './run/relative-measures.js';
export type { RunReports, RunRequest } from './run/request.js';
export { runBatch } from './run/run-batch.js';
export { type FileResult, runFile } from './run/run-file.js';
export { type SweepResult, runSweep } from './run/run-sweep.js';
export { openRunner } from './run/runner.js';
export { scenarioFiles } from './run/scenario-files.js';
export { type PlottedResult, type RunSteps, outputOf, stepCountOf } from './run/step-results.js';
export {
  type Distribution,
  SAME_SEEDS,
  type Spread,
  type SweepPoint,
  type SweepResults,
  type SweepRow,
  type SweptMeasure,
  assignments,
  decidedReasonOf,
  measurementOf,
  measuresOf,
  passedCountIn,
  pointsOf,
  reasonsOf,
  rowOfOutcome,
  sameInAllSeeds,
  spreadOf,
} from './run/sweep-results.js';
export type { CoverageResult } from './search/coverage.js';
export type { SearchRequest, SearchResult, SearchedFunction } from './search/request.js';
export type { ReplayedRun } from './search/request.js';
export { runSearch } from './search/run-search.js';
