// A workload with a script and a dump.

import type { ScriptCrash } from '@netreel/checkers';
import { flawOfLine } from '@netreel/host';
import { MARK_PLACEHOLDER, type SessionSource, dialectOf } from '@netreel/load';
import { type CommandStep, type ScriptPlan, type ScriptSession, type Step, isWorkload } from '@netreel/world';
import { z } from 'zod';
import { unsyncedFate } from '../faults/keys.js';
import type { ScenarioSource } from '../source/position.js';
import { flag, oneOf, text, whole, word } from '../values.js';
import type { Place } from './commands-shape.js';
import type { Mistake } from './session-plan.js';
import { sqlStepsOf } from './sql-steps.js';

/** A script takes as long as its steps do, so `for` only satisfies the shape of workloads. */
export const SCRIPT_DEFAULTS = { for: '1s', timeout: '30s' };

const STEPS_MAX = 2000;
const STEP_LINES_MAX = 1000;
const STEPS_PLACEHOLDER = '$steps';
/** A whole step that only changes its shell. */
const SETS_STATE = /^(?:(?:cd|export|set|unset|umask|source|\.)\s[^;&|\n]*|\w+=(?:"[^"]*"|'[^']*'|[^\s"';&|])*)$/;

const crashKind = oneOf(['kill', 'power-loss']);
const stepNumber = whole(1, STEPS_MAX);

const crashShape = z.strictObject({
  'step': stepNumber.describe('The number of the step, from 1'),
  'by': crashKind.describe('Whether the container is killed, or its host loses power'),
  'container': word.optional().describe("The container (default: the workload's from)"),
  'after-file-calls': whole(1)
    .optional()
    .describe('The crash follows so many file calls of the container in the step (default: it follows the answer)'),
  'unsynced': unsyncedFate.optional().describe('With power-loss: what becomes of writes that are not synced'),
  'then': z
    .array(stepNumber)
    .max(STEPS_MAX)
    .default([])
    .describe('The steps to send after the recovery. The crashed one is left out if it has had its effect'),
  'again': crashKind.optional().describe('A second crash, after those steps'),
});

export const scriptKeys = {
  script: word
    .or(z.array(text))
    .optional()
    .describe('A file with steps for the session, or a list of steps. Without a session each is a command line'),
  dump: word.optional().describe('With script: the command line that prints the state of the store'),
  embedded: flag
    .optional()
    .describe('With script: the store lives in from, so no other container is crashed (default: all that write files)'),
  together: word
    .optional()
    .describe('With script: the text that makes $steps one transaction, for variants, such as begin; $steps commit;'),
  crash: crashShape.optional().describe('With script: one crash, whose recovery the run checks. A finding has it'),
};

interface Written extends z.output<z.ZodObject<typeof scriptKeys>> {
  readonly name: string;
  readonly from: string;
  readonly timeout: number;
  readonly session?: SessionSource | undefined;
  readFile(path: string): string | undefined;
}

const KEYS = ['name', 'from', 'timeout', 'session', ...Object.keys(scriptKeys)];

export const hasScript = (workload: unknown): boolean => Object.keys(scriptKeys).some((key) => key in Object(workload));

/** `keys` are those that the file has. */
export function scriptStepOf(
  written: Written,
  keys: readonly string[],
  place: Place,
  mistake: Mistake,
): Omit<CommandStep, 'line' | 'title'> {
  const { name, from, script, dump, timeout: timeoutNs, embedded: isEmbedded = false, together, crash } = written;
  if (script === undefined) throw mistake([keys.find((key) => key in scriptKeys)!], 'this key needs a script');
  const stray = keys.find((key) => !KEYS.includes(key));
  if (stray !== undefined) throw mistake([stray], `${stray} does not belong to a workload with a script`);
  if (dump === undefined) throw mistake([], 'dump is missing: a command that prints the state, such as pg_dumpall');
  const flaw = flawOfLine(dump);
  if (flaw !== undefined) throw mistake(['dump'], flaw.problem);
  const [host, container] = place(['from'], from);
  if (isEmbedded && container === '') throw mistake(['embedded'], 'an embedded store needs a container under from');
  const session = written.session && sessionOf(written.session, mistake);
  const steps = typeof script === 'string' ? stepsOfFile(script, written, mistake) : script.map((each) => each.trim());
  checkSteps(steps, session === undefined, mistake);
  const around = together?.split(STEPS_PLACEHOLDER);
  if (around !== undefined && (around.length !== 2 || session === undefined))
    throw mistake(['together'], `together needs a session, and has ${STEPS_PLACEHOLDER} once`);
  const plan: ScriptPlan = {
    ...{ steps, container, dump, timeoutNs, isEmbedded },
    ...(session && { session }),
    ...(around && { together: [around[0]!, around[1]!] }),
    ...(crash && {
      crash: crashOf(crash, steps.length, place(['crash', 'container'], crash.container ?? from), mistake),
    }),
  };
  const workload = { name, lastsNs: 0, container, script: plan };
  return {
    kind: 'command',
    host,
    command: '',
    label: `workload ${name}`,
    background: false,
    expect: { exit: 0 },
    workload,
  };
}

/** A search ends each run with the script, and other work would change its dumps. */
export function checkScriptPlace(
  source: ScenarioSource,
  steps: readonly Step[],
  meanwhile: readonly Step[] = [],
): void {
  const workloads = [...steps, ...meanwhile].filter(isWorkload);
  if (scriptStepIn(workloads) === undefined) return;
  if (workloads.length > 1 || workloads[0] !== steps.at(-1) || (workloads[0] as CommandStep).background)
    throw source.error(['steps'], 'a workload with a script must be the last step, and the only workload');
}

export const scriptStepIn = (steps: readonly Step[]): CommandStep | undefined =>
  steps.find((step): step is CommandStep => step.kind === 'command' && step.workload?.script !== undefined);

function sessionOf(source: SessionSource, mistake: Mistake): ScriptSession {
  if (source.kind !== 'program') throw mistake(['session'], "a script needs the store's own client, such as psql");
  const { dialect, command } = dialectOf(source.command, 'scriptOptions');
  const echo = source.echo ?? dialect.echo;
  if (echo !== undefined) return { command, opening: dialect.opening ?? '', echo: echo.split(MARK_PLACEHOLDER) };
  throw mistake(
    ['session'],
    `say which line makes this client print a text, as in { run: sqlite3 /data/db, echo: .print ${MARK_PLACEHOLDER} }`,
  );
}

function stepsOfFile(path: string, { session, readFile }: Written, mistake: Mistake): string[] {
  const content = readFile(path)?.replaceAll(/\r\n?/g, '\n');
  if (content === undefined) throw mistake(['script'], `there is no file ${path}; steps are written as a list`);
  if (!/\.p?sql$/i.test(path)) return lineStepsOf(content, session === undefined, mistake);
  if (session?.kind !== 'program') throw mistake(['script'], 'an SQL file needs a session, such as psql');
  return sqlStepsOf(content, dialectOf(session.command).dialect.sql ?? 'standard');
}

/** An indented line continues the step before it, and so does any line while a shell would wait for more. */
function lineStepsOf(content: string, isShell: boolean, mistake: Mistake): string[] {
  const steps: string[] = [];
  let first = 0;
  for (const [place, line] of content.split('\n').entries()) {
    const last = steps.at(-1);
    const isOpen = isShell && last !== undefined && awaitsMore(last);
    if (isOpen && place - first > STEP_LINES_MAX)
      throw mistake(['script'], `the command in line ${first + 1} does not end within ${STEP_LINES_MAX} lines`);
    if (!isOpen && /^\s*(?:#|$)/.test(line)) continue;
    if (isOpen || (last !== undefined && /^\s/.test(line))) steps[steps.length - 1] = `${last}\n${line}`;
    else if (steps.push(line) > STEPS_MAX) break;
    else first = place;
  }
  return steps.map((step) => step.trim());
}

/** Only an open here-document accepts a further line with a stray bracket. */
const awaitsMore = (command: string): boolean =>
  command.endsWith('\\') || flawOfLine(command) !== undefined || flawOfLine(`${command}\n)`) === undefined;

function checkSteps(steps: readonly string[], areCommands: boolean, mistake: Mistake): void {
  if (steps.length === 0) throw mistake(['script'], 'the script has no step');
  if (steps.length > STEPS_MAX) throw mistake(['script'], `a script has ${STEPS_MAX} steps at most`);
  for (const [place, step] of steps.entries()) {
    const stateless = 'each step has a shell of its own, so this one has no effect; join it to the next by &&';
    const problem =
      step === ''
        ? 'it is empty'
        : !areCommands
          ? undefined
          : SETS_STATE.test(step)
            ? stateless
            : flawOfLine(step)?.problem;
    if (problem !== undefined) throw mistake(['script'], `step ${place + 1}, ${step.split('\n')[0]!}: ${problem}`);
  }
}

function crashOf(
  { step, 'by': kind, 'after-file-calls': calls, unsynced, then, again }: z.output<typeof crashShape>,
  stepCount: number,
  [host, container]: ReturnType<Place>,
  mistake: Mistake,
): ScriptCrash {
  if (container === '') throw mistake(['crash'], 'container is missing, since from is a host');
  if (Math.max(step, ...then) > stepCount) throw mistake(['crash'], `the script ends with step ${stepCount}`);
  if (unsynced !== undefined && kind === 'kill') throw mistake(['crash', 'unsynced'], 'unsynced belongs to power-loss');
  const strike = { kind, host, container, ...(unsynced && { unsynced }), ...(calls !== undefined && { calls }) };
  return { step: step - 1, strike, then: then.map((each) => each - 1), again };
}

/** A crash in the keys of a scenario. */
export const writtenCrash = ({
  step,
  strike,
  then,
  again,
}: ScriptCrash): Record<string, string | number | number[]> => ({
  step: step + 1,
  by: strike.kind,
  container: `${strike.host}/${strike.container}`,
  ...(strike.calls !== undefined && { 'after-file-calls': strike.calls }),
  ...(strike.unsynced && { unsynced: strike.unsynced }),
  ...(then.length > 0 && { then: then.map((each) => each + 1) }),
  ...(again && { again }),
});
