// What a request has waited for, and the rows of its waterfall.

import type { PartKind, Timeline, TimelineCall, TimelinePart } from '@netreel/host';
import type { RequestTimeline } from './timelines.js';

/** All parts of one kind and place. */
export interface WaitedFor extends Pick<TimelinePart, 'kind' | 'party' | 'peer'> {
  readonly ns: number;
}

export interface WaterfallRow {
  readonly label: string;
  readonly depth: number;
  readonly ns: number;
  /** `left` and `width` are percentages, as CSS takes them. */
  readonly bars: readonly (Record<'title' | 'left' | 'width', string> & { kind: PartKind | 'call'; ns: number })[];
}

const ROWS_MAX = 40;

/** The first row has all parts. Each of the longest calls has a bar, with the parts that lie in no deeper call. */
export function waterfallOf({ calls, parts, dueAt, latencyNs }: Omit<RequestTimeline, 'workload'>): {
  readonly rows: readonly WaterfallRow[];
  readonly leftOut: number;
} {
  const percent = (ns: number): string => `${((100 * ns) / Math.max(1, latencyNs)).toFixed(2)}%`;
  const lengthOf = ({ from, until }: TimelineCall | TimelinePart): number => until - from;
  const bar = (kind: PartKind | 'call', span: TimelineCall | TimelinePart, title: string) => {
    const ns = lengthOf(span);
    return { kind, title, ns, left: percent(span.from - dueAt), width: percent(ns) };
  };
  const bars = (some: readonly TimelinePart[]) => some.map((part) => bar(part.kind, part, describeWait(part)));
  const shown = new Set(calls.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, ROWS_MAX));
  const rows = calls.flatMap((call, place) => {
    if (!shown.has(call)) return [];
    const label = `${call.party} → ${call.peer}: ${call.route} (${call.result})`;
    const own = bars(parts.filter((part) => part.call === place));
    return { label, depth: call.depth + 1, ns: lengthOf(call), bars: [bar('call', call, label), ...own] };
  });
  return {
    rows: [{ label: 'the request', depth: 0, ns: latencyNs, bars: bars(parts) }, ...rows],
    leftOut: calls.length - shown.size,
  };
}

/** The largest first. */
export function waitsOf({ parts }: Timeline): WaitedFor[] {
  const alike = Map.groupBy(parts, (part) => describeWait(part));
  return [...alike.values()]
    .map((some): WaitedFor => {
      const { kind, party, peer } = some[0]!;
      return { kind, party, ...(peer && { peer }), ns: some.reduce((sum, { from, until }) => sum + until - from, 0) };
    })
    .sort((a, b) => b.ns - a.ns);
}

const WAITS: Readonly<Record<PartKind, (party: string, peer: string) => string>> = {
  service: (party) => party,
  timer: (party) => `a timer in ${party}`,
  wire: (party, peer) => `the wire from ${party} to ${peer}`,
  queue: (party) => `a queue in ${party}`,
  handshake: (party, peer) => `the handshake of ${party} with ${peer}`,
  retransmission: (party, peer) => `a retransmission from ${party} to ${peer}`,
  name: (party, peer) => `the lookup of ${peer} by ${party}`,
  pool: (party, peer) => `a free connection from ${party} to ${peer}`,
};

/** Completes `it waited for`. */
export const describeWait = ({ kind, party, peer = '' }: Omit<WaitedFor, 'ns'>): string => WAITS[kind](party, peer);
