// One direction of a link: random loss, then a policer, then a qdisc of the router's kernel, then the line.

import {
  Bucket,
  type Discipline,
  type DropReason,
  type Kernel,
  type QueueOwner,
  drawKeyOf,
  leafQdisc,
} from '@netreel/kernel';
import { FlowDraws, type LinkSpec, type Machine, NEVER, SECOND, type SimTime } from '@netreel/sim';
import { markCongestion, type Frame } from '@netreel/wire';
import { strayNs } from '../fault/distribution.js';
import { describeLink } from './paths.js';
import { type Serialiser, isStalled, meanOf, serialiserOf, valueAt } from './rate.js';
import { type TracedOutages, tracedOutages } from './traced-outages.js';

const PPM = 1_000_000;

export interface LinkOwner {
  /** Set in a copy of the lab that is probed: links keep the values of this moment, and nothing waits in a queue. */
  readonly frozenAt: SimTime | undefined;
  /** The moment from which traces count; undefined while they wait for the first workload. */
  readonly traceOrigin: SimTime | undefined;
  /** With jitter, `delayNs` may be negative. */
  passed(frame: Frame, delayNs: number): void;
  lost(frame: Frame, reason: DropReason, link: string): void;
  backlogChanged(frame: Frame, change: 1 | -1): void;
}

export interface WatchedOutages {
  readonly traced: TracedOutages;
  hasMetControl: boolean;
  hasMetWork: boolean;
}

/** The times of the series count from `origin`. */
interface LinkValues {
  readonly origin: SimTime | undefined;
  readonly bitsPerSecond: LinkSpec['bitsPerSecond'];
  readonly delayNs: LinkSpec['delayNs'];
  readonly lossPpm: LinkSpec['lossPpm'];
  readonly serialise: Serialiser | undefined;
}

function valuesOf({ bitsPerSecond: rate, delayNs, lossPpm }: LinkSpec, origin: SimTime | undefined): LinkValues {
  const waits = (value: unknown): boolean => origin === undefined && typeof value === 'object';
  const bitsPerSecond = waits(rate) ? Math.max(1, meanOf(rate)) : rate;
  return {
    origin,
    bitsPerSecond,
    delayNs: waits(delayNs) ? 0 : delayNs,
    lossPpm: waits(lossPpm) ? 0 : lossPpm,
    serialise: bitsPerSecond === undefined ? undefined : serialiserOf(bitsPerSecond),
  };
}

export class Link implements QueueOwner {
  readonly place: string;
  readonly outages: WatchedOutages | undefined;
  private readonly qdisc: Discipline;
  private readonly policer: Bucket | undefined;
  private values: LinkValues;
  private readonly losses: FlowDraws<Frame>;
  private readonly jitter: FlowDraws<Frame>;
  private isBusy = false;

  constructor(
    private readonly spec: LinkSpec,
    private readonly machine: Machine,
    readonly core: Kernel,
    private readonly owner: LinkOwner,
  ) {
    this.place = describeLink(spec);
    const traced = tracedOutages(spec);
    this.outages = traced && { traced, hasMetControl: false, hasMetWork: false };
    this.qdisc = leafQdisc(this, spec.queue);
    const { policer } = spec;
    this.policer =
      policer
      && new Bucket({
        bytesPerSecond: policer.bitsPerSecond / 8,
        depthNs: Math.floor((policer.burstBytes * SECOND) / (policer.bitsPerSecond / 8)),
      });
    this.values = valuesOf(spec, owner.traceOrigin);
    this.losses = new FlowDraws(machine.random(`link-loss/${this.place}`), drawKeyOf);
    this.jitter = new FlowDraws(machine.random(`link-jitter/${this.place}`), drawKeyOf);
  }

  /** Owns the frame, which is no train. */
  put(frame: Frame): void {
    const { frozenAt } = this.owner;
    const isFrozen = frozenAt !== undefined;
    const now = frozenAt ?? this.machine.now();
    const { origin = 0, lossPpm: losses, bitsPerSecond } = this.currentValues();
    const lossPpm = valueAt(losses, now - origin);
    if (lossPpm >= PPM || (isFrozen && isStalled(bitsPerSecond, now - origin))) return this.lose(frame, 'link-outage');
    if (lossPpm > 0 && this.losses.select(frame, now).chance(lossPpm, PPM)) return this.lose(frame, 'link-loss');
    if (!isFrozen && this.policer?.admits(frame.length, now) === false) return this.lose(frame, 'policed');
    if (isFrozen || bitsPerSecond === undefined) return this.propagate(frame);
    if (this.isAboveThreshold()) markCongestion(frame);
    this.qdisc.put(frame, now);
    if (!this.isBusy) this.sendNext();
  }

  /** The frame's last bit has left. */
  fire(frame: Frame): void {
    if (this.owner.frozenAt !== undefined) return;
    this.propagate(frame);
    this.sendNext();
  }

  lose(frame: Frame, reason: DropReason): void {
    this.owner.lost(frame, reason, this.place);
  }

  backlogChanged(frame: Frame, change: 1 | -1): void {
    this.owner.backlogChanged(frame, change);
  }

  private currentValues(): LinkValues {
    const { traceOrigin } = this.owner;
    return traceOrigin === this.values.origin ? this.values : (this.values = valuesOf(this.spec, traceOrigin));
  }

  private isAboveThreshold(): boolean {
    const { ecnThreshold } = this.spec;
    const { backlogPackets, backlogBytes } = this.qdisc.counters;
    return (
      ecnThreshold !== undefined && (ecnThreshold.kind === 'pfifo' ? backlogPackets : backlogBytes) > ecnThreshold.limit
    );
  }

  private sendNext(): void {
    const now = this.machine.now();
    const frame = this.qdisc.take(now);
    this.isBusy = frame !== undefined;
    if (frame === undefined) return;
    const { origin = 0, serialise } = this.currentValues();
    const leavesAt = origin + serialise!(frame.length, now - origin);
    if (leavesAt < NEVER) this.machine.schedule(leavesAt, this, frame);
  }

  private propagate(frame: Frame): void {
    const { jitterNs = 0 } = this.spec;
    const { origin = 0, delayNs } = this.currentValues();
    const now = this.owner.frozenAt ?? this.machine.now();
    const deviationNs = jitterNs === 0 ? 0 : strayNs(this.jitter.select(frame, now).word(), 'uniform', jitterNs);
    this.owner.passed(frame, valueAt(delayNs, now - origin) + deviationNs);
  }
}
