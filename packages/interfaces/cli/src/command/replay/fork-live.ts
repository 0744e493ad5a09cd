// netreel fork RUN --at MOMENT --live: a lab that lives on from a recorded moment, with a Docker socket for each host.

import type { RunFork } from '@netreel/runtime';
import { netreelLine, findOwnLab, type LabPast, LiveService, type PreparedLab, testBed, readReplayPlan,
  forkMoment, unreproducedCaveats, withRun } from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import { describeCaveat } from '@netreel/views';
import { rerunIfOfOtherBuild } from '@netreel/requests';
import type { CommandContext } from '../context.js';
import type { ForkOptions } from './fork.js';
import { detach, stayUp } from '../experiment/up.js';
import { askingAtTerminal } from '../trust.js';

export async function forkLive(context: CommandContext, reference: string, options: ForkOptions): Promise<void> {
  const there = await findOwnLab(context.paths, context.notice);
  if (there !== undefined) {
    throw new UserError(EXIT.wrong, `a lab is already up (${there.run}); \`${netreelLine('down')}\` ends it`);
  }
  if (options.seed !== undefined || options.add !== undefined) {
    throw new UserError(EXIT.wrong, '--live cannot be combined with --seed or --add');
  }
  const rerun = await rerunIfOfOtherBuild(context, { ...options, run: reference }, askingAtTerminal);
  const { pace = '1x', trust } = options;
  if (options.detach === true) {
    const rest = ['--at', options.at, '--live', '--pace', pace, ...(trust === true ? ['--trust'] : [])];
    return detach(context, rerun === undefined ? undefined : ['fork', rerun, ...rest]);
  }
  const [choice, source] = rerun === undefined ? [options, reference] : [{ trust }, rerun];
  const past: LabPast = await withRun(context.paths, choice, source, context.notice, async (journal, run) => {
    const plan = await readReplayPlan(journal, run);
    const at = await forkMoment(journal, plan, options.at);
    for (const each of await unreproducedCaveats(journal, plan.manifest, at)) context.notice(describeCaveat(each));
    const fork: RunFork = { from: run, at, add: [], alone: true };
    return { plan, fork };
  });
  await stayUp(context, await startFork(context, past, pace));
}

/** `prepared`: the lab, if it has re-executed `past` already. */
export function startFork({ paths, notice }: CommandContext, past: LabPast, pace: '1x' | 'max',
  prepared?: PreparedLab): Promise<LiveService> {
  const { lab, manifest } = past.plan;
  const scenario = { ...testBed(1), name: manifest.name, lab, steps: [] };
  return LiveService.start(paths, scenario, '', { mode: 'embedded', pace, outside: { ports: true, open: [] },
    console: true }, notice, past, prepared);
}
