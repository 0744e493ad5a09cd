export { checked, problemsOf } from './source/checked.js';
export { draw } from './source/draw.js';
export { exploreOf, readBudget } from './search/explore-budget.js';
export { hostNames } from './source/expand.js';
export { faultError, rulesOf } from './faults/rules.js';
export type { FaultError, KnownNodes, KnownUnderlay } from './faults/row.js';
export { CONTAINER_KINDS, EFFECTS, type EffectName, PATTERNS_FOR_PROGRAMS } from './faults/kinds.js';
export { faultShape } from './faults/shape.js';
export type { FaultShape, WrittenFault } from './faults/shape.js';
export { HOSTS_MAX } from './lab/hosts-max.js';
export { maskedScenario, scenarioValues } from './source/masked.js';
export { isCheckFile, ownCheck, ownModel } from './checks/own-check.js';
export { withoutRetiredKeys } from './stored/retired-keys.js';
export { ScenarioData } from './source/scenario-data.js';
export { type ScenarioSource, ScenarioText, type Variables, carriedVariables } from './source/position.js';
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
export { readStoredScenario, storedEngine, storedSource } from './stored/stored.js';
export { importsOf } from './checks/check-imports.js';
export { withImageOptions } from './lab/read-images.js';
export { scenarioSchema, schemaText } from './schema.js';
export {
  type DateQuestion,
  type ProjectLayout,
  type ShareFolders,
  type WantedFolder,
  shareShape,
} from './lab/share.js';
export { isProgramData, withPrograms } from './lab/programs.js';
export { isFlag, readPort } from './values.js';
export { UPLOAD_PREFIX, type WrittenFile, readUpload } from './workloads/upload-shape.js';
export { stormLimitBeside } from './workloads/storm-limit.js';
export { testCommand } from './workloads/test-workload.js';
export { mediaTypeOf } from './workloads/media-type.js';
export { isAbsent, readTextFile } from './source/text-file.js';
export { defaultEngine } from './lab/engine-shape.js';
export { resolveEngines } from './lab/resolve-engines.js';
export { narrowMtuOf } from './stored/clone-mtus.js';
export { type ExploreShape, exploreShape } from './search/explore-shape.js';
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
} from './drill/drill-shape.js';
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
export { isHostName } from './lab/host-shape.js';
export { flag } from './values.js';
export type { GroupServer } from './workloads/group-shape.js';
export type { CellFailure } from './drill/cell-shape.js';
export { snapshotOf } from './compose/deploy.js';
export {
  type ChangedFile,
  type CompareVersions,
  type VersionName,
  changedFilesOf,
  checkoutLine,
  versionFolder,
} from './compose/checkout.js';
export type { UpgradeSteps } from './drill/upgrade-shape.js';
export { isWithin } from './compose/host-paths.js';
export { mayNameSecret, namesCredential, namesPassword, namesSecret, namesToken, wordsOf } from './secret-names.js';
export type { Backup } from './drill/backup-shape.js';
export { NOT_FOUND_LOG, PROJECT_COPIES, SCRIPT_LOG, enterProjectLine } from './compose/script-folder.js';
export { SITE_PATTERNS, knownUnderlay } from './faults/sites.js';
export { recordName } from './checks/record-name.js';
export { readLaterMeasures, readMeasures } from './measure/read.js';
export { amountOf, valueBetween } from './search/bisection.js';
export {
  type Combination,
  type Sweep,
  combinationsOf,
  hasBoundedMeasure,
  ignoredExperiment,
  sweptValues,
} from './search/sweep.js';
export { evidenceKeys } from './clone/evidence-shape.js';
export { changeKeys } from './clone/changes-shape.js';
export { hasCommands, writtenTurn } from './workloads/commands-shape.js';
export { StepReader } from './steps/read-step.js';
export { mayNameHost } from './steps/step-actions.js';
export { faultStepOf } from './faults/step.js';
export { fromOptions } from './options.js';
export { measuresShape } from './measure/shape.js';
export { readAvailability } from './checks/read-check.js';
export { scenarioShape } from './shape.js';
export { withOptionalFaults } from './stored/migration.js';
export { scheduleStepOf } from './steps/schedule-step.js';
export { caveatsOfReplay } from './faults/replay.js';
export { historiesOf, historyLookup, includeHistory, isInline } from './history/lookup.js';
export { rechosen } from './stored/rechosen.js';
export { kindOfEnd } from './faults/ends.js';
export { excerptFault, withoutLeftOut } from './history/excerpt.js';
export { scriptStepIn, writtenCrash } from './workloads/script-shape.js';
export { type ReadListener, readListeners } from './read-listeners.js';
export { hasSources } from './swarm/load-stack.js';
export { defaultPlaceOf } from './lab/share.js';
export { readIncluded } from './read.js';
