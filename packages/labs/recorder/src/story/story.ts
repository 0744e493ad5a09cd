// Tells a replay's outages in order. Observations say what failed and when. The clone offers causes, and says what
// a change would break.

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
import { untestedSettings } from './untested.js';
import { watchOf, withUrls } from './url-outages.js';
import { WATCHED_KINDS } from './watched.js';

/** `differences` has the one that leads to each state. */
export async function storyOf(
  opened: OpenedRun,
  stretch: Stretch,
  differences: readonly Difference[],
  moments: readonly Moment[],
  seen: Seen,
  onTracks?: (tracks: readonly Track[]) => void,
): Promise<Story> {
  const { states, endMs } = stretch;
  const fromMs = states[0]!.atMs;
  const loops = new CrashLoops(states);
  const [followed, logged] = [new Tracks(states, differences, loops), new LoggedOutages(states, seen, endMs)];
  await visitMoments(opened, moments, (moment, fold) => {
    followed.visit(moment, fold);
    logged.visit(moment, fold);
  });
  const rank = ({ watched }: Track): number => WATCHED_KINDS.indexOf(watched.kind);
  const tracks = [...followed.all.values()].sort((a, b) => rank(a) - rank(b));
  onTracks?.(tracks);
  const byTrack = new Map(tracks.map((track) => [track, periodsOf(track)]));
  addSilences(states, byTrack);
  const traced = [...byTrack.values()].flat();
  traced.push(...logged.beyond(traced));
  const recorded = recordedOutages(states, loops).filter((fact) => !traced.some((each) => tells(each, fact)));
  const periods = [...recorded, ...traced, ...failingStreaks(states, traced)].filter(
    (each, _, all) => each.start.atMs <= endMs && !isSideEffect(each, all),
  );
  const watches = seen.urls.map((url) => watchOf(url, tracks, states, endMs));
  const told = [
    ...withUrls(watches, periods, fromMs, endMs),
    ...untestedSettings(states, differences, tracks, watches),
  ];
  return {
    fromMs,
    toMs: endMs,
    connections: tracks.length,
    ...coverageOf(stretch, tracks, seen, logged.isCut),
    entries: entriesOf(states, differences, told, endMs),
  };
}

/** The copy cannot follow a container for a moment, while that container has an outage anyway. */
const isSideEffect = (doubt: Period, all: readonly Period[]): boolean =>
  doubt.isDoubt === true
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
