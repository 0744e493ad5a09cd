// What faults make of the answers of the embedded DNS: for whom, for which names, and as of when.

import { Engine, type EngineTables } from '@netreel/engine';
import type { NameTrouble } from '@netreel/programs';
import type { NameEffect } from './effects/all.js';
import type { FaultMetObserver, FaultRule } from './rule.js';
import { isFrom } from './match.js';
import type { FaultRules } from './tables.js';
import { isNamed } from './named.js';

type Resolved = ReturnType<Engine['resolveName']>;
type NameRule = FaultRule & { readonly effect: NameEffect };

const isAboutNames = (rule: FaultRule): rule is NameRule => rule.effect.kind === 'dns';

export class NameFaults {
  /** By rule: an engine that knows what this one knew when the fault began. */
  private readonly remembered = new Map<string, Engine>();

  constructor(private readonly host: string, private readonly rules: FaultRules, private readonly engine: Engine,
    private readonly noteMet: FaultMetObserver, private readonly lookedUp: (name: string) => void) {}

  /** A fault began: what it makes stale is kept as it is now. */
  began({ id, effect }: FaultRule): void {
    if (effect.kind === 'dns' && effect.stale) this.remembered.set(id, asOfNow(this.engine));
  }

  ended({ id }: FaultRule): void {
    this.remembered.delete(id);
  }

  troubleOf(container: string, name: string): NameTrouble | undefined {
    const rules = this.rulesFor(container, name);
    if (rules.length === 0) return undefined;
    const failing = rules.find(({ effect }) => effect.failure !== '');
    for (const rule of rules) if (rule === failing || rule.effect.delayNs > 0) this.noteMet(rule.id);
    return {
      failure: failing?.effect.failure ?? '',
      delayNs: rules.reduce((sum, { effect }) => sum + effect.delayNs, 0),
      missing: rules.reduce((sum, { effect }) => sum + effect.missing, 0),
    };
  }

  resolve(container: string, name: string, six: boolean): Resolved {
    this.lookedUp(name);
    const rules = this.rulesFor(container, name);
    const stale = rules.find(({ effect }) => effect.stale);
    const current = this.engine.resolveName(container, name, six);
    const told = this.remembered.get(stale?.id ?? '')?.resolveName(container, name, six) ?? current;
    if (stale !== undefined && textOf(told) !== textOf(current)) this.noteMet(stale.id);
    // An answer never loses its only address.
    const hasSeveral = told !== 'unknown' && told.addresses.length > 1;
    for (const { id, effect } of rules) if (effect.missing > 0 && hasSeveral) this.noteMet(id);
    return told;
  }

  private rulesFor(container: string, name: string): readonly NameRule[] {
    if (this.rules.size === 0) return NONE;
    const client = this.engine.tables.containers.get(container);
    return [...this.rules.values()].filter(isAboutNames).filter((rule) => isFrom(rule, this.host)
      && (rule.effect.names.length === 0 || rule.effect.names.includes(name))
      && (rule.effect.clients.length === 0
        || rule.effect.clients.some((each) => client !== undefined && isNamed(client, each))));
  }
}

const textOf = (answer: Resolved): string =>
  (answer === 'unknown' ? answer : answer.addresses.map(String).sort().join());

const NONE: readonly NameRule[] = [];

/** Rows are changed in place: those that names come from are copied. */
function asOfNow({ port, tables }: Engine): Engine {
  const copied = <Row extends object>(rows: ReadonlyMap<string, Row>): Map<string, Row> =>
    new Map([...rows].map(([id, row]) => [id, Object.assign(Object.create(Object.getPrototypeOf(row)), row)]));
  const containers = new Map([...tables.containers].map(([id, row]) => [id, row.copy()]));
  const networks = copied(tables.networks);
  const remote = new Map([...networks.keys()].map((network) =>
    [network, port.remoteEndpoints(network).map((endpoint) => ({ ...endpoint }))]));
  const containersByName = new Map([...containers.values()].map((row) => [row.name, row]));
  const then: EngineTables = { ...tables, networks, containers, containersByName,
    endpoints: copied(tables.endpoints) };
  return new Engine({ ...port, remoteEndpoints: (network) => remote.get(network) ?? [] }, then);
}
