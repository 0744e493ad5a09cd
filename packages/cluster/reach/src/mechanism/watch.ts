// Watches a run again for the mechanisms of its failed checks. Packets are followed only around each failure.

import type { ContainerRow } from '@netreel/engine';
import type { Activity } from '@netreel/host';
import { MILLISECOND, SECOND, type SimTime, Underlay } from '@netreel/sim';
import type { LabFold, Mechanism } from '@netreel/views';
import { FlowWatcher } from '../lost/flow-watcher.js';
import { Calls } from './calls.js';
import { ofCommand, ofLostWrites, ofRequest } from './conclude.js';
import { type End, Ends, serviceNameOf } from './ends.js';
import type { Finding, Refusal } from './findings.js';
import { HeldConnections } from './held.js';
import type { Inquiry } from './inquiry.js';

/** A client that has lost its connection mostly tries again within this time. */
const LEAD_NS = 5 * SECOND;
const LOOK_NS = 250 * MILLISECOND;
const LOOKS_MAX = 2000;

interface Watched {
  readonly inquiry: Inquiry;
  readonly watcher: FlowWatcher;
  readonly calls: Calls;
  readonly writes: Map<string, { writtenAt?: SimTime; syncedAt?: SimTime }>;
  /** The ids of the containers and execs on a command's host before it began. */
  earlier?: ReadonlySet<string>;
  mechanism?: Mechanism | undefined;
  isOver?: true;
}

export class MechanismWatch {
  private readonly ends: Ends;
  private readonly held: HeldConnections;
  private readonly refusals = new Map<string, Refusal>();
  private readonly boots = new Map<number, SimTime>();
  private readonly all: Watched[];
  /** A lab stops only between two windows, so up to this time beside the moment that is asked for. */
  private readonly windowNs: SimTime;
  /** Those whose packets are followed now. */
  watchers: readonly FlowWatcher[] = [];

  /** A mechanism that blames one of the `harmless` rules of faults is left out. */
  constructor(
    private readonly fold: () => LabFold,
    inquiries: readonly Inquiry[],
    private readonly harmless: (rule: string) => boolean = () => false,
  ) {
    this.windowNs = Underlay.of(fold().lab).lookaheadNs;
    this.ends = new Ends(fold);
    this.held = new HeldConnections(this.ends);
    this.all = inquiries.map((inquiry) => {
      const calls = new Calls(this.ends);
      return { inquiry, calls, watcher: new FlowWatcher(fold, (sighting) => calls.see(sighting)), writes: new Map() };
    });
  }

  /** `runUntil` executes the lab up to a moment. Returns the mechanism of each inquiry. */
  run(runUntil: (at: SimTime) => void): (Mechanism | undefined)[] {
    const { windowNs } = this;
    const endsAt = Math.max(0, ...this.all.map(({ inquiry }) => inquiry.until));
    const stepNs = Math.max(LOOK_NS, Math.ceil(endsAt / LOOKS_MAX));
    const looks = Array.from({ length: Math.ceil(endsAt / stepNs) }, (_, place) => place * stepNs);
    const marks = this.all.flatMap(({ inquiry }) => [
      leadOf(inquiry),
      inquiry.from - windowNs,
      inquiry.until + windowNs,
    ]);
    for (const at of [...new Set([...looks, ...marks])].sort((a, b) => a - b)) {
      runUntil(at);
      this.look(at);
    }
    return this.all.map(({ mechanism }) => mechanism);
  }

  refused({ id }: ContainerRow, at: SimTime, isFull: boolean): void {
    this.refusals.set(id, { at, isFull });
  }

  activity({ file, at, host, container }: Activity): void {
    const row = file && this.fold().host(host)?.engine.containersByName.get(container);
    if (row === undefined) return;
    for (const { inquiry, writes } of this.all) {
      if (inquiry.kind !== 'lost-writes' || at < inquiry.since) continue;
      const first = writes.get(serviceNameOf(row)) ?? {};
      writes.set(serviceNameOf(row), first);
      first.writtenAt ??= at;
      if (file!.call === 'fsync' || file!.call === 'sync') first.syncedAt ??= at;
    }
  }

  switchedOn(node: number, at: SimTime): void {
    this.boots.set(node, at);
    this.ends.renew();
    for (const { watcher } of this.all) watcher.switchedOn();
  }

  private look(now: SimTime): void {
    this.ends.renew();
    this.held.look(this.fold().hosts(), now);
    for (const each of this.all) {
      if (now >= each.inquiry.from - this.windowNs)
        each.earlier ??= new Set(this.processesOf(each.inquiry).map(([id]) => id));
      if (each.isOver || now < each.inquiry.until + this.windowNs) continue;
      each.isOver = true;
      const found = this.conclude(each);
      if (found === undefined || (found.fault !== undefined && this.harmless(found.fault))) continue;
      each.mechanism = { kind: found.kind, services: found.services, text: found.text };
    }
    this.watchers = this.all.flatMap(({ inquiry, watcher, isOver }) =>
      isOver || now < leadOf(inquiry) ? [] : watcher,
    );
  }

  private conclude({ inquiry, watcher, calls, writes, earlier }: Watched): Finding | undefined {
    const { ends, held, refusals } = this;
    const { until } = inquiry;
    const seen = { from: leadOf(inquiry), until, ends, held, refusals, calls, flows: watcher.finish(until) };
    if (inquiry.kind === 'request') return ofRequest(inquiry, seen);
    if (inquiry.kind === 'lost-writes') return ofLostWrites(inquiry, writes, this.boots, seen);
    const node = this.fold().lab.nodes.findIndex(({ name }) => name === inquiry.host);
    // One that was run with --rm has left the tables.
    const gone = ends.containersOn(node).map((row) => [row.id, row] as const);
    const entered = [...this.processesOf(inquiry), ...gone.filter(([, row]) => row.startedAt! >= inquiry.from)]
      .filter(([id]) => !earlier!.has(id))
      .flatMap(([, row]): End | [] => ends.withContainer(row) ?? []);
    return ofCommand(inquiry, [...new Set(entered)], seen);
  }

  /** The execs on a command's host, by id, each with its container. */
  private processesOf(inquiry: Inquiry): (readonly [string, ContainerRow])[] {
    const engine = inquiry.kind === 'command' ? this.fold().host(inquiry.host ?? '')?.engine : undefined;
    if (engine === undefined) return [];
    return [...engine.execs.values()].flatMap(({ id, container }) => {
      const row = engine.containers.get(container);
      return row ? [[id, row] as const] : [];
    });
  }
}

const leadOf = ({ from }: Inquiry): SimTime => Math.max(0, from - LEAD_NS);
