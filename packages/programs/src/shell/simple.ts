// Simple commands, POSIX section 2.9.1: words expanded, redirected, and run as a function, a builtin or a program.

import { type RunOptions, signalText } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import type { ShellArray } from './arrays.js';
import { assignArray } from './assignment.js';
import { bashBuiltins, builtins } from './builtins.js';
import type { Shell } from './execute.js';
import { parseCommands } from './parse.js';
import { withInterpreter } from './plain-script.js';
import { type OpenedFiles, redirected, statusAfter } from './redirect.js';
import type { Streams } from './state.js';
import type { Command, SimpleCommand } from './syntax.js';

/** Calls within calls; beyond, a real shell runs out of stack. */
const FUNCTION_DEPTH_MAX = 200;
const NOT_FOUND = 127;
/** What eval adds to the depth of commands. */
const EVAL_DEPTH = 2;

export class SimpleCommands {
  /** Whether `exec` changed the shell's own streams. */
  private ownChanged = false;

  constructor(private readonly shell: Shell) {}

  *run(command: SimpleCommand, outer: Streams, tail: boolean): Operation<number> {
    const { state } = this.shell;
    const { substitutions, expander } = this.shell;
    const argv = this.unaliased(command, yield* expander.fields(command.words));
    const assigned = new Map<string, string>();
    for (const assignment of command.assignments) {
      const { name, value, index, elements, appends } = assignment;
      if ((index ?? elements ?? state.arrays.get(name)) !== undefined && !state.readonlyNames.has(name)) {
        yield* assignArray(state, expander, assignment);
        continue;
      }
      assigned.set(name, (appends ? state.textOf(name) ?? '' : '') + (yield* expander.text(value)));
      // The next assignment may read this one.
      if (argv.length === 0 && !state.readonlyNames.has(name)) state.variables.set(name, assigned.get(name)!);
    }
    // Without a command the status is that of the last substitution in it.
    if (argv.length === 0 && substitutions === this.shell.substitutions) state.status = 0;
    if (this.shell.isBroken) return this.shell.brokenOff(outer);
    const opened: OpenedFiles = { refused: false, connections: [] };
    const streams = yield* redirected(this.shell, outer, command.redirections, opened);
    if (typeof streams === 'string') return this.shell.complain(outer, streams, 1);
    if (state.options.has('x')) {
      const words = [...[...assigned].map(([name, value]) => `${name}=${value}`), ...argv];
      streams.stderr(`+ ${words.join(' ')}\n`);
    }
    if (argv.length === 0) return statusAfter(opened, this.assign(assigned, streams));
    if (argv.length === 1 && argv[0] === 'exec') return this.keep(streams, outer);
    const isLast = tail && outer === this.shell.own && command.redirections.length === 0;
    const status = statusAfter(opened, yield* this.invoke(argv, assigned, streams, isLast));
    for (const assignment of command.declared ?? []) {
      const { name, value, elements } = assignment;
      if (elements !== undefined) yield* assignArray(state, expander, assignment);
      else state.variables.set(name, (state.textOf(name) ?? '') + (yield* expander.text(value)));
    }
    return this.shell.isBroken ? this.shell.brokenOff(outer) : status;
  }

  /** `exec` without a command: its redirections stay, and connections that they replace are closed. */
  private keep(streams: Streams, outer: Streams): number {
    for (const [number, before] of outer.more ?? []) if (streams.more?.get(number) !== before) before.close?.();
    Object.assign(outer, streams);
    this.shell.own.more = streams.more;
    this.ownChanged = true;
    return 0;
  }

  /** An alias stands for its words where it is typed without quotes. */
  private unaliased(command: SimpleCommand, argv: readonly string[]): readonly string[] {
    const [part] = command.words[0] ?? [];
    if (part?.kind !== 'text' || part.quoted || part.text !== argv[0]) return argv;
    const text = this.shell.state.aliases.get(part.text);
    return text === undefined ? argv : [...text.split(/\s+/).filter((word) => word !== ''), ...argv.slice(1)];
  }

  private assign(assigned: ReadonlyMap<string, string>, streams: Streams): number {
    for (const [name, value] of assigned) {
      if (this.shell.state.readonlyNames.has(name)) {
        this.shell.state.flow = { kind: 'error' };
        return this.shell.complain(streams, `${name}: is read only`, 2);
      }
      this.shell.state.variables.set(name, value);
      if (this.shell.state.options.has('a')) this.shell.state.exported.add(name);
    }
    return this.shell.state.status;
  }

