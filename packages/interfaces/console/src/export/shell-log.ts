// Collects the commands of one node's sessions of `netreel shell`: the given command, or each line at the prompt.

import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, NEVER, SECOND, type SimTime, isRecordIn } from '@netreel/sim';
import { shellWord } from '@netreel/text';
import type { LoggedCommand } from './command-log.js';
import { CTRL_C, CTRL_D, type Input, inputLine } from './shell-line.js';

interface Command {
  readonly at: SimTime;
  readonly line: string;
  readonly tty: boolean;
  readonly input: Input[];
  interruption?: { readonly at: SimTime; readonly signal: string };
  end?: { readonly at: SimTime; readonly exitCode: number };
}

const INPUT_LENGTH_MAX = 768 * 1024;

export class ShellLog {
  private readonly all: Command[] = [];
  /** By call. */
  private readonly running = new Map<number, Command>();

  constructor(private readonly warn: (at: SimTime, what: string) => void) {}

  take({ at, body }: HistoryRecord): void {
    if (!(isRecordIn(hostInputs, body) || isRecordIn(hostEvents, body)) || !('call' in body)) return;
    const { call } = body;
    const begin = (setUp: string, line: string, tty: boolean): void => {
      this.all.push({ at, line: setUp + (line || 'sh'), tty, input: [] });
      this.running.set(call, this.all.at(-1)!);
    };
    if (body.type === 'ShellLineBegan' && !/^exit( [^\s;&|]+)?$/.test(body.line)) begin(body.setUp, body.line, true);
    if (body.type === 'ShellOpened' && (body.line !== '' || !body.tty)) begin('', body.line, body.tty);
    const command = this.running.get(call);
    if (command === undefined) return;
    if (body.type === 'ShellSignalled') command.interruption ??= { at, signal: body.signal };
    else if (body.type === 'ShellInputGiven') {
      const { text } = body;
      if (command.tty && text.includes(CTRL_C)) command.interruption ??= { at, signal: 'SIGINT' };
      else command.input.push({ at, text: command.tty ? text.replaceAll(CTRL_D, '') : text });
    } else if (body.type === 'ShellLineEnded' || body.type === 'HostCommandEnded') {
      command.end = { at, exitCode: body.exitCode };
      this.running.delete(call);
    }
  }

  commands(): LoggedCommand[] {
    return this.all.flatMap((command) => {
      const { at, input, interruption, end } = command;
      const text = input.map((each) => each.text).join('');
      if (text.length > INPUT_LENGTH_MAX || /[\0\p{Surrogate}]/u.test(text)) {
        this.warn(at, `the command ${JSON.stringify(command.line)}, whose input is large or binary`);
        return [];
      }
      if (command.tty && text !== '') this.warn(at, 'the terminal of a line that got keys; they come through a pipe');
      return {
        at,
        line: lineOf(command),
        endedAt: end?.at ?? NEVER,
        exit: interruption === undefined ? (end?.exitCode ?? 0) : 0,
      };
    });
  }
}

function lineOf({ at, line, tty, input, interruption }: Command): string {
  const pipe = input.length === 0 ? '' : `${inputLine(at, input, tty)} | `;
  const shell = line === 'sh' ? line : `sh -c ${shellWord(tty && pipe !== '' ? withoutTerminal(line) : line)}`;
  if (interruption === undefined) return pipe === '' ? line : pipe + shell;
  const seconds = Math.max(0.001, (interruption.at - at) / SECOND).toFixed(3);
  return `${pipe}timeout -s ${interruption.signal.slice('SIG'.length)} ${seconds} ${shell} || true`;
}

/** Docker refuses `-t` where its input is a pipe. */
const withoutTerminal = (line: string): string => line.replace(/^(docker (?:run|exec)\b.*?) -(?:it|ti) /m, '$1 -i ');
