// The protocol, port and connection by which each type of control message travels on Docker.

import { pluginMessages } from '@netreel/network-plugins/records';
import { gossipMessages } from '@netreel/networkdb';
import { type AnyRecord, SECOND, isRecord } from '@netreel/sim';
import { CLUSTER_PORT } from '@netreel/swarm';
import { swarmMessages } from '@netreel/swarm/records';

/** Of memberlist, over UDP and TCP. */
export const GOSSIP_PORT = 7946;
/** Of etcd, by which agents of flannel and Cilium tell each other. */
const STORE_PORT = 2379;
const WEAVE_PORT = 6783;

/** swarmkit's dispatcherRPCTimeout. It does not depend on the heartbeat's period. */
export const CALL_TIMEOUT_NS = 5 * SECOND;

export interface Channel {
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  /** It takes the connection that its receiver has used, or goes to where a datagram came from. So it passes a NAT. */
  readonly isReply: boolean;
}

const STREAMED_GOSSIP = /^(StateSync|TableSync|StreamProbe)/;
/** NetworkDB answers a sync of tables by a new connection, so that answer is none of these. */
const REPLIES: ReadonlySet<string> = new Set([
  'ProbeAnswered',
  'ProbeMissed',
  'StreamProbeAnswered',
  'StateSyncAnswered',
  'StateSyncReturned',
  'StoreAnswered',
  'StoreRedirected',
  'AgentSessionGiven',
  'AgentHeartbeatAnswered',
  'AssignmentsSent',
  'AgentSessionInvited',
]);

const HEARTBEATS: ReadonlySet<string> = new Set([
  'AgentHeartbeatSent',
  'AgentHeartbeatAnswered',
  'RaftEntriesAnswered',
]);

const channels = new Map<string, Channel>();

export function channelOf(type: string): Channel {
  let channel = channels.get(type);
  if (channel === undefined) {
    const port = portOf(type);
    const protocol = port === GOSSIP_PORT && !STREAMED_GOSSIP.test(type) ? 'udp' : 'tcp';
    channels.set(type, (channel = { protocol, port, isReply: REPLIES.has(type) }));
  }
  return channel;
}

function portOf(type: string): number {
  if (Object.hasOwn(gossipMessages, type)) return GOSSIP_PORT;
  if (type === 'AgentRowsSent') return STORE_PORT;
  return type.startsWith('Weave') ? WEAVE_PORT : CLUSTER_PORT;
}

/** An agent gives up its session if such a call is not answered in time. */
export const isSessionCall = (type: string): boolean => type === 'AgentSessionAsked' || type === 'AgentHeartbeatSent';

/** Gossip and heartbeats, which a swarm sends whether or not anything happens. */
export const isKeepAlive = (body: AnyRecord): boolean =>
  channelOf(body.type).port === GOSSIP_PORT || HEARTBEATS.has(body.type) || ('beat' in body && body.beat === true);

/** What tells a host which containers to run, or where those of a network plugin are. */
export function isOrder(body: AnyRecord): boolean {
  if (!isRecord(swarmMessages, body, 'AssignmentsSent')) return Object.hasOwn(pluginMessages, body.type);
  return body.removed.length > 0 || (body.tasks as readonly unknown[]).length > 0;
}

/** Workers do not listen, so a swarm's logs go through the sessions that both nodes have with the leader. */
export const isRelayed = (type: string): boolean => type.startsWith('TaskLogs');
