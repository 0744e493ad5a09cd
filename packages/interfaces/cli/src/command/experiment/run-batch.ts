// netreel run with many runs. A batch prints each as it ends, and a sweep ends in a table of its points.

import {
  type BatchObserver,
  type Entry,
  type FileRuns,
  type RequestContext,
  type RunRequest,
  type Tally,
  runBatch,
  runSweep,
} from '@netreel/requests';
import { batchConclusion, batchExplanation, batchJson, entryText, sweepConclusion, sweepJson } from '@netreel/reports';
import { ProgressLine, bar } from '../../report/progress.js';
import type { CommandContext } from '../context.js';
import { interruptible } from '../signals.js';

export async function printBatch(
  context: CommandContext,
  names: readonly string[],
  request: RunRequest,
  isJson: boolean,
): Promise<void> {
  const printer = new BatchPrinter(context, isJson);
  const printed = new Set<Entry['ended']>();
  await runBatch(printer.beside, names, request, {
    ...printer.observer('scenarios', batchConclusion, batchJson),
    ran(entry) {
      // An interruption or an outage ends all remaining files with one error.
      if (!printed.has(entry.ended)) printer.print(entryText(entry));
      printed.add(entry.ended);
    },
  }).finally(() => printer.line.end());
}

export async function printSweep(
  context: CommandContext,
  opened: FileRuns,
  request: RunRequest,
  isJson: boolean,
): Promise<void> {
  const printer = new BatchPrinter(context, isJson);
  const observer = printer.observer('runs', sweepConclusion, sweepJson);
  await runSweep(printer.beside, opened, request, observer).finally(() => printer.line.end());
}

class BatchPrinter {
  readonly line: ProgressLine;
  /** Its notices stand above the progress line. */
  readonly beside: RequestContext;

  constructor(
    private readonly context: CommandContext,
    private readonly isJson: boolean,
  ) {
    this.line = new ProgressLine(context);
    this.beside = { ...interruptible(context), notice: (text) => this.line.tell(`netreel: ${text}`) };
  }

  /** `noun` is what the progress line counts. */
  observer<Result extends Tally>(
    noun: string,
    conclusionOf: (result: Result) => string,
    jsonOf: (result: Result) => object,
  ): BatchObserver<Result> {
    return {
      progress: (done, total) => this.line.show(() => `${bar(done / total)} ${done}/${total} ${noun}`),
      judged: (result) => this.print(conclusionOf(result)),
      ended: (result) => {
        for (const line of batchExplanation(result)) this.print(line);
        if (this.isJson) this.context.json(jsonOf(result));
        this.context.exit(result.status);
      },
    };
  }

  print(text: string): void {
    this.line.end();
    (this.isJson ? this.context.err : this.context.out)(`${text}\n`);
  }
}
