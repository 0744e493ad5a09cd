// The links of a lab. The router holds them all, since only one node can keep a queue that several senders share.
// Without switches, a frame passes the queues of its path first, and its delays afterwards. With switches, it reaches
// each queue after the delay of the link before.

import { type DropReason, HOST_NETNS, type Kernel } from '@netreel/kernel';
import { type LinkSpec, type Machine, type MeshLink, type SimTime, isMeshLink, isSwitch, recordOf } from '@netreel/sim';
import { type Frame, splitTrain } from '@netreel/wire';
import type { Fate } from '../fault/fate.js';
import type { Faults } from '../fault/faults.js';
import { Traffic } from '../fault/traffic.js';
import type { NodeMeter } from '../meter/meter.js';
import { hostEvents } from '../records.js';
import { Routes, isOnLink } from './link-faults.js';
import { Link, type LinkOwner, type WatchedOutages } from './link.js';
import { meetsOutage } from './traced-outages.js';

/** The place of the links' drops, as if it were a device of the router. */
export const LINKS_DEVICE = 'underlay.links';

/** The way of a frame to one receiver. */
export interface Delivery {
  readonly origin: number;
  readonly target: number;
  readonly path: readonly LinkSpec[];
  /** Takes the frame after the last link, with the part of the links' delay that it has not yet spent. */
  deliver(frame: Frame, delayNs: number): void;
}

interface Progress {
  readonly deliveries: readonly Delivery[];
  /** How many links the frame has passed, and the part of their delays that it has not yet spent. */
  readonly hops: number;
  readonly delayNs: number;
}

/** What the links need of the router's uplink. */
export interface LinksPort {
  readonly meter: NodeMeter | undefined;
  /** Owns a frame that a fault has dropped. */
  lose(frame: Frame, target: number, fate: Fate, waitNs: number): void;
}

export class Links implements LinkOwner {
  frozenAt: SimTime | undefined = undefined;
  readonly routes: Routes;
  /** For onlookers alone: a frame has reached the switch of this name. */
  onSwitched: ((name: string, frame: Frame) => void) | undefined = undefined;
  /** For onlookers alone: a frame has passed the queue of this link. */
  onPassed: ((link: LinkSpec, frame: Frame) => void) | undefined = undefined;
  private readonly links = new Map<LinkSpec, Link>();
  /** By pair of nodes, or by link to a switch: when the delay of the latest frame ends. No frame overtakes it. */
  private readonly latest = new Map<number | LinkSpec, SimTime>();

  constructor(
    private readonly machine: Machine,
    private readonly kernel: Kernel,
    private readonly faults: Faults,
    private readonly port: LinksPort,
    private readonly tables: { readonly tracesBeganAt?: SimTime },
  ) {
    this.routes = new Routes(machine, faults.rules, faults.noteMet);
    faults.onChanged = () => this.routes.update();
  }

  get traceOrigin(): SimTime | undefined {
    return this.tables.tracesBeganAt ?? (this.machine.lab.underlay.tracesAwaitWorkload ? undefined : 0);
  }

  /** For a copy of the lab that is probed. */
  freeze(): void {
    this.frozenAt = this.machine.now();
    this.routes.freeze();
  }

  /** Owns the frame. A flooded one has several deliveries, and is copied where their paths part. */
  carry(frame: Frame, deliveries: readonly Delivery[]): void {
    for (const { origin, target, path } of deliveries) {
      this.port.meter?.routed(origin, target, frame, path);
      this.routes.noteRouted(origin, target, frame);
    }
    for (const segment of frame.segments > 1 ? splitTrain(frame, this.kernel.pool) : [frame]) {
      this.forward(segment, { deliveries, hops: 0, delayNs: 0 });
    }
  }

  passed(frame: Frame, addedNs: number): void {
    const progress = progressOf(frame);
    const link = linkOf(progress);
    this.port.meter?.onLink(link, 'sent', frame, 0);
    this.onPassed?.(link, frame);
    const delayNs = progress.delayNs + addedNs + (link.latencyNs ?? 0);
    const next = { deliveries: progress.deliveries, hops: progress.hops + 1, delayNs };
    if (!isMeshLink(link) || !isSwitch(link.to)) return this.forward(frame, next);
    // The path's latency includes the way to the router, and must leave time for the way from it.
    const { toRouterNs } = this.machine.underlay;
    const nextNs = next.deliveries.reduce((ns, { path }) => Math.min(ns, path[next.hops]!.latencyNs!), toRouterNs);
    const waitNs = this.inOrder(link, Math.max(0, delayNs - toRouterNs - (toRouterNs - nextNs)));
    this.after(waitNs, () => {
      this.onSwitched?.(link.to.name, frame);
      this.forward(frame, { ...next, delayNs: delayNs - waitNs });
    });
  }

  lost(frame: Frame, reason: DropReason, link: string): void {
    this.countDrop(frame, progressOf(frame));
    this.kernel.drop(`${HOST_NETNS}/${LINKS_DEVICE}`, reason, frame, { kind: 'underlay-link', text: link });
  }

