// Faults as people gave them. A partition is two rules, and every node records each: here it is one span.

import { type FaultRule, STRUCK_SUFFIX, declarationOf, isIsolation, strikesOnce, trafficText } from '@netreel/host';
import { writeDuration } from '@netreel/sim';
import { writeQuantity } from '@netreel/views';

export interface FaultSpan {
  /** `fault-1`, as `netreel fault rm` knows it. */
  readonly name: string;
  readonly from: number;
  /** Null as long as it holds, and equal to `from` for one that strikes once, such as a kill. */
  readonly until: number | null;
  /** `loss 30%`, `partition`. */
  readonly kind: string;
  /** `host2`, `host1 | host2, host3`, `host1 (udp port 53)`. */
  readonly where: string;
  /** Hosts that it strikes; empty for all. */
  readonly hosts: readonly string[];
  /** On those hosts it strikes only this container. */
  readonly container?: string | undefined;
}

/** Nodes of a live lab hear of a fault within that time. */
export const SAME_FAULT_NS = 50_000_000;
const MILLION = 1_000_000;

export interface FaultSpanState extends Omit<FaultSpan, 'until'> {
  /** When its first rule was removed. */
  until: number | null;
  /** The first record of its start. */
  readonly record: { readonly node: number; readonly sequence: number };
  /** By its id. */
  readonly rules: Map<string, FaultRule>;
}

export class FaultSpans {
  /** Counts how often one began, grew or ended. */
  version = 0;
  /** The last one of each name: a name is free again once its fault is over. */
  private readonly latest: Map<string, FaultSpanState>;

  constructor(private readonly all: FaultSpanState[] = []) {
    this.latest = new Map(all.map((span) => [span.name, span]));
  }

  get spans(): readonly FaultSpan[] {
    return this.all.map(({ name, from, until, kind, where, hosts, container, rules }) => ({
      name,
      from,
      until: [...rules.values()].every(strikesOnce) ? from : until,
      kind,
      where,
      hosts,
      container,
    }));
  }

  add(at: number, rule: FaultRule, record: FaultSpanState['record']): void {
    const name = nameOf(rule.id);
    const known = this.latest.get(name);
    // Among a thousand hosts the second rule of a partition may come much later.
    if (known !== undefined && (at - known.from < SAME_FAULT_NS || known.until === null)) {
      if (known.rules.has(rule.id)) return;
      known.rules.set(rule.id, rule);
      Object.assign(known, described([...known.rules.values()]));
    } else if (known === undefined || at >= (known.until ?? Infinity)) {
      const span = { name, from: at, until: null, record, rules: new Map([[rule.id, rule]]), ...described([rule]) };
      this.all.push(span);
      this.latest.set(name, span);
    } else return;
    this.version++;
  }

  remove(at: number, id: string): void {
    const known = this.latest.get(nameOf(id));
    if (known === undefined || known.until !== null || at < known.from || id.endsWith(STRUCK_SUFFIX)) return;
    known.until = at;
    this.version++;
  }
}

const nameOf = (id: string): string => id.split('/')[0]!;

function described(rules: readonly FaultRule[]): Pick<FaultSpan, 'kind' | 'where' | 'hosts' | 'container'> {
  const [{ id, effect, chancePpm, to, inside, traffic }] = rules as [FaultRule];
  const sides = [...new Set(rules.map((rule) => rule.from.join(', ')))];
  const isPartition = rules.length > 1 && effect.kind === 'loss' && sides.length > 1;
  const isRing = id.endsWith('/ring-1');
  const share = chancePpm > 0 && chancePpm < MILLION ? ` ${percent(chancePpm)}` : '';
  const isRoundTrip = rules.some((rule) => rule.effect.kind === 'replay' && rule.effect.isReturn);
  const target = to.length === 0 || isPartition || isRoundTrip ? '' : ` to ${to.join(', ')}`;
  const container = ('container' in effect ? effect.container : inside?.container) || undefined;
  const place = container ?? inside?.network ?? `${sides.join(isRing ? ', ' : ' | ')}${target}`.trim();
  const which = trafficText(traffic);
  return {
    kind: isRing
      ? 'ring'
      : isPartition
        ? 'partition'
        : `${isIsolation(rules[0]!) ? 'isolate' : effectName(effect)}${share}`,
    container,
    where: which === '' ? place : `${place} (${which})`.trim(),
    hosts: [...new Set(rules.flatMap(({ from }) => from))],
  };
}

const percent = (ppm: number): string => `${ppm / (MILLION / 100)}%`;

function effectName(effect: FaultRule['effect']): string {
  if (effect.kind === 'after-file-calls') return `${effect.strike.kind} after ${effect.calls} file calls`;
  return [
    'action' in effect ? effect.action : effect.kind,
    effectValue(effect),
    'delayNs' in effect && effect.delayNs > 0 && writeDuration(effect.delayNs),
    'jitterNs' in effect && effect.jitterNs > 0 && `±${writeDuration(effect.jitterNs)}`,
  ]
    .filter(Boolean)
    .join(' ');
}

function effectValue(effect: FaultRule['effect']): string {
  const size = declarationOf(effect).size?.(effect) ?? '';
  return typeof size === 'string' ? size : writeQuantity(size.amount, size.unit);
}
