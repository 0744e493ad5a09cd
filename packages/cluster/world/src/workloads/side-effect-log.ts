// Collects the side effects that the nodes record, and says which of them concern a workload and who caused them.

import type { SideEffect } from '@netreel/checkers';
import type { SideEffectKind } from '@netreel/host';
import { hostEvents } from '@netreel/host/records';
import { type HistoryRecord, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { SwarmOrders } from './swarm-orders.js';

/** A command of a scenario or a test. */
export interface Author {
  /** Such as `step 6`. Absent for a command that must keep the data, such as one under `meanwhile`. */
  readonly step?: string;
  /** Its index among a scenario's steps. */
  readonly index?: number;
  /** It sends a workload's requests. */
  readonly isLoad?: boolean;
  readonly startedAt: SimTime;
  endedAt?: SimTime;
}

export interface AuthoredEffect extends SideEffect {
  readonly index?: number;
}

export interface Observer {
  /** Where the workload's clients run; undefined for the functions of a test. */
  readonly node: number | undefined;
  readonly startedAt: SimTime;
  /** When its work was over. */
  readonly readAt: SimTime | undefined;
}

interface Entry {
  readonly kind: SideEffectKind;
  /** The node that recorded it. */
  readonly node: string;
  /** The ends of its path, or that node. None for a switch's link. */
  readonly nodes: readonly string[];
  readonly call: number;
  readonly rule: string;
  readonly subject: string;
  readonly author: Author | undefined;
  readonly from: SimTime;
  until: SimTime;
}

export class SideEffectLog {
  private entries: Entry[] = [];
  private readonly authors = new Map<number, Author>();
  private readonly swarmOrders = new SwarmOrders();
  /** By node: the nodes that its programs exchange packets with. */
  private readonly peers = new Map<string, Set<string>>();
  /** By target: the nodes that it names. */
  private readonly places = new Map<string, Set<string>>();

  constructor(private readonly lab: LabSpec) {}

  claim(call: number, author: Author): void {
    this.authors.set(call, author);
  }

  observe(index: number, { body, at }: HistoryRecord): void {
    const node = this.lab.nodes[index]!.name;
    if (isRecord(hostEvents, body, 'FaultRemoved')) {
      for (const each of this.entries)
        if (each.rule === body.id && each.node === node) each.until = Math.min(each.until, at);
    }
    if (!isRecord(hostEvents, body, 'SideEffectSeen')) return;
    const { command: call, rule, subject, forNs } = body;
    const kind = body.kind as SideEffectKind;
    const nodes = rule === '' && kind !== 'talked' ? [node] : body.nodes;
    if (kind === 'talked') for (const end of nodes) addAll(this.peers, end, nodes);
    else if (kind === 'located') addAll(this.places, subject, nodes);
    else if (kind === 'ordered') this.swarmOrders.ordered(subject, call);
    else if (kind === 'retired' || kind === 'dismissed') this.swarmOrders.decided(kind, subject);
    else if (kind === 'served') {
      this.entries = this.entries.filter(
        (each) => each.kind !== 'reached' || each.call !== call || each.subject !== subject,
      );
    } else {
      const until = kind === 'blocked' ? NEVER : at + forNs;
      const author = this.authors.get(call || this.swarmOrders.callOf(kind, subject));
      this.entries.push({ kind, node, nodes, call, rule, subject, author, from: at, until });
    }
  }

  /** Those since the workload's start, on the nodes that its traffic has reached directly or through others. */
  concerning(workload: Observer): AuthoredEffect[] {
    const involved = this.nodesReachedFrom(workload.node);
    return this.entries
      .filter(({ nodes, until }) => until >= workload.startedAt && nodes.every((node) => involved?.has(node) !== false))
      .flatMap((entry) => this.effectOf(entry, workload) ?? [])
      .sort((a, b) => a.from - b.from);
  }

  private effectOf(entry: Entry, { startedAt, readAt = NEVER }: Observer): AuthoredEffect | undefined {
    const { kind, author, from, until } = entry;
    // Load that ran beside the work has left the workload's keys alone.
    if (author?.isLoad === true && author.startedAt <= readAt) return undefined;
    if (kind === 'blocked') return { kind, from: Math.max(from, startedAt), until, spares: this.sparedBy(entry) };
    const { step, index, endedAt = NEVER } = author ?? {};
    const by = { ...(step !== undefined && { step }), ...(index !== undefined && { index }) };
    if (kind === 'reached' && step !== undefined)
      return { kind, from, until: endedAt >= from ? Math.min(until, endedAt) : until, ...by };
    if (kind === 'erased' || kind === 'removed') return { kind, from, until: from, ...by };
    const isCrash = kind === 'crashed' || kind === 'stopped' || kind === 'exited';
    return {
      kind: 'disturbed',
      from,
      until: from,
      ...by,
      ...(isCrash && { isCrash }),
      ...(kind === 'exited' && { isExit: true }),
    };
  }

  /** A cut between two nodes spares the members elsewhere. A fault on one node also touches those that talk to it. */
  private sparedBy({ nodes }: Entry): string[] {
    if (nodes.length === 0) return [];
    const touched = new Set([...nodes, ...(nodes.length === 1 ? (this.peers.get(nodes[0]!) ?? []) : [])]);
    return [...this.places]
      .filter(([, places]) => ![...places].some((node) => touched.has(node)))
      .map(([target]) => target);
  }

  /** Its own node comes first. The functions of a test may have reached any. */
  nodesReachedBy({ node }: Observer): string[] {
    return [...(this.nodesReachedFrom(node) ?? this.lab.nodes.map(({ name }) => name))];
  }

  /** Undefined stands for all. */
  private nodesReachedFrom(start: number | undefined): ReadonlySet<string> | undefined {
    if (start === undefined) return undefined;
    const reached = new Set([this.lab.nodes[start]!.name]);
    for (const node of reached) for (const peer of this.peers.get(node) ?? []) reached.add(peer);
    return reached;
  }
}

function addAll(sets: Map<string, Set<string>>, key: string, values: readonly string[]): void {
  sets.set(key, new Set([...(sets.get(key) ?? []), ...values]));
}
