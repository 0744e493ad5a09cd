// The devices that a connection's packets pass, in both directions.

import type { LinkRow } from '@netreel/kernel';
import { ETHERNET, type Frame, isGroupMac, read48 } from '@netreel/wire';
import { type Header, formatEndpoint } from '../explain/header.js';
import type { Scene } from '../explain/scene.js';

/** A device that a packet has passed. */
export interface Hop {
  readonly host: string;
  /** `web eth0`, `bridge of back`, `tunnel of back on host1`. */
  readonly place: string;
  /** Linux's kind of the device, such as `veth`, `bridge`, `vxlan` or `nic`; or `switch`. */
  readonly kind: string;
  readonly container?: string;
  readonly network?: string;
  /** The packet's ends there, which NAT changes. */
  readonly source: string;
  readonly target: string;
}

export class Hops {
  readonly there = new Map<string, Hop>();
  readonly back = new Map<string, Hop>();
  /** The smallest MTU of the links that carried the packets themselves. */
  linkMtu = Infinity;
  /** The largest packet since the last loss. */
  largestBytes = 0;
  private isAnswerDue = false;

  constructor(private readonly scene: Scene) {}

  see(node: number, direction: 'in' | 'out', link: LinkRow, frame: Frame, packet: Header, isReply: boolean): void {
    const mac = read48(frame.buffer, frame.start + ETHERNET.TARGET);
    const isForOther = direction === 'in' && link.master === 0 && mac !== link.mac;
    const isFloodedCopy =
      isForOther && (link.kind === 'veth' || (link.kind === 'nic' && !isForHost(this.scene, node, frame)));
    if (isFloodedCopy || isGroupMac(mac)) return;
    this.largestBytes = Math.max(this.largestBytes, packet.sizeBytes);
    if (packet.tunnel === undefined && link.master === 0 && link.kind !== 'loopback')
      this.linkMtu = Math.min(this.linkMtu, link.mtu);
    if (!this.isFollowed(packet, isReply)) return;
    const shown = link.master === 0 || link.kind !== 'veth' ? link : this.scene.kernel(node)!.links.get(link.master)!;
    const hops = isReply ? this.back : this.there;
    const key = `${node} ${shown.index} ${isReply ? packet.source : packet.target}`;
    if (!hops.has(key)) hops.set(key, this.hopAt(node, shown, packet));
  }

  /** The packet passes a switch of the underlay; `router` is the node that holds them all. */
  switched(router: number, name: string, frame: Frame, packet: Header, isReply: boolean): void {
    if (isGroupMac(read48(frame.buffer, frame.start + ETHERNET.TARGET))) return;
    if (!this.isFollowed(packet, isReply)) return;
    const hop = { host: this.scene.nodeName(router), place: switchPlace(name), kind: 'switch', ...endsOf(packet) };
    const hops = isReply ? this.back : this.there;
    const key = `${hop.place} ${isReply ? packet.source : packet.target}`;
    if (!hops.has(key)) hops.set(key, hop);
  }

  /** The way back starts over with the server's answer. */
  expectAnswer(): void {
    this.back.clear();
    this.isAnswerDue = true;
  }

  /** The request's acknowledgment may be halfway back when the answer sets out. */
  private isFollowed({ protocol, isOpening, hasData }: Header, isReply: boolean): boolean {
    return protocol !== 'tcp' || (isReply ? !this.isAnswerDue || hasData === true : isOpening);
  }

  private hopAt(node: number, link: LinkRow, packet: Header): Hop {
    const { scene } = this;
    const container = scene.containerAt({ node, netns: link.netns })?.name;
    const network = scene.networkOf(node, link)?.name;
    return {
      host: scene.nodeName(node),
      place: scene.linkName(node, link),
      kind: link.kind,
      ...(container !== undefined && { container }),
      ...(network !== undefined && { network }),
      ...endsOf(packet),
    };
  }
}

export const switchPlace = (name: string): string => `switch ${name}`;

const endsOf = (packet: Header): Pick<Hop, 'source' | 'target'> => ({
  source: formatEndpoint(packet.source, packet.sourcePort),
  target: formatEndpoint(packet.target, packet.targetPort),
});

/** Whether the frame is addressed to one of the node's links. */
export function isForHost(scene: Scene, node: number, { buffer, start }: Frame): boolean {
  const target = read48(buffer, start + ETHERNET.TARGET);
  return [...scene.kernel(node)!.links.values()].some(({ mac }) => mac === target);
}
