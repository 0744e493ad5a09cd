// The run without a fault, which every cell is compared with. It has to be healthy, or a cell would blame its fault.

import { EXIT, UserError } from '@netreel/errors';
import type { Verdict, ContainerState, Observation } from '@netreel/explore';
import { SECOND, writeDuration } from '@netreel/sim';
import { byService, isRunning, serviceTrouble } from './services.js';
import { SHOWN_WARMUP_NS, endOf, lastFailure } from './requests.js';
import type { Timing } from './script.js';

/** A system counts as healthy once its requests have succeeded, and its containers have run, for this long. */
export const STEADY_NS = 5 * SECOND;

export interface Control {
  /** What is wrong even without a fault. Cells are compared only with a run that has no problems. */
  readonly problems: readonly string[];
  readonly timing: Timing;
  readonly verdict: Verdict;
  readonly seen: Observation;
  /** For each service that is up, the number of its running containers. */
  readonly wanted: ReadonlyMap<string, number>;
  /** What is wrong with the services that the drill can do without. */
  readonly ignored: readonly string[];
}

/** Whether a service has to be up. One that need not be is still watched if it is. */
export type IsNeeded = (containers: readonly ContainerState[]) => boolean;

export const failureLines = ({ failures }: Verdict): string[] =>
  failures.map(({ check, detail }) => `${check}: ${detail}`);

/** Undefined if the run did not reach the end of its wait. */
export function controlOf(timing: Timing, verdict: Verdict, isNeeded: IsNeeded): Control | undefined {
  const problems = failureLines(verdict);
  const seen = verdict.observation;
  if (seen === undefined) return undefined;
  const warmupAt = seen.faultAt - SHOWN_WARMUP_NS;
  for (const { name, load } of seen.workloads) {
    if (load === undefined) continue;
    const failure = lastFailure(load);
    if (failure !== undefined && failure.overAt - load.intervalNs >= warmupAt) {
      problems.push(`requests of ${name}${load.target === '' ? '' : ` to ${load.target}`} fail: ${failure.reason}`);
    } else if (load.beganAt > warmupAt) problems.push(`the workload ${name} begins its requests too late`);
  }
  const wanted = new Map<string, number>();
  const ignored: string[] = [];
  for (const [service, all] of byService(seen.containers)) {
    const containers = all.filter((each) => !hasFinished(each));
    if (containers.length === 0) continue;
    const count = Math.max(1, containers.filter((each) => isRunning(each) || each.owner !== 'swarm').length);
    const trouble = serviceTrouble(service, containers, count, { runningSince: seen.faultAt, checkedSince: 0 });
    if (trouble === undefined) wanted.set(service, count);
    else (isNeeded(containers) && !isPeriodic(all) ? problems : ignored).push(trouble);
  }
  return { problems, timing, verdict, seen, wanted, ignored };
}

/** A swarm starts a task that has completed again and again. A service with a failed task is no such job. */
function isPeriodic(containers: readonly ContainerState[]): boolean {
  return containers.some((each) => each.owner === 'swarm' && hasFinished(each))
    && containers.every(({ exitCode, health }) => exitCode === 0 && health?.last?.hasPassed !== false);
}

/** A job that has done its work, such as a migration. */
export const hasFinished = ({ status, exitCode }: ContainerState): boolean => status === 'exited' && exitCode === 0;

/** `timing` with what a run has shown: when the workloads begin, and how long timeouts and health checks take. */
export function fittedTo(timing: Timing, { workloads, containers, waitAt }: Observation): Timing {
  for (const { name, load } of workloads) {
    const mostNs = Math.min(timing.lastingNs, STEADY_NS);
    if (load === undefined || load.intervalNs <= mostNs) continue;
    throw new UserError(EXIT.wrong, `the workload ${name} is too slow for a drill: it must send a request at least ` +
      `every ${writeDuration(mostNs)}`);
  }
  const tailNs = SECOND + [...workloads.map(({ load }) => load && load.timeoutNs + (load.slowNs ?? 0)),
    ...containers.filter(isRunning).map(({ health }) => health?.intervalNs)]
    .reduce<number>((most, each = 0) => Math.max(most, each), 0);
  return { ...timing, tailNs, leadsNs: new Map(workloads.map(({ name, startedAt }) =>
    [name, Math.floor((waitAt - startedAt) / SECOND) * SECOND])) };
}

/** The warm-up that a slow start needs, in whole seconds. Undefined if requests still fail at the end of the run. */
export function warmupFor({ workloads, containers, waitAt }: Observation): number | undefined {
  let readyAt = containers.filter(isRunning).reduce((last, { startedAt }) => Math.max(last, startedAt), waitAt);
  for (const { load } of workloads) {
    if (load === undefined) continue;
    const overAt = lastFailure(load)?.overAt ?? 0;
    if (overAt > 0 && overAt > endOf(load) - STEADY_NS) return undefined;
    readyAt = Math.max(readyAt, load.beganAt, overAt);
  }
  return Math.ceil((readyAt - waitAt) / SECOND) * SECOND + SHOWN_WARMUP_NS;
}
