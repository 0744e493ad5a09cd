// A part of a replay as a fault that needs no file.

import { type HistoryPath, type NetworkHistory, countBelow, historyTable, stepsOf } from '@netreel/host';
import { carriedText } from '@netreel/network-history';
import type { WrittenFault } from '@netreel/schedules';
import { MILLISECOND, type StepSeries } from '@netreel/sim';
import { kindOfEnd } from '../faults/ends.js';
import type { KnownNodes } from '../faults/row.js';
import { LEFT_OUT, type NameOptions, OTHERS, idleEnd, namesIn } from './names.js';

/** A longer table is slow to read, for people and for each run. */
const TABLE_VALUES_MAX = 20_000;

/** The paths and downtimes that the `map` of a fault does not leave out. */
export function withoutLeftOut(history: NetworkHistory, { map = {} }: NameOptions, known: KnownNodes): NetworkHistory {
  const isLeftOut = (name: string): boolean =>
    name !== ''
    && (Object.hasOwn(map, name) || kindOfEnd(name, known) === 'node' ? map[name] : map[OTHERS]) === LEFT_OUT;
  const { paths, downtimes } = history;
  return {
    ...history,
    // The fault's own ends replace those of a single path.
    paths: paths.length === 1 ? paths : paths.filter(({ from, to }) => !isLeftOut(from) && !isLeftOut(to)),
    downtimes: downtimes.filter(({ host, container }) => !isLeftOut(host) && !isLeftOut(container)),
  };
}

/** `fault` with the rows of `window` in place of its file, and without the keys that this window has no use for. */
export function excerptFault(fault: WrittenFault, window: NetworkHistory): WrittenFault {
  const { offset: _offset, for: _for, values: _values, ...keys } = fault;
  const names = [...namesIn(window), OTHERS];
  const map = Object.entries(keys['map'] ?? {}).filter(([name]) => names.includes(name));
  const isUsed: Readonly<Record<string, boolean>> = {
    from: idleEnd(window, { from: [] }) === undefined,
    to: idleEnd(window, { to: [] }) === undefined,
    map: map.length > 0,
    queue: window.paths.some(({ bitsPerSecond }) => bitsPerSecond),
  };
  const all = { ...keys, replay: textOf(window), map: Object.fromEntries(map) };
  return Object.fromEntries(Object.entries(all).filter(([key]) => isUsed[key] ?? true));
}

function textOf(window: NetworkHistory): string {
  const { beganAtMs, paths, downtimes } = window;
  const values = paths
    .flatMap(({ delayNs, lossPpm, bitsPerSecond }) => [delayNs, lossPpm, stepsOf(bitsPerSecond)])
    .reduce((sum, series) => sum + (series?.values.length ?? 0), 2 * downtimes.length);
  const hasSlots = paths.some(({ bitsPerSecond }) => bitsPerSecond && !stepsOf(bitsPerSecond));
  // Only a text with a line break is a history itself.
  if (hasSlots || values > TABLE_VALUES_MAX) return carriedText({ ...window, caveats: [] }).replace(',', ',\n');
  const rounded = {
    lengthNs: Math.max(inMilliseconds(window.lengthNs), MILLISECOND),
    paths: paths.map(roundedPath),
    downtimes: downtimes.map((each) => ({
      ...each,
      fromNs: inMilliseconds(each.fromNs),
      untilNs: inMilliseconds(each.untilNs),
    })),
  };
  if (beganAtMs === undefined) return historyTable(rounded);
  return historyTable(rounded, (ns) => new Date(Math.round(beganAtMs) + ns / MILLISECOND).toISOString());
}

/** A date has no finer digits. */
const inMilliseconds = (ns: number): number => Math.floor(ns / MILLISECOND) * MILLISECOND;

function roundedPath(path: HistoryPath): HistoryPath {
  const { delayNs, lossPpm } = path;
  const rate = stepsOf(path.bitsPerSecond);
  return {
    ...path,
    ...(delayNs && { delayNs: roundedSeries(delayNs) }),
    ...(lossPpm && { lossPpm: roundedSeries(lossPpm) }),
    ...(rate && { bitsPerSecond: roundedSeries(rate) }),
  };
}

/** The last value of each millisecond holds. */
function roundedSeries(series: StepSeries): StepSeries {
  const timesNs = [...new Set(series.timesNs.map(inMilliseconds))];
  const values = timesNs.map((ns) => series.values[countBelow(series.timesNs, ns + MILLISECOND) - 1]!);
  return { ...series, timesNs, values };
}
