// netreel trace: why a sender cannot reach a target, in the live lab, a recorded run or the clone of real hosts.

import { EXIT, UserError } from '@netreel/errors';
import { findLab, isLive, momentOf, mustHaveReached, openRun, replayBeganMs, traceAt, withRun } from '@netreel/lab';
import { readTarget } from '@netreel/reach';
import { ageCaveats, learnMoreLine } from '../report/clone-notes.js';
import { diagnosisText } from '../report/diagnosis.js';
import { traceText } from '../report/trace.js';
import { noteLines, triedText } from '../report/tried.js';
import { type AskOptions, cloneAsked } from './asked-lab.js';
import type { CommandContext } from './context.js';

export interface TraceOptions extends AskOptions {
  readonly run?: string;
  /** False with --no-logs. */
  readonly logs?: boolean;
  readonly all?: boolean;
}

export async function traceCommand(
  context: CommandContext,
  from: string | undefined,
  typed: string | undefined,
  options: TraceOptions,
): Promise<void> {
  if (from !== undefined && typed === undefined) {
    throw new UserError(EXIT.wrong, `name the target of ${from} too, or neither to check all known connections`);
  }
  if (from !== undefined && options.all) throw new UserError(EXIT.wrong, '--all lists all connections, so name none');
  const target = typed === undefined ? undefined : readTarget(typed);
  if (typeof target === 'string') throw new UserError(EXIT.wrong, `the target is not valid: ${target}`);
  const { paths, notice } = context;
  const impliesLogs = options.server !== undefined && options.logs !== false;
  const cloned = await cloneAsked(context, { ...options, ...(impliesLogs && { withLogs: true }) });
  const given = cloned?.run ?? options.run;
  const lab = given === undefined && options.redis === undefined ? await findLab(paths, notice) : undefined;
  const choice = lab?.redisUrl !== undefined ? { ...options, redis: true as const } : options;
  const reference = given ?? lab?.run ?? 'last';
  const tried = options.try && (await (await import('./try-steps.js')).trySteps(context, reference, choice));
  await withRun(paths, tried ? {} : choice, tried?.after ?? reference, notice, async (journal, run) => {
    const opened = await openRun(paths, journal, run);
    const at = momentOf((!tried && options.at) || 'end', opened.lab);
    if (!isLive(paths, run)) await mustHaveReached(journal, run, opened.lab, at);
    const print = (answer: { run: string; caveats: readonly string[] }, text: string, works: boolean): void => {
      const caveats = [...(cloned?.caveats ?? []), ...ageCaveats(opened.lab, cloned !== undefined)];
      context.out(
        options.json === true
          ? `${JSON.stringify({ ...answer, caveats: [...answer.caveats, ...caveats], tried })}\n`
          : `${tried ? `${triedText(tried)}\n` : ''}${text}${noteLines(caveats)}`,
      );
      if (!works || tried?.warnings.length) context.exit(EXIT.failed);
    };
    if (target === undefined) {
      const diagnosis = await (await import('./trace-all.js')).diagnoseRun(journal, opened, at);
      const isWell = diagnosis.findings.every(({ level }) => level === 'warning');
      return print({ run, ...diagnosis }, diagnosisText(diagnosis, opened.lab, options.all === true), isWell);
    }
    const [sender, host] = [from!, target.host].map((name) => cloned?.nameOf(name) ?? name);
    // A clone has stored its evidence. That of a lab takes a reading of all its containers, which only a URL needs.
    const evidence = target.scheme && (await (await import('@netreel/clone')).evidenceOfRun(opened, at));
    const trace = await traceAt(opened.seeker, at, sender!, { ...target, host: host! }, evidence);
    const more = trace.state === 'unknown' ? learnMoreLine(opened.lab) : '';
    print({ run, ...trace }, `${traceText(trace, replayBeganMs(opened.manifest))}${more}`, trace.state === 'open');
  });
}
