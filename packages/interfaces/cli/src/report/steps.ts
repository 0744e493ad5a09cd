// What each step showed, as it happens: its title, the command, what came out, whether it was as expected.

import { describeFaults } from '@netreel/host';
import type { ReportRedaction } from '@netreel/share';
import { formatTime, writeDuration } from '@netreel/sim';
import { CHECK_MARKS, type CheckState, type WorkloadSeries, readableLoad, requestLog, stateOf,
  workloadSeries } from '@netreel/views';
import { type Scenario, type StepResult, isProgressLine } from '@netreel/world';
import { type CheckOutcome, type Outcome, type RunObserver, commandLines, netreelLine, runWords,
  skipText } from '@netreel/lab';
import type { CommandContext } from '../command/context.js';
import { outcomeLines } from './outcome.js';
import { type Style, paint } from './paint.js';
import { ProgressLine } from './progress.js';
import { type StepOutput, stepOutputOf } from './step-outputs.js';
import { visible } from './visible.js';

const PLAN_OPTION = / --(visit|arrivals|think) '\{/;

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

/** The complaint about an exit status, and the line of standard error that it quotes. */
const EXIT_COMPLAINT = /^(exit \d+ expected, was -?\d+)(?:: (.*?)…?)?$/s;
/** The complaint about an output, and that output as a JSON string. */
const OUTPUT_COMPLAINT = /^(std\w+ should match .*), was "(.*?)(?:\\n)?"$/s;

export const stepCountOf = ({ steps, meanwhile = [] }: Scenario): number => steps.length + meanwhile.length;

/** Prints to standard output, or with `isJson` to standard error. `steps`: how many there are in all. */
export function stepPrinter(context: CommandContext, steps: number, isJson = false): StepPrinter {
  const { raw, colour } = context;
  const progress = ProgressLine.withBusyPrograms(context);
  const write = (text: string): void => {
    progress.end();
    (isJson ? raw.err : raw.out)(text);
  };
  const styled = (style: Style, text: string): string => paint(colour, style, visible(text));
  const printed = new Map<number, readonly string[]>();
  const outputs: StepOutput[] = [];
  let isCut = false;
  const withoutShown = (check: CheckOutcome): CheckOutcome => {
    const [complaint = ''] = printed.get(check.step ?? 0) ?? [];
    return { ...check, detail: check.detail.replace(complaint, () => complaint.replace(EXIT_COMPLAINT, '$1')) };
  };
  return {
    result(result) {
      const { step } = result;
      if (isJson && step.kind === 'command') outputs.push(stepOutputOf(result, headline(result)));
      const held = result.complaints.length === 0;
      const place = `${String(result.index + 1).padStart(String(steps).length)}/${steps}`;
      const at = formatTime(result.endedAt).padStart(13);
      if (step.title !== '') write(`\n${styled('bold', step.title)}\n`);
      if (step.kind === 'gather' || (step.kind === 'phase' && step.title === step.name)) return;
      // A check is judged from the recording, after the last step.
      const state = stateOf({ ...result, held });
      const mark = step.kind === 'check' ? styled('dim', '·') : styled(STYLES[state], CHECK_MARKS[state]);
      const remark = result.skipped ? styled('yellow', `  (${skipText(result)})`) : '';
      write(`${mark} ${styled('dim', `${place} ${at}`)}  ${visible(headline(result))}${remark}\n`);
      const shows = step.kind === 'command' && !(held && step.brief === true);
      const { lines, leftOut } = shows ? shown(result) : { lines: [], leftOut: 0 };
      isCut ||= leftOut > 0;
      for (const line of lines) write(`      ${styled('dim', line)}\n`);
      for (const complaint of complaintsBeside(lines.join('\n'), result)) write(`      ${styled('red', complaint)}\n`);
      if (!held) printed.set(result.index + 1, result.complaints);
    },
    summary: (outcome, reproduce) => outcomeLines({ ...outcome, checks: outcome.checks.map(withoutShown) }, reproduce,
      isCut && !isJson ? netreelLine('rerun', ...runWords(outcome.run), '--json') : undefined),
    outputs: () => [...outputs].sort((a, b) => a.step - b.step),
    simulated: () => progress.end(),
    notice: (text) => write(`${styled('yellow', `! ${text}`)}\n`),
  };
}

/** The step's complaints, without their quotations of what `output` shows. */
export function complaintsBeside(output: string, { complaints }: StepResult): string[] {
  return complaints.map((complaint) => {
    const [, status, error = ''] = EXIT_COMPLAINT.exec(complaint) ?? [];
    if (status !== undefined) return output.includes(error.trim()) ? status : complaint;
    const [, wish, quoted = ''] = OUTPUT_COMPLAINT.exec(complaint) ?? [];
    return wish !== undefined && quoted !== '' && JSON.stringify(output).includes(quoted) ? wish : complaint;
  });
}

