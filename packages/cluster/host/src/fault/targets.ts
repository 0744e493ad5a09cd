// The containers, links and networks that fault rules name, and the record that a host has one of them.

import { type EngineTables, isOfRealImage } from '@netreel/engine';
import { type Machine, recordOf, reportCaveat } from '@netreel/sim';
import { hostEvents } from '../records.js';
import { declarationOf } from './effects/all.js';
import { isFrom } from './match.js';
import { containersNamed } from './named.js';
import type { FaultRule } from './rule.js';

export interface FaultTarget {
  /** A rule names a stopped container in vain, and waits for the file calls of an awaited one. */
  readonly kind: 'container' | 'stopped container' | 'awaited container' | 'link' | 'network' | 'running workload';
  readonly name: string;
}

export const describeTarget = ({ kind, name }: FaultTarget): string => `${kind} ${name}`;

/** All that a rule names beside hosts. */
export function targetsOf({ effect, inside, traffic }: FaultRule): readonly FaultTarget[] {
  if (effect.kind === 'start-order') return effect.containers.map((name) => ({ kind: 'container', name }));
  if ('workload' in effect) return [{ kind: 'running workload', name: effect.workload }];
  const containers =
    'container' in effect
      ? [effect.container]
      : effect.kind === 'dns'
        ? effect.clients
        : [inside?.container ?? '', ...(inside?.peers ?? [])];
  const networks =
    effect.kind === 'addresses-taken' ? [effect.network] : [inside?.network ?? '', ...(traffic.networks ?? [])];
  const named = (kind: FaultTarget['kind'], names: readonly string[]): FaultTarget[] =>
    names.filter((name) => name !== '').map((name) => ({ kind, name }));
  return [
    ...named('container', containers),
    ...named('network', networks),
    ...named('link', effect.kind === 'link-down' ? [effect.link] : []),
  ];
}

/** Records once for each rule and target that this host has the target. */
export class FoundTargets {
  /** Descriptions of targets, by rule. A rule that is added again is another object. */
  private readonly found = new WeakMap<FaultRule, Set<string>>();

  constructor(
    private readonly machine: Machine,
    private readonly tables: EngineTables,
    private readonly rules: ReadonlyMap<string, FaultRule>,
  ) {}

  /** For rules that act on whatever has the name while they hold. The others call {@link note} when they strike. */
  look(): void {
    for (const rule of this.rules.values()) {
      if (rule.effect.kind === 'container' || declarationOf(rule.effect).begin !== undefined) continue;
      for (const target of targetsOf(rule)) {
        if (!this.has(rule, target)) continue;
        const { kind } = rule.effect;
        this.note(rule.id, kind === 'after-file-calls' ? { ...target, kind: 'awaited container' } : target);
        if (kind === 'stall') this.reportSimulated(target.name);
        const isAtSockets = kind === 'stream' || kind === 'http';
        if (target.kind === 'container' && (rule.inside !== undefined || isAtSockets)) {
          this.reportUnreached(target.name, isAtSockets ? ['host'] : ['host', 'macvlan', 'ipvlan']);
        }
      }
    }
  }

  /** Faults of a container's traffic act at its veth pairs or in its namespace, which these drivers do not give it. */
  reportUnreached(reference: string, drivers: readonly string[]): void {
    for (const { name, netns, endpoints } of containersNamed(this.tables, reference)) {
      const used = endpoints.map(({ network }) => this.tables.networks.get(network)?.driver ?? '');
      const driver = netns === 'host' ? 'host' : used.find((each) => drivers.includes(each));
      if (driver === undefined) continue;
      reportCaveat(['fault-beside-driver', driver], { container: name });
    }
  }

  private reportSimulated(reference: string): void {
    for (const row of containersNamed(this.tables, reference)) {
      if (isOfRealImage(this.tables, row)) continue;
      reportCaveat(['fault-of-imitation'], { container: row.name });
    }
  }

  note(id: string, target: FaultTarget): void {
    const rule = this.rules.get(id)!;
    const found = this.found.get(rule) ?? new Set();
    const description = describeTarget(target);
    if (found.has(description)) return;
    this.found.set(rule, found.add(description));
    this.machine.emit(recordOf(hostEvents, { type: 'FaultTargetFound', rule: id, target: description }));
  }

  private has(rule: FaultRule, { kind, name }: FaultTarget): boolean {
    if (kind === 'container') return isFrom(rule, this.machine.name) && containersNamed(this.tables, name).length > 0;
    return (
      kind === 'network'
      && [...this.tables.networks.values()].some((network) => network.name === name || network.id.startsWith(name))
    );
  }
}
