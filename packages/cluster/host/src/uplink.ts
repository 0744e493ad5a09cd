// Where a node meets the underlay: a switch that knows the MAC of every node's NIC. Frames and control messages leave
// through the same place, so that one set of fault rules covers both.
//
// A frame in transit passes the router on its way between two hosts. Its two legs add up to the delay between those
// hosts, and it meets their faults once: at the sender, or at the router if only a NAT knows the receiver.

import { type AnyRecord, type LinkSpec, type Machine, isMeshLink } from '@netreel/sim';
import { Frame, type FramePool, VXLAN_PORT, splitTrain } from '@netreel/wire';
import { Fabric, type SwitchPort, gatewayOf, meetsGroup, routedAddressOf } from './fabric.js';
import { resetFor, tooBigFor } from './fault/answer.js';
import { type Fate, unharmed } from './fault/fate.js';
import type { Faults, NicNames } from './fault/faults.js';
import { Traffic } from './fault/traffic.js';
import type { Delivery, Links } from './links/links.js';
import { wayFromRouter, wayToRouter } from './links/own-frames.js';
import { skipsLinks } from './links/router-roles.js';
import type { NodeMeter } from './meter/meter.js';
import type { UnderlayMessage } from './records.js';
import { Shortcuts } from './shortcuts.js';
import { natSiteAt } from './sites/current.js';

type FrameCrossed = Extract<UnderlayMessage, { type: 'FrameCrossed' }>;

/** How a frame travels between two NICs, in a lab that is not flat. */
interface Leg {
  readonly origin: number;
  /** The node that gets the envelope, and the time to it. */
  readonly next: number;
  readonly delayNs: number;
  readonly nics: NicNames;
  /** The frame is only between a host and its gateway, or has links ahead at whose end it is counted. */
  readonly isUnmetered?: boolean;
}

function crossing(frame: Frame, transit = false): FrameCrossed {
  const { segments, segmentBytes, sender } = frame;
  return { type: 'FrameCrossed', frame, segments: segments > 1 ? segments : 0, segmentBytes, sender, transit };
}

/** The frame of a FrameCrossed, which came from this process or as bytes from another. */
export function crossedFrame(body: AnyRecord, pool: FramePool): Frame {
  const { frame, segments, segmentBytes, sender } = body as FrameCrossed;
  if (frame instanceof Frame) return frame;
  const adopted = pool.adopt(frame);
  adopted.sender = sender;
  return segments > 1 ? Object.assign(adopted, { segments, segmentBytes, summed: true }) : adopted;
}

export class Uplink {
  /** Messages that a fault rule swallowed here. */
  faulted = 0;
  /** The UDP port of this node's overlays, inside whose datagrams rules look. */
  tunnelPort: () => number = () => VXLAN_PORT;
  /** For onlookers alone: a rule swallowed a frame. */
  onFaulted: ((rule: string, target: number, frame: Frame) => void) | undefined = undefined;
  /** For onlookers alone: a rule swallowed a control message of this type. */
  onMessageFaulted: ((rule: string, target: number, type: string) => void) | undefined = undefined;
  meter: NodeMeter | undefined = undefined;
  /** Only the router has them. */
  links: Links | undefined = undefined;
  private readonly fabric: Fabric;

  /** `receive` takes a frame that comes back to this node's NIC: somebody on the way refused what it sent. */
  constructor(private readonly machine: Machine, private readonly pool: FramePool, private readonly faults: Faults,
    private readonly receive: (frame: Frame) => void = (frame) => pool.release(frame),
    readonly shortcuts = new Shortcuts(machine)) {
    this.fabric = Fabric.of(machine.lab);
  }

  /** A frame leaves the NIC after `waitNs` in its queue. Owns the frame. */
  frame(frame: Frame, waitNs: number): void {
    const port = this.fabric.targetOf(frame);
    const known = port?.node;
    if (known !== undefined && known !== this.machine.index) {
      if (this.fabric.isFlat) this.pass(known, crossing(frame), waitNs);
      else if (this.machine.index === this.fabric.router) this.fromRouter(frame, port!, waitNs);
      else this.fromHost(frame, port!, waitNs);
      return;
    }
    frame.transit = undefined;
    // Group addresses, and MACs that no NIC carries itself (a macvlan's), reach everybody, as on a switch that has not
    // learned.
    if (known === undefined) this.flood(frame, waitNs);
    this.pool.release(frame);
  }

