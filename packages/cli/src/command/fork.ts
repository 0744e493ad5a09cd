// netreel fork: a new run that shares the past of a recorded one up to a moment, and goes on differently.

import { type RunFork, threadedJournal } from '@netreel/runtime';
import { formatTime } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { readReplayPlan, simulate, forkMoment, forkedOperator, sharedPast, type JournalChoice, withRun,
  BackgroundIndex, createRun, evaluate, withCauses, outcomeOf } from '@netreel/lab';
import { outcomeLines } from '../report/outcome.js';
import { stepPrinter } from '../report/steps.js';
import type { CommandContext } from './context.js';
import { forkLive } from './fork-live.js';

export interface ForkOptions extends JournalChoice {
  readonly at: string;
  readonly seed?: number;
  readonly add?: readonly string[];
  /** Only what is added follows, not the rest of the scenario. */
  readonly alone?: boolean;
  readonly json?: boolean;
  /** It goes on as a lab that lives, for the docker command. */
  readonly live?: boolean;
  readonly detach?: boolean;
  readonly pace?: '1x' | 'max';
  /** Only a console gives it: the folder of a fork that it prepares. */
  readonly standby?: string;
}

export async function forkCommand(context: CommandContext, reference: string, options: ForkOptions): Promise<void> {
  if (options.standby !== undefined && process.send !== undefined) {
    return (await import('./fork-standby.js')).forkStandby(context, reference, options.standby, options);
  }
  if (options.live === true) return forkLive(context, reference, options);
  const { add = [], alone = false, seed } = options;
  if (seed === undefined && add.length === 0 && !alone) throw new UserError(EXIT.wrong,
    'the fork would equal the original: give --seed, --add or --alone');
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const plan = await readReplayPlan(journal, run);
    const at = await forkMoment(journal, plan, options.at);
    const fork: RunFork = { from: run, at, add, alone, ...(seed === undefined ? {} : { seed }) };
    const forks = [...plan.manifest.forks ?? [], fork];
    const write = options.json === true ? context.err : context.out;
    const { operator, results, scenario } = forkedOperator(plan, forks,
      (result) => { if (result.endedAt >= at) printer.result(result); });
    const steps = (scenario?.steps.length ?? 0) + forks.reduce((sum, each) => sum + each.add.length, 0);
    const printer = stepPrinter(context, steps, options.json);
    const startedMs = Date.now();
    const files = threadedJournal({ kind: 'files', directory: context.paths.runs }, { report: context.notice });
    try {
      const { name, lab, manifest } = { ...plan, name: plan.manifest.name };
      const made = await createRun(files, { name, lab }, manifest.scenario, 'embedded', new Date(), forks);
      const index = new BackgroundIndex({ paths: context.paths, run: made.run });
      const lived = await simulate(lab, operator, made.run, files, sharedPast(plan, fork),
        plan.cutOffs.forkedAt(at));
      const checks = scenario === undefined ? [] : await withCauses(context.paths, files, made.run,
        await evaluate(alone ? { ...scenario, steps: [] } : scenario, results, lived.ending, lived.until, files,
          made.run));
      const outcome = outcomeOf(made, 'embedded', checks, { ...lived, wallMs: Date.now() - startedMs });
      await files.finish(made.run, outcome as never);
      await index.finish();
      write(`${outcomeLines(outcome).join('\n')}\nforked   from ${run} at ${formatTime(at)}\n`);
      if (options.json === true) context.out(`${JSON.stringify(outcome)}\n`);
      context.exit(outcome.verdict === 'held' ? EXIT.held : EXIT.failed);
    } finally {
      await files.close();
    }
  });
}
