// Who is on which network. Only a host itself says so; the others pass it on. Entries of a host count only while it is
// known to be on their network.

import { counterFloor } from '@netreel/sim';
import type { Broadcast, Broadcasts } from '../broadcasts.js';
import type { GossipMessage } from '../messages.js';
import type { GossipHost } from '../host.js';
import { isOn, joinedPeers, type GossipTables, type PeerRow } from '../tables.js';
import { HeardAttachments } from './heard.js';

const BROADCAST_BYTES = 90;

/** An attachment as it travels. */
export type SentAttachment = {
  readonly network: string; readonly node: number; readonly vtep: number; readonly lamport: number;
  readonly joined: boolean; readonly leftAt: number;
};

/** One as it is passed on. */
export type AttachmentRecord = Omit<SentAttachment, 'leftAt'>;
type AttachmentsSent = Extract<GossipMessage, { type: 'NetworkAttachmentsSent' }>;

/** What packets to any host carry. */
export type AttachmentBroadcast = GossipMessage | AttachmentRecord;

/** Hosts of one process share the row of an attachment, and through it the broadcast and what a sync sends. */
const broadcasts = new WeakMap<PeerRow, Broadcast<AttachmentRecord>>();
const sentRows = new WeakMap<PeerRow, SentAttachment>();

export class Attachments {
  private readonly floor: number;
  // Both are asked for with every message: kept until an attachment or a host changes.
  private networks: readonly string[] | undefined;
  private readonly hosts = new Map<string, readonly number[]>();
  private readonly heard = new HeardAttachments();

  constructor(private readonly host: GossipHost, private readonly tables: GossipTables,
    private readonly queue: Broadcasts<Broadcast<AttachmentBroadcast>>) {
    this.floor = counterFloor(host.now());
  }

  /** A host came to a network, or left it. */
  networkChanged(network: string, node: number): void {
    this.hosts.delete(network);
    if (node === this.host.node) this.networks = undefined;
  }

  /** Who is there at all is not what it was. */
  membersChanged(): void {
    this.networks = undefined;
    this.hosts.clear();
  }

  /** Networks that this host is on, by id. */
  own(): readonly string[] {
    return this.networks ??=
      [...this.tables.networks.keys()].filter((network) => isOn(this.tables, network, this.host.node)).sort();
  }

  /** Whether this host is on a network: asked for with every packet. */
  isOwn(network: string): boolean {
    return this.own().includes(network);
  }

  /** The other hosts on a network that are there, by index. */
  partners(network: string): readonly number[] {
    let partners = this.hosts.get(network);
    if (partners === undefined) {
      partners = joinedPeers(this.tables, network).map(({ node }) => node).filter((node) => node !== this.host.node);
      this.hosts.set(network, partners);
    }
    return partners;
  }

  join(network: string, vtep: number, above = 0): void {
    const { node } = this.host;
    const lamport = this.nextLamport(above);
    this.host.emit({ type: 'NetworkPeerJoined', network, node, address: vtep, lamport });
    this.broadcast({ network, node, vtep, lamport, joined: true, leftAt: 0 });
  }

  leave(network: string, above = 0): void {
    const { node } = this.host;
    const lamport = this.nextLamport(above);
    const leftAt = this.host.now();
    this.host.emit({ type: 'NetworkPeerLeft', network, node, lamport, leftAt, forged: false });
    this.broadcast({ network, node, vtep: 0, lamport, joined: false, leftAt });
  }

  nextLamport(above = 0): number {
    return Math.max(this.tables.clock, this.floor, above) + 1;
  }

