export { agreementLines, agreementMetrics, checkAgreement } from './agree/agree.js';
export { clockTime } from './clock-time.js';
export {
  type Clone,
  type CloneOptions,
  type PlanOptions,
  TRIALS_MAX,
  cloneCluster,
  evidenceOfRun,
  readTwins,
  subnetsOf,
} from './clone.js';
export {
  type Cluster,
  type Container,
  type Edit,
  type Endpoint,
  type Exit,
  type Host,
  type Item,
  KINDS,
  type Kind,
  type Network,
  type Option,
  type Runnable,
  type Service,
  type Silence,
  type SwarmNode,
  byId,
  clusterOf,
  hasOption,
  isUp,
  labelOf,
  merged,
  splitPair,
  valuesOf,
} from './cluster.js';
export { compareTenants } from './compare-tenants.js';
export { type Comparison, compare } from './compare.js';
export { WHAT_FAILED } from './evidence/both-ends.js';
export { type Complaint, type Line, complaintIn, isGoodStatus, requestIn } from './evidence/complaint-line.js';
export { Directory, MINUTE_MS, type Party, addressesOf, composeLabel, isActive } from './evidence/directory.js';
export { LINE_LENGTH_MAX, type LoggedError } from './evidence/error-line.js';
export { evidenceOf } from './evidence/evidence.js';
export {
  LINES,
  type Log,
  errorAt,
  finderFor,
  hostNamesOf,
  linesOf,
  namesSecret,
  secretsOf,
  unlessRefused,
} from './evidence/logs.js';
export { PRIVATE } from './evidence/observed.js';
export { type Published, TOUCHY_IMAGE, TOUCHY_PORTS, ownAddressOf, portsOf } from './evidence/published.js';
export { isSecretKey } from './evidence/settings.js';
export { STABLE_MS, STOP_CODES, exitText, latestExit, symptomOf } from './evidence/troubles.js';
export { upstreamsOf } from './evidence/upstreams.js';
export { bridgeOf, bridgesOf } from './host/bridges.js';
export { BACKEND_KEY, backendOf, configuredBackendOf, isClonedWithNftables } from './host/firewall-backend.js';
export { HostMirror, type Space } from './host/host-mirror.js';
export { type HostFacts, HostReader, gatewayAddresses, withHosts } from './host/host-reader.js';
export type { AskSecret, HostShell } from './host/host-shell.js';
export {
  type Firewall,
  type Link,
  type Machine,
  type Namespace,
  type Route,
  isLinkLocal,
  unreadMachine,
  withoutPrefix,
} from './host/machine.js';
export { nftItems } from './host/read-firewall.js';
export { RESOLV_CONF } from './host/read-settings.js';
export { FIRST_EPHEMERAL_PORT } from './host/read-sockets.js';
export { type Flows, type Peer, type Traffic, readTraffic } from './host/read-traffic.js';
export { HOST_SCRIPT } from './host/script.js';
export { type HostOptions, checkHostname, shellFor } from './host/sources.js';
export { CONNECTIONS_MAX } from './host/watch-script.js';
export { Adjustments, STAND_IN } from './plan/adjustments.js';
export {
  type Step,
  commandLine,
  commandsIn,
  connect,
  createContainer,
  createNetwork,
  createService,
  createVolume,
  docker,
  furtherEndpoints,
  inputOf,
  isPredefined,
  serviceOptions,
  setHealth,
  withInput,
  wordsOf,
} from './plan/commands.js';
export { RulePieces, backendLines } from './plan/firewall-lines.js';
export { HostSetup } from './plan/host-setup.js';
export { type Inside, insideSteps, isSameInside, referenceTo } from './plan/inside-steps.js';
export { routeWords } from './plan/link-lines.js';
export { reserveSteps } from './plan/reservations.js';
export { scenarioText } from './plan/scenario-file.js';
export { Setup, checkTimeMs, checksNeeded, outageOf, powerOff } from './plan/setup.js';
export {
  createFiles,
  formSwarm,
  joinSwarm,
  labelNode,
  managingHost,
  renewSwarm,
  setAvailability,
} from './plan/swarm-steps.js';
export { Anonymizer } from './privacy/anonymize.js';
export { namesIn, namesOf, redact } from './privacy/redact.js';
export { PAIR_FLAGS } from './privacy/vocabulary.js';
export { GREETING_MS, redirection, sshHostOf } from './probe/from-here.js';
export type { ProbePlan } from './probe/probe.js';
export { BODY_BYTES_MAX } from './probe/script.js';
export { BackReader } from './read-back.js';
export { type ApiContainer, type ApiInfo, type ApiListedContainer, type EngineApi, list } from './read/api.js';
export { ClusterReader, UNREAD_SWARM } from './read/cluster-reader.js';
export { type EngineReader, type EngineState, SERVICE_LABEL, TASK_LABEL } from './read/engine-reader.js';
export { HeardExits } from './read/heard-exits.js';
export {
  type ApiEvent,
  type ConnectionOptions,
  type EngineTarget,
  type RemoteEngine,
  withEngines,
} from './read/remote-engine.js';
export { type Generated, fidelityLines, flawsOf, inventoryOf, isFaithful, reportLines, totalOf } from './report.js';
export { type Tenant, byOwner, ownerKey, tenantsOf } from './tenants.js';
export { sharedNetworks } from './traffic/flow.js';
export { type RunContext, tryScenario } from './trial.js';