  /** At the router: floods a host's frame to the nodes that lie behind links. Owns the frame. */
  floodOverLinks(frame: Frame, origin: number): void {
    const { fabric } = this;
    const nodes = [...fabric.floodedNodes(origin, frame)].filter((node) => this.isLinked(origin, node));
    this.links!.carry(frame, nodes.map((node) => this.delivery(this.links!.routes.paths.between(origin, node),
      this.secondLeg(origin, fabric.floodedPort(node, frame)), 0, false)));
  }

  private flood(frame: Frame, waitNs: number): void {
    const { fabric, machine: { index, underlay } } = this;
    let meetsLink = false;
    for (const node of fabric.floodedNodes(index, frame)) {
      if (this.isLinked(index, node)) {
        meetsLink = true;
      } else if (node !== index) {
        const leg = fabric.isFlat ? undefined : this.direct(frame, fabric.floodedPort(node, frame));
        this.pass(node, crossing(this.pool.copy(frame)), waitNs, leg);
      }
    }
    if (!meetsLink) return;
    const first: Leg = { origin: index, next: fabric.router, delayNs: underlay.toRouterNs, nics: ['', ''] };
    this.send(fabric.router, crossing(this.pool.copy(frame), true), waitNs, first);
  }

  /** Whether a link lies between two nodes of one subnet. None lies between a host and its gateway. */
  private isLinked(origin: number, target: number): boolean {
    const { paths, router } = this.fabric;
    return paths.between(origin, target).length > 0 && origin !== router && target !== router;
  }

  private fromHost(frame: Frame, port: SwitchPort, waitNs: number): void {
    const { fabric, machine } = this;
    const { router } = fabric;
    const address = port.node === router ? routedAddressOf(frame) : 0;
    const routed = fabric.hostAt(address);
    const receiver = routed ?? port;
    const leg = this.direct(frame, receiver);
    const isTransit = typeof address === 'string' ? fabric.isForwarded6(address)
      : routed !== undefined ? routed.node === machine.index || !this.shortcuts.isRouterPlain
        : port.node === router ? natSiteAt(machine.lab, this.faults.rules, address) !== undefined
          : meetsGroup(port, frame) || this.isLinked(machine.index, port.node);
    if (!isTransit) {
      const way = receiver.node === router ? wayToRouter(machine, fabric.paths, machine.index, frame) : undefined;
      return this.pass(receiver.node, crossing(frame), waitNs,
        way === undefined ? leg : { ...leg, delayNs: way.delayNs, isUnmetered: way.path.length > 0 });
    }
    const first = { origin: leg.origin, next: router, delayNs: machine.underlay.toRouterNs, nics: leg.nics };
    const hasPeer = receiver.node !== router && receiver.node !== machine.index;
    if (!hasPeer) this.passDoubts(router, crossing(frame));
    if (!hasPeer) this.send(router, crossing(frame, true), waitNs, first);
    else this.pass(receiver.node, crossing(frame, true), waitNs, first);
  }

  private fromRouter(frame: Frame, port: SwitchPort, waitNs: number): void {
    const { transit } = frame;
    // The kernel turns an echo request into its reply, which thus stays in transit.
    const isOwn = transit === undefined || transit.origin === port.node;
    const { routes } = this.links!;
    const way = isOwn ? wayFromRouter(this.machine, routes.paths, this.faults.rules, frame, port) : undefined;
    if (transit === undefined && skipsLinks(this.fabric, frame, port.node)) {
      this.meter?.skippedLinks(this.machine.now());
      routes.reportSkippedFaults(port.node);
    }
    frame.transit = undefined;
    const usual = transit === undefined ? this.direct(frame, port) : this.secondLeg(transit.origin, port);
    const leg = way === undefined ? usual : { ...usual, delayNs: way.delayNs, isUnmetered: false };
    const path = isOwn ? way?.path ?? [] : routes.paths.between(transit.origin, port.node, frame);
    const hasMetFaults = transit?.hasMetFaults ?? false;
    if (path.length > 0) this.links!.carry(frame, [this.delivery(path, leg, waitNs, hasMetFaults)]);
    else this.leaveRouter(frame, leg, waitNs, hasMetFaults);
  }