  private *invoke(argv: readonly string[], assigned: ReadonlyMap<string, string>, streams: Streams,
    tail: boolean): Operation<number> {
    const { state } = this.shell;
    const name = argv[0]!;
    const body = state.functions.get(name);
    if (body !== undefined) return yield* this.callFunction(body, argv, assigned, streams);
    if (name === 'exec') return yield* this.become(withInterpreter(this.shell.sys, argv.slice(1)), assigned, streams);
    if (name === 'command' || name === 'type') return yield* this.lookUpCommand(argv, assigned, streams);
    const builtin = builtins.get(name) ?? (state.isBash ? bashBuiltins.get(name) : undefined);
    if (builtin !== undefined) {
      const before = name === 'read' ? [...assigned.keys()].map((each) => [each, state.textOf(each)] as const) : [];
      this.assign(assigned, streams);
      const status = yield* builtin({ sys: this.shell.sys, state, streams, argv, expander: this.shell.expander,
        complain: (text) => streams.stderr(`${state.name}: ${name}: line 0: ${text}\n`),
        evaluate: (source) => this.evaluate(source, streams) });
      for (const [each, value] of before) state.replace(each, value);
      return status;
    }
    const called = withInterpreter(this.shell.sys, argv);
    if (!state.finds(this.shell.sys, called[0]!, assigned)) {
      return this.shell.complain(streams, `${name}: not found`, NOT_FOUND);
    }
    if (tail && state.traps.size === 0 && state.jobs.length === 0) return yield* this.become(called, assigned, streams);
    return yield* this.runProgram(called, assigned, streams);
  }

  private *runProgram(argv: readonly string[], assigned: ReadonlyMap<string, string>,
    streams: Streams): Operation<number> {
    const child = this.shell.sys.spawn(argv, this.childOptions(assigned, streams));
    if (child === undefined) return NOT_FOUND;
    const status = yield* child.wait();
    const killer = child.endedBy === undefined ? undefined : signalText(child.endedBy);
    if (killer !== undefined && (killer !== '' || this.shell.state.interactive)) streams.stderr(`${killer}\n`);
    return status;
  }

  private childOptions(assigned: ReadonlyMap<string, string>, streams: Streams): RunOptions {
    return { env: this.shell.state.environment(assigned), ...this.shell.passedOn(streams) };
  }

  /** The shell's process goes on as another program. With other streams it waits for that one and ends with it. */
  private *become(argv: readonly string[], assigned: ReadonlyMap<string, string>, streams: Streams): Operation<number> {
    if (argv.length === 0) return 0;
    const { state, sys } = this.shell;
    const found = state.finds(sys, argv[0]!, assigned);
    state.flow = { kind: found ? 'exit' : 'error' };
    if (!found) {
      streams.stderr(`${state.name}: exec: line 0: ${argv[0]!}: not found\n`);
      return NOT_FOUND;
    }
    state.traps.clear();
    if (streams !== this.shell.own || this.ownChanged) return yield* this.runProgram(argv, assigned, streams);
    state.handOver(sys, assigned);
    return yield* sys.exec(argv);
  }

  private *lookUpCommand(argv: readonly string[], assigned: ReadonlyMap<string, string>,
    streams: Streams): Operation<number> {
    const asks = argv[0] === 'type' || argv[1] === '-v' || argv[1] === '-V';
    if (!asks) return argv.length === 1 ? 0 : yield* this.invoke(argv.slice(1), assigned, streams, false);
    let status = 0;
    for (const name of argv.slice(argv[0] === 'type' ? 1 : 2)) {
      const own = builtins.has(name) || this.shell.state.functions.has(name);
      if (own || this.shell.sys.has(name)) {
        streams.stdout(argv[0] === 'type' || argv[1] === '-V'
          ? `${name} is ${own ? 'a shell builtin' : name.includes('/') ? name : `/bin/${name}`}\n`
          : `${own || name.includes('/') ? name : `/bin/${name}`}\n`);
      } else {
        status = NOT_FOUND;
        if (argv[0] === 'type') streams.stdout(`${name}: not found\n`);
      }
    }
    return status;
  }

  private *callFunction(body: Command, argv: readonly string[], assigned: ReadonlyMap<string, string>,
    streams: Streams): Operation<number> {
    const { state } = this.shell;
    if (state.frames.length >= FUNCTION_DEPTH_MAX) {
      state.flow = { kind: 'error' };
      return this.shell.complain(streams, `${argv[0]!}: functions are nested too deeply`, 2);
    }
    const { positional } = state;
    this.assign(assigned, streams);
    state.positional = argv.slice(1);
    const frame = new Map<string, string | ShellArray | undefined>();
    state.frames.push(frame);
    state.status = yield* this.shell.command(body, streams, false);
    state.frames.pop();
    for (const [name, value] of frame) state.replace(name, value);
    state.positional = positional;
    if (state.flow?.kind === 'return') state.flow = undefined;
    return state.status;
  }

  private *evaluate(source: string, streams: Streams): Operation<number> {
    const parsed = parseCommands(source, this.shell.state.isBash);
    if (!parsed.ok) return this.shell.complain(streams, parsed.flaw, 2);
    if (parsed.list.length === 0) return 0;
    this.shell.state.depth += EVAL_DEPTH;
    const status = yield* this.shell.list(parsed.list, streams, false);
    this.shell.state.depth -= EVAL_DEPTH;
    return status;
  }
}
