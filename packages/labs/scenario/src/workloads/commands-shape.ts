// A workload of a team's own test commands.

import { writeDuration } from '@netreel/sim';
import {
  COMMAND_KINDS,
  type CommandKind,
  type CommandStep,
  type TestCommand,
  type Turn,
  isAlone,
} from '@netreel/world';
import { z } from 'zod';
import type { Path } from '../source/checked.js';
import { duration, text, word } from '../values.js';
import type { Mistake } from './session-plan.js';

/** The values of a workload's keys unless it has its own. A command costs more than a request, and takes longer. */
export const COMMANDS_DEFAULTS = { rate: '1/s', timeout: '5m' };

const KEYS = ['name', 'from', 'for', 'rate', 'timeout', 'commands', 'timeline'];
const COMMANDS_MAX = 1000;
const TURNS_MAX = 5000;

const KINDS: Readonly<Record<CommandKind, string>> = {
  first: 'One of them runs once, before all others and without faults',
  parallel: 'Drivers that run any number of times, also beside each other',
  serial: 'Drivers that run any number of times, beside no other driver',
  singleton: 'Drivers of which one runs once and to its end, in a run without any other driver',
  anytime: 'Checks that run beside the drivers',
  eventually: 'One of them runs last, without faults, after the commands that still run are killed',
  finally: 'One of them runs last, without faults, if all commands have ended by themselves',
};

const line = text.refine((given) => given.trim() !== '', 'expected a command line');
const from = word.optional().describe("Its container or host (default: the workload's)");
const commandShape = line.or(z.strictObject({ run: line.describe('The command line'), from }));

const byKind = <Shape extends z.ZodType>(shape: Shape) =>
  Object.fromEntries(COMMAND_KINDS.map((kind) => [kind, shape.optional().describe(KINDS[kind])])) as Record<
    CommandKind,
    z.ZodOptional<Shape>
  >;

const templateShape = z.strictObject({
  template: text.optional().describe('A name, for messages'),
  ...byKind(commandShape.or(z.array(commandShape).max(COMMANDS_MAX))),
});

const turnShape = z.strictObject({
  ...byKind(line),
  from,
  after: duration.optional().describe('For a driver or anytime: the time from the end of first (default: 0s)'),
});

export const commandsKeys = {
  commands: templateShape
    .or(z.array(templateShape).min(1).max(COMMANDS_MAX))
    .optional()
    .describe('Your own test commands, by kind; or a list of such templates, of which each run draws one'),
  timeline: z
    .array(turnShape)
    .max(TURNS_MAX)
    .optional()
    .describe('In place of commands: exactly these starts, each with one kind. A finding has it'),
};

interface Written extends z.output<z.ZodObject<typeof commandsKeys>> {
  readonly name: string;
  readonly from: string;
  readonly for: number;
  readonly timeout: number;
}

/** Finds the host and the container of a name. `path` is below the workload. */
export type Place = (path: Path, name: string) => readonly [host: string, container: string];

export const hasCommands = (workload: unknown): boolean =>
  Object.keys(commandsKeys).some((key) => key in Object(workload));

export function commandsWorkloadOf(
  written: Written,
  intervalNs: number,
  place: Place,
  mistake: Mistake,
): Pick<CommandStep, 'command' | 'label' | 'workload'> {
  const { name, for: lastsNs, timeout: timeoutNs, commands, timeline } = written;
  const stray = Object.keys(written).find((key) => !KEYS.includes(key));
  if (stray !== undefined) throw mistake([stray], `${stray} does not belong to a workload with commands`);
  if (commands !== undefined && timeline !== undefined) throw mistake(['timeline'], 'timeline replaces commands');
  if (lastsNs / intervalNs > TURNS_MAX) {
    throw mistake(['rate'], `a workload starts ${TURNS_MAX} commands at most; lower its rate, or shorten it`);
  }
  const commandOf = (path: Path, kind: CommandKind, run: string, own = written.from): TestCommand => {
    const [host, container] = place(own === written.from ? ['from'] : [...path, 'from'], own);
    return { kind, run: run.trim(), host, container };
  };
  const templates = [commands ?? []].flat().map((template, index) => {
    const path = Array.isArray(commands) ? ['commands', index] : ['commands'];
    const all = COMMAND_KINDS.flatMap((kind) =>
      [template[kind] ?? []].flat().map((each) => {
        const given = typeof each === 'string' ? { run: each, from: undefined } : each;
        return commandOf([...path, kind], kind, given.run, given.from);
      }),
    );
    if (!all.every(isAlone)) return all;
    const which = template.template === undefined ? 'a template' : `the template ${template.template}`;
    throw mistake(path, `${which} needs a command under parallel, serial, singleton or anytime`);
  });
  const turns = timeline?.map((turn, index): Turn => {
    const path = ['timeline', index];
    const [kind, other] = COMMAND_KINDS.filter((each) => turn[each] !== undefined);
    if (kind === undefined || other !== undefined) throw mistake(path, `expected one of ${COMMAND_KINDS.join(', ')}`);
    const command = commandOf(path, kind, turn[kind]!, turn.from);
    if (isAlone(command) ? turn.after === undefined : (turn.after ?? 0) < lastsNs)
      return { command, afterNs: turn.after ?? 0 };
    const problem = isAlone(command)
      ? `${kind} has no time of its own`
      : `the workload is over after ${writeDuration(lastsNs)}`;
    throw mistake([...path, 'after'], problem);
  });
  if (turns !== undefined && turns.filter(({ command }) => command.kind === 'first').length > 1) {
    throw mistake(['timeline'], 'a timeline has one first at most');
  }
  const plan = {
    templates,
    intervalNs,
    timeoutNs,
    ...(turns && { timeline: [...turns].sort((a, b) => a.afterNs - b.afterNs) }),
  };
  return {
    command: '',
    label: `workload ${name}, of test commands`,
    workload: { name, lastsNs, container: '', commands: plan },
  };
}

/** A turn in the keys of `timeline`. */
export const writtenTurn = ({ command, afterNs }: Turn): Record<string, string> => ({
  [command.kind]: command.run,
  from: [command.host, command.container].filter(Boolean).join('/'),
  ...(afterNs > 0 && { after: writeDuration(afterNs) }),
});
