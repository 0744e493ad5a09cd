export { CheckFailed, CommandFailed } from './failures.js';
export type { Result } from './failures.js';
export type { Duration } from './duration.js';
export { explore } from './explore/explore.js';
export { ExploreFailed } from './explore/types.js';
export type {
  Experiment,
  ExploreOptions,
  ExploreOutcome,
  Finding,
  PlayedHistory,
  Property,
  UndecidedRuns,
  WorstOfHistory,
} from './explore/types.js';
export type { CommandWords, Image, Images } from './image.js';
export { startLab } from './start-lab.js';
export type { CommandOptions, Host } from './host.js';
export type { CheckName, HeldFault, OwnCheck, Patience } from './lab-types.js';
export type { Lab } from './lab.js';
export type { FailureCause, FailureMechanism } from './types/cause.js';
export type { Fault, Names, Share } from './types/fault.js';
export type { CommandElsewhere, CommandTemplate, TestCommands } from './types/commands.js';
export type { Distribution, LabOptions, TimeDistribution } from './types/lab.js';
export type { MeasureEvent, MeasureOptions } from './types/measure.js';
export type { DaemonOptions, HostOptions, UnderlayOptions } from './types/network.js';
export type {
  AnswerPatterns,
  ChangeOptions,
  FormFile,
  OperationOptions,
  RequestOptions,
  StatementOptions,
  SubscriptionOptions,
  TransactionOptions,
  Upload,
  WorkloadOperation,
  WorkloadRequest,
} from './types/operation.js';
export type { ComposeOptions, OutsideOptions, StackOptions, SwarmOptions } from './types/project.js';
export type { AvailabilityOptions, CommandsOptions, LoadOptions, Pause, WorkloadOptions } from './types/workload.js';
export type {
  Address,
  Errno,
  Files,
  Operation,
  Program,
  RunOptions,
  Signal,
  Suspension,
  Sys,
  TcpSocket,
  UdpSocket,
} from './program.js';
export type { Measurement, Measures, Way, WorkloadFigures } from './measure.js';
export { openRun } from './past.js';
export type { HostThen, Moment, RecordedRun } from './past.js';
export { ScenarioFailed, runScenario } from './scenario-run.js';
export type { ScenarioOutcome } from './scenario-run.js';
export type {
  BatchOptions,
  ScenarioChoices,
  ScenarioOptions,
  SweepOptions,
  Vars,
  WorkerOptions,
} from './run-options.js';
export { BatchFailed, runScenarios, sweep } from './batch-run.js';
export type { BatchOutcome, SweepOutcome } from './batch-run.js';
export { rerun } from './rerun.js';
export type { RerunOptions, RerunOutcome } from './rerun.js';
export { serve, serveHttp } from './serving.js';
export type { Answer, HttpAnswer, HttpRequest, Service } from './serving.js';
export type { EngineTables, Tables } from './tables.js';
export type { Trace, TraceBranch, TraceFix, TraceState } from './trace.js';
export { UserError } from './user-error.js';
export {
  HistoryFailed,
  assertConservedSum,
  assertIsolation,
  assertLinearizable,
  assertNoLostWrites,
} from './history.js';
export type { CycleStep, HistoryOperation, Model } from './history.js';
export type { CommandRun, OperationCall, OperationFunction } from './workload.js';
export { DrillFailed, drill, init } from './project.js';
export type { DrillOptions, DrillOutcome, InitOptions, InitOutcome } from './project.js';
