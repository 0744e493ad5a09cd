// One connection through a copy of a lab, and the loss that decides it. Surveys and traces both probe this way.

import { MILLISECOND, SECOND } from '@netreel/sim';
import type { Loss } from '../explain/cause.js';
import type { Header } from '../explain/header.js';
import type { Scene } from '../explain/scene.js';
import type { LabCopy } from '../lab-copy.js';
import { type Resident, sourceOf } from '../parties.js';
import { EchoClient } from './echo-client.js';
import { EchoServer, MESSAGE_BYTES_MIN, type Request, messageOf } from './echo-server.js';
import { type Hop, Hops } from './hops.js';
import { PacketLog, type SeenLoss } from './packet-log.js';

export interface Probe {
  readonly sender: Resident;
  readonly asked: Loss['asked'];
  /** The messages to send; by default a small one and then one that fills the sender's MTU. */
  readonly sizes?: readonly ('small' | 'full')[];
  /** The attempt works as soon as the server has read a message. */
  readonly isOneWay?: boolean;
  /** Notes the hops and the path's MTU, and waits for what the client is told of a loss. */
  readonly withHops?: boolean;
}

export interface Attempt {
  readonly works: boolean;
  /** Why it failed; or what it had to overcome, if it works. */
  readonly loss: Loss | undefined;
  /** The same, unless no packet was lost. */
  readonly seenLoss: SeenLoss | undefined;
  /** Whether another attempt may fare otherwise. */
  readonly isByChance: boolean;
  readonly log: Pick<PacketLog, 'doubts' | 'passage' | 'passes' | 'path' | 'losses' | 'chanceDrop'>;
  readonly client: Pick<EchoClient, 'error' | 'echoes' | 'hasConnected'>;
  readonly request: Request | undefined;
  readonly there: readonly Hop[];
  readonly back: readonly Hop[];
  readonly mtu: number | undefined;
  /** Whether the client was told of the failure at once. */
  readonly isRefused: boolean;
}

/** Long enough for ARP to give up, and for TCP to send its SYN five times. */
const TIMEOUT_NS = 30 * SECOND;
/** TCP sends its first SYN again after this time. */
const RETRY_NS = SECOND;
/** A flooded copy of a packet may still arrive after another was dropped. */
const AFTER_LOSS_NS = 10 * MILLISECOND;
/** Of the IP header and that of UDP or ICMP. */
const HEADER_BYTES = { ipv4: 28, ipv6: 48 };
/** TCP drops the second copy of a segment for these reasons. */
const DUPLICATES: readonly Loss['reason'][] = ['out-of-window', 'old-timestamp', 'bad-tcp'];

export function attempt(lab: LabCopy, scene: Scene, probe: Probe): Attempt {
  const { sender, asked, sizes = ['small', 'full'], isOneWay, withHops } = probe;
  const { node, netns } = sender;
  const hops = withHops ? new Hops(scene) : undefined;
  let log!: PacketLog;
  let request: Request | undefined;
  const token = EchoServer.of(lab, scene).expect((heard) => {
    log.isAnswering = true;
    // docker-proxy answers the SYN itself, so only the later packets show the whole way back.
    if (request === undefined && heard.isServed) hops?.expectAnswer();
    request ??= heard;
  });
  const messages = sizes.map((size) =>
    messageOf(token, size === 'small' ? MESSAGE_BYTES_MIN : fullBytes(scene, probe)),
  );
  const client = new EchoClient(asked, messages, sourceOf(sender, asked.target));
  lab.act(node, () => {
    log = new PacketLog(lab, scene, { client: { node, netns }, asked }, hops, client);
    client.start(lab.nodes.get(node)!.kernel.sockets(netns));
  });
  const startedAt = lab.now;
  const isDone = (): boolean => (isOneWay ? request?.isServed === true : client.isDone);
  const isOver = (): boolean => isDone() || client.error !== undefined;
  const isHopeless = (): boolean => !withHops && !client.hasConnected && log.firmLoss !== undefined;
  lab.runUntil(() => isOver() || isHopeless(), TIMEOUT_NS);
  if (isHopeless()) lab.runUntil(isOver, AFTER_LOSS_NS);
  log.close();
  const works = isDone();
  const isPrompt = lab.now - startedAt < RETRY_NS;
  const isUnserved = request?.isServed === false;
  const seenLoss = works ? overcomeLoss(log, isPrompt) : isUnserved ? undefined : decidingLoss(log, scene, client);
  // An address may stay unresolved because ARP or NDP was lost by chance.
  const isSettled = works || isUnserved || (seenLoss?.isOwn === true && seenLoss.reason !== 'neighbour-failed');
  const isNarrowed = asked.protocol === 'tcp' && log.losses.length > 0;
  const mtu = hops && works ? Math.min(hops.linkMtu, isNarrowed ? hops.largestBytes : Infinity) : Infinity;
  const result: Attempt = {
    works,
    loss: works ? seenLoss : (seenLoss ?? unseenLoss(sender, asked, client, request)),
    seenLoss,
    isByChance: seenLoss?.certainty === 'chance' || (!isSettled && log.chanceDrop !== undefined),
    log,
    client: { error: client.error, echoes: client.echoes, hasConnected: client.hasConnected },
    request,
    there: hops ? [...hops.there.values()] : [],
    back: hops && (works || seenLoss?.isReply) ? [...hops.back.values()] : [],
    mtu: mtu < Infinity ? mtu : undefined,
    isRefused: !works && isPrompt && client.error !== undefined,
  };
  lab.act(node, () => client.close());
  // The reset must not appear among the next attempt's hops.
  if (withHops) lab.runUntil(() => false, RETRY_NS);
  return result;
}

