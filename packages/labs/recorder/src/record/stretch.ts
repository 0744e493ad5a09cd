// Reads a stretch of a recording as the series of states that the cluster went through.

import { type Cluster, type Host, type Machine, clockTime } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import { stepText } from './clock.js';
import { withExits } from './exits.js';
import { Fold, lastRecorded } from './frames.js';
import { withTrueMembers } from './membership.js';
import { SILENCE_MS } from './segments.js';
import { WallTimeView } from './wall-time.js';

export interface State {
  readonly atMs: number;
  readonly cluster: Cluster;
  /** Its recorder read the sockets and tables of containers, which those before 0.7.0 did not. */
  readonly hasInsides: boolean;
}

export interface Stretch {
  /** The first is the state at the start. Unchanged items are the same objects in successive states. */
  readonly states: readonly State[];
  readonly endMs: number;
  readonly gaps: readonly string[];
}

/** A host's `blindness` after the recorder's last frame, which can precede its end by some seconds. */
export const NOT_RECORDED = 'nothing was recorded';

/** The recorder and the kernel date a change to within this. */
export const SAME_TIME_MS = 2_500;

const ENGINE_ONLY = 'only its engine was recorded';

const STATES_MAX = 10_000;
const DAYS_MAX = 90;
const STEPS_SHOWN = 3;

/** When the recording ends, so far. */
export function recordedUntilMs(folder: string): number {
  const { atMs, clock } = lastRecorded(folder);
  if (atMs !== undefined) return atMs + (clock?.offsetMs ?? 0);
  throw new UserError(
    EXIT.missing,
    `${folder} holds no recording; name engines to start one, or its folder with --dir`,
  );
}

/** `rename` is applied to items as they are read. Of successive states with one `essenceOf`, the first is kept. */
export function readStretch(
  folder: string,
  fromMs: number,
  toMs: number,
  rename = (items: Cluster) => items,
  essenceOf = (cluster: Cluster): unknown => cluster,
): Stretch {
  const endMs = Math.min(toMs, recordedUntilMs(folder));
  const view = new WallTimeView(folder, endMs);
  const { segments } = view;
  const firstMs = segments[0]!.startMs;
  if (Math.max(fromMs, firstMs) > endMs) {
    throw new UserError(
      EXIT.missing,
      `nothing is recorded in that stretch; the recording covers ${clockTime(firstMs)} `
        + `to ${clockTime(recordedUntilMs(folder))}`,
    );
  }
  const gaps = fromMs > 0 && fromMs < firstMs ? [`nothing is recorded before ${clockTime(firstMs)}`] : [];
  const states: (Omit<State, 'hasInsides'> & { readonly recorder: number })[] = [];
  // Counts the starts of recorders, each of which may be another release with other options.
  let recorder = 0;
  let last: { readonly cluster: Cluster; readonly essence: unknown } | undefined;
  const add = (atMs: number, cluster: Cluster): void => {
    if (cluster === last?.cluster) return;
    const before = last?.essence;
    last = { cluster, essence: essenceOf(cluster) };
    if (last.essence === before) return;
    if (atMs <= fromMs) states.length = 0;
    if (states.push({ atMs: Math.max(atMs, fromMs), cluster, recorder }) > STATES_MAX)
      throw tooLong(`${STATES_MAX} changes`);
  };
  const fold = new Fold(rename);
  let [lastMs, missed] = [Infinity, 0];
  let blindMs: number | undefined;
  const overlapping = segments.filter((_, place) => (segments[place + 1]?.startMs ?? Infinity) > fromMs);
  for (const frame of view.framesIn(overlapping, gaps)) {
    const { atMs } = frame;
    if (frame.isStateUnknown === true) {
      if (blindMs === undefined && lastMs < endMs) add(lastMs + 1, unobserved(fold.cluster, fold.cluster));
      blindMs ??= atMs;
      continue;
    }
    const [before, cluster] = [fold.cluster, fold.apply(frame)];
    // The stretch covers the observations before its first known state too.
    if (states.length === 0 && blindMs !== undefined && blindMs <= endMs) add(blindMs, unobserved(cluster, cluster));
    blindMs = undefined;
    if (atMs > fromMs && lastMs < endMs && (frame.isResumed === true || atMs - lastMs > SILENCE_MS)) {
      gaps.push(`nothing is recorded from ${clockTime(lastMs)} to ${clockTime(atMs)}; only the net change is replayed`);
      if (atMs > lastMs + 1) add(lastMs + 1, unobserved(before, cluster));
    }
    if (atMs > endMs) break;
    lastMs = atMs;
    if (frame.isResumed === true) recorder++;
    if (atMs > fromMs) missed += frame.missed ?? 0;
    add(atMs, cluster);
  }
  if (states.length === 0) throw new UserError(EXIT.damaged, `that stretch cannot be read: ${gaps.join('; ')}`);
  if (endMs - states[0]!.atMs > DAYS_MAX * 86_400_000) throw tooLong(`${DAYS_MAX} days`);
  gaps.push(...stepNotes(view, fromMs, endMs));
  if (missed > 0) gaps.push(`${missed} short-lived containers were removed before they could be inspected`);
  const withInsides = new Set(states.filter(({ cluster }) => hasSockets(cluster)).map((each) => each.recorder));
  const marked = states.map(({ atMs, cluster, ...each }) => ({
    atMs,
    cluster,
    hasInsides: withInsides.has(each.recorder),
  }));
  return { states: withExits(withLastMachines(withTrueMembers(marked))), endMs, gaps };
}

