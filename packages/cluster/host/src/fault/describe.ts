// What a rule does, in a few words a person reads: in lists, in the steps of a scenario, in timelines.

import { declarationOf, isAboutTraffic } from './effects/all.js';
import { percent } from './effects/spelling.js';
import type { FaultRule, InsideMatch, TrafficMatch } from './rule.js';

const some = (names: readonly string[], all: string): string => (names.length === 0 ? all : names.join(', '));

/** Such as `udp port 53`; empty for all traffic. */
export function trafficText(traffic: TrafficMatch): string {
  const { kinds, plane, protocol, ports, subnets, networks, about, bytesLeast, bytesMost, opening } = traffic;
  return [
    kinds?.join(', '), plane === undefined ? undefined : `${plane} plane`, protocol,
    ports === undefined ? undefined : `port ${ports.join(', ')}`, subnets?.join(', '),
    networks === undefined ? undefined : `network ${networks.join(', ')}`,
    traffic.interfaces === undefined ? undefined : `interface ${traffic.interfaces.join(', ')}`,
    about === undefined ? undefined : `about ${about}`,
    bytesLeast === undefined ? undefined : `from ${bytesLeast} bytes`,
    bytesMost === undefined ? undefined : `up to ${bytesMost} bytes`, opening === true ? 'new connections' : undefined,
  ].filter((word) => word !== undefined).join(' ');
}

/** Whether it drops what a container exchanges with its peers. */
export const isIsolation = (rule: FaultRule): rule is FaultRule & { readonly inside: Required<InsideMatch> } =>
  rule.inside?.peers !== undefined && rule.effect.kind === 'loss';

/** The rules of one fault. The way back of a replayed round trip goes without saying. */
export const describeFaults = (rules: readonly FaultRule[]): string =>
  rules.filter(({ effect }) => effect.kind !== 'replay' || !effect.isReturn).map(describeFault).join('; ');

/** One line without the rule's name and end. */
export function describeFault(rule: FaultRule): string {
  const { from, to, effect, chancePpm, count, inside } = rule;
  const what = declarationOf(effect).words(effect, rule);
  const which = trafficText(rule.traffic);
  const times = count === 0 ? '' : `, ${count} times`;
  if (isIsolation(rule)) {
    const { inside } = rule;
    const way = inside.direction === 'both' ? '' : inside.direction === 'in' ? ', inbound' : ', outbound';
    return `${inside.container} isolated from ${some(inside.peers, 'all')}${way}${
      chancePpm < 1_000_000 ? `, ${percent(chancePpm)}` : ''}${which === '' ? '' : `: ${which}`}${times}`;
  }
  const restored = 'restore' in effect && effect.restore === true ? ', restored at the end' : '';
  const path = !isAboutTraffic(rule) ? `on ${some(from, 'all hosts')}`
    : inside?.peers !== undefined ? `${inside.container} to ${some(inside.peers, 'all')}`
    : inside !== undefined ? `${inside.direction === 'both' ? 'at' : inside.direction} ${inside.container}`
      : `${some(from, 'all')} to ${some(to, 'all')}`;
  return `${path}: ${what}${which === '' ? '' : ` of ${which}`}${times}${restored}`;
}
