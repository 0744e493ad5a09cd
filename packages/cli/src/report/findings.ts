// What a search found, as lines that a person reads.

import { relative } from 'node:path';
import { fileWord, netreelLine, runWords } from '@netreel/lab';
import type { CoverageSummary, Finding, FindingRecord } from '@netreel/explore';

/** Further steps are left to the file. */
const STEPS_MAX = 12;

/** One finding: what fails, why, and what it takes. */
export function findingLines({ drawn, run }: Finding, record: FindingRecord): string[] {
  const { check, detail, bugs, scheduleLines, shrinkRuns, file, recordedRun } = record;
  const left = scheduleLines.length;
  return [
    `✗ ${check}: ${detail.slice(0, 300)}`,
    ...bugs.flatMap(({ name, source, description }) => [`  known bug ${name}, ${source}:`, `    ${description}`]),
    ...(bugs.length === 0 ? ['  no known bug explains it: it also fails with all of them fixed'] : []),
    `  found in run ${run}${left < drawn ? `; minimized from ${drawn} steps to ${left} in ${shrinkRuns} runs` : ''}:`,
    ...scheduleLines.slice(0, STEPS_MAX).map((line) => `    ${line}`),
    ...(left > STEPS_MAX ? [`    and ${left - STEPS_MAX} more`] : []),
    `  ${netreelLine('run', fileWord(relative(process.cwd(), file)))}`,
    ...(recordedRun === undefined ? [] : [`  ${netreelLine('console', ...runWords(recordedRun))}`]),
  ];
}

export function coverageLines({ sometimes }: CoverageSummary): string[] {
  return Object.keys(sometimes).filter((name) => !sometimes[name]).map((name) => `! ${name}: it happened in no run`);
}
