// netreel verify: a recorded run lived again, and compared record by record.

import { formatTime } from '@netreel/sim';
import { EXIT } from '@netreel/errors';
import { manifestOf, mustBeSameCode, type JournalChoice, withRun, verifyRun } from '@netreel/lab';
import { describeProgram } from '@netreel/runtime';
import { ProgressLine, bar, timeLeft } from '../report/progress.js';
import type { CommandContext } from './context.js';

/** Of programs: clock, chance, files and network are the lab's, and the same each time. */
const USUAL_CAUSES = 'usual causes: another version of Node.js, or a limit of the machine ' +
  '(CPU time in one step, a full heap)\n';

/** What is left can be told after so long. */
const TELLING_MS = 3_000;

export async function verifyCommand(context: CommandContext, reference: string,
  options: JournalChoice & { json?: boolean; anyway?: boolean }): Promise<void> {
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const manifest = await manifestOf(journal, run);
    if (options.anyway !== true) mustBeSameCode(manifest);
    const line = new ProgressLine(context);
    // Opening a long history takes a while, and says nothing about how fast it is lived.
    let startedMs: number | undefined;
    const verified = await verifyRun(journal, run, (soFar) => {
      const wallMs = Date.now() - (startedMs ??= Date.now());
      line.show(() => `${bar(soFar.share)} ${Math.floor(100 * soFar.share)} %  ${soFar.records} records are equal` +
        `${wallMs < TELLING_MS ? '' : `, ${timeLeft(soFar.share, wallMs)}`}`);
    });
    line.end();
    const { commits, records, history, difference, until, missing, isTruncated } = verified;
    const finished = await journal.summary(run) !== undefined;
    if (!finished) {
      context.notice(`${run} is unfinished: its end was not recorded; nothing after ${formatTime(until)} was compared`);
    }
    for (const tail of isTruncated ? [] : missing) {
      context.notice(`${tail.node} lacks ${tail.commits === 1 ? '1 commit' : `${tail.commits} commits`} from ${
        formatTime(tail.from)} on, which a crash can lose; not compared`);
    }
    if (options.json === true) {
      context.out(`${JSON.stringify(
        { run, equal: difference === undefined, commits, records, difference: difference ?? null, finished,
          untilNs: until, missing, truncated: isTruncated })}\n`);
    } else if (difference === undefined) {
      context.out(`✓ ${run}: ${records} records in ${commits} commits re-executed, every one equal; ` +
        `${history}\n`);
    } else if (isTruncated) {
      context.out(`✗ ${run}: the history of ${difference.node} is cut short by more than a crash can lose; ` +
        `the copy is truncated, or was made while the run was recorded\n  missing at ${formatTime(difference.at)}  ${
          difference.again}\n`);
    } else {
      context.out(`✗ ${run}: the first difference is on ${difference.node} at ${formatTime(difference.at)}, ` +
        `record ${difference.sequence}\n` +
        `  recorded  ${difference.recorded || '(nothing)'}\n  now       ${difference.again || '(nothing)'}\n`);
      if (difference.program !== undefined) context.out(`${describeProgram(difference.program)}\n${USUAL_CAUSES}`);
      const { codeVersion, nodeVersion } = manifest;
      context.err(`recorded by netreel ${codeVersion} on Node ${nodeVersion}\n`);
    }
    context.exit(difference === undefined ? EXIT.held : EXIT.failed);
  });
}
