// What a fault of a live lab names. In a scenario it may be created later; in a lab that is up, a name that
// nothing has is a slip, and the fault would do nothing without a word.

import { CONTAINER_KINDS, type FaultError, type FaultShape } from '@netreel/scenario';
import type { Inventory, Named } from './inventory.js';

/** Keys that name containers. */
const OF_CONTAINERS = ['container', ...CONTAINER_KINDS] as const;

/** So many names are told of those that there are. */
const NAMES_MAX = 12;

/** Whether a fault names anything that engines know. */
export const needsInventory = (fault: FaultShape): boolean =>
  [...OF_CONTAINERS, 'network', 'link-down'].some((key) => fault[key as keyof FaultShape] !== undefined);

/**
 * The fault with names where ids were typed, or what is wrong with it. `lab`: what each host has, or only its name
 * where its engine does not answer. Such a host may have whatever is named.
 */
export function withNames(fault: FaultShape, lab: readonly (Inventory | string)[]): FaultShape | FaultError {
  // With isolate, from names containers.
  const from = (fault.isolate === undefined ? fault.from : undefined) ?? ['hosts'];
  const meant = from.includes('hosts') ? lab : lab.filter((each) => from.includes(hostOf(each)));
  const where = meant.length === lab.length ? 'in this lab' : `on ${meant.map(hostOf).join(', ') || from.join(', ')}`;
  const containers = new Known('container', where, meant, (host) => host.containers);
  const changed: { [key: string]: readonly string[] } = {};
  const replace = (key: typeof OF_CONTAINERS[number] | 'from' | 'network' | 'link-down',
    known: Known): FaultError | undefined => {
    const given = fault[key] as readonly string[] | undefined;
    const found = given?.map((text) => known.nameOf(text));
    const place = found?.indexOf(undefined) ?? -1;
    if (place >= 0) return { path: [key, place], problem: known.without(given![place]!) };
    if (found !== undefined) changed[key] = found as string[];
    return undefined;
  };
  for (const key of fault.isolate === undefined ? OF_CONTAINERS : [...OF_CONTAINERS, 'from' as const]) {
    const flaw = replace(key, containers);
    if (flaw !== undefined) return flaw;
  }
  // A network is known to the hosts that are on it and to managers, and a fault of its traffic may begin at any other.
  return replace('network', new Known('network', 'in this lab', lab, (host) => host.networks))
    ?? replace('link-down', new Known('link or container', where, meant, (host) =>
      host.links && [...host.links.map((name) => ({ name, id: '' })), ...host.containers]))
    ?? { ...fault, ...changed } as FaultShape;
}

/** A host whose engine does not answer may have it. */
export const hasContainer = (lab: readonly (Inventory | string)[], name: string): boolean =>
  new Known('container', '', lab, (host) => host.containers).nameOf(name) !== undefined;

const hostOf = (each: Inventory | string): string => (typeof each === 'string' ? each : each.host);

/** All of a kind on some hosts. */
class Known {
  private readonly all: Named[] = [];
  /** Whether there may be others. */
  private open = false;

  constructor(private readonly kind: string, private readonly where: string, hosts: readonly (Inventory | string)[],
    of: (host: Inventory) => readonly Named[] | undefined) {
    for (const host of hosts) {
      const there = typeof host === 'string' ? undefined : of(host);
      if (there === undefined) this.open = true;
      else for (const one of there) this.all.push(one);
    }
  }

  /** By name, or by an id of which a list shows as much. */
  nameOf(text: string): string | undefined {
    const found = this.all.find(({ name }) => name === text)
      ?? (text.length >= 12 ? this.all.find(({ id }) => id.startsWith(text)) : undefined);
    return found?.name ?? (this.open ? text : undefined);
  }

  without(text: string): string {
    const names = [...new Set(this.all.map(({ name }) => name))];
    const told = names.length <= NAMES_MAX ? names.join(', ')
      : `${names.slice(0, NAMES_MAX).join(', ')} and ${names.length - NAMES_MAX} more`;
    return `no ${this.kind} ${JSON.stringify(text)} ${this.where}; there ${names.length === 1 ? 'is' : 'are'} ${
      told || 'none'}`;
  }
}
