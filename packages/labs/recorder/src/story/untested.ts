// A new image or setting can break a program without any trace in the network. Only a watched request rules that out,
// since a health check may pass without using the setting.

import type { State } from '../record/stretch.js';
import type { Difference } from './differences.js';
import { type Period, START_MS } from './periods.js';
import { NEAR_MS } from './reasons.js';
import type { Track } from './tracks.js';
import type { Watch } from './url-outages.js';

/** One for each change of a container or service that has a known connection, until its next change. */
export function untestedSettings(
  states: readonly State[],
  differences: readonly Difference[],
  tracks: readonly Track[],
  watches: readonly Watch[],
): Period[] {
  const connected = new Set(
    tracks.flatMap(({ watched: { kind, from, server } }) => (kind === 'way-out' ? [] : [from, server])),
  );
  const [periods, open] = [[] as Period[], new Map<string, Period>()];
  for (const [place, { atMs }] of states.entries()) {
    for (const { owner, ends = [] } of differences[place]!.sentences) {
      if (owner === undefined || !connected.has(owner)) continue;
      const last = open.get(owner);
      if (last && open.delete(owner)) last.end = { ...last.start, atMs, place };
      if (watches.some((each) => isWatching(each, owner, atMs))) continue;
      const text = `no watched request shows whether ${owner.split('/').at(-1)} works with its new settings`;
      periods.push({ kind: 'unknown', label: '', start: { atMs, place, ends }, causes: [{ atMs, text }] });
      open.set(owner, periods.at(-1)!);
    }
  }
  return periods;
}

/** Even a handshake shows that a program does not come up. */
const isWatching = ({ url, way, downtimes }: Watch, party: string, atMs: number): boolean =>
  way.exercises(party)
    ? url.spans.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)
    : way.has(party) && downtimes.some(({ fromMs, toMs }) => fromMs < atMs + NEAR_MS && atMs + START_MS < toMs);
