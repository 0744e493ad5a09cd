// What hosts say to each other to know who is alive, who is on which network, and what is where. Each kind is a record
// of its own, so that a fault rule can single it out.

import { defineRecords, type RecordOf } from '@netreel/sim';
import { ENTRY_SHAPE } from './events.js';

const SYNCED_TABLES = { payload: 'tables', rowKeys: ['attachments', 'entries'] } as const;

export const gossipMessages = defineRecords({
  /** Are you there? Answered with the same number. */
  ProbeSent: { number: 1210, fields: { probe: 'int' } },
  ProbeAnswered: { number: 1211, fields: { probe: 'int' } },
  /** The receiver is to probe `node` and to pass its answer on. */
  ProbeRequested: { number: 1212, fields: { probe: 'int', node: 'int' } },
  /** A helper heard nothing either. */
  ProbeMissed: { number: 1244, fields: { probe: 'int' } },
  /** The same question over TCP, for where datagrams do not get through. */
  StreamProbeSent: { number: 1213, fields: { probe: 'int' } },
  StreamProbeAnswered: { number: 1214, fields: { probe: 'int' } },
  /** News of `node`, by its own word (alive) or by that of `from`. The highest incarnation number holds. */
  MemberAliveSent: { number: 1215, fields: { node: 'int', incarnation: 'int' } },
  MemberSuspectSent: { number: 1216, fields: { node: 'int', incarnation: 'int', from: 'int' } },
  MemberDeadSent: { number: 1217, fields: { node: 'int', incarnation: 'int', from: 'int' } },
  /** As many changes of one network's tables as a packet holds. `entries`: TableEntry[]. */
  TableEntriesSent: { number: 1219, fields: { network: 'text', entries: 'json' },
    rows: { field: 'entries', shape: ENTRY_SHAPE } },
  /**
   * Push and pull: who is alive and on which network. First a digest of all that; where digests differ, each side
   * tells the other everything. `members`: SentMember[]. `attachments`: SentAttachment[].
   */
  StateSyncAsked: { number: 1220, fields: { digest: 'int', joining: 'flag' } },
  StateSyncAnswered: { number: 1221, fields: { equal: 'flag', members: 'json', attachments: 'json' } },
  StateSyncReturned: { number: 1222, fields: { members: 'json', attachments: 'json' } },
  /**
   * Bulk sync: the same for the tables of networks that both are on. `digests` are those of `networks`, and then what
   * tells of tombstones, see gone.ts (older versions sent none). `tables`: SentTables[] of networks of which the two
   * know different things.
   */
  TableSyncAsked: { number: 1223, fields: { sync: 'int', networks: 'texts', digests: 'ints' } },
  TableSyncAnswered: { number: 1224, fields: { sync: 'int', tables: 'json' }, ...SYNCED_TABLES },
  TableSyncReturned: { number: 1225, fields: { tables: 'json' }, ...SYNCED_TABLES },
  /**
   * As many as a packet holds: `nodes[0]` is on `networks[0]` from now on, its tunnel ending at `vteps[0]`, or is not
   * any more (`joined[0]` 1 or 0); and so on.
   */
  NetworkAttachmentsSent: {
    number: 1226,
    fields: { networks: 'texts', nodes: 'ints', vteps: 'ints', lamports: 'ints', joined: 'ints' },
  },
});

/** Kinds that older versions sent: they are in their histories. */
export const formerGossipMessages = defineRecords({
  NetworkJoinSent: { number: 310, fields: { network: 'text', vtep: 'ipv4', lamport: 'int' } },
  NetworkLeaveSent: { number: 311, fields: { network: 'text', lamport: 'int' } },
  EndpointSent: {
    number: 312,
    fields: { network: 'text', endpoint: 'text', name: 'text', names: 'texts', address: 'ipv4', mac: 'mac',
      vtep: 'ipv4', lamport: 'int', vip: 'ipv4', vipNames: 'texts' },
  },
  EndpointWithdrawn: { number: 313, fields: { network: 'text', endpoint: 'text', lamport: 'int' } },
  BulkSyncAsked: { number: 314, fields: { network: 'text', peers: 'json', endpoints: 'json' } },
  BulkSyncSent: { number: 315, fields: { network: 'text', peers: 'json', endpoints: 'json' } },
  MembershipAsked: { number: 316, fields: { peers: 'json' } },
  MembershipSent: { number: 317, fields: { peers: 'json' } },
  NetworkAttachmentSent: {
    number: 1218,
    fields: { network: 'text', node: 'int', vtep: 'ipv4', lamport: 'int', joined: 'flag' },
  },
});

export type GossipMessage = RecordOf<typeof gossipMessages>;
