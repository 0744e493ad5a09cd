// A history as the table that `replay` reads.

import type { StepSeries } from '@netreel/sim';
import { type Downtime, type HistoryPath, type NetworkHistory, stepsOf } from './history.js';

const COLUMNS = [
  'from',
  'to',
  'rtt (ms)',
  'delay (ms)',
  'loss (%)',
  'rate (bit/s)',
  'host',
  'container',
  'state',
] as const;

type Row = { readonly atNs: number } & { readonly [Column in (typeof COLUMNS)[number]]?: string | number | undefined };

const inSeconds = (ns: number): string => `${ns / 1e9}s`;

/** `writeTime` gets nanoseconds since the history's beginning. A trace of Mahimahi keeps its own form. */
export function historyTable(
  { paths, downtimes, lengthNs }: Pick<NetworkHistory, 'paths' | 'downtimes' | 'lengthNs'>,
  writeTime = inSeconds,
): string {
  const rate = paths[0]?.bitsPerSecond;
  if (rate !== undefined && 'slotsMs' in rate) return `${rate.slotsMs.join('\n')}\n`;
  const changes = [...paths.flatMap(pathRows), ...downtimes.flatMap(downtimeRows)].filter(
    ({ atNs }) => atNs < lengthNs,
  );
  const begin: Row[] = changes.some(({ atNs }) => atNs === 0) ? [] : [{ atNs: 0, state: 'begin' }];
  const rows = [...begin, ...changes.sort((one, other) => one.atNs - other.atNs), { atNs: lengthNs, state: 'end' }];
  const columns = COLUMNS.filter((column) => rows.some((row: Row) => (row[column] ?? '') !== ''));
  const lines = rows.map((row: Row) => [
    writeTime(row.atNs),
    ...columns.map((column) => quoted(`${row[column] ?? ''}`)),
  ]);
  return [['time', ...columns], ...lines].map((cells) => `${cells.join(',')}\n`).join('');
}

const quoted = (cell: string): string => (/[",;|\s]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);

function pathRows({ from, to, isRoundTrip, delayNs, lossPpm, bitsPerSecond }: HistoryPath): Row[] {
  const byTime = ({ timesNs = [], values = [] }: Partial<StepSeries> = {}, unit = 1): Map<number, number> =>
    new Map(timesNs.map((atNs, step) => [atNs, values[step]! / unit]));
  // Only the column `rtt` makes a path a round trip.
  const delays = isRoundTrip && delayNs === undefined ? new Map([[0, 0]]) : byTime(delayNs, 1e6);
  const [losses, rates] = [byTime(lossPpm, 1e4), byTime(stepsOf(bitsPerSecond))];
  return [...new Set([...delays.keys(), ...losses.keys(), ...rates.keys()])].map((atNs) => ({
    atNs,
    from,
    to,
    [isRoundTrip ? 'rtt (ms)' : 'delay (ms)']: delays.get(atNs),
    'loss (%)': losses.get(atNs),
    'rate (bit/s)': rates.get(atNs),
  }));
}

const downtimeRows = ({ host, container, state, fromNs, untilNs }: Downtime): Row[] => [
  { atNs: fromNs, host, container, state },
  { atNs: untilNs, host, container, state: 'up' },
];
