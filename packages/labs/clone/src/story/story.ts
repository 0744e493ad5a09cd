// Tells a replay's outages in order. The recording says that they happened, and the copy says why, and what else broke.

import type { OpenedRun } from '@netreel/lab';
import type { Story } from '@netreel/sim';
import { type Moment, visitMoments } from '../record/moments.js';
import type { Seen } from '../record/seen/seen.js';
import { SAME_TIME_MS, type Stretch } from '../record/stretch.js';
import { coverageOf } from './coverage.js';
import { CrashLoops } from './crash-loops.js';
import type { Difference } from './differences.js';
import { entriesOf } from './entries.js';
import { addSilences, failingStreaks } from './kernel-outages.js';
import { LoggedOutages } from './logged-outages.js';
import { type Period, START_MS, endMsOf, lengthMs, periodsOf } from './periods.js';
import { recordedOutages } from './recorded-outages.js';
import { type Track, Tracks } from './tracks.js';
import { withUrls } from './url-outages.js';
import { WATCHED_KINDS } from './watched.js';

/** `differences` has the one that leads to each state. */
export async function storyOf(
  opened: OpenedRun,
  stretch: Stretch,
  differences: readonly Difference[],
  moments: readonly Moment[],
  seen: Seen,
): Promise<Story> {
  const { states, endMs } = stretch;
  const loops = new CrashLoops(states);
  const [followed, logged] = [new Tracks(states, differences, loops), new LoggedOutages(states, seen, endMs)];
  await visitMoments(opened, moments, (moment, fold) => {
    followed.visit(moment, fold);
    logged.visit(moment, fold);
  });
  const rank = ({ watched }: Track): number => WATCHED_KINDS.indexOf(watched.kind);
  const tracks = [...followed.all.values()].sort((a, b) => rank(a) - rank(b));
  const byTrack = new Map(tracks.map((track) => [track, periodsOf(track)]));
  addSilences(states, byTrack);
  const traced = [...byTrack.values()].flat();
  traced.push(...logged.beyond(traced));
  const recorded = recordedOutages(states, loops).filter((fact) => !traced.some((each) => tells(each, fact)));
  const periods = [...recorded, ...traced, ...failingStreaks(states, traced)].filter(
    (each, _, all) => each.start.atMs <= endMs && !isSideEffect(each, all),
  );
  return {
    fromMs: states[0]!.atMs,
    toMs: endMs,
    connections: tracks.length,
    ...coverageOf(stretch, differences, tracks, seen, logged.isCut),
    entries: entriesOf(states, differences, withUrls(seen.urls, { states, tracks, periods, endMs }), endMs),
  };
}

/** The copy cannot follow a container for a moment, while that container has an outage anyway. */
const isSideEffect = (doubt: Period, all: readonly Period[]): boolean =>
  doubt.kind === 'unknown'
  && doubt.client === undefined
  && lengthMs(doubt) < START_MS
  && all.some(
    (each) =>
      each.kind === 'broken'
      && doubt.start.ends.includes(each.server?.split('/').at(-1) ?? '')
      && each.start.atMs <= doubt.start.atMs
      && endMsOf(doubt) < endMsOf(each) + SAME_TIME_MS,
  );

const tells = (traced: Period, fact: Period): boolean =>
  traced.causes.some(({ text }) => text === fact.causes[0]!.text)
  && traced.start.atMs <= fact.start.atMs
  && endMsOf(traced) >= endMsOf(fact);
