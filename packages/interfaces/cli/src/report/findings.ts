// What a search found, as lines that a person reads.

import { relative } from 'node:path';
import { fileWord, netreelLine, runWords } from '@netreel/lab';
import type { CoverageSummary, FindingRecord } from '@netreel/explore';
import { formatTime } from '@netreel/sim';

/** The commands that repeat a finding and show it. */
export function repeatLines({ file, recordedRun, stacks = [] }:
  Pick<FindingRecord, 'file' | 'recordedRun' | 'stacks'>): string[] {
  const again = `  ${netreelLine('run', fileWord(relative(process.cwd(), file)))}`;
  const run = recordedRun === undefined ? ['last'] : runWords(recordedRun);
  const latest = stacks.filter((stack) =>
    stack === stacks.find(({ container, cause }) => container === stack.container && cause === stack.cause));
  const debug = latest.map(({ host, container, at }) =>
    `  ${netreelLine('debug', ...run, '--program', `${host}/${container}`, '--at', formatTime(at))}`);
  return [again, ...(recordedRun === undefined ? [] : [`  ${netreelLine('console', ...run)}`]), ...debug];
}

/** Short, for the progress line. */
export function coverageWords({ eventPairs, tableDifferences }: CoverageSummary): string {
  return `coverage ${eventPairs + tableDifferences}`;
}

/** What was covered, and whether more runs are likely to cover more. */
export function coverageLines({ eventPairs, tableDifferences, growth, sometimes }: CoverageSummary): string[] {
  const [runs, covered] = growth.at(-1) ?? [0, 0];
  const half = growth.filter(([after]) => after <= runs / 2).at(-1);
  return [
    `Coverage: ${eventPairs} event pairs, ${tableDifferences} table differences${
      half === undefined ? '' : `; ${covered - half[1]} of them new in the last ${runs - half[0]} runs`}`,
    ...Object.keys(sometimes).filter((name) => !sometimes[name]).map((name) => `! ${name}: it happened in no run`)];
}