  receive(received: SentAttachment): void {
    const { network, node, vtep, lamport, joined, leftAt } = received;
    const { tables, host } = this;
    if (node === host.node) return this.refuteOwn(received);
    const known = tables.networks.get(network)?.peers.get(node);
    if (known !== undefined ? known.lamport >= lamport : !joined) return;
    if (joined) host.emit({ type: 'NetworkPeerJoined', network, node, address: vtep, lamport });
    else host.emit({ type: 'NetworkPeerLeft', network, node, lamport, leftAt,
      forged: !host.isFixed('forged-tombstones') });
    this.broadcast(received, known === undefined);
    if (!this.isOwn(network)) return;
    if (joined) host.peerJoined(network);
    else host.networkChanged(network);
  }

  /** What a packet says of them. A host that left, left just now as far as this one knows. */
  receiveAll({ networks, nodes, vteps, lamports, joined }: AttachmentsSent): void {
    for (let place = 0; place < nodes.length; place++) {
      const node = nodes[place]!;
      const lamport = lamports[place]!;
      if (this.heard.has(node, lamport)) continue;
      const network = networks[place]!;
      const isJoined = joined[place] === 1;
      this.receive({ network, node, vtep: vteps[place]!, lamport, joined: isJoined,
        leftAt: isJoined ? 0 : this.host.now() });
      const known = this.tables.networks.get(network)?.peers.get(node);
      if (known !== undefined && known.lamport >= lamport) this.heard.add(node, lamport);
    }
  }

  /** Rows may have gone: what was known may be news again. */
  rowsLeft(): void {
    this.heard.clear();
    this.queue.expectRepeats();
  }

  /** Those of one network, or of all, by network and node. */
  sent(only?: string): SentAttachment[] {
    const networks = only === undefined ? [...this.tables.networks.keys()].sort() : [only];
    return networks.flatMap((network) => [...(this.tables.networks.get(network)?.peers.values() ?? [])]
      .sort((a, b) => a.node - b.node).map((row) => asSent(network, row)));
  }

  /** What this host says of itself and a network that another takes it to be on. */
  denial(network: string): SentAttachment {
    const own = this.tables.networks.get(network)?.peers.get(this.host.node);
    if (own === undefined) this.leave(network);
    return asSent(network, this.tables.networks.get(network)!.peers.get(this.host.node)!);
  }

  /** A peer sends an attachment from before this host restarted, which it does not know. */
  private refuteOwn({ network, lamport, joined }: SentAttachment): void {
    const own = this.tables.networks.get(network)?.peers.get(this.host.node);
    if (own !== undefined && own.lamport >= lamport) return;
    if (own?.joined === true) this.join(network, own.address, lamport);
    // That it left long ago needs no answer: answers to that would keep the memory of it alive for ever.
    else if (joined) this.leave(network, lamport);
  }

  private broadcast(attachment: SentAttachment, isNew = false): void {
    const { network, node, vtep, lamport, joined } = attachment;
    const row = this.tables.networks.get(network)!.peers.get(node)!;
    let broadcast = broadcasts.get(row);
    if (broadcast?.message.network !== network) {
      // `join` makes a flat string; the queue hashes the end of it.
      broadcasts.set(row, broadcast = { name: ['attachment', network, node].join('/'), sizeBytes: BROADCAST_BYTES,
        message: { network, node, vtep, lamport, joined } });
    }
    this.queue.add(broadcast, isNew);
  }
}

/** One message of all that a packet has of them. */
export function attachmentsMessage(reported: readonly AttachmentRecord[]): AttachmentsSent {
  return { type: 'NetworkAttachmentsSent', networks: reported.map(({ network }) => network),
    nodes: reported.map(({ node }) => node), vteps: reported.map(({ vtep }) => vtep),
    lamports: reported.map(({ lamport }) => lamport), joined: reported.map(({ joined }) => (joined ? 1 : 0)) };
}

function asSent(network: string, row: PeerRow): SentAttachment {
  const { node, address, lamport, joined, leftAt } = row;
  let sent = sentRows.get(row);
  if (sent?.network !== network) sentRows.set(row, sent = { network, node, vtep: address, lamport, joined, leftAt });
  return sent;
}