function stepNotes(view: WallTimeView, fromMs: number, endMs: number): string[] {
  // By the clock before a step back, the stretch may begin before that step.
  const steps = view.steps.filter(({ atMs, byMs }) => atMs + Math.max(0, -byMs) >= fromMs && atMs <= endMs);
  const notes = steps
    .slice(-STEPS_SHOWN)
    .map(
      ({ atMs, byMs, isLowerBound }) =>
        `the recorder's clock was ${stepText(byMs, isLowerBound)} at ${clockTime(atMs)}; `
        + 'all times are by the clock as it was set at the end',
    );
  return steps.length > STEPS_SHOWN ? [...notes, `that clock was set ${steps.length} times in all`] : notes;
}

const hasSockets = ({ containers, services }: Cluster): boolean =>
  [containers, services].some((items) => items.some(({ listeners }) => listeners));

/** A replay cannot give a firewall back to the simulated engine, so a host that is no longer read keeps its last. */
function withLastMachines(states: readonly State[]): State[] {
  const machines = new Map<string, Machine>();
  return states.map((state) => {
    const hosts = state.cluster.hosts.map((host): Host => {
      if (host.machine) machines.set(host.id, host.machine);
      const machine = machines.get(host.id);
      return host.machine || !machine ? host : { ...host, machine, blindness: host.blindness ?? ENGINE_ONLY };
    });
    const isSame = hosts.every((host, place) => host === state.cluster.hosts[place]);
    return isSame ? state : { ...state, cluster: { ...state.cluster, hosts } };
  });
}

const tooLong = (limit: string): UserError =>
  new UserError(EXIT.wrong, `a replay covers at most ${limit}; choose a shorter stretch with --from and --to`);

/** The state while nothing was recorded. A host with another boot id afterwards was down for some of that time. */
function unobserved(before: Cluster, after: Cluster): Cluster {
  const hosts = before.hosts.map((host): Host => {
    const [old, next] = [host, after.hosts.find(({ id }) => id === host.id)].map((each) => each?.machine?.bootId);
    return { ...host, blindness: NOT_RECORDED, ...(old && next && old !== next && { contact: 'lost' }) };
  });
  return { ...before, hosts };
}
