export type { Decider } from '@netreel/kernel';
export { judgeReach, probesPorts } from './expectation.js';
export { isExposed, isSelected, portLabel, reachChanges } from './matrix.js';
export type { ReachCell, ReachChange, ReachFilter, ReachMatrix } from './matrix.js';
export type { LostFlow } from './lost/flow.js';
export { FlowWatcher } from './lost/flow-watcher.js';
export { type CountedFlow, LossTally } from './lost/loss-tally.js';
export type { Client, Inquiry } from './mechanism/inquiry.js';
export { MechanismWatch } from './mechanism/watch.js';
export { hasPower, leaderOf, raftMembersOf } from './explain/leader.js';
export { surveyReach } from './survey.js';
export type { Explanation, FailedLookup, Loss, Place } from './explain/cause.js';
export { explainLookup, explainLoss } from './explain/explain.js';
export { missingTasks } from './explain/gossip.js';
export { type Header, formatEndpoint, hasPorts, headerOf } from './explain/header.js';
export { Scene, listOf } from './explain/scene.js';
export { type Resident, containerWithAddress, residentsOf, senderNamed, stoppedNames } from './parties.js';
export type { Branch, TraceState } from './trace/follow.js';
export type { Hop } from './probe/hops.js';
export { type Target, formatTarget, isLoopback, readTarget } from './trace/target.js';
export {
  type Asked,
  type TraceAnswer,
  firewallWarnings,
  traceConnection,
  traceRequest,
  traceState,
  traceStates,
} from './trace/trace.js';
export type { TracedFix } from './fix/trials.js';
export { formatNft } from '@netreel/kernel';
export { nftDeleteLine } from './fix/nft-lines.js';
export { publishedConnections } from './trace/published.js';
export { sshWarnings, swarmWarnings } from './lockouts.js';
export { type DeadRules, deadRulesIn } from './dead-rules.js';
export { type Surprise, surprisesIn } from './surprises.js';
export {
  UNSEEN_BY_API,
  UNSEEN_COMMENT,
  UNSEEN_WITHOUT_NFT,
  UNSEEN_WITHOUT_ROOT,
  isClone,
  unseenCaveats,
} from './unseen.js';
export { RESTARTING_LABEL, STRANDED_LABEL } from './parties.js';
export { SPARE_SUBNETS } from './explain/causes/broken-link.js';
export { type DiagnosedConnection, type Diagnosis, type Finding, diagnose } from './diagnosis/diagnose.js';
export { FAILURES, type Verdict, troubleText } from './diagnosis/witness.js';
export { judgeBy } from './diagnosis/connections.js';
export { servesName } from './trace/upstreams.js';
export { revive } from './trace/revive.js';
export { probeCaveats } from './attempts/words.js';
export { withServerAddress } from './trace/server-name.js';
export { FORMER_MAC } from './explain/causes/stale-neighbour.js';
export { inventedSiteName } from './inventions.js';
