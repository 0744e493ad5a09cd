// What a story has watched, and what it has not.

import { type Cluster, labelOf } from '@netreel/clone';
import { listOf } from '@netreel/reach';
import type { Story } from '@netreel/sim';
import type { Seen, Span } from '../record/seen/seen.js';
import type { Stretch } from '../record/stretch.js';
import { SERIES_MAX } from './logged-outages.js';
import type { Track } from './tracks.js';
import { WARM_UP_MS, isRequestedBy, unprovenIn } from './unproven.js';
import type { WatchedKind } from './watched.js';

const NOUNS: Readonly<Record<WatchedKind, readonly [one: string, several: string]>> = {
  'seen': ['connection seen in use', 'connections seen in use'],
  'declared': ['declared connection', 'declared connections'],
  'port': ['port', 'ports'],
  'way-out': ['path out or to a DNS server', 'paths out or to a DNS server'],
  'guessed': ['server without a known client', 'servers without a known client'],
};

const counted = (count: number, [one, several]: readonly [string, string]): string[] =>
  count === 0 ? [] : [`${count} ${count === 1 ? one : several}`];

export function coverageOf(
  { states, endMs }: Stretch,
  tracks: readonly Track[],
  { urls: all, logSpans }: Seen,
  areLogsCut: boolean,
): Pick<Story, 'watched' | 'unwatched' | 'unproven' | 'isWatched' | 'isPartial'> {
  const urls = all.filter((url) => !all.some((other) => isRequestedBy(url, other)));
  const unproven = unprovenIn(urls);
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
  const lapse = (name: string, spans: readonly Span[]): string[] => {
    const missedMs = spans.reduce((rest, { fromMs, toMs }) => rest - (toMs - fromMs), endMs - states[0]!.atMs);
    return missedMs > WARM_UP_MS || spans.length === 0 ? [`${name} for ${Math.round(missedMs / 1000)} s`] : [];
  };
  const lapses = urls.flatMap(({ name, spans }) => lapse(name, spans));
  const judgedUrls = urls.filter(({ spans }) => spans.length > 0);
  const ports = judgedUrls.flatMap(({ scheme, name }) => (scheme === 'tcp' ? name : []));
  const closed = new Set(logSpans.flatMap((span) => span.unread));
  const mute = distinct(({ containers, services }) =>
    [...containers, ...services].filter(({ id }) => closed.has(id)).map(labelOf),
  );
  return {
    watched: [
      ...judgedUrls.map(({ name }) => name),
      ...Object.entries(NOUNS).flatMap(([kind, nouns]) =>
        counted(judged.filter(({ watched }) => watched.kind === kind).length, nouns),
      ),
      ...counted(checks.length, ['health check', 'health checks']),
      ...counted(distinct(({ services }) => services.map(labelOf)).length, ['service', 'services']),
      ...counted(distinct(({ nodes }) => nodes.map(labelOf)).length, ['node', 'nodes']),
      ...(logSpans.length > 0 ? ['the errors in logs'] : []),
    ],
    unwatched: [
      ...(unread.length > 0 ? [`the firewall, routes and sockets of ${listOf(unread, 4)}`] : []),
      ...(unjudged.length > 0 ? [`${listOf(unjudged, 4)}, which the clone cannot follow`] : []),
      ...lapses,
      ...(ports.length > 0 ? [`all but the handshake at ${listOf(ports, 4)}`] : []),
      `what programs answer${judgedUrls.length > 0 ? ' at other URLs' : ''}`,
      ...(logSpans.length > 0 ? lapse('logs', logSpans) : ['logs (record with --with-logs)']),
      ...(mute.length > 0 ? [`the logs of ${listOf(mute, 4)}`] : []),
      ...(areLogsCut ? [`all but the ${SERIES_MAX} longest series of errors in logs`] : []),
      'packets of clients that never reach a host',
    ],
    ...(unproven.length > 0 && { unproven }),
    isWatched: all.some(({ spans, unjudged: text }) => spans.length > 0 || text !== undefined),
    isPartial: unread.length + unjudged.length + lapses.length + unproven.length > 0 || judgedUrls.length === 0,
  };
}