/** TCP's header is longer than UDP's, so the same payload fills a segment too. */
function fullBytes(scene: Scene, { sender, asked }: Probe): number {
  const mtus = scene.links(sender).map((link) => (link.kind === 'loopback' ? 0 : link.mtu));
  const mtu = Math.max(0, ...mtus) || scene.fold.lab.underlay.mtu;
  return mtu - HEADER_BYTES[typeof asked.target === 'number' ? 'ipv4' : 'ipv6'];
}

/** Path MTU discovery loses a packet too, and that is no trouble. */
function overcomeLoss({ losses, lookupLosses, floodEnd }: PacketLog, isPrompt: boolean): SeenLoss | undefined {
  const isChance = ({ certainty, reason }: SeenLoss): boolean => certainty === 'chance' && !DUPLICATES.includes(reason);
  return losses.find(isChance) ?? (isPrompt ? undefined : (lookupLosses.find(isChance) ?? losses[0] ?? floodEnd));
}

/** Of large packets the last loss counts, because the sender may have made them smaller since the first. */
function decidingLoss(log: PacketLog, scene: Scene, { echoes }: EchoClient): SeenLoss | undefined {
  const { losses, firmLoss, floodEnd } = log;
  const unknown = losses.find(({ certainty }) => certainty === 'unknown');
  const loss = echoes === 0 ? (firmLoss ?? unknown ?? losses[0]) : lastOf(losses);
  if (loss?.reason !== 'neighbour-failed') return loss ?? floodEnd;
  // Requests for an address that nobody has are flooded everywhere, and their losses mean nothing.
  const lookup = log.lookupLosses.find(({ packet, node }) => {
    // A host without power has no tables.
    if (scene.fold.lab.nodes[node]!.address === packet.target) return true;
    const [holder] = scene.holders(packet.target, loss.node);
    return (
      holder !== undefined
      && (holder.node === loss.node || scene.networkOf(holder.node, holder.link)?.driver !== 'bridge')
    );
  });
  if (lookup === undefined) return loss;
  const { tunnel } = lookup.packet;
  return { ...lookup, packet: { ...loss.packet, ...(tunnel && { tunnel }) }, isReply: loss.isReply };
}

function lastOf(losses: readonly SeenLoss[]): SeenLoss | undefined {
  const telling = losses.filter(({ reason }) => !reason.startsWith('reassembly') && !DUPLICATES.includes(reason));
  return telling.filter(({ isOwn }) => isOwn).at(-1) ?? telling.at(-1) ?? losses[0];
}

/** A socket refuses some packets before they exist, and a server may accept and never answer. */
function unseenLoss(sender: Resident, asked: Loss['asked'], { error }: EchoClient, request: Request | undefined): Loss {
  const { node, netns } = request?.server ?? sender;
  const source = request?.clientAddress ?? 0;
  const packet: Header = { ...asked, source, sourcePort: 0, sizeBytes: 0, isOpening: true };
  const reason = request !== undefined || error === undefined ? 'unanswered' : 'no-route';
  return { node, netns, device: '', reason, packet, client: sender, asked, isReply: false };
}
