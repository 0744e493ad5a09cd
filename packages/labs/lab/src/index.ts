export { type Continuation, playContinuation, storeContinuation } from './live/continue/continuation.js';
export { forkMoment, forkedOperator, sharedPast } from './fork/fork.js';
export { STANDBY_FOLDER, Standby } from './live/standby.js';
export { fileWord, hidePasswords, netreelLine, noteCall, runWords } from './invocation.js';
export { CONSOLE_TOKEN } from './live/console-door.js';
export { askControl, keepConnection, orderControl, queryControl, releaseConnection } from './live/control.js';
export type { LabStatus } from './live/control.js';
export { startDetached } from './live/detach.js';
export { hasContainer, needsInventory, withNames } from './live/fault-names.js';
export type { FaultRequest } from './live/fault-registry.js';
export {
  addressOf,
  findDeployed,
  findLab,
  findLocalLab,
  findOwnLab,
  mustFindLab,
  mustFindLocalLab,
  storeLiveRuns,
} from './live/find.js';
export { type ListenAddress, certifies, listenAddress, readListenAddress, originOf } from './live/listen-address.js';
export type { LivePacketNews } from './live/live-packets.js';
export type { PreparedLab } from './live/embedded-lab.js';
export { type TakenStep, type TakenSteps, forkOfCall, takenSteps } from './fork/taken-steps.js';
export type { LabPast } from './fork/lab-past.js';
export { isLive, labWords, labsUp, logOf, readState } from './state-files.js';
export type { LabState } from './state-files.js';
export { inventoryOf, readInventory } from './live/inventory.js';
export type { Inventory } from './live/inventory.js';
export { certificatesFor, socketOf } from './live/host-access.js';
export { engineOf } from './live/host-dialer.js';
export { ShellClient, type ShellTransport, shellTransport } from './live/shell-client.js';
export { runRemote } from './live/remote.js';
export { LiveService } from './live/serve.js';
export type { LiveOptions } from './live/serve.js';
export { liveSpec } from './live/session.js';
export { conductLiveLab } from './live/cluster/live-conductor.js';
export { liveSettings } from './live/cluster/live-settings.js';
export { testBed } from './live/test-bed.js';
export { momentOf } from './moment.js';
export { buildKey } from './past/build-key.js';
export { causeChain, causesOf, linkOf, rootOf } from './reexecute/cause-chain.js';
export { followRecords } from './past/follow.js';
export type { Density } from './past/index/density.js';
export type { FaultSpan } from './past/index/fault-spans.js';
export type { RecordedWorkload } from './past/index/workloads.js';
export { type EventLines, LineSearch } from './past/index/line-search.js';
export type { EventLine } from './past/index/line-writer.js';
export type { PictureChange, PictureItem } from './past/index/overview.js';
export { RunIndex, STORED_KINDS } from './past/index/run-index.js';
export { partingsOf } from './reexecute/parting.js';
export { maskedDifferences, withoutStreams } from './past/masked-records.js';
export { arrow, fieldLine, outcomeDifferences } from './past/outcome-differences.js';
export { storedFiles } from './past/stored-files.js';
export { manifestOf, mustBeNode } from './past/manifest.js';
export { learnSecretsOfRun } from './past/run-secrets.js';
export { bareCopy, redactionOf } from './past/masked-run.js';
export { openRun, pastHost } from './past/open.js';
export type { OpenedRun } from './past/open.js';
export { isWorkloadInput } from './past/index/workloads.js';
export { listedVariables } from './record/manifest.js';
export { recordsInOrder } from './past/records.js';
export { copierOf } from './past/rewinder.js';
export { type Trace, copiedTables, storedEvidence, tablesAfterStart, traceAt } from './reexecute/trace.js';
export { Seeker } from './past/seek.js';
export { ServedMoment, findServed } from './live/served.js';
export type { ServedState } from './live/served.js';
export { mustHaveReached, spanOf } from './past/span.js';
export { pathsOf, pathsOfLab } from './paths.js';
export type { Paths } from './paths.js';
export { type BusyProgram, cpuObserver, reportBusyProgram, setBusyProgramListener } from './busy-program.js';
export { failureLog } from '@netreel/runtime';
export { BufferedHistory, type HistoryBatch } from './record/buffered-history.js';
export { type Simulated, recordToEnd, simulate, simulateInto, runEmbedded } from './record/embedded.js';
export { RealClients } from './record/real-clients.js';
export { historyIn, readRun } from './record/histories.js';
export type { RecordedRun } from './record/histories.js';
export { runNamed, withJournal, withRun } from './record/journals.js';
export type { JournalChoice } from './record/journals.js';
export { folderBytes, pruneFiles, removeRun, removeRuns, storedRuns, unneededBuilds } from './record/stored-runs.js';
export { runsOnlyInRedis } from './record/redis-runs.js';
export { defaultHistoryLimit } from './record/history-limit.js';
export type { StoredRun } from './record/stored-runs.js';
export { NameCollector, expectsNoAnswer } from './evaluate/evaluate-pings.js';
export { workloadCaveats } from './evaluate/evaluate-workloads.js';
export { type JudgedRun, evaluate, evaluateSteps } from './evaluate/evaluate.js';
export { evaluateRecorded } from './evaluate/evaluate-recorded.js';
export { takeMeasures } from './evaluate/evaluate-measures.js';
export { questionsOf } from './evaluate/questions.js';
export { type DoubtedRun, withDoubts } from './evaluate/doubts.js';
export { WITHOUT_EVIDENCE, reasonAbout } from './evaluate/doubted-checks.js';
export { failureCauseOf } from './evaluate/evaluate-workloads.js';
export { createRun, keepBuild, keepNodeFor, newManifest } from './record/manifest.js';
export { complaintOf, doubtLines, isOutcome, skipText, stepNameOf } from './outcome.js';
export { failureKindOf, jsonOfCheck } from './check-json.js';
export type { CheckOutcome, FailureKind, Outcome } from './outcome.js';
export { conductProcesses, journalOf } from './record/processes.js';
export type { Conducted, LabProcesses, ProcessRunOptions } from './record/processes.js';
export { serviceFile, serviceFlags } from './record/service-process.js';
export { trustChecks, untrustedChecks, withoutChecks } from './record/trusted-checks.js';
export {
  type TrustOptions,
  UntrustedError,
  guardRuns,
  isOwnRun,
  markOwnRun,
  refusalOf,
  unmarkOwnRun,
} from './past/trusted-runs.js';
export { Recorder } from './record/record.js';
export { type WatchedRun, concludeRun, conductAndRecord, recordRun, runAndRecord } from './record/record-run.js';
export type { RecordingContext, RunObserver } from './record/record-run.js';
export { captureDevices } from './reexecute/capturing.js';
export { Follower } from './live/follower.js';
export { findMechanisms } from './reexecute/mechanisms.js';
export { findLostFlows } from './reexecute/lost-flows.js';
export { type PacketWatch, TracingObserver, followPackets } from './reexecute/packet-observer.js';
export {
  FIRST_VERSION,
  OtherBuildError,
  isOfThisBuild,
  keptBuildOf,
  mustBeSameCode,
  mustHavePayloads,
  otherBuildBehind,
} from './reexecute/other-build.js';
export { readAdaptedInputs, readInputs, readReplayPlan } from './reexecute/recorded-inputs.js';
export type { ReplayPlan } from './reexecute/recorded-inputs.js';
export { reachAt } from './reexecute/reach.js';
export { GrowingPlan } from './reexecute/growing-plan.js';
export { LinkWatch, logLinks } from './reexecute/link-watch.js';
export { Reexecution } from './reexecute/reexecution.js';
export { replayOf } from './reexecute/replay.js';
export { type PacketObserver, watchPackets } from './reexecute/watch-packets.js';
export { coresFolderOf } from './record/stored-runs.js';
export { type TakenCore, takeCores } from './reexecute/take-cores.js';
export { commandLines, commandProperties } from './evaluate/evaluate-commands.js';
export { type Crash, ProcessWatch, crashedThreadOf } from './stacks/process-watch.js';
export { type MarkedThread, type ThreadStack, stackLines } from './stacks/thread-stack.js';
export { traceCalls } from './reexecute/trace-calls.js';
export { verifyRun } from './reexecute/verify.js';
export type { Difference } from './reexecute/verify.js';
export { CODE_VERSION, describeBuild, versionText } from './version.js';
export { restoredFramesOf } from './reexecute/restored-frames.js';
export { RestoreError } from './reexecute/restorer.js';
export { wholeCommits } from './reexecute/whole-commits.js';
export { wholeRecords } from './reexecute/whole-records.js';
export type { Closed } from './live/lab.js';
export { machineChanges, machineFacts, machineFor, realImagesObstacle } from './machine.js';
export { endOfEffect, endOfFault } from './fault-span.js';
export { storedSubjectOf } from './stored-check.js';
export { askForFreeWork } from './record/reported-work.js';
export { figuresOf, measureLater } from './record/measure-later.js';
export { MeasuredHistory } from './record/measured-history.js';
export { type EvaluatedWorkload, evaluateWorkload } from './evaluate/evaluate-workload.js';
export { markAsClone } from './past/clone-start.js';
export { type Observed, observedAt, unreproducedCaveats } from './past/observed.js';
export { CHANGE_KIND, type Replayed, keepStory, replayedOf } from './past/replayed.js';
export { replayBeganMs } from './past/replay-times.js';
export { recoveryOf } from './evaluate/evaluate-script.js';
export { mustBeSameNode, otherNodeBehind, otherNodeOf } from './reexecute/other-node.js';
export { unknownNodeInternals } from '@netreel/guests';
export { watchCalls } from './reexecute/watch-calls.js';
