// What a story has watched, and what it has not.

import { listOf } from '@netreel/reach';
import type { Story } from '@netreel/sim';
import { type Cluster, labelOf } from '../cluster.js';
import type { State } from '../record/stretch.js';
import type { Track } from './tracks.js';
import type { WatchedKind } from './watched.js';

const NOUNS: Readonly<Record<WatchedKind, readonly [one: string, several: string]>> = {
  'seen': ['connection seen in use', 'connections seen in use'],
  'declared': ['declared connection', 'declared connections'],
  'port': ['port', 'ports'],
  'way-out': ['way out or to a DNS server', 'ways out or to a DNS server'],
  'guessed': ['server without a known client', 'servers without a known client'],
};

const counted = (count: number, [one, several]: readonly [string, string]): string[] =>
  count === 0 ? [] : [`${count} ${count === 1 ? one : several}`];

export function coverageOf(
  states: readonly State[],
  tracks: readonly Track[],
): Pick<Story, 'watched' | 'unwatched' | 'isPartial'> {
  // The copy is wrong about a connection that was seen in use and never works there.
  const isJudged = ({ watched: { kind }, samples }: Track): boolean =>
    samples.some(({ state }) => state === 'open' || (state === 'broken' && kind !== 'seen'));
  const judged = tracks.filter(isJudged);
  const labels = new Set(judged.map(({ watched }) => watched.label));
  const unjudged = tracks.flatMap(({ watched: { kind, label } }) =>
    kind === 'way-out' || labels.has(label) ? [] : label,
  );
  const distinct = (names: (cluster: Cluster) => string[]): string[] => [
    ...new Set(states.flatMap(({ cluster }) => names(cluster))),
  ];
  const unread = distinct(({ hosts }) =>
    hosts.filter(({ contact, machine }) => contact === 'unread' || !machine).map(labelOf),
  );
  const checks = distinct(({ containers }) => containers.filter(({ health }) => health).map(labelOf));
  return {
    watched: [
      ...Object.entries(NOUNS).flatMap(([kind, nouns]) =>
        counted(judged.filter(({ watched }) => watched.kind === kind).length, nouns),
      ),
      ...counted(checks.length, ['health check', 'health checks']),
      ...counted(distinct(({ services }) => services.map(labelOf)).length, ['service', 'services']),
      ...counted(distinct(({ nodes }) => nodes.map(labelOf)).length, ['node', 'nodes']),
    ],
    unwatched: [
      ...(unread.length > 0 ? [`the firewall, routes and sockets of ${listOf(unread, 4)}`] : []),
      ...(unjudged.length > 0 ? [`${listOf(unjudged, 4)}, which the copy cannot follow`] : []),
      'what programs answer',
      'packets of clients that never reach a host',
    ],
    isPartial: unread.length + unjudged.length > 0,
  };
}
