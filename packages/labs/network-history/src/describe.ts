// What `check` says of a history that it has read.

import { ALWAYS_PPM, type HistoryPath, type NetworkHistory, type TimeSpan, meanOf, outagesOf } from '@netreel/host';
import { MILLISECOND, SECOND, type StepSeries } from '@netreel/sim';
import { counted } from '@netreel/text';
import { writeQuantity } from '@netreel/views';

const LISTED_MAX = 10;
const UNITS = [
  ['d', 86_400],
  ['h', 3_600],
  ['m', 60],
  ['s', 1],
] as const;

/** As `offset` and `for` take it: to the second from a minute on, such as `3d4h12s`. */
export function writeLength(ns: number): string {
  if (ns < 60 * SECOND) return `${Number((ns / SECOND).toPrecision(3))}s`;
  const seconds = Math.floor(ns / SECOND);
  return UNITS.map(([unit, size], place) => {
    const count = Math.floor((seconds % (UNITS[place - 1]?.[1] ?? Infinity)) / size);
    return count === 0 ? '' : `${count}${unit}`;
  }).join('');
}

/** To the second, in UTC. */
export const writeDate = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/** The first line continues the file's name. */
export function describeHistory(history: NetworkHistory): string[] {
  const { format, lengthNs, beganAtMs, paths, downtimes, notes, caveats } = history;
  const since = beganAtMs === undefined ? '' : ` from ${writeDate(beganAtMs)}`;
  const subjects = new Map<string, TimeSpan[]>();
  for (const { host, container, ...span } of downtimes) {
    const name = container && host ? `${container} on ${host}` : container || host;
    (subjects.get(name) ?? subjects.set(name, []).get(name)!).push(span);
  }
  const parts = [
    counted(paths.length, 'path'),
    ...(downtimes.length > 0 ? [counted(downtimes.length, 'downtime')] : []),
  ];
  return [
    `${format}, ${writeLength(lengthNs)}${since}, ${parts.join(', ')}`,
    ...listed(paths, (path) => pathLine(path, history)),
    ...listed([...subjects], ([name, spans]) => `${name}: ${spansText(spans, 'downtime', beganAtMs)}`),
    ...notes,
    ...caveats.map((caveat) => `It ${caveat}.`),
  ];
}

function listed<T>(all: readonly T[], lineOf: (one: T) => string): string[] {
  const rest = all.length > LISTED_MAX ? [`and ${all.length - LISTED_MAX} more`] : [];
  return [...all.slice(0, LISTED_MAX).map(lineOf), ...rest];
}

function pathLine(path: HistoryPath, { beganAtMs, lengthNs }: NetworkHistory): string {
  const { from, to, isRoundTrip, delayNs, lossPpm, bitsPerSecond, sampling } = path;
  const [outages, probes] = [outagesOf(path), sampling?.probes];
  const figures = [
    delayNs && `${isRoundTrip ? 'round trip' : 'delay'} ${spreadOf(delayNs)}`,
    probes
      ? `${probes.lost} of ${counted(probes.sent, 'probe')} or ${percent(probes.lost / probes.sent)} lost`
      : lossPpm && `${percent((sampling?.lossPpm ?? meanOf(lossPpm)) / ALWAYS_PPM)} lost`,
    bitsPerSecond && `mean rate ${writeQuantity(meanOf(bitsPerSecond), 'bit/s')}`,
    outages.length === 0 ? 'no outage' : spansText(outages, 'outage', beganAtMs),
    sampling && `${percent(sampling.sampledNs / lengthNs)} of the time probed`,
  ];
  const ends = [from && `from ${from}`, to && `to ${to}`].filter(Boolean).join(' ');
  return `${ends && `${ends}: `}${figures.filter(Boolean).join('; ')}`;
}

/** Only the whole is 100%. */
const percent = (share: number): string => `${Math.min(Number((100 * share).toPrecision(2)), share < 1 ? 99 : 100)}%`;

/** The median is that over time. */
function spreadOf({ timesNs, values, periodNs }: StepSeries): string {
  const lastingNs = new Map<number, number>();
  values.forEach((ns, step) =>
    lastingNs.set(ns, (lastingNs.get(ns) ?? 0) + (timesNs[step + 1] ?? periodNs) - timesNs[step]!),
  );
  const sorted = Float64Array.from(lastingNs.keys()).sort();
  let belowNs = 0;
  const median = sorted.find((ns) => (belowNs += lastingNs.get(ns)!) >= periodNs / 2)!;
  const inMs = (ns: number): string => `${Number((ns / MILLISECOND).toPrecision(3))} ms`;
  return `${inMs(median)} (${inMs(sorted[0]!)} to ${inMs(sorted.at(-1)!)})`;
}

function spansText(spans: readonly TimeSpan[], noun: string, beganAtMs: number | undefined): string {
  const lengthOf = ({ fromNs, untilNs }: TimeSpan): number => untilNs - fromNs;
  const longest = spans.reduce((one, other) => (lengthOf(other) > lengthOf(one) ? other : one));
  const date = beganAtMs === undefined ? '' : ` (${writeDate(beganAtMs + longest.fromNs / MILLISECOND)})`;
  const which = spans.length === 1 ? '' : ', the longest';
  const [length, moment] = [writeLength(lengthOf(longest)), writeLength(longest.fromNs)];
  return `${counted(spans.length, noun)}${which} of ${length} at ${moment}${date}`;
}
