// A run that replays a recording of real hosts. Its commands are generated, so views show the recorded changes.

import { type Json, MILLISECOND, NEVER, SECOND, type SimTime, type Story } from '@netreel/sim';
import type { Outcome } from '../outcome.js';
import { manifestOf } from './manifest.js';
import { replayBeganMs, replayFrom } from './replay-times.js';
import type { Seeker } from './seek.js';
import { type Change, tableChanges } from './table-changes.js';

export interface Replayed {
  /** The real time of the run's moment 0. */
  readonly beganMs: number;
  /** Before this moment the run builds the first state. */
  readonly from: SimTime;
  /** From here on, the commands of a fork or a live lab are the user's. */
  readonly until: SimTime;
  readonly changes: readonly Change[];
  readonly story: Story | undefined;
}

/** What a replay adds to its run's summary. */
interface Told {
  readonly story: Story;
  /** When the steps of each state had ended, by the state's real time. */
  readonly reached: readonly (readonly [atMs: number, at: SimTime])[];
}

/** The kind of the lines that tell recorded changes. */
export const CHANGE_KIND = 'change';
const BEGINNING = 'the replay begins';
const LAST_STEP = /at: ([\d.]+)s\s+title: End of the recording\s+wait: (\d+)s/;
/** What a step has begun reaches the tables within this time. */
const LAG_NS = 2 * SECOND;

export async function keepStory({ journal, run }: Seeker, told: Told): Promise<void> {
  await journal.finish(run, { ...((await journal.summary(run)) as object), ...told } as unknown as Json);
}

export async function replayedOf(seeker: Seeker): Promise<Replayed | undefined> {
  const { journal, run, lab } = seeker;
  const manifest = await manifestOf(journal, run);
  const beganMs = replayBeganMs(manifest);
  if (beganMs === undefined) return undefined;
  const { story, reached, virtualNs = NEVER } = ((await journal.summary(run)) ?? {}) as Partial<Told & Outcome>;
  const ends = new Map(reached);
  const from = replayFrom(manifest);
  const [, lastSeconds = Infinity, waitSeconds = 0] = LAST_STEP.exec(manifest.scenario) ?? [];
  const end = Math.round((Number(lastSeconds) + Number(waitSeconds)) * SECOND);
  const goesOn = story === undefined && virtualNs > end + LAG_NS;
  const until = Math.min(NEVER, goesOn ? end : NEVER, ...(manifest.forks ?? []).map(({ at }) => at));
  const momentAt = (ms: number): SimTime => (ms - beganMs) * MILLISECOND;
  const changes =
    lab.clone!.changes?.map(({ fromMs, atMs, text }) => ({
      at: momentAt(atMs),
      from: momentAt(fromMs),
      until: ends.get(atMs) ?? momentAt(atMs),
      text,
    })) ?? (await tableChanges(seeker, from, until));
  const all = [{ at: from, from: 0, until: from, text: BEGINNING }, ...changes];
  return { beganMs, from, until, story, changes: all.filter(({ at }) => at < until).sort((a, b) => a.at - b.at) };
}

/** The change whose steps ran at the moment, or just before it. */
export function changeAt({ changes }: Replayed, at: SimTime): Change | undefined {
  return (
    changes.find(({ from, until }) => from <= at && at <= until)
    ?? changes
      .slice(1)
      .reverse()
      .find(({ from, until }) => from <= at && at <= until + LAG_NS)
  );
}
