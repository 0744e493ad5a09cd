export { CAUSE_BUDGET_MS, CAUSE_CHOICES, type CauseChoice, causeChoiceOf } from './cause/choice.js';
export { OTHER_SEEDS, SEED_STEP } from './cause/experiment.js';
export { type Proof, proveCauses, proveCausesFully } from './cause/prove.js';
export { Deadline } from './deadline.js';
export { type FaultSpan, faultSpanOf, longestWait } from './fault-span.js';
export type { Job, Report } from './job.js';
export type { Phase } from './phases.js';
export { type TrialBatch, type TrialExecutor, executeBatch } from './pool/executor.js';
export { fastPool } from './pool/process-pool.js';
export { type WorkerPool, localPool, poolOf, threadPool } from './pool/worker-pool.js';
export type { ProbeOrders } from './probes/all.js';
export { FEATURE_KINDS, type Features, decodeFeatures } from './probes/features.js';
export type { HarnessSurvey, ListedContainer, ListedFile } from './probes/harness.js';
export { type Resident, withInventory } from './probes/inventory.js';
export { MomentSample } from './probes/moments.js';
export type { RareLine, Sighting } from './probes/rare-lines.js';
export type { SurveyResult } from './probes/survey.js';
export { ResultCache } from './result-cache.js';
export { runJob } from './run-job.js';
export { movedTo, slugOf } from './scenario-copy.js';
export { type FailureSignature, isSame, isSameSubject, unnumberedNameOf } from './signature.js';
export { HeldStart } from './start/held-start.js';
export { LabProcess } from './start/lab-process.js';
export { type BareResult, type PortableScenario, bareResultOf, isTrustedCopy } from './start/recorded-lab.js';
export { SharedStarts } from './start/shared-starts.js';
export { type CopyTimes, type StartHint, StartPlan } from './start/start-plan.js';
export { type StartedLab, startedLab } from './start/started-lab.js';
export { TrialRun, runTrial } from './trial.js';
export { SIMULATOR, TIMED_OUT, isCrash, isStorm, isTimedOut } from './trial-result.js';
export type { TrialResult } from './trial-result.js';
export { WrittenScenario, waitOf, writeScenario } from './written.js';
export type { ScriptPoint, ScriptReport, Writer } from './probes/script.js';
export {
  type Failure,
  type FailureJson,
  describeFailure,
  describeSignature,
  isOfSteps,
  jsonOfFailure,
  looksOnce,
} from './failure.js';
