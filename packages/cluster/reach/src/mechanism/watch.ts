// Watches a run again for the mechanisms of its failed checks. Packets are followed only around each failure.

import type { ContainerRow } from '@netreel/engine';
import type { Activity, HostTables } from '@netreel/host';
import { MILLISECOND, SECOND, type SimTime, Underlay } from '@netreel/sim';
import type { LabFold, Mechanism } from '@netreel/views';
import { formatAddress } from '@netreel/wire';
import type { Explanation } from '../explain/cause.js';
import { SWARM_SERVICE } from '../parties.js';
import { traceState } from '../trace/trace.js';
import type { Call } from './calls.js';
import { ofCommand, ofLostWrites, ofRequest } from './conclude.js';
import { type End, Ends, serviceNameOf } from './ends.js';
import type { Finding, Refusal } from './findings.js';
import { HeldConnections } from './held.js';
import type { Inquiry, OfCommand } from './inquiry.js';
import { Packets } from './packets.js';

/** A client that has lost its connection mostly tries again within this time. */
const LEAD_NS = 5 * SECOND;
const LOOK_NS = 250 * MILLISECOND;
const LOOKS_MAX = 2000;
/** Of one inquiry. Each copies the lab. */
const TRACES_MAX = 3;

interface Watched {
  readonly inquiry: Inquiry;
  readonly packets: Packets;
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
  followed: readonly Packets[] = [];

  /** A mechanism that blames one of the `harmless` rules of faults is left out. */
  constructor(
    private readonly fold: () => LabFold,
    private readonly copyTables: () => LabFold,
    inquiries: readonly Inquiry[],
    private readonly harmless: (rule: string) => boolean = () => false,
  ) {
    this.windowNs = Underlay.of(fold().lab).lookaheadNs;
    this.ends = new Ends(fold);
    this.held = new HeldConnections(this.ends);
    this.all = inquiries.map((inquiry) => {
      const packets = new Packets(fold, this.ends, leadOf(inquiry));
      return { inquiry, packets, writes: new Map() };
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
    for (const { packets } of this.all) packets.watcher.switchedOn();
  }

  private look(now: SimTime): void {
    this.ends.renew();
    this.held.look(this.fold().hosts(), now);
    for (const each of this.all) {
      if (each.earlier === undefined && now >= each.inquiry.from - this.windowNs) {
        const engine = this.engineOf(each.inquiry);
        each.earlier = new Set([...(engine?.execs.keys() ?? []), ...(engine?.containers.keys() ?? [])]);
        each.packets.makeRoom(now);
      }
      if (each.isOver || now < each.inquiry.until + this.windowNs) continue;
      each.isOver = true;
      const found = this.conclude(each);
      if (found === undefined || (found.fault !== undefined && this.harmless(found.fault))) continue;
      each.mechanism = { kind: found.kind, services: found.services, text: found.text };
    }
    this.followed = this.all.flatMap(({ inquiry, packets, isOver }) =>
      isOver || now < leadOf(inquiry) ? [] : packets,
    );
  }

  private conclude({ inquiry, packets: { from, watcher, calls }, writes, earlier }: Watched): Finding | undefined {
    const { ends, held, refusals } = this;
    const { until } = inquiry;
    let traces = 0;
    const trace = (call: Call) => (++traces > TRACES_MAX ? undefined : this.trace(call, until));
    const seen = { from, until, ends, held, refusals, calls, trace, flows: watcher.finish(until) };
    if (inquiry.kind === 'command') return ofCommand(inquiry, this.enteredBy(inquiry, earlier!), seen);
    if (from > inquiry.from) return undefined;
    return inquiry.kind === 'request' ? ofRequest(inquiry, seen) : ofLostWrites(inquiry, writes, this.boots, seen);
  }

  /** A fault that the call has not met is no cause. */
  private trace({ client, connection: { asked } }: Call, at: SimTime): Explanation | undefined {
    const { protocol, target, targetPort: port } = asked;
    if (protocol !== 'tcp' && protocol !== 'ping') return undefined;
    const found = traceState(this.copyTables(), at, client.name, { protocol, host: formatAddress(target), port });
    return found?.state === 'closed' && found.cause!.id !== 'fault' ? found.cause : undefined;
  }

  /** The containers on a command's host that are new, or have a new exec. A swarm starts its tasks by itself. */
  private enteredBy(inquiry: OfCommand, earlier: ReadonlySet<string>): End[] {
    const engine = this.engineOf(inquiry);
    if (engine === undefined) return [];
    const node = this.fold().lab.nodes.findIndex(({ name }) => name === inquiry.host);
    const created = this.ends
      .containersOn(node)
      .filter(({ id, spec }) => !earlier.has(id) && !(SWARM_SERVICE in spec.labels));
    const executing = [...engine.execs.values()].flatMap(
      ({ id, container }) => (!earlier.has(id) && engine.containers.get(container)) || [],
    );
    return [...new Set([...executing, ...created].flatMap((row) => this.ends.withContainer(row) ?? []))];
  }

  private engineOf(inquiry: Inquiry): HostTables['engine'] | undefined {
    return inquiry.kind === 'command' ? this.fold().host(inquiry.host ?? '')?.engine : undefined;
  }
}

const leadOf = ({ from }: Inquiry): SimTime => Math.max(0, from - LEAD_NS);
