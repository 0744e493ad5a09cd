// Maps the names in a history onto those of a lab.

import type { Downtime, HistoryPath, NetworkHistory } from '@netreel/host';
import { choices, didYouMean } from '@netreel/text';
import { kindOfEnd } from '../faults/ends.js';
import type { FaultError, KnownNodes } from '../faults/row.js';

/** As a value of `map`: the name is left out. */
export const LEFT_OUT = 'none';
/** As a key of `map`: all names that it does not list, except those of the lab's hosts and sites. */
export const OTHERS = 'others';

export interface NameOptions {
  readonly map?: Readonly<Record<string, string>> | undefined;
  readonly from?: readonly string[] | undefined;
  readonly to?: readonly string[] | undefined;
}

export interface PlacedPath {
  readonly path: HistoryPath;
  /** Empty for everybody. */
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export interface PlacedDowntimes {
  /** Empty for all. */
  readonly hosts: readonly string[];
  readonly downtimes: readonly Downtime[];
}

export interface PlacedHistory {
  readonly paths: readonly PlacedPath[];
  readonly subjects: readonly PlacedDowntimes[];
}

export const namesIn = ({ paths, downtimes }: NetworkHistory): string[] => [
  ...new Set(
    [
      ...paths.flatMap(({ from, to }) => [from, to]),
      ...downtimes.flatMap(({ host, container }) => [host, container]),
    ].filter(Boolean),
  ),
];

export function placed(history: NetworkHistory, options: NameOptions, known: KnownNodes): PlacedHistory | FaultError {
  const map = new Map(Object.entries(options.map ?? {}));
  const names = namesIn(history);
  const strange = [...map.keys()].find((name) => name !== OTHERS && !names.includes(name));
  if (strange !== undefined) {
    const problem = `the history has no ${JSON.stringify(strange)}; it has ${choices(names) || 'no names'}`;
    return { path: ['map', strange], problem: problem + didYouMean(strange, names) };
  }
  const mapped = (name: string): string =>
    map.get(name) ?? (kindOfEnd(name, known) === 'node' ? name : (map.get(OTHERS) ?? name));
  const idle = idleEnd(history, options);
  if (idle !== undefined)
    return { path: [idle], problem: `the history names these ends itself; give map in place of ${idle}` };
  const paths = placedPaths(history, options, mapped);
  const subjects = placedDowntimes(history, options, mapped, known);
  const missing = new Set([
    ...paths.flatMap(({ from, to }) => [...from, ...to]).filter((name) => kindOfEnd(name, known) === undefined),
    ...subjects.flatMap(({ hosts }) => hosts).filter((name) => kindOfEnd(name, known) !== 'node'),
  ]);
  if (missing.size > 0) {
    const example = `map: { ${[...missing][0]!}: ${known.hosts[0]!} }`;
    const advice = `give ${example}, and ${OTHERS}: ${LEFT_OUT} in it to leave the rest out`;
    return { path: ['replay'], problem: `${known.place} has no ${choices([...missing])}; ${advice}` };
  }
  const mixed = paths.find(({ from, to }) => new Set([...from, ...to].map((name) => kindOfEnd(name, known))).size > 1);
  if (mixed !== undefined) {
    const ends = `${mixed.from.join(', ')} to ${mixed.to.join(', ')}`;
    return { path: ['replay'], problem: `a path joins hosts or containers, and that from ${ends} has both` };
  }
  if (paths.length + subjects.length === 0) return { path: ['map'], problem: 'this leaves nothing of the history' };
  return { paths, subjects };
}

/** `from` and `to` give the ends of the only path, or those that the history does not name. */
export function idleEnd({ paths, downtimes }: NetworkHistory, options: NameOptions): 'from' | 'to' | undefined {
  const places = (end: 'from' | 'to'): boolean =>
    paths.length === 1
    || paths.some((path) => path[end] === '')
    || (end === 'from' && downtimes.some(({ host }) => host === ''));
  return (['from', 'to'] as const).find((end) => options[end] !== undefined && !places(end));
}

function placedPaths({ paths }: NetworkHistory, options: NameOptions, mapped: (name: string) => string): PlacedPath[] {
  const endOf = (path: HistoryPath, end: 'from' | 'to'): readonly string[] =>
    (paths.length === 1 || path[end] === '' ? options[end] : undefined)
    ?? (path[end] === '' ? [] : [mapped(path[end])]);
  return paths
    .map((path) => ({ path, from: endOf(path, 'from'), to: endOf(path, 'to') }))
    .filter(({ from, to }) => ![...from, ...to].includes(LEFT_OUT));
}

function placedDowntimes(
  { downtimes, paths }: NetworkHistory,
  { from = [] }: NameOptions,
  mapped: (name: string) => string,
  known: KnownNodes,
): PlacedDowntimes[] {
  const subjects = new Map<string, { hosts: readonly string[]; downtimes: Downtime[] }>();
  const hasOneHost = new Set(downtimes.map(({ host }) => host)).size === 1;
  for (const downtime of downtimes) {
    const [host, container] = [
      downtime.host && mapped(downtime.host),
      downtime.container && mapped(downtime.container),
    ];
    if (host === LEFT_OUT || container === LEFT_OUT) continue;
    // The containers of a single server are found wherever the lab runs them.
    const isAnywhere =
      host === '' || (container !== '' && hasOneHost && host === downtime.host && !known.hosts.includes(host));
    const key = `${downtime.host}\n${downtime.container}`;
    if (!subjects.has(key))
      subjects.set(key, { hosts: !isAnywhere ? [host] : paths.length === 0 ? from : [], downtimes: [] });
    subjects.get(key)!.downtimes.push({ ...downtime, host: '', container });
  }
  return [...subjects.values()];
}
