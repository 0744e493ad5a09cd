// netreel record without URLs: a stretch of a recording as a scenario and a run.

import { resolve } from 'node:path';
import type { PlanOptions } from '@netreel/clone';
import { EXIT, UserError, writeUserFile } from '@netreel/errors';
import { readClockTime } from '@netreel/network-history';
import { recordedUntilMs, replayRecording } from '@netreel/recorder';
import { MILLISECOND } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import { type OutputOptions, writeGenerated } from '../../report/generated.js';
import { type TestReport, testLines, testReportOf } from '../../report/regression-test.js';
import { storyPage } from '../../report/story/page.js';
import type { CommandContext } from '../context.js';

export interface StretchOptions extends PlanOptions, OutputOptions {
  readonly from?: string;
  readonly to?: string;
  readonly html?: string;
  readonly test?: string;
}

const HALF_DAY_MS = 43_200_000;

export async function replayStretch(context: CommandContext, folder: string, options: StretchOptions): Promise<void> {
  const { from, to = 'end' } = options;
  const endMs = recordedUntilMs(folder);
  // As a time of day, --from is the last such time that was recorded, and --to the first one after that.
  const fromMs = from === undefined ? 0 : timeOf(from, endMs, endMs - HALF_DAY_MS);
  const toMs = timeOf(to, endMs, from === undefined ? endMs - HALF_DAY_MS : fromMs + HALF_DAY_MS);
  if (fromMs > toMs && to !== 'end') throw new UserError(EXIT.wrong, `--from ${from} is later than --to ${to}`);
  const { test: testFile } = options;
  let tested: TestReport | undefined;
  await writeGenerated(context, 'incident', options, async (file) => {
    if (testFile !== undefined && resolve(testFile) === resolve(file))
      throw new UserError(EXIT.wrong, `the replay is written to ${file}; give --test or --output another file`);
    const withTest = testFile !== undefined;
    const { scenario, report, test } = await replayRecording(context, { ...options, folder, fromMs, toMs, withTest });
    if (options.html !== undefined) writeUserFile(options.html, storyPage(report.story!, report));
    if (test?.scenario !== undefined) writeUserFile(testFile!, test.scenario);
    tested = test && testReportOf(test, testFile!);
    return { scenario, report: { ...report, ...(tested && { test: tested }) } };
  });
  if (tested === undefined) return;
  if (options.json !== true) context.out(`\n${testLines(tested).join('\n')}\n`);
  context.exit(tested.file !== null ? EXIT.held : tested.outage === null ? EXIT.missing : EXIT.failed);
}

function timeOf(text: string, endMs: number, nearMs: number): number {
  const agoNs = text === 'end' ? 0 : readDuration(text);
  const ms = typeof agoNs === 'number' ? endMs - Math.round(agoNs / MILLISECOND) : readClockTime(text, nearMs);
  if (ms !== undefined) return ms;
  throw new UserError(
    EXIT.wrong,
    `${JSON.stringify(text)} is not a time; expected 14:00, 2026-03-01T14:00Z, 30m or end`,
  );
}
