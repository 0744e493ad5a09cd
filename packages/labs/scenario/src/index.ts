export { checked, problemsOf } from './checked.js';
export { readClockTime } from './date.js';
export { draw } from './draw.js';
export { exploreOf, readBudget } from './explore-budget.js';
export { hostNames } from './expand.js';
export { faultError, rulesOf } from './faults/rules.js';
export type { FaultError, KnownNodes, KnownUnderlay } from './faults/row.js';
export { CONTAINER_KINDS, EFFECTS, type EffectName, PATTERNS_FOR_PROGRAMS } from './faults/kinds.js';
export { faultShape } from './faults/shape.js';
export type { FaultShape, WrittenFault } from './faults/shape.js';
export { HOSTS_MAX } from './hosts-max.js';
export { maskedScenario, scenarioValues } from './masked.js';
export { isCheckFile, ownCheck, ownModel } from './own-check.js';
export { withoutRetiredKeys } from './retired-keys.js';
export { ScenarioData } from './scenario-data.js';
export { type ScenarioSource, ScenarioText, type Variables, carriedVariables } from './position.js';
export {
  knownOf,
  ownChecksOf,
  ownModelsOf,
  readScenario,
  readScenarioFile,
  readShared,
  scenarioOf,
  uncachedCheckOf,
} from './read.js';
export { readStoredScenario, storedEngine, storedSource } from './stored.js';
export { importsOf } from './check-imports.js';
export { withImageOptions } from './read-images.js';
export { scenarioSchema, schemaText } from './schema.js';
export { type DateQuestion, type ProjectLayout, type ShareFolders, type WantedFolder, shareShape } from './share.js';
export { isProgramData, withPrograms } from './programs.js';
export { didYouMean } from './similar.js';
export { readBandwidth, readDuration, readSize } from './spelling.js';
export { isFlag, readPort } from './values.js';
export { UPLOAD_PREFIX, type WrittenFile, readUpload } from './workloads/upload-shape.js';
export { stormLimitBeside } from './workloads/storm-limit.js';
export { testCommand } from './workloads/test-workload.js';
export { mediaTypeOf } from './workloads/media-type.js';
export { isAbsent, readTextFile } from './text-file.js';
export { defaultEngine } from './engine-shape.js';
export { resolveEngines } from './resolve-engines.js';
export { narrowMtuOf } from './clone-mtus.js';
export { type ExploreShape, exploreShape } from './explore-shape.js';
export { composeFiles } from './compose/carry.js';
export { type Follower, followersOf } from './compose/followers.js';
export { composeElsewhere, hasUpgradeFrom, projectKeyOf, withUpgradeFrom } from './compose/shape.js';
export { composeFileIn, isFolder, stackFileIn } from './compose/snapshot.js';
export { type ProjectSummary, type ServiceSummary, summariseProject } from './compose/summary.js';
export { OUTSIDE_HOST } from './outside/containers.js';
export { withFinalReads } from './workloads/final-reads.js';
export { availabilityShape, hasOperations, readRequests, workloadShape } from './workloads/shape.js';
export {
  type Acceptance,
  DRILL_FAULT_NAMES,
  DRILL_PROPERTIES,
  IMPACTS,
  type Impact,
  UPGRADE_FAULT_NAMES,
  drillShape,
} from './drill-shape.js';
export {
  type HarBody,
  type HarEntry,
  type HarHeader,
  type HarRequest,
  type HarResponse,
  headerOf,
} from './har/entry.js';
export { REQUESTS_IN_SEQUENCE_MAX } from './workloads/request-shape.js';
export { SECRETS_FILE, SECRET_PREFIX, readSecrets } from './workloads/secrets.js';
export { readHar, readHarFile } from './har/read.js';
export { authorityCertificate, issue } from './certificate/authority.js';
export { privateCredentials } from './certificate/private.js';
export { harReaders } from './outside/recorded.js';
export { swarmSteps } from './swarm/form.js';
export { isHostName } from './host-shape.js';
export { flag } from './values.js';
export type { GroupServer } from './workloads/group-shape.js';
export type { CellFailure } from './cell-shape.js';
export { snapshotOf } from './compose/deploy.js';
export {
  type ChangedFile,
  type CompareVersions,
  type VersionName,
  changedFilesOf,
  checkoutLine,
  versionFolder,
} from './compose/checkout.js';
export type { UpgradeSteps } from './upgrade-shape.js';
export { isWithin } from './compose/host-paths.js';
export { mayNameSecret, namesCredential, namesPassword, namesSecret, namesToken, wordsOf } from './secret-names.js';
export type { Backup } from './backup-shape.js';
export { NOT_FOUND_LOG, PROJECT_COPIES, SCRIPT_LOG, enterProjectLine } from './compose/script-folder.js';
export { SITE_PATTERNS, knownUnderlay } from './faults/sites.js';
export { recordName } from './record-name.js';
export { readLaterMeasures, readMeasures } from './measure/read.js';
export { amountOf, valueBetween } from './bisection.js';
export { isRamp } from './spelling.js';
export {
  type Combination,
  type Sweep,
  combinationsOf,
  hasBoundedMeasure,
  ignoredExperiment,
  sweptValues,
} from './sweep.js';
export { evidenceKeys } from './evidence-shape.js';
export { changeKeys } from './changes-shape.js';
export { hasCommands, writtenTurn } from './workloads/commands-shape.js';
export { StepReader } from './read-step.js';
export { mayNameHost } from './step-actions.js';
export { faultStepOf } from './faults/step.js';
export { fromOptions } from './options.js';
export { measuresShape } from './measure/shape.js';
export { readAvailability } from './read-check.js';
export { scenarioShape } from './shape.js';
export { withOptionalFaults } from './migration.js';
export { scheduleStepOf } from './schedule-step.js';
export { caveatsOfReplay } from './faults/replay.js';
export { UnknownFormat } from './history/readers/refusals.js';
export { describeHistory, writeDate, writeLength } from './history/describe.js';
export {
  type OtherHistories,
  historiesOf,
  historyLookup,
  includeHistory,
  isInline,
  readHistoryFile,
  readHistoryText,
} from './history/read.js';
export { carriedText } from './history/carried.js';
export { rechosen } from './rechosen.js';
export { kindOfEnd } from './faults/ends.js';
export { excerptFault, withoutLeftOut } from './history/excerpt.js';
export { windowOf } from './history/window.js';
export { VALUES, type Values, historyName, partsOfName } from './history/values.js';
export { packetsOf } from './history/readers/capture/file.js';
export { DowntimeLog } from './history/readers/downtime-log.js';
export { TableError } from './links/table.js';
export { scriptStepIn, writtenCrash } from './workloads/script-shape.js';
export { type ReadListener, readListeners } from './read-listeners.js';
export { hasSources } from './swarm/load-stack.js';
export { defaultPlaceOf } from './share.js';
export { readIncluded } from './read.js';
