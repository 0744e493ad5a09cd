// The state of hosts as named facts, and the facts in which two states differ.

import type { HostMap } from './host-map.js';

export interface StateFact {
  /** Empty for what the whole swarm has. */
  readonly host: string;
  /** The name of the container that it is about. */
  readonly container?: string;
  /** Such as `container web on bridge`, or `cmd of web`. */
  readonly name: string;
  readonly value: string;
  /** The row whose field it is. Fields are compared only if both states have their owner. */
  readonly owner?: string;
  /** The value is compared, and never shown. */
  readonly isSecret?: boolean;
}

/** A value is absent where that state lacks the fact. */
export interface FactDifference extends Pick<StateFact, 'host' | 'container' | 'name'> {
  readonly was?: string | undefined;
  readonly is?: string | undefined;
}

/** The networks of a host, and its containers with their states, addresses, ports and images. */
export function mapFacts({ name: host, networks, apart }: Pick<HostMap, 'name' | 'networks' | 'apart'>): StateFact[] {
  const ofContainer = (container: string, place: string, state: string, image: string): StateFact => ({
    host,
    container,
    name: `container ${container}${place}`,
    value: `${state}, image ${image.replace(/(sha256:\w{12})\w+$/, '$1')}`,
  });
  return [
    ...apart.map(({ container, where, image }) => ofContainer(container, '', where, image)),
    ...networks.flatMap(({ name, driver, subnet, endpoints }) => [
      { host, name: `network ${name}`, value: `${driver} ${subnet}`.trim() },
      ...endpoints.map(({ container, status, address, ports, image }) =>
        ofContainer(container, ` on ${name}`, [status, address, ...ports].join(' '), image),
      ),
    ]),
  ];
}

export function factDifferences(first: readonly StateFact[], second: readonly StateFact[]): FactDifference[] {
  const byKey = (facts: readonly StateFact[]) => new Map(facts.map((fact) => [`${fact.host} ${fact.name}`, fact]));
  const [before, now] = [byKey(first), byKey(second)];
  const owners = [first, second].map((facts) => new Set(facts.map(({ owner }) => owner)));
  return [...new Map([...before, ...now])].flatMap(([key, { host, container, name, owner, isSecret }]) => {
    const [was, is] = [before.get(key)?.value, now.get(key)?.value];
    const isComparable = owner === undefined || owners.every((known) => known.has(owner));
    if (was === is || !isComparable) return [];
    const values = isSecret ? { was: was && '***', is: is && '*** (other)' } : { was, is };
    return { host, ...(container !== undefined && { container }), name, ...values };
  });
}