/** What was done, in one line. */
export function headline(result: StepResult): string {
  const { step } = result;
  switch (step.kind) {
    case 'command':
      // The command of a workload with operations, several requests or a distribution holds its whole plan.
      if (step.workload !== undefined && (step.workload.check !== undefined || PLAN_OPTION.test(step.command))) {
        return `workload ${step.workload.name}, from ${step.workload.container || step.host}`;
      }
      if (step.label !== undefined) return step.label;
      return `${step.host} $ ${step.command}${step.background ? ' &' : ''}`;
    case 'fault':
      if (step.isSkipped) return 'fault: left out, as its whole time lay in a quiet period';
      if (step.leader !== undefined && step.rules.length === 0) {
        const { group, member } = step.leader;
        const why = member === undefined ? `no leader of ${group} was found` : `the leader ${member} is on both sides`;
        return `fault: no effect, as ${why}`;
      }
      return `fault${step.leader ? ` on ${step.leader.member}, the leader of ${step.leader.group}` : ''}: ${
        describeFaults(step.rules)}${
        step.forNs === undefined ? '' : `, for ${writeDuration(step.forNs)}`}`;
    case 'lift': return `lift: ${step.ids.join(', ')}`;
    case 'seed': return `seed: ${step.seed}`;
    case 'wait': return `wait: ${writeDuration(step.ns)}`;
    case 'gather': return 'all of them ended';
    case 'phase': return `phase: ${step.name}`;
    case 'check': return `check: ${step.checks.map((check) => check.name).join(', ')}`;
  }
}

/** A workload's record is put into words first, as a mask could make it unreadable. */
export function maskedResult(result: StepResult, redaction: ReportRedaction): StepResult {
  return redaction.mask({ ...result, stdout: outputOf({ ...result, stderr: '' }) });
}

export interface PlottedResult extends StepResult {
  readonly series?: WorkloadSeries | undefined;
}

/** The masked result for a page, with the numbers of a workload's plots. */
export function plottedResult(result: StepResult, redaction: ReportRedaction): PlottedResult {
  const workload = result.step.kind === 'command' ? result.step.workload : undefined;
  const series = workload && workloadSeries(redaction.mask(workload.name), result.stdout);
  return { ...maskedResult(result, redaction), series };
}

export interface WorkloadRequests {
  readonly workload: string;
  readonly log: ReturnType<typeof requestLog>;
}

/** The masked requests of a step: none unless it is a workload. One with test commands sends none. */
export function requestsOf({ step, stdout }: StepResult, redaction: ReportRedaction): WorkloadRequests[] {
  if (step.kind !== 'command' || step.workload === undefined || step.workload.commands) return [];
  const log = requestLog(stdout);
  const masked = 'missing' in log ? log : { ...log, resultNames: redaction.mask(log.resultNames) };
  return [{ workload: redaction.mask(step.workload.name), log: masked }];
}

/** What it printed, as people read it. */
export function outputOf({ step, stdout, stderr, commands }: StepResult): string {
  if (commands?.timeline !== undefined) return `${commandLines({ commands }).join('\n')}\n${stderr}`;
  return `${step.kind === 'command' && step.workload !== undefined ? readableLoad(stdout) : stdout}${stderr}`;
}

function shown(result: StepResult): { readonly lines: readonly string[]; readonly leftOut: number } {
  const { exit, complaints } = result;
  const lines = textLines(outputOf(result));
  // An id alone tells nobody anything.
  const telling = lines.filter((line) => !/^[0-9a-f]{64}$|^[0-9a-z]{25}$/.test(line));
  // A pull's progress would push out what the command itself has printed, such as its error.
  const own = telling.filter((line) => !isProgressLine(line) || line.startsWith('WARNING: '));
  const first = (own.length > 0 && (exit > 0 || telling.length > LINES_SHOWN) ? own : telling).slice(0, LINES_SHOWN);
  const leftOut = telling.length - first.length;
  const cut = leftOut > 0 ? [`… ${leftOut} more lines; --json of run and rerun has all`] : [];
  const status = exit > 0 && !complaints.some((each) => EXIT_COMPLAINT.test(each)) ? [`exit status ${exit}`] : [];
  return { lines: [...first, ...cut, ...status], leftOut };
}

function textLines(text: string): string[] {
  return text.split('\n').map((line) => line.trimEnd()).filter((line) => line !== '');
}
