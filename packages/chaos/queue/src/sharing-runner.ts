// Hands the runs of a sweep to a runner in the order, and with the hints, that let them share their starts.

import { readStoredScenario } from '@netreel/scenario';
import { type CopyTimes, StartPlan } from '@netreel/trials';
import type { Scenario } from '@netreel/world';
import type { Progress, RunResult, RunTask, ScenarioRunner } from './task.js';

interface Request {
  readonly task: RunTask;
  readonly progress: (progress: Progress) => void;
  readonly resolve: (result: Promise<RunResult>) => void;
}

/** Tasks that are submitted together are planned together. Without a number of `processes`, all are queued at once. */
export function sharingRunner(runner: ScenarioRunner, processes?: number): ScenarioRunner {
  const requests: Request[] = [];
  const feed = async (plan: StartPlan<Request>, lane: number): Promise<void> => {
    let times: CopyTimes | undefined;
    for (let next; (next = plan.next(lane, times)) !== undefined;) {
      const { task, progress, resolve } = next.item;
      const result = runner.run({ ...task, start: next.hint }, progress);
      resolve(result.then(({ copied: _copied, ...reported }) => reported));
      if (processes !== undefined) times = (await result.catch(() => undefined))?.copied;
    }
  };
  const begin = (): void => {
    const plan = new StartPlan(requests.splice(0), ({ task }) => scenarioIn(task));
    for (let lane = 0; lane < (processes ?? 1); lane++) void feed(plan, lane);
  };
  return {
    run: (task, progress) =>
      new Promise((resolve) => {
        if (requests.push({ task, progress, resolve }) === 1) setImmediate(begin);
      }),
    close: () => runner.close(),
  };
}

function scenarioIn({ name, text, lab, mode }: RunTask): Scenario | undefined {
  try {
    return mode === 'embedded' ? { ...readStoredScenario(name, text, lab), lab } : undefined;
  } catch {
    // The run meets the same error, and reports it.
    return undefined;
  }
}
