// Who has called whom, how often and how slowly.

import { type Call, type CallProtocol, type CallSink, routeOf } from '@netreel/host';
import { SECOND, type SimTime } from '@netreel/sim';
import type { Span } from '../measure/meter.js';
import { statisticNamed } from '../measure/statistics.js';
import { CallList, type ListedCall } from './call-list.js';

interface CallFigures {
  readonly calls: number;
  /** By result, such as `503` or `refused`. */
  readonly failures: Readonly<Record<string, number>>;
  /** Of the calls that succeeded. */
  readonly latencySeconds?: { readonly p50: number; readonly p99: number; readonly max: number };
}

/** With one of its containers, and that one's host. */
interface End {
  readonly name: string;
  readonly node?: string | undefined;
  readonly container?: string | undefined;
}

/** Of the calls that have ended in some time. */
export interface CallEdge {
  readonly from: End;
  readonly to: End;
  readonly callsPerSecond: number;
  readonly failedShare: number;
  readonly p99Seconds?: number | undefined;
}

export interface CallSample extends Span {
  readonly edges: readonly CallEdge[];
}

export interface CallRow extends CallFigures {
  readonly from: string;
  readonly to: string;
  readonly protocol: CallProtocol;
  readonly route: string;
}

type Key = Pick<CallRow, 'from' | 'to' | 'protocol' | 'route'>;

/** For one caller and one server. Further ones share a row. */
const ROUTES_MAX = 50;
const OTHER_ROUTES = 'others';
const SAMPLES_MAX = 600;

export class CallTable implements CallSink {
  private readonly edges = new Map<string, Map<string, { readonly key: Key; readonly list: CallList }>>();
  private readonly ends = new Map<string, End>();

  add(call: Call): void {
    const [from, to, { protocol }] = [call.from.name, call.to.name, call];
    for (const { name, node, container } of [call.from, call.to])
      if (this.ends.get(name)?.node === undefined) this.ends.set(name, { name, node, container: container?.name });
    const routes = this.edges.getOrInsertComputed(`${from} ${to}`, () => new Map());
    const own = routeOf(call);
    const route = routes.size < ROUTES_MAX || routes.has(`${protocol} ${own}`) ? own : OTHER_ROUTES;
    const made = () => ({ key: { from, to, protocol, route }, list: new CallList() });
    routes.getOrInsertComputed(`${protocol} ${route}`, made).list.add(call);
  }

  /** By caller and server, and the most frequent route first. */
  rows(): CallRow[] {
    return this.sortedEdges().flatMap((routes) =>
      routes.map(({ key, list }) => ({ ...key, ...figuresOf(list.all()) })).sort((a, b) => b.calls - a.calls),
    );
  }

  edgesIn(span: Span): CallEdge[] {
    const isIn = (call: ListedCall): boolean => endOf(call) >= span.from && endOf(call) < span.until;
    return this.sortedEdges().flatMap((routes) => {
      const calls = routes.flatMap(({ list }) => list.all().filter(isIn));
      return calls.length === 0 ? [] : this.edgeOf(routes[0]!.key, calls, span.until - span.from);
    });
  }

  /** One for each second with calls, or for longer intervals in a long run. */
  samples(endsAt: SimTime): CallSample[] {
    const intervalNs = SECOND * Math.max(1, Math.ceil(endsAt / SECOND / SAMPLES_MAX));
    const edges = this.sortedEdges().flatMap((routes) => {
      const calls = routes.flatMap(({ list }) => list.all());
      const intervals = Map.groupBy(calls, (call) => endOf(call) - (endOf(call) % intervalNs));
      return [...intervals].map(([from, some]) => ({ from, edge: this.edgeOf(routes[0]!.key, some, intervalNs) }));
    });
    return [...Map.groupBy(edges, ({ from }) => from)].map(([from, some]) => ({
      from,
      until: from + intervalNs,
      edges: some.map(({ edge }) => edge),
    }));
  }

  private edgeOf(key: Key, calls: readonly ListedCall[], spanNs: number): CallEdge {
    return {
      from: this.ends.get(key.from)!,
      to: this.ends.get(key.to)!,
      callsPerSecond: (calls.length * SECOND) / spanNs,
      failedShare: calls.filter(({ failure }) => failure !== undefined).length / calls.length,
      p99Seconds: figuresOf(calls).latencySeconds?.p99,
    };
  }

  private sortedEdges() {
    return [...this.edges.keys()].sort().map((edge) => [...this.edges.get(edge)!.values()]);
  }
}

const endOf = ({ at, latencyNs }: ListedCall): SimTime => at + latencyNs;

function figuresOf(calls: readonly ListedCall[]): CallFigures {
  const latencies = calls.flatMap(({ latencyNs, failure }) => (failure === undefined ? latencyNs / SECOND : []));
  const failures: Record<string, number> = {};
  for (const { failure } of calls) if (failure !== undefined) failures[failure] = (failures[failure] ?? 0) + 1;
  const take = (name: string): number => statisticNamed(name)!(latencies);
  return {
    calls: calls.length,
    failures,
    ...(latencies.length > 0 && { latencySeconds: { p50: take('p50'), p99: take('p99'), max: take('max') } }),
  };
}
