// Turns a stretch of a recording into a run, compares that with the recording, and tells its story.

import {
  Adjustments,
  Anonymizer,
  type Cluster,
  type Comparison,
  type Container,
  type Generated,
  type PlanOptions,
  type RunContext,
  TRIALS_MAX,
  clockTime,
  compare,
  inventoryOf,
  readTwins,
  subnetsOf,
  totalOf,
  tryScenario,
} from '@netreel/clone';
import { keepStory } from '@netreel/lab';
import { MILLISECOND } from '@netreel/sim';
import { type RegressionTest, regressionTestOf } from '../regression/regression.js';
import { differencesOf } from '../story/differences.js';
import { storyOf } from '../story/story.js';
import type { Track } from '../story/tracks.js';
import type { TimedStep } from './changes.js';
import { checkStates } from './check-states.js';
import { isLeaderless, lacksMajority, withoutPhantoms } from './membership.js';
import { momentsOf } from './moments.js';
import { TOLERANCE_MS, planReplay } from './replay-plan.js';
import { readSeen } from './seen/read-seen.js';
import { type State, readStretch } from './stretch.js';

export interface ReplayOptions extends PlanOptions {
  readonly folder: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** Also makes a regression test for the longest outage. */
  readonly withTest?: boolean;
}

export interface Replay extends Generated {
  readonly test: RegressionTest | undefined;
}

type Checkpoint = Pick<State, 'atMs' | 'cluster'>;

/** A state is compared if it lasted this long. */
const QUIET_MS = 3_000;
const CHECKPOINTS_MAX = 30;
/** Such a replay is read back at every state, so these only add the settings that the API shows. */
const CHECKPOINTS_WITH_HOSTS = 3;
const MINUTE_MS = 60_000;

export async function replayRecording(context: RunContext, options: ReplayOptions): Promise<Replay> {
  const anonymizer = options.anonymous === true ? new Anonymizer() : undefined;
  const { folder, fromMs, toMs } = options;
  const recorded = readStretch(folder, fromMs, toMs, (items) => anonymizer?.cluster(items) ?? items);
  const differences = differencesOf(recorded.states);
  const seen = readSeen(folder, recorded.states[0]!.atMs, recorded.endMs, anonymizer);
  const stretch = { ...recorded, states: withoutRestarts(recorded.states) };
  const adjustments = new Adjustments(stretch.states.map(({ cluster }) => cluster));
  const subnets = subnetsOf(options, anonymizer);
  const startMs = stretch.states[0]!.atMs;
  // The run begins this long before the stretch, to build the first state.
  let leadMs = 2 * MINUTE_MS;
  for (let number = 1; ; number++) {
    const beganMs = Math.floor((startMs - leadMs) / 1000) * 1000;
    const { scenario, states, setups, cluster, outages, timeline, unseen } = planReplay({
      stretch,
      differences,
      adjustments,
      subnets,
      beganMs,
    });
    let test: RegressionTest | undefined;
    const report = await tryScenario(context, scenario, async ({ run, failures, results, opened, enginesAt }) => {
      const setupMs = results.find(({ step }) => step.kind === 'phase')!.startedAt / MILLISECOND;
      if (setupMs > startMs - beganMs) {
        leadMs = setupMs + MINUTE_MS;
        return undefined;
      }
      const comparisons = [];
      const most = cluster.namespaces.length > 0 ? CHECKPOINTS_WITH_HOSTS : CHECKPOINTS_MAX;
      for (const { atMs, cluster: real } of checkpoints(states, timeline, stretch.endMs, most)) {
        const clone = withoutPhantoms(await readTwins(real, await enginesAt((atMs - beganMs) * MILLISECOND)));
        comparisons.push({ at: clockTime(atMs), ...compareNear(states, atMs, real, clone) });
      }
      // A service that ran well at the start differs later only because of timing.
      const lessons = comparisons.flatMap((comparison, place) =>
        comparison.differences.filter(
          ({ item }) => place === 0 || !states[0]!.cluster.services.some(({ id }) => id === item.id),
        ),
      );
      if (number < TRIALS_MAX && [adjustments.learn(lessons), adjustments.hosts.learnFailures(results)].includes(true))
        return undefined;
      const moments = momentsOf(states, results);
      const check = setups.length === 0 ? undefined : await checkStates(opened, states, setups, moments);
      if (check?.isUnmarked && number < TRIALS_MAX) return undefined;
      let tracks: readonly Track[] = [];
      const story = await storyOf(opened, recorded, differences, moments, seen, (all) => (tracks = all));
      const firsts = moments.filter(({ lateNs }) => lateNs === 0);
      await keepStory(opened.seeker, { story, reached: firsts.map(({ place, at }) => [states[place]!.atMs, at]) });
      if (options.withTest === true) {
        const replayed = { opened, story, tracks, states: stretch.states, moments, adjustments, subnets };
        test = await regressionTestOf(context, replayed);
      }
      const total = totalOf(comparisons);
      return {
        run,
        failures,
        ...total,
        facts: total.facts + (check?.facts ?? 0),
        ...inventoryOf(cluster, adjustments),
        unseen,
        traffic: [],
        gaps: [...stretch.gaps, ...outages.map(({ note }) => note), ...(check?.gaps ?? [])],
        story,
      };
    });
    if (report !== undefined) return { scenario, report, test };
  }
}

