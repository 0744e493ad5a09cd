// Who is alive, as far as this host knows: what it hears of others, what it says against a rumour of its own death, and
// when suspicion becomes certainty. The rules are those of SWIM with memberlist's additions: a higher incarnation
// number holds, at one number death beats suspicion and suspicion beats life.

import { SECOND, type Handler, type Ticket, counterFloor } from '@netreel/sim';
import type { Broadcast, Broadcasts } from '../broadcasts.js';
import type { AttachmentBroadcast } from '../network/attachments.js';
import type { GossipHost } from '../host.js';
import type { GossipTables, MemberRow, MemberState } from '../tables.js';
import { deathAt, wantsConfirmation, type Suspicion } from './suspicion.js';

/** News still goes to hosts that died so recently: they may want to contradict. */
const GOSSIP_TO_THE_DEAD_NS = 30 * SECOND;
const BROADCAST_BYTES = 70;

/** A member as it travels. */
export type SentMember = { readonly node: number; readonly state: MemberState; readonly incarnation: number };

/** Indexes of hosts, ascending. Each host has such a list of all others: a long one takes two bytes for each. */
export type Nodes = readonly number[] | Uint16Array;

type ByState = { readonly [state in MemberState]: Nodes };

/** A typed array is dearer to make than a short list. */
const TYPED_FROM = 256;
/** Of the maps that hosts share, which nobody changes. */
const sortedMembers = new WeakMap<GossipTables['members'], ByState>();

/** What follows when a host comes or goes. */
export interface MemberListCallbacks {
  /** `isBack`: it was known as dead or left. */
  appeared(node: number, isBack: boolean): void;
  /** `state`: dead or left. */
  vanished(node: number, state: MemberState): void;
  /** Others take this host for gone. */
  accused(): void;
}

export class MemberList {
  private readonly suspicions = new Map<number, Suspicion & { ticket: Ticket }>();
  private readonly verdict: Handler<number> = { fire: (node) => this.timeIsUp(node) };

  /** Other hosts by state, each list by index. Asked for with every message: kept until a state changes. */
  private byState: ByState | undefined;
  private readonly lists = new Map<string, readonly number[]>();

  constructor(private readonly host: GossipHost, private readonly tables: GossipTables,
    private readonly queue: Broadcasts<Broadcast<AttachmentBroadcast>>,
    private readonly reactions: MemberListCallbacks) {}

  /** The table of members is not what it was. */
  membersChanged(): void {
    this.byState = undefined;
    this.lists.clear();
  }

  /** Other hosts in one of the states, by index. */
  others(...states: readonly MemberState[]): Nodes {
    const others = this.states();
    if (states.every((state, place) => place === 0 || others[state].length === 0)) return others[states[0]!];
    const key = states.join();
    let list = this.lists.get(key);
    if (list === undefined) {
      this.lists.set(key, list = states.flatMap((state) => [...others[state]]).sort((a, b) => a - b));
    }
    return list;
  }

  /** Hosts that are there, this one included. */
  get size(): number {
    const own = this.tables.members.get(this.host.node)?.state;
    const { alive, suspect } = this.states();
    return alive.length + suspect.length + (own === 'alive' || own === 'suspect' ? 1 : 0);
  }

  /** Whether all hosts are known to be alive, or gone for good. */
  get isWhole(): boolean {
    const own = this.tables.members.get(this.host.node)?.state;
    const { suspect, dead } = this.states();
    return suspect.length + dead.length === 0 && own !== 'suspect' && own !== 'dead';
  }

  /** Hosts that broadcasts go to. */
  listeners(): Nodes {
    if (this.states().dead.length === 0) return this.others('alive', 'suspect');
    const latest = this.host.now() - GOSSIP_TO_THE_DEAD_NS;
    return [...this.others('alive', 'suspect', 'dead')].filter((node) => {
      const { state, since } = this.tables.members.get(node)!;
      return state !== 'dead' || since > latest;
    });
  }

  /** All that is known, for another host. */
  sent(): SentMember[] {
    return [...this.tables.members.values()].map(({ node, state, incarnation }) => ({ node, state, incarnation }))
      .sort((a, b) => a.node - b.node);
  }

  /** What another host knows. Its dead are suspects here: it may be the one that is cut off. */
  merge(members: readonly SentMember[]): void {
    for (const { node, state, incarnation } of members) {
      if (state === 'alive') this.alive(node, incarnation);
      else if (state === 'left') this.dead(node, incarnation, node);
      else this.suspect(node, incarnation, this.host.node);
    }
  }

