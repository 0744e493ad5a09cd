// A recorder's folder as a history.

import type { Downtime, NetworkHistory } from '@netreel/host';
import { DowntimeLog, TableError } from '@netreel/network-history';
import { MILLISECOND } from '@netreel/sim';
import { readPathSamples } from '../record/paths/read-paths.js';
import { type Presence, readPresence } from '../record/presence.js';
import { segmentsIn } from '../record/segments.js';
import { CONTAINERS_NOTE, ContainerGaps } from './container-gaps.js';
import { OUTSIDE, recordedPaths } from './recorded-paths.js';

const ADVICE = 'netreel record measures paths between hosts with --with-host, and to a URL with --watch';

/** Throws a TableError or a UserError. */
export function recordingHistory(folder: string): NetworkHistory {
  if (segmentsIn(folder).length === 0) throw new TableError('this folder holds no recording of netreel record');
  const presence = readPresence(folder);
  const { fromMs, untilMs } = presence;
  const nsOf = (ms: number): number => Math.round(ms - fromMs) * MILLISECOND;
  const lengthNs = Math.max(nsOf(untilMs), MILLISECOND);
  const paths = recordedPaths(readPathSamples(folder), nsOf, lengthNs);
  const downtimes = downtimesOf(presence, nsOf, lengthNs);
  if (paths.length + downtimes.length === 0)
    throw new TableError(`this recording has measured no path, and nothing went down in it; ${ADVICE}`);
  const notes = [
    paths.length === 0
      ? `It has only states, and so gives downtimes alone; ${ADVICE}.`
      : 'It shows a path only while a connection uses it, and not the direction of a delay or an outage.',
    ...(paths.some(({ from }) => from === OUTSIDE) ? [`The path of a watched URL begins at ${OUTSIDE}.`] : []),
    CONTAINERS_NOTE,
  ];
  return { format: 'recording', beganAtMs: Math.round(fromMs), lengthNs, paths, downtimes, notes, caveats: [] };
}

function downtimesOf({ changes, removedIds }: Presence, nsOf: (ms: number) => number, lengthNs: number): Downtime[] {
  const [hosts, containers] = [new DowntimeLog(), new ContainerGaps()];
  for (const { atMs, host, isUp, instance, end } of changes) {
    if (instance === undefined) hosts.note(nsOf(atMs), host, '', isUp ? 'up' : 'killed');
    if (instance === undefined && !isUp) containers.hostEnded(host);
    if (instance !== undefined && end === undefined) containers.started(nsOf(atMs), instance);
    if (instance !== undefined && end !== undefined) containers.ended(nsOf(atMs), instance, end.cause, end.state);
  }
  for (const id of removedIds) containers.removed(id);
  return [...hosts.until(lengthNs), ...containers.downtimes(0, lengthNs)]
    .filter(({ fromNs, untilNs }) => fromNs < Math.min(untilNs, lengthNs))
    .sort((one, other) => one.fromNs - other.fromNs);
}
