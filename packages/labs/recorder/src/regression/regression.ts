// Writes a regression test for an outage of a replay: a short scenario that fails with the change and passes without.

import { type Adjustments, type RunContext, clockTime, tryScenario } from '@netreel/clone';
import type { OpenedRun } from '@netreel/lab';
import type { Explanation } from '@netreel/reach';
import { MILLISECOND, type Story, type StoryEffect } from '@netreel/sim';
import type { Cidr } from '@netreel/wire';
import { type Moment, visitMoments } from '../record/moments.js';
import { type State } from '../record/stretch.js';
import type { Track } from '../story/tracks.js';
import { checksOf, strangerSteps } from './checks.js';
import { type Draft, draftText, stepsOf, withoutChange } from './draft.js';
import { Experiments, causeIn } from './experiment.js';
import { withLinkCommands, withRuleCommands } from './plain-commands.js';
import { planDraft, sliced } from './plan-draft.js';
import { Shrinker } from './shrink.js';
import { type ChosenOutage, type Failure, failuresIn, longestOutage } from './subject.js';

/** No experiment begins later than this. */
export const SEARCH_SECONDS_MAX = 120;
const CONNECTIONS_MAX = 4;
const MOMENTS_MAX = 12;

export interface Replayed {
  readonly opened: OpenedRun;
  readonly story: Story;
  readonly tracks: readonly Track[];
  readonly states: readonly State[];
  readonly moments: readonly Moment[];
  readonly adjustments: Adjustments;
  readonly subnets: readonly Cidr[];
}

export interface RegressionTest {
  /** Null if the stretch has none. */
  readonly outage:
    | (Pick<ChosenOutage, 'fromMs' | 'toMs' | 'change'> & Pick<StoryEffect, 'connections' | 'basis'>)
    | null;
  /** Why there is no test; null if there is one. */
  readonly reason: string | null;
  readonly scenario?: string;
  /** The connection that it checks, and why that fails with the change. */
  readonly connection?: string;
  readonly cause?: string;
  /** The time ran out before all needless parts were found. */
  readonly isCutShort?: boolean;
  /** How many drafts were run. */
  readonly experiments: number;
}

type Attempt = Omit<RegressionTest, 'outage'>;

export async function regressionTestOf(context: RunContext, replayed: Replayed): Promise<RegressionTest> {
  const chosen = longestOutage(replayed.story);
  if (chosen === undefined) return { outage: null, reason: 'the story has no outage', experiments: 0 };
  const { fromMs, toMs, change, effect } = chosen;
  const outage = { fromMs, toMs, change, connections: effect.connections, basis: effect.basis ?? 'observed' };
  if (chosen.isFromStart)
    return {
      outage,
      reason: 'it was there when the replay began, so no recorded change has caused it',
      experiments: 0,
    };
  const endMs = Date.now() + SEARCH_SECONDS_MAX * 1000;
  const attempts: Attempt[] = [];
  for (const failure of failuresIn(chosen, replayed.tracks).slice(0, CONNECTIONS_MAX)) {
    attempts.push(await attempt(context, replayed, chosen, failure, () => Date.now() < endMs));
    if (attempts.at(-1)!.reason === null) break;
  }
  const none = { reason: 'the lab cannot reproduce it: no connection on its way fails there for most of that time' };
  return {
    outage,
    ...(attempts.find(({ reason }) => reason === null) ?? attempts[0] ?? none),
    experiments: attempts.reduce((sum, each) => sum + each.experiments, 0),
  };
}

