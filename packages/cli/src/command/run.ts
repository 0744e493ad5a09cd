// netreel run FILE: a scenario to its end, recorded, judged.

import type { StepResult } from '@netreel/world';
import { fileWord, netreelLine, conductAndRecord, missedFolders, runAndRecord, mustBeWritable, sharing,
  writeUserFile } from '@netreel/lab';
import { EXIT, UserError, readScenarioFile } from '@netreel/scenario';
import { junitXml } from '../report/junit.js';
import { outcomeLines } from '../report/outcome.js';
import { type StepPrinter, stepPrinter } from '../report/steps.js';
import type { CommandContext } from './context.js';

export interface RunOptions {
  readonly mode: 'embedded' | 'processes';
  readonly seed?: number;
  readonly json?: boolean;
  /** Files for the page that shows the run, and for build servers. */
  readonly html?: string;
  readonly junit?: string;
}

export async function runCommand(context: CommandContext, file: string, options: RunOptions): Promise<void> {
  const { scenario, text } = readScenarioFile(file, options.seed, sharing(context));
  missedFolders(file, scenario).forEach(context.notice);
  for (const report of [options.html, options.junit]) if (report !== undefined) mustBeWritable(report);
  // For programs standard output is one object; what people read goes beside it.
  const write = options.json === true ? context.err : context.out;
  const steps = stepPrinter(write, context.colour, scenario.steps.length);
  const results: StepResult[] = [];
  const printer: StepPrinter = { notice: (notice) => steps.notice(notice), result: (result) => {
    results.push(result);
    steps.result(result);
  } };
  const outcome = options.mode === 'embedded' ? await runAndRecord(context, scenario, text, printer)
    : await conductAndRecord(context, scenario, text, printer);
  const reproduce = netreelLine('run', fileWord(file), '--seed', String(outcome.seed));
  write(`${outcomeLines(outcome, reproduce).join('\n')}\n`);
  if (options.json === true) context.out(`${JSON.stringify(outcome)}\n`);
  context.exit(outcome.verdict === 'held' ? EXIT.held : EXIT.failed);
  await writeReports(options, {
    junit: () => junitXml(scenario.name, outcome, reproduce),
    html: async () => (await import('../report/html.js')).htmlReport(context.paths, { name: scenario.name,
      lab: scenario.lab, outcome, reproduce, results: results.sort((a, b) => a.index - b.index) }),
  }, outcome.verdict === 'failed' ? context.notice : undefined);
}

/** `notice`: hears of a report that could not be written, where the run has a worse status already. */
async function writeReports(files: Pick<RunOptions, 'html' | 'junit'>,
  texts: Readonly<Record<'html' | 'junit', () => string | Promise<string>>>,
  notice: ((text: string) => void) | undefined): Promise<void> {
  for (const kind of ['junit', 'html'] as const) {
    const file = files[kind];
    try {
      if (file !== undefined) writeUserFile(file, await texts[kind]());
    } catch (error) {
      if (notice === undefined || !(error instanceof UserError)) throw error;
      notice(error.message);
    }
  }
}
