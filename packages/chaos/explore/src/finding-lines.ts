// A finding as lines that a person reads.

import { stackLines } from '@netreel/lab';
import { writeLength } from '@netreel/network-history';
import {
  type ScheduleStep,
  type Trial,
  type WrittenStep,
  isCommand,
  isFault,
  isSeed,
  timeText,
  timelinesOf,
  writtenStep,
} from '@netreel/schedules';
import { SECOND, formatTime, quirks } from '@netreel/sim';
import { anomalyLines } from '@netreel/views';
import { jsonOfFailure } from '@netreel/trials';
import type { Finding } from './finding.js';
import { scriptLines, writtenScriptOf } from './scripts/written-script.js';

/** Further steps are left to the file. */
const STEPS_MAX = 12;
const DETAIL_MAX = 2000;

const AS_FOUND = {
  repetition: 'it did not happen again, since computing is measured',
  attribution: 'there was no time to shrink it or to try it without known bugs',
  timing: "it needs this run's exact timing, so Docker's known bugs were neither blamed nor ruled out",
  storm: 'the storm ended the run before its other checks, and is too costly to shrink',
};

const AS_FOUND_IN_PROGRAM = {
  ...AS_FOUND,
  attribution: 'there was no time to shrink it',
  timing: "it needs this run's exact timing",
};

/** What fails, why, and what it takes. */
export function findingLines(finding: Finding): string[] {
  const { failure, drawn, run, trial, causes, shrinkRuns, unfinished, isOfProgram } = finding;
  const { check, detail, recoveredAt, anomaly, mechanism } = jsonOfFailure(failure);
  const steps = scheduleLines(trial);
  const { length } = writtenScriptOf(trial)?.script ?? steps;
  const shrunk = length < drawn ? `; shrunk from ${drawn} steps to ${length} in ${shrinkRuns} runs` : '';
  return [
    `✗ ${check}: ${detail.slice(0, DETAIL_MAX).replaceAll('\n', '\n    ')}`,
    ...(anomaly === undefined ? [] : anomalyLines(anomaly)).map((line) => `    ${line}`),
    ...causes.flatMap((name) => [`  known bug ${name}, ${quirks[name].source}:`, `    ${quirks[name].faithful}`]),
    ...(unfinished !== undefined && unfinished !== 'shrinking'
      ? [`  as found: ${(isOfProgram ? AS_FOUND_IN_PROGRAM : AS_FOUND)[unfinished]}`]
      : causes.length === 0 && !isOfProgram
        ? ['  no known bug of Docker explains it: it also fails with all of them fixed']
        : []),
    ...(trial.interleaving === undefined ? [] : [`  the run has interleaving: ${trial.interleaving}`]),
    ...(finding.needsStrictDisk
      ? ['  it needs strict-disk: the same schedule does not fail so without that setting']
      : []),
    ...(unfinished === 'shrinking' ? ['  the time was up before it was fully shrunk'] : []),
    ...(recoveredAt === undefined ? [] : [`  temporary: the check passes again at ${formatTime(recoveredAt)}`]),
    steps.length > 0
      ? `  found in run ${run}${shrunk}:`
      : `  it needs no fault${trial.meanwhile.length > 0 ? `, only the random numbers of run ${run}` : ''}`,
    ...steps.slice(0, STEPS_MAX).map((line) => `    ${line}`),
    ...(steps.length > STEPS_MAX ? [`    and ${steps.length - STEPS_MAX} more`] : []),
    ...timelineLines(trial).map((line) => `  ${line}`),
    ...(mechanism === undefined ? [] : [`  because ${mechanism.text}`]),
    ...stackLinesOf(finding).map((line) => `  ${line}`),
  ];
}

/** The test commands that are left. */
function timelineLines(trial: Trial): string[] {
  return Object.entries(timelinesOf(trial)).flatMap(([name, turns]) => [
    `with ${turns.length} ${turns.length === 1 ? 'command' : 'commands'} of ${name}${turns.length > 0 ? ':' : ''}`,
    ...turns.slice(0, STEPS_MAX).map((turn) => `  ${unquoted(turn)}`),
    ...(turns.length > STEPS_MAX ? [`  and ${turns.length - STEPS_MAX} more`] : []),
  ]);
}

/** A delayed thread may be a mere bystander, so it is called a suspect. */
const STACK_HEADINGS = { crash: 'crash', call: 'crash point', stall: 'suspect', sync: 'suspect' };

export function stackLinesOf({ stacks = [], stacksProblem }: Finding): string[] {
  return [
    ...stacks.flatMap((stack) => {
      const [head, ...frames] = stackLines(stack);
      return [`${STACK_HEADINGS[stack.cause]}: ${head!}`, ...frames];
    }),
    ...(stacksProblem === undefined ? [] : [`a stack could not be taken: ${stacksProblem}`]),
  ];
}

/** The faults and commands of a trial, as a scenario file has them. */
export const scheduleOf = ({ meanwhile }: Trial): WrittenStep[] =>
  meanwhile.filter((step) => !isSeed(step)).map(writtenStep);

/** The same as one line each: `at 12s    host1: docker restart web`. A script's steps and its crash follow. */
export function scheduleLines(trial: Trial): string[] {
  const lines = trial.meanwhile
    .filter((step) => !isSeed(step))
    .map((step) => {
      const { at, title, ...rest } = briefStep(step);
      const [[what, value] = ['', '']] = Object.entries(rest);
      const undo = isCommand(step) ? step.undo : undefined;
      const remark = title ?? (undo && `undone at ${timeText(undo.at)}`);
      const line = `at ${String(at).padEnd(6)} ${what}: ${unquoted(value)}`;
      return remark === undefined ? line : `${line}   # ${String(remark)}`;
    });
  return [...lines, ...scriptLines(trial)];
}

/** A window of a history is named by its place in the file, without its rows. */
function briefStep(step: ScheduleStep): WrittenStep {
  if (!isFault(step) || step.excerpt === undefined) return writtenStep(step);
  const { file, offsetNs, lengthNs } = step.excerpt;
  const write = (ns: number): string => (ns % SECOND === 0 ? writeLength(ns) : timeText(ns));
  return writtenStep({
    ...step,
    keys: { ...step.keys, replay: file || '…', offset: write(offsetNs), for: write(lengthNs) },
  });
}

function unquoted(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(unquoted).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${Object.entries(value)
    .map(([key, each]) => `${key}: ${unquoted(each)}`)
    .join(', ')} }`;
}