  private delivery(path: readonly LinkSpec[], leg: Leg, waitNs: number, hasMetFaults: boolean): Delivery {
    // Jitter must not make a leg shorter than the lookahead.
    const leastNs = this.machine.underlay.toRouterNs;
    // The links of switches have their own latencies, and a host's way to the router has spent a part of them.
    const first = path.find(isMeshLink);
    const baseNs = first === undefined ? leg.delayNs : first.from.name === this.machine.name ? 0 : -leastNs;
    const { origin, next, nics } = leg;
    return { origin, target: next, path, deliver: (frame, addedNs) =>
      this.leaveRouter(frame, { origin, next, delayNs: Math.max(leastNs, baseNs + addedNs), nics }, waitNs,
        hasMetFaults) };
  }

  private leaveRouter(frame: Frame, leg: Leg, waitNs: number, hasMetFaults: boolean): void {
    if (hasMetFaults) this.send(leg.next, crossing(frame), waitNs, leg);
    else this.pass(leg.next, crossing(frame), waitNs, leg);
  }

  private secondLeg(origin: number, { node, name }: SwitchPort): Leg {
    const { underlay } = this.machine;
    const delayNs = Math.max(1, underlay.delayNs(origin, node) - underlay.toRouterNs);
    return { origin, next: node, delayNs, nics: ['eth0', name] };
  }

  private direct(frame: Frame, { node, name }: SwitchPort): Leg {
    const { index, underlay } = this.machine;
    const sender = index === this.fabric.router ? '' : this.fabric.sourceOf(frame)?.name ?? 'eth0';
    // A gateway is next to its hosts, wherever the router is linked.
    const isLocal = index === this.fabric.router || node === this.fabric.router;
    const delayNs = isLocal ? this.fabric.underlay.latencyNs : underlay.delayNs(index, node);
    return { origin: index, next: node, delayNs, isUnmetered: isLocal,
      nics: [sender, node === this.fabric.router ? '' : name] };
  }

  /** A control message takes the shortcut to another node. */
  message(target: number, body: AnyRecord): void {
    this.pass(target, body, 0);
  }

  /** A control message meets the rules that ask what it says. Then `send` makes packets of it. */
  packetMessage(target: number, body: AnyRecord, send: () => void): void {
    const { machine, faults } = this;
    if (faults.rules.size === 0) return send();
    const traffic = Object.assign(new Traffic(body, undefined), { becomesPackets: true });
    const { lostTo, delayNs, copies } = faults.onUnderlay(machine.lab.nodes[target]!.name, traffic) ?? unharmed();
    if (lostTo !== '') {
      this.faulted++;
      return this.onMessageFaulted?.(lostTo, target, body.type);
    }
    for (const afterNs of [0, ...copies]) {
      if (delayNs + afterNs === 0) send();
      else machine.schedule(machine.now() + delayNs + afterNs, { fire: send }, undefined);
    }
  }

  /** Unless a fault rule has it otherwise. */
  private pass(target: number, body: AnyRecord, waitNs: number, leg?: Leg): void {
    this.passDoubts(target, body);
    const effects = this.faults.sideEffects.faults;
    if (effects !== undefined && body.type === 'FrameCrossed') {
      effects.noteFrame(leg?.origin ?? this.machine.index, target, body as FrameCrossed & { frame: Frame },
        this.tunnelPort());
    }
    if (this.faults.rules.size > 0) this.tried(target, body, waitNs, leg);
    else this.send(target, body, waitNs, leg);
  }