async function attempt(
  context: RunContext,
  replayed: Replayed,
  outage: ChosenOutage,
  failure: Failure,
  hasTime: () => boolean,
): Promise<Attempt> {
  const { watched, workedPlace } = failure;
  const refusal = (reason: string, experiments = 0): Attempt => ({ reason, experiments });
  if (workedPlace === undefined) return refusal(`${watched.label} did not work before it either`);
  const found = await replayedCause(replayed, failure);
  if (found === undefined)
    return refusal(`the lab cannot reproduce it: nothing in its network certainly stops ${watched.label}`);
  const { place, cause } = found;
  const experiments = new Experiments(watched, cause, failure.cause);
  const first = await firstDraft(
    replayed,
    failure,
    replayed.states.slice(workedPlace, place + 1),
    experiments,
    hasTime,
  );
  if (typeof first === 'string')
    return refusal(`the lab cannot reproduce the failure of ${watched.label} by itself: ${first}`, experiments.count);
  const shrinker = new Shrinker(first, experiments, hasTime);
  const draft = await shrinker.shrink();
  const notes = [
    `A regression test for the incident of ${clockTime(outage.fromMs)}. It fails with the change, and passes without.`,
    `change: ${outage.change}`,
    `effect: ${watched.label} fails: ${experiments.latestCause}`,
  ];
  const scenario = draftText(draft, notes);
  if (!(await isConfirmed(context, draft, scenario)))
    return refusal('a recorded run of the test did not confirm the experiments', experiments.count);
  const { isCutShort } = shrinker;
  const { latestCause, count } = experiments;
  return { reason: null, scenario, connection: watched.label, cause: latestCause, isCutShort, experiments: count };
}

/** The cause that lasted longest during the failure, of those that are certain in the replay. */
async function replayedCause({ opened, states, moments }: Replayed, { watched, fromMs, toMs }: Failure) {
  const timesMs = moments.map(({ place, lateNs }) => states[place]!.atMs + Math.round(lateNs / MILLISECOND));
  const longest = moments
    .map((moment, index) => ({
      moment,
      lengthMs: Math.min(toMs, timesMs[index + 1] ?? toMs) - Math.max(fromMs, timesMs[index]!),
    }))
    .filter(({ lengthMs }) => lengthMs > 0)
    .sort((a, b) => b.lengthMs - a.lengthMs)
    .slice(0, MOMENTS_MAX)
    .map(({ moment }) => moment);
  const causes = new Map<Moment, Explanation | undefined>();
  await visitMoments(
    opened,
    moments.filter((moment) => longest.includes(moment)),
    (moment, fold) => void causes.set(moment, causeIn(fold, moment.at, watched)),
  );
  const moment = longest.find((each) => causes.get(each) !== undefined);
  return moment && { place: moment.place, cause: causes.get(moment)! };
}

/**
 * The smallest plan that is a test, or the flaw of the most faithful one. `states` lead from the last one in which
 * the connection worked to the failure.
 */
async function firstDraft(
  { adjustments, subnets }: Replayed,
  { watched }: Failure,
  states: readonly State[],
  experiments: Experiments,
  hasTime: () => boolean,
): Promise<Draft | string> {
  const checks = checksOf(watched, states[0]!.cluster);
  if (checks.length === 0) return 'no step of a scenario can check it';
  const ends = [states[0]!, states.at(-1)!];
  let flaw = '';
  for (const chosen of [sliced(ends, watched.ends), ends, ...(states.length > 2 ? [states] : [])]) {
    const plan = planDraft(chosen, adjustments, subnets);
    const setup = [...strangerSteps(watched), ...plan.setup];
    const whole = await experiments.withoutFailures({ ...plan, setup, check: checks[0]! });
    const ruled = await withRuleCommands(whole);
    const flaws: string[] = [];
    for (const form of [withLinkCommands(ruled, 'change'), ruled, whole]) {
      const sound = await experiments.withoutFailures(form);
      for (const check of checks) {
        if (!hasTime()) return `no draft was a test within ${SEARCH_SECONDS_MAX} s`;
        const found = await experiments.flawOf({ ...sound, check });
        if (found === undefined) return { ...sound, check };
        flaws.push(found);
      }
    }
    flaw = flaws.at(-checks.length)!;
  }
  return flaw;
}

/** Runs the file as `netreel run` does: only its check may fail, and nothing without the change. */
async function isConfirmed(context: RunContext, draft: Draft, scenario: string): Promise<boolean> {
  const failed: (readonly string[])[] = [];
  for (const text of [scenario, draftText(withoutChange(draft))])
    await tryScenario(context, text, ({ failures }) => Promise.resolve(void failed.push(failures)));
  const [withIt = [], withoutIt = []] = failed;
  return withIt.length === 1 && withIt[0]!.startsWith(`step ${stepsOf(draft).length}: `) && withoutIt.length === 0;
}
