// Dates back what a recording learns of a container's end. A host shows that the processes are gone before its engine
// says why, and only a later state shows that the restart policy has acted.

import { type Container, type Exit, byId, isUp } from '@netreel/clone';
import type { State } from './stretch.js';

/** A busy engine reports an end within this time. */
const REPORT_MS = 30_000;

/** Each container has its `lastExit` from the first state in which that run is over. */
export function withExits(states: readonly State[]): State[] {
  const marked = new Map<Container, Container>();
  /** By id, for as long as the container is down. */
  const exits = new Map<string, Exit | undefined>();
  let known = { containers: states[0]!.cluster.containers, result: states[0]!.cluster.containers };
  return states.map((state, place) => {
    const { containers } = state.cluster;
    if (containers !== known.containers) {
      const before = byId(known.containers);
      const result = containers.map((now) => {
        const old = before.get(now.id);
        if (old === undefined || old === now) return marked.get(now) ?? now;
        const isNextRun = now.startedMs !== old.startedMs;
        const hasEnded = isRunning(old) && (!isRunning(now) || isNextRun);
        if (hasEnded || isNextRun) exits.set(now.id, hasEnded ? exitOf(old, states, place) : undefined);
        const lastExit = exits.get(now.id);
        if (isRunning(now)) exits.delete(now.id);
        return lastExit ? marked.set(now, { ...now, lastExit }).get(now)! : now;
      });
      known = { containers, result: result.every((each, index) => each === containers[index]) ? containers : result };
    }
    return known.result === containers ? state : { ...state, cluster: { ...state.cluster, containers: known.result } };
  });
}

const isRunning = (container: Container): boolean => isUp(container) && container.status !== 'restarting';

/** Of the `run` that is over in the state at `first`. Undefined if nothing is known of its end. */
function exitOf(run: Container, states: readonly State[], first: number): Exit | undefined {
  let [exit, isRestarted]: [Exit | undefined, boolean] = [undefined, false];
  let last = run;
  for (let place = first; (states[place]?.atMs ?? Infinity) <= states[first]!.atMs + REPORT_MS; place++) {
    const now = states[place]!.cluster.containers.find(({ id }) => id === run.id);
    if (
      now === undefined
      || (last.startedMs !== run.startedMs && (!isRunning(now) || now.startedMs !== last.startedMs))
    )
      break;
    last = now;
    isRestarted ||= now.restarts > run.restarts;
    if (now.lastExit && now.lastExit.atMs >= run.startedMs) exit ??= now.lastExit;
  }
  return isRestarted ? { atMs: last.finishedMs, ...exit, isRestarted } : exit;
}
