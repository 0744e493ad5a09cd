export { PeriodicTimer } from './periodic-timer.js';
export { gossipEvents } from './events.js';
export type { GossipEvent } from './events.js';
export { evolveGossip } from './evolve.js';
export { liveDigest, sizeOf } from './entry.js';
export { Gossip } from './gossip.js';
export { LoadBalancers, serviceRecordOf, weightOf } from './load-balancers.js';
export type { LoadBalancer, AnnouncedRecord, ServiceRecord } from './load-balancers.js';
export { formerGossipMessages, gossipMessages } from './messages.js';
export type { GossipMessage } from './messages.js';
export { SYNC_MAX_BYTES } from './network/sync.js';
export {
  TABLE_NAMES,
  emptyGossipTables,
  hasFailed,
  isLive,
  isOn,
  joinedPeers,
  liveNames,
  livePeers,
  livePeerEntries,
  liveRecords,
  reviveGossipTables,
} from './tables.js';
export type { GossipNetworkRow, GossipTables, Live, RecordValue, TableEntry, TableName } from './tables.js';
export { VtepIndex, peerEntryOf } from './tunnel/vtep-index.js';
export { derivedRows, tunnelEndOf } from './tunnel/rows.js';
export type { GossipHost } from './host.js';