  backlogChanged(frame: Frame, change: 1 | -1): void {
    const { meter } = this.port;
    if (meter === undefined) return;
    const progress = progressOf(frame);
    for (const { origin, target } of progress.deliveries) meter.queued(origin, target, change);
    meter.onLink(linkOf(progress), change === 1 ? 'enqueued' : 'dequeued', frame, 0);
  }

  private forward(frame: Frame, progress: Progress): void {
    const { deliveries, hops } = progress;
    if (deliveries.length === 1) return this.enter(frame, progress);
    const { pool } = this.kernel;
    const nextOf = (delivery: Delivery) => delivery.path[hops] ?? delivery;
    for (const next of new Set(deliveries.map(nextOf))) {
      this.enter(pool.copy(frame), { ...progress, deliveries: deliveries.filter((each) => nextOf(each) === next) });
    }
    pool.release(frame);
  }

  /** All deliveries have the same next link, or the only one has none left. */
  private enter(frame: Frame, progress: Progress): void {
    const delivery = progress.deliveries[0]!;
    const link = delivery.path[progress.hops];
    if (link === undefined) {
      const pair = delivery.origin * this.machine.lab.nodes.length + delivery.target;
      return delivery.deliver(frame, this.inOrder(pair, progress.delayNs));
    }
    const fate = this.faults.rules.size > 0 && isMeshLink(link) ? this.fateOn(link, delivery, frame) : undefined;
    if (fate === undefined) this.put(frame, progress);
    else this.suffer(frame, progress, fate);
  }

  private fateOn(link: MeshLink, { origin, target }: Delivery, frame: Frame): Fate | undefined {
    const { nodes } = this.machine.lab;
    const sender = isSwitch(link.from) ? link.from.name : nodes[origin]!.name;
    const receiver = isSwitch(link.to) ? link.to.name : nodes[target]!.name;
    const traffic = new Traffic({ type: 'FrameCrossed' }, frame);
    return this.faults.onLink(`${sender}>${receiver}`, (rule) => isOnLink(rule, link, sender, receiver), traffic);
  }

  /** A fault acts in front of the link's own queue. */
  private suffer(frame: Frame, progress: Progress, fate: Fate): void {
    const { meter } = this.port;
    for (const [fromNs, untilNs] of fate.waits ?? []) {
      for (const { origin, target } of progress.deliveries) meter?.throttled(origin, target, fromNs, untilNs);
      meter?.onLink(linkOf(progress), 'enqueued', frame, fromNs);
      meter?.onLink(linkOf(progress), 'dequeued', frame, untilNs);
    }
    if (fate.lostTo !== '') {
      this.countDrop(frame, progress);
      return this.port.lose(frame, progress.deliveries[0]!.target, fate, 0);
    }
    for (const afterNs of fate.copies) {
      const copy = this.kernel.pool.copy(frame);
      this.after(fate.delayNs + afterNs, () => this.put(copy, progress));
    }
    this.after(fate.delayNs, () => this.put(frame, progress));
  }

  private put(frame: Frame, progress: Progress): void {
    const spec = linkOf(progress);
    let link = this.links.get(spec);
    if (link === undefined) this.links.set(spec, (link = new Link(spec, this.machine, this.kernel, this)));
    frame.linkState = progress;
    if (link.outages !== undefined) this.watchOutages(link, link.outages, frame);
    link.put(frame);
  }

  /** Records the first outage that the control plane meets, and the first that work meets. */
  private watchOutages({ place }: Link, outages: WatchedOutages, frame: Frame): void {
    const { traceOrigin, frozenAt, faults, machine } = this;
    if (traceOrigin === undefined || (outages.hasMetWork && frozenAt === undefined)) return;
    const playedNs = (frozenAt ?? machine.now()) - traceOrigin;
    if (!meetsOutage(outages.traced, playedNs, playedNs + 1)) return;
    const traffic = new Traffic({ type: 'FrameCrossed' }, frame);
    const { deliveries } = progressOf(frame);
    if (deliveries.every(({ target }) => faults.isBackgroundArp(traffic, machine.lab.nodes[target]!.name))) return;
    if (frozenAt !== undefined) {
      if (traffic.isData) faults.probedRules.add(place);
    } else if (traffic.isData || !outages.hasMetControl) {
      outages[traffic.isData ? 'hasMetWork' : 'hasMetControl'] = true;
      machine.emit(recordOf(hostEvents, { type: 'LinkOutageMet', link: place, isControlOnly: !traffic.isData }));
    }
  }

  private countDrop(frame: Frame, progress: Progress): void {
    const { meter } = this.port;
    for (const { origin, target } of progress.deliveries) meter?.faulted(origin, target, frame);
    meter?.onLink(linkOf(progress), 'dropped', frame, 0);
  }

  private after(delayNs: number, fire: () => void): void {
    if (delayNs === 0) fire();
    else this.machine.schedule(this.machine.now() + delayNs, { fire }, undefined);
  }

  private inOrder(key: number | LinkSpec, delayNs: number): number {
    const now = this.machine.now();
    const at = Math.max(now + delayNs, this.latest.get(key) ?? -Infinity);
    this.latest.set(key, at);
    return at - now;
  }
}

const progressOf = (frame: Frame): Progress => frame.linkState as Progress;
const linkOf = ({ deliveries, hops }: Progress): LinkSpec => deliveries[0]!.path[hops]!;
