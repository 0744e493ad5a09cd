// The links of a host in words, with what a replayed history makes of them at the moment.

import { computed } from '@preact/signals';
import type { LinkMap, PlayedPath, PlayedSeries } from '@netreel/views';
import { faultsAt, writeQuantity } from '@netreel/views/browser';
import { t } from '../words/words.js';
import { pathsAt, played, valueAt } from './played.js';
import { at, run } from './state.js';

export interface LinkRow {
  readonly peers: string;
  readonly values: string;
  /** For a small card. */
  readonly brief: string;
  readonly switches: string;
  readonly tone: 'text' | 'muted' | 'warn' | 'bad';
  /** The link, with each of its peers by name. Absent unless a history plays on it. */
  readonly played?: LinkMap;
}

const nodes = computed(() => run.value?.nodes ?? []);
const hosts = computed(() => nodes.value.filter(({ kind }) => kind === 'host'));

/** A text, so that the map is not drawn again with each frame. */
const playedKey = computed(() =>
  pathsAt(at.value)
    .map(({ name, delay, loss, rate, outages }) => [
      name,
      faultsAt(outages, at.value).length,
      ...[delay, loss, rate].map((each) => valueOf(each, at.value)),
    ])
    .join(),
);

/** Gives the rows of a node. */
export const linkRowsNow = computed(() => {
  void [playedKey.value, nodes.value];
  const moment = at.peek();
  const paths = pathsAt(moment);
  return (node: number): LinkRow[] => rowsOf(node, paths, moment);
});

/** The most rows that a node has at any moment. */
export function roomForLinks(node: number): number {
  const all = played.value.flatMap(({ paths }) => paths);
  return Math.max(rowsOf(node, [], 0).length, rowsOf(node, all, 0).length);
}

const valueOf = (series: PlayedSeries | undefined, moment: number): number | null =>
  series === undefined ? null : valueAt(series.steps, moment);

/** Peers with the same link and the same paths share a row. Those with a path come first. */
function rowsOf(node: number, paths: readonly PlayedPath[], moment: number): LinkRow[] {
  const { name, links = [] } = nodes.value[node] ?? { name: '' };
  if (paths.length === 0 || links.length === 0) return links.map(plainRow);
  const peers = hosts.value
    .filter((peer) => peer.name !== name)
    .map(({ name: peer, site = peer }) => ({
      peer,
      link: links.find(({ to }) => to.length === 0 || to.includes(peer) || to.includes(site))!,
      own: paths.filter((path) => leads(path, name, peer)),
    }));
  const groups = Map.groupBy(peers, ({ link, own }) =>
    [links.indexOf(link), own.map((each) => paths.indexOf(each))].join(),
  );
  return [...groups.values()]
    .sort(([a], [b]) => b!.own.length - a!.own.length)
    .map((group) => {
      const { link, own } = group[0]!;
      const to = group.map(({ peer }) => peer);
      const isWhole = peers.filter((each) => each.link === link).length === to.length;
      if (own.length > 0) return playedRow({ ...link, to }, own, moment);
      return plainRow(isWhole || link.to.length === 0 ? link : { ...link, to });
    });
}

function leads({ hosts: ends, isRoundTrip }: PlayedPath, host: string, peer: string): boolean {
  if (ends === undefined) return false;
  const has = (end: readonly string[], name: string): boolean => end.length === 0 || end.includes(name);
  return (has(ends.from, host) && has(ends.to, peer)) || (isRoundTrip && has(ends.from, peer) && has(ends.to, host));
}

function plainRow({ to, latencyNs, bitsPerSecond, through }: LinkMap): LinkRow {
  const brief = writeQuantity(latencyNs / 1e9, 's');
  return {
    peers: `↔ ${to.join(', ') || t('otherHosts')}`,
    values: brief + (bitsPerSecond === 0 ? '' : ` · ${writeQuantity(bitsPerSecond, 'bit/s')}`),
    brief,
    switches: through === undefined ? '' : ` · ${through.join(' → ')}`,
    tone: to.length > 0 ? 'text' : 'muted',
  };
}

function playedRow(link: LinkMap, paths: readonly PlayedPath[], moment: number): LinkRow {
  const isOut = paths.some(({ outages }) => faultsAt(outages, moment).length > 0);
  const figures = isOut ? [[t('outage')]] : paths.map((path) => figuresOf(path, link, moment));
  return {
    ...plainRow(link),
    peers: `${paths.every(({ isRoundTrip }) => isRoundTrip) ? '↔' : '→'} ${link.to.join(', ')}`,
    values: figures.map((some) => some.join(' · ')).join(' + '),
    brief: figures.map(([first]) => first).join(' + '),
    tone: isOut ? 'bad' : 'warn',
    played: link,
  };
}

/** A history can neither lower the link's own delay nor raise its rate. */
function figuresOf({ isRoundTrip, delay, loss, rate }: PlayedPath, link: LinkMap, moment: number): string[] {
  const seconds = Math.max(valueOf(delay, moment) ?? 0, ((isRoundTrip ? 2 : 1) * link.latencyNs) / 1e9);
  const percent = valueOf(loss, moment) ?? 0;
  const bits = Math.min(valueOf(rate, moment) ?? Infinity, link.bitsPerSecond || Infinity);
  const bound = (series: PlayedSeries | undefined, sign: string): string => (series?.isThinned ? `${sign} ` : '');
  return [
    `${isRoundTrip ? `${t('roundTrip')} ` : ''}${bound(delay, '≤')}${writeQuantity(seconds, 's')}`,
    percent > 0 && `${t('pathLoss')} ${bound(loss, '≤')}${writeQuantity(percent, '%')}`,
    bits < Infinity && bound(rate, '≥') + writeQuantity(bits, 'bit/s'),
  ].filter((text) => text !== false);
}
