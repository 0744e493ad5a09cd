// Whether a rule is about a message.

import { type Cidr, type Cidr6, formatIpv4, formatMac, inAnySubnet, parseCidr, parseCidr6 } from '@netreel/wire';
import { type AnyRecord, assert } from '@netreel/sim';
import { CALL_TIMEOUT_NS } from '../control/channel.js';
import type { FaultRule, TrafficMatch } from './rule.js';
import type { Packet, Traffic } from './traffic.js';

/** A network as the node that asks knows it. */
export interface KnownNetwork {
  readonly id: string;
  readonly name: string;
  readonly vni: number;
}

/** An address, or a subnet, as rules write it; undefined when it is neither. */
export function subnetOf(text: string): Cidr | undefined {
  return parseCidr(text.includes('/') ? text : `${text}/32`);
}

/** The same for IPv6. */
export function subnet6Of(text: string): Cidr6 | undefined {
  return parseCidr6(text.includes('/') ? text : `${text}/128`);
}

/** The test that a rule's words come to. `networks`: those that the node knows at the moment of the message. */
export function matcherOf(match: TrafficMatch, networks: () => Iterable<KnownNetwork>):
((traffic: Traffic) => boolean) {
  const subnets = match.subnets?.map((text): Cidr | Cidr6 => {
    const cidr = subnetOf(text) ?? subnet6Of(text);
    assert(cidr !== undefined, `a fault rule names a subnet that is none: ${text}`);
    return cidr;
  });
  const { protocol, ports, opening, plane, kinds, bytesLeast, bytesMost, about } = match;
  const readsPackets = protocol !== undefined || ports !== undefined || subnets !== undefined || opening === true;
  const fits = (packet: Packet): boolean => (protocol === undefined || packet.protocol === protocol)
    && (ports === undefined || ports.includes(packet.sourcePort) || ports.includes(packet.targetPort))
    && (subnets === undefined || subnets.some(({ address, prefix }) =>
      inAnySubnet(packet.source, address, prefix) || inAnySubnet(packet.target, address, prefix)))
    && (opening !== true || packet.opens);
  const readsMessages = plane === 'control' || (kinds ?? about ?? match.networks) !== undefined;
  return (traffic) => {
    if (traffic.becomesPackets && !readsMessages) return false;
    const isFrame = traffic.frame !== undefined;
    if (plane === 'data' ? !traffic.isData : plane === 'control' && isFrame) return false;
    if (kinds !== undefined && !kinds.includes(traffic.kind)) return false;
    if (bytesLeast !== undefined && traffic.sizeBytes < bytesLeast) return false;
    if (bytesMost !== undefined && traffic.sizeBytes > bytesMost) return false;
    if (readsPackets && !traffic.packets().some(fits)) return false;
    if (about !== undefined && (isFrame || !mentions(traffic.body, about))) return false;
    return match.networks === undefined || isOfNetwork(traffic, match.networks, networks());
  };
}

/**
 * Whether a rule could treat a control message's packets otherwise than the message: by size, address or flags, or by
 * a delay that lets a call time out.
 */
export function needsPackets({ inside, effect, traffic }: FaultRule): boolean {
  const { plane, kinds, networks, bytesLeast, bytesMost, subnets, opening, interfaces } = traffic;
  if ((inside ?? plane ?? kinds ?? networks) !== undefined) return false;
  if (effect.kind === 'delay' && 2 * (effect.delayNs + effect.jitterNs) >= CALL_TIMEOUT_NS) return true;
  if (effect.kind === 'replay' && 2 * effect.mostDelayNs >= CALL_TIMEOUT_NS) return true;
  return effect.kind === 'mtu' || (bytesLeast ?? bytesMost ?? subnets ?? opening ?? interfaces) !== undefined;
}

function isOfNetwork(traffic: Traffic, wanted: readonly string[], known: Iterable<KnownNetwork>): boolean {
  for (const { id, name, vni } of known) {
    if (!wanted.includes(name) && !wanted.some((text) => id.startsWith(text))) continue;
    if (traffic.frame === undefined ? mentions(traffic.body, id) : vni > 0 && traffic.packets()
      .some((packet) => packet.vni === vni)) return true;
  }
  return false;
}

/** Whether a value of a message, however deep, is the word, an id that begins with it, or the address it writes. */
function mentions(value: unknown, word: string): boolean {
  if (typeof value === 'string') return value === word || (word.length >= 12 && value.startsWith(word));
  if (typeof value === 'number') {
    return /[.:]/.test(word) && (formatIpv4(value % 0x1_0000_0000) === word || formatMac(value) === word);
  }
  if (Array.isArray(value)) return value.some((each) => mentions(each, word));
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false;
  return Object.values(value as AnyRecord).some((each) => mentions(each, word));
}

/** Whether a rule is about what a node sends, or about the node itself. */
export function isFrom({ from }: FaultRule, node: string): boolean {
  return from.length === 0 || from.includes(node);
}

/** Whether a rule is about what one node sends to another. */
export function isOnPath(rule: FaultRule, sender: string, receiver: string): boolean {
  return isFrom(rule, sender) && (rule.to.length === 0 || rule.to.includes(receiver));
}

/** In either direction. */
export const isBetween = (rule: FaultRule, one: string, other: string): boolean =>
  isOnPath(rule, one, other) || isOnPath(rule, other, one);

/** How many neighbours the rules let a node have. Of several limits the lowest holds. */
export function neighbourLimit(rules: ReadonlyMap<string, FaultRule>, node: string): number {
  return Math.min(...[...rules.values()].map((rule) =>
    (rule.effect.kind === 'neighbour-limit' && isFrom(rule, node) ? rule.effect.rows : Infinity)));
}
