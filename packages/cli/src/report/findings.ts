// What a search found, as lines that a person reads.

import { relative } from 'node:path';
import { fileWord, netreelLine, runWords } from '@netreel/lab';
import { formatTime } from '@netreel/sim';
import type { CoverageSummary, Finding, FindingRecord } from '@netreel/explore';

/** Further steps are left to the file. */
const STEPS_MAX = 12;

/** One finding: what fails, why, and what it takes. */
export function findingLines({ drawn, run }: Finding, record: FindingRecord): string[] {
  const { check, detail, bugs, scheduleLines, shrinkRuns, file, recordedRun, recoveredAt, unfinished } = record;
  const left = scheduleLines.length;
  return [
    `✗ ${check}: ${detail.slice(0, 300)}`,
    ...bugs.flatMap(({ name, source, description }) => [`  known bug ${name}, ${source}:`, `    ${description}`]),
    ...(unfinished === 'attribution' ? ['  as found: there was no time to shrink it or to try it without known bugs']
      : bugs.length === 0 ? ['  no known bug explains it: it also fails with all of them fixed'] : []),
    ...(unfinished === 'shrinking' ? ['  the time was up before it was fully shrunk'] : []),
    ...(recoveredAt === undefined ? [] : [`  temporary: the check holds again at ${formatTime(recoveredAt)}`]),
    `  found in run ${run}${left < drawn ? `; shrunk from ${drawn} steps to ${left} in ${shrinkRuns} runs` : ''}:`,
    ...scheduleLines.slice(0, STEPS_MAX).map((line) => `    ${line}`),
    ...(left > STEPS_MAX ? [`    and ${left - STEPS_MAX} more`] : []),
    `  ${netreelLine('run', fileWord(relative(process.cwd(), file)))}`,
    ...(recordedRun === undefined ? [] : [`  ${netreelLine('console', ...runWords(recordedRun))}`]),
  ];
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