/** Where its sockets are known, a container ends and starts by steps, and not by a simulated restart policy. */
function withoutRestarts(states: readonly State[]): State[] {
  const known = new WeakMap<Container, Container>();
  const plain = (each: Container): Container =>
    known.get(each)
    ?? known
      .set(each, { ...each, restarts: 0, status: each.status === 'restarting' ? 'exited' : each.status })
      .get(each)!;
  const isRead = states.some(({ cluster }) => cluster.namespaces.length > 0);
  return states.map(({ cluster, ...state }) => ({
    ...state,
    cluster: isRead ? { ...cluster, containers: cluster.containers.map(plain) } : cluster,
  }));
}

function compareNear(states: readonly State[], atMs: number, real: Cluster, clone: Cluster): Comparison {
  const comparison = compare(real, clone);
  if (comparison.differences.length === 0 || real === states[0]!.cluster) return comparison;
  const near = states
    .filter(
      (state, place) =>
        state.atMs <= atMs + TOLERANCE_MS && (states[place + 1]?.atMs ?? Infinity) > atMs - TOLERANCE_MS,
    )
    .map(({ cluster }) => compare(cluster, clone));
  return {
    ...comparison,
    differences: comparison.differences.filter(({ subject }) =>
      near.every(({ differences }) => differences.some((other) => other.subject === subject)),
    ),
  };
}

/** The start, the end, and the middle of quiet periods in between, evenly thinned out. */
function checkpoints(
  states: readonly State[],
  timeline: readonly TimedStep[],
  endMs: number,
  most: number,
): Checkpoint[] {
  let next = 0;
  const quiet = states.slice(1, -1).flatMap(({ atMs, cluster }, place) => {
    while (next < timeline.length && timeline[next]!.atMs <= atMs) next++;
    // A change happens before the state that shows it is read.
    const nextMs = Math.min(states[place + 2]!.atMs, timeline[next]?.atMs ?? Infinity);
    return nextMs - atMs < QUIET_MS ? [] : [{ atMs: Math.round((atMs + nextMs) / 2), cluster }];
  });
  const stride = Math.ceil(quiet.length / most);
  return [
    states[0]!,
    ...quiet.filter((_, place) => place % stride === 0),
    { atMs: endMs + TOLERANCE_MS, cluster: states.at(-1)!.cluster },
  ].filter(({ cluster }) => cluster.hosts.some(({ contact }) => contact === 'read') && !isStale(cluster));
}

/** Without a leader, the recording keeps the swarm's last state, and the copy's managers show none. */
const isStale = (cluster: Cluster): boolean =>
  isLeaderless(cluster) || (lacksMajority(cluster) && cluster.nodes.every(({ isDown }) => !isDown));
