// What each step showed, as it happens: its title, the command, what came out, whether it was as expected.

import { formatTime } from '@netreel/sim';
import { CHECK_MARKS, type CheckState, stateOf } from '@netreel/views';
import { type StepResult, isProgressLine } from '@netreel/world';
import { type CheckOutcome, type Outcome, type RunObserver, netreelLine, runWords, skipText } from '@netreel/lab';
import { visible } from '@netreel/text';
import { complaintsBeside, headline, outcomeLines } from '@netreel/reports';
import { outputOf } from '@netreel/requests';
import type { CommandContext } from '../command/context.js';
import { type Style, paint } from './paint.js';
import { ProgressLine } from './progress.js';
import { type StepOutput, stepOutputOf } from './step-outputs.js';

const STYLES: Readonly<Record<CheckState, Style>> =
  { passed: 'green', failed: 'red', undecided: 'yellow', skipped: 'yellow' };

/** Lines of a command's output that are shown; `--json` has them all. */
const LINES_SHOWN = 10;

/** What a run tells while it goes on, printed. */
export interface StepPrinter extends RunObserver {
  /** The lines below the steps, without the errors that those have shown. `reproduce` brings the same run. */
  summary(outcome: Outcome, reproduce?: string): string[];
  /** With `isJson`: what the commands have printed, in the order of their steps. */
  outputs(): StepOutput[];
}

/** Prints to standard output, or with `isJson` to standard error. `steps`: how many there are in all. */
export function stepPrinter(context: CommandContext, steps: number, isJson = false): StepPrinter {
  const { raw, colour } = context;
  const progress = ProgressLine.withBusyPrograms(context);
  const write = (text: string): void => {
    progress.end();
    (isJson ? raw.err : raw.out)(text);
  };
  const styled = (style: Style, text: string): string => paint(colour, style, visible(text));
  const printed = new Map<number, StepResult>();
  const outputs: StepOutput[] = [];
  let isCut = false;
  const withoutShown = (check: CheckOutcome): CheckOutcome => {
    const { complaints = [], mismatches: [first] = [] } = printed.get(check.step ?? 0) ?? {};
    if (first?.of !== 'exit') return check;
    return { ...check, detail: check.detail.replace(complaints[0]!, () => first.quotation!.without) };
  };
  return {
    result(result) {
      const { step } = result;
      if (isJson && step.kind === 'command') outputs.push(stepOutputOf(result, headline(result)));
      const held = result.complaints.length === 0;
      const place = `${String(result.index + 1).padStart(String(steps).length)}/${steps}`;
      const at = formatTime(result.endedAt).padStart(13);
      if (step.title !== '') write(`\n${styled('bold', String(step.title))}\n`);
      if (step.kind === 'gather' || (step.kind === 'phase' && step.title === step.name)) return;
      // A check is judged from the recording, after the last step.
      const state = stateOf({ ...result, held });
      const mark = step.kind === 'check' ? styled('dim', '·') : styled(STYLES[state], CHECK_MARKS[state]);
      const remark = result.skipped ? styled('yellow', `  (${skipText(result)})`) : '';
      write(`${mark} ${styled('dim', `${place} ${at}`)}  ${visible(headline(result))}${remark}\n`);
      const shows = step.kind === 'command' && !(held && step.brief === true);
      const { lines, leftOut } = shows ? shown(result) : { lines: [], leftOut: 0 };
      // The output of a step that has met its expectation is seldom looked for.
      isCut ||= leftOut > 0 && !(held && 'expect' in step && step.expect !== undefined);
      for (const line of lines) write(`      ${styled('dim', line)}\n`);
      for (const complaint of complaintsBeside(lines.join('\n'), result)) write(`      ${styled('red', complaint)}\n`);
      if (!held) printed.set(result.index + 1, result);
    },
    summary: (outcome, reproduce) => outcomeLines({ ...outcome, checks: outcome.checks.map(withoutShown) }, reproduce,
      isCut && !isJson ? netreelLine('rerun', ...runWords(outcome.run), '--json') : undefined),
    outputs: () => [...outputs].sort((a, b) => a.step - b.step),
    simulated: () => progress.end(),
    notice: (text) => write(`${styled('yellow', `! ${text}`)}\n`),
  };
}

function shown(result: StepResult): { readonly lines: readonly string[]; readonly leftOut: number } {
  const { exit, mismatches } = result;
  const lines = textLines(outputOf(result));
  // An id alone tells nobody anything.
  const telling = lines.filter((line) => !/^[0-9a-f]{64}$|^[0-9a-z]{25}$/.test(line));
  // A pull's progress would push out what the command itself has printed, such as its error.
  const own = telling.filter((line) => !isProgressLine(line) || line.startsWith('WARNING: '));
  const first = (own.length > 0 && (exit > 0 || telling.length > LINES_SHOWN) ? own : telling).slice(0, LINES_SHOWN);
  const leftOut = telling.length - first.length;
  const cut = leftOut > 0 ? [`… ${leftOut} more lines; --json of run and rerun has all`] : [];
  const status = exit > 0 && !mismatches?.some(({ of }) => of === 'exit') ? [`exit status ${exit}`] : [];
  return { lines: [...first, ...cut, ...status], leftOut };
}

function textLines(text: string): string[] {
  return text.split('\n').map((line) => line.trimEnd()).filter((line) => line !== '');
}