  alive(node: number, incarnation: number): void {
    const known = this.tables.members.get(node);
    if (known !== undefined && incarnation <= known.incarnation) return;
    // Said by this host in an earlier life.
    if (node === this.host.node) return this.refute(incarnation);
    this.clear(node);
    this.change(node, 'alive', incarnation);
    this.queue.add({ name: `member/${node}`, sizeBytes: BROADCAST_BYTES, message: { type: 'MemberAliveSent', node,
      incarnation } });
    if (known === undefined || isGone(known)) this.reactions.appeared(node, known !== undefined);
  }

  suspect(node: number, incarnation: number, from: number): void {
    const known = this.tables.members.get(node);
    if (known === undefined || incarnation < known.incarnation) return;
    const message = { type: 'MemberSuspectSent', node, incarnation, from } as const;
    const suspicion = this.suspicions.get(node);
    if (suspicion !== undefined) {
      if (!wantsConfirmation(suspicion, from)) return;
      suspicion.by.add(from);
      this.host.cancel(suspicion.ticket);
      suspicion.ticket = this.await(node, suspicion);
      this.queue.add({ name: `member/${node}/${from}`, sizeBytes: BROADCAST_BYTES, message });
      return;
    }
    if (known.state !== 'alive') return;
    if (node === this.host.node) return this.refute(incarnation);
    this.change(node, 'suspect', incarnation);
    const begun = { since: this.host.now(), by: new Set([from]) };
    this.suspicions.set(node, { ...begun, ticket: this.await(node, begun) });
    this.queue.add({ name: `member/${node}`, sizeBytes: BROADCAST_BYTES, message });
  }

  /** `from` is the node itself when it leaves. */
  dead(node: number, incarnation: number, from: number): void {
    const known = this.tables.members.get(node);
    if (known === undefined || incarnation < known.incarnation || isGone(known)) return;
    if (node === this.host.node) return this.refute(incarnation);
    this.clear(node);
    const state = from === node ? 'left' : 'dead';
    this.change(node, state, incarnation);
    this.queue.add({ name: `member/${node}`, sizeBytes: BROADCAST_BYTES, message: { type: 'MemberDeadSent', node,
      incarnation, from } });
    this.reactions.vanished(node, state);
  }

  /** Drops all suspicions, without a broadcast. */
  stop(): void {
    for (const { ticket } of this.suspicions.values()) this.host.cancel(ticket);
    this.suspicions.clear();
  }

  private states(): ByState {
    return this.byState ??= this.sorted();
  }

  private sorted(): ByState {
    const { members, sharesMembers } = this.tables;
    let all = sharesMembers ? sortedMembers.get(members) : undefined;
    if (all === undefined) {
      all = byStateOf(members);
      if (sharesMembers) sortedMembers.set(members, all);
    }
    const own = members.get(this.host.node);
    return own === undefined ? all : { ...all, [own.state]: without(all[own.state], own.node) };
  }

  private refute(accused: number): void {
    const { node } = this.host;
    this.reactions.accused();
    const incarnation = Math.max(accused, counterFloor(this.host.now())) + 1;
    this.change(node, 'alive', incarnation);
    this.queue.add({ name: `member/${node}`, sizeBytes: BROADCAST_BYTES, message: { type: 'MemberAliveSent', node,
      incarnation } });
  }

  private change(node: number, state: MemberState, incarnation: number): void {
    this.host.emit({ type: 'MemberStateChanged', node, state, incarnation, since: this.host.now() });
  }

  private await(node: number, suspicion: Suspicion): Ticket {
    const at = Math.max(this.host.now(), deathAt(suspicion, this.size));
    return this.host.schedule(at, this.verdict, node);
  }

  private timeIsUp(node: number): void {
    const known = this.tables.members.get(node);
    if (known?.state === 'suspect') this.dead(node, known.incarnation, this.host.node);
  }

  private clear(node: number): void {
    const suspicion = this.suspicions.get(node);
    if (suspicion === undefined) return;
    this.host.cancel(suspicion.ticket);
    this.suspicions.delete(node);
  }
}

function byStateOf(members: GossipTables['members']): ByState {
  const lists: { [state in MemberState]: number[] } = { alive: [], suspect: [], dead: [], left: [] };
  for (const { node, state } of members.values()) lists[state].push(node);
  const sorted = (nodes: number[]): Nodes =>
    (nodes.length < TYPED_FROM ? nodes.sort((a, b) => a - b) : new Uint16Array(nodes).sort());
  return { alive: sorted(lists.alive), suspect: sorted(lists.suspect), dead: sorted(lists.dead),
    left: sorted(lists.left) };
}

function without(nodes: Nodes, node: number): Nodes {
  if (!(nodes instanceof Uint16Array)) return nodes.filter((each) => each !== node);
  const place = nodes.indexOf(node);
  return nodes.slice().copyWithin(place, place + 1).subarray(0, -1);
}

function isGone({ state }: MemberRow): boolean {
  return state === 'dead' || state === 'left';
}