  /** Lookups, ARP and gossip join all nodes, and carry nothing that a program has made. */
  private passDoubts(target: number, body: AnyRecord): void {
    const { caveats } = this.machine;
    if (!caveats.hasDoubtsFor(target)) return;
    const { frame } = body as { frame?: unknown };
    const traffic = new Traffic(body, frame instanceof Frame ? frame : undefined, this.tunnelPort());
    if (!traffic.isDiscovery) caveats.passTo(target, !traffic.isData);
  }

  private send(target: number, body: AnyRecord, waitNs: number, leg: Leg | undefined): void {
    const { machine } = this;
    const sent = leg === undefined ? machine.send(target, body, waitNs)
      : machine.send(leg.next, body, waitNs + leg.delayNs - machine.underlay.delayNs(machine.index, leg.next));
    if (this.meter === undefined || body.type !== 'FrameCrossed' || leg?.isUnmetered) return;
    const { frame, transit } = body as FrameCrossed;
    if (!transit) this.meter.arrives(leg?.origin ?? machine.index, target, frame as Frame, sent.arrivesAt);
  }

  private tried(target: number, body: AnyRecord, waitNs: number, leg: Leg | undefined): void {
    const { nodes } = this.machine.lab;
    const { frame } = body as { frame?: unknown };
    const sender = nodes[leg?.origin ?? this.machine.index]!.name;
    const receiver = nodes[target]!.name;
    if (frame instanceof Frame && frame.segments > 1 && this.faults.isAnyBetween(sender, receiver)) {
      // Faults befall single segments, and their acknowledgments.
      const { transit } = body as FrameCrossed;
      for (const segment of splitTrain(frame, this.pool)) this.tried(target, crossing(segment, transit), waitNs, leg);
      return;
    }
    const traffic = new Traffic(body, frame instanceof Frame ? frame : undefined, this.tunnelPort());
    const fate = this.faults.onUnderlay(receiver, traffic, sender, leg?.nics);
    if (fate === undefined) {
      this.send(target, body, waitNs, leg);
      return;
    }
    if (this.meter !== undefined && traffic.frame !== undefined) {
      const origin = leg?.origin ?? this.machine.index;
      for (const [from, until] of fate.waits ?? []) this.meter.throttled(origin, target, waitNs + from, waitNs + until);
      if (fate.lostTo !== '') this.meter.faulted(origin, target, traffic.frame);
    }
    if (fate.lostTo !== '') {
      this.faulted++;
      if (traffic.frame !== undefined) this.lose(traffic.frame, target, fate, waitNs);
      else this.onMessageFaulted?.(fate.lostTo, target, body.type);
      return;
    }
    for (const afterNs of fate.copies) this.send(target, this.copyOf(body), waitNs + fate.delayNs + afterNs, leg);
    this.send(target, body, waitNs + fate.delayNs, leg);
  }

  /** Owns a frame that a fault has dropped, and tells its sender where the fault does. */
  lose(frame: Frame, target: number, fate: Fate, waitNs: number): void {
    this.onFaulted?.(fate.lostTo, target, frame);
    const { lab, index } = this.machine;
    // The router would drop an error from its own address.
    const refuser = index === this.fabric.router ? lab.nodes[target]!.address : gatewayOf(lab, index);
    const answer = fate.answer === 'reset' ? resetFor(frame, this.tunnelPort())
      : fate.answer === 'too-big' ? tooBigFor(frame, refuser, fate.mtu)
        : undefined;
    this.pool.release(frame);
    if (answer === undefined) return;
    const { machine } = this;
    // Whoever refuses stands half way: there and back is as long as there.
    machine.schedule(machine.now() + waitNs + machine.underlay.delayNs(machine.index, target),
      { fire: () => this.receive(this.pool.adopt({ buffer: answer, start: 0, end: answer.length })) }, undefined);
  }

  private copyOf(body: AnyRecord): AnyRecord {
    const frame = (body as { frame?: unknown }).frame;
    return frame instanceof Frame ? ({ ...body, frame: this.pool.copy(frame) } as AnyRecord) : body;
  }
}
