// Running commands, POSIX sections 2.8 to 2.12: lists, pipelines, subshells, traps. Every stage of a pipeline, every
// subshell and substitution is a process of its own; whatever else is compound runs in the shell's.

import { type Child, Pipe, type Program, type RunOptions, type Sys, absolutePath } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { CompoundCommands } from './compound.js';
import { Expander } from './expand.js';
import { parseCommands } from './parse.js';
import { type OpenedFiles, redirected, statusAfter } from './redirect.js';
import { SimpleCommands } from './simple.js';
import { ShellState, type Streams } from './state.js';
import type { AndOr, Command, List, Pipeline, Word } from './syntax.js';

/** Output of substitutions below that is not counted. */
const LONG_TEXT = 65_536;
/** Commands within commands: functions, eval, groups and conditions together, each by the room that it takes. */
const DEPTH_MAX = 1010;
const SIMPLE_DEPTH = 2;
const GROUP_DEPTH = 3;
const COMPOUND_DEPTH = 4;

export class Shell {
  /** Where the shell's own output goes; `exec` with redirections alone changes it for good. */
  readonly own: { -readonly [Name in keyof Streams]: Streams[Name] };
  /** As they were at first: the process' own, which its children have without being told. */
  private readonly inherited: Streams;
  readonly expander: Expander;
  /** How many command substitutions have run. */
  substitutions = 0;
  private readonly simple = new SimpleCommands(this);
  private readonly compound = new CompoundCommands(this);
  /** What went wrong in an expansion: its command is given up. */
  private flaw: string | undefined = undefined;

  constructor(readonly sys: Sys, readonly state: ShellState) {
    state.variables.memory = sys.memory;
    this.own = { stdin: undefined, stdout: (text) => sys.stdout(text), stderr: (text) => sys.stderr(text) };
    this.inherited = { ...this.own };
    this.expander = new Expander({ sys, state, capture: (list) => this.capture(list),
      broken: (text) => { this.flaw ??= text; } });
  }

  /** Runs a script to its end. With `tail` its last command may take the shell's place. */
  *script(source: string, tail: boolean): Operation<number> {
    const parsed = parseCommands(source, this.state.isBash);
    if (!parsed.ok) {
      this.sys.stderr(`${this.state.prefix}${parsed.flaw}\n`);
      return (this.state.status = 2);
    }
    return yield* this.list(parsed.list, this.own, tail);
  }

  /** Runs what the EXIT trap says. */
  *atExit(): Operation<void> {
    const command = this.state.traps.get('EXIT');
    if (command === undefined) return;
    this.state.traps.delete('EXIT');
    const { status } = this.state;
    this.state.flow = undefined;
    yield* this.script(command, false);
    if (this.state.flow === undefined) this.state.status = status;
  }

  /** A list whose status decides what runs next. */
  *condition(list: List, streams: Streams): Operation<void> {
    const { state } = this;
    const outer = state.tested;
    state.tested = true;
    yield* this.list(list, streams, false);
    state.tested = outer;
  }

  *list(list: List, streams: Streams, tail: boolean): Operation<number> {
    const { state } = this;
    for (const [index, item] of list.entries()) {
      if (item.background) this.background(item, streams);
      else yield* this.andOr(item, streams, tail && index === list.length - 1);
      yield* this.runDueTraps();
      if (state.flow !== undefined) break;
      if (this.sys.usesProcessor(1)) yield* this.sys.yieldProcessor();
    }
    return state.status;
  }

  private *andOr(item: AndOr, streams: Streams, tail: boolean): Operation<void> {
    const { state } = this;
    const { tested } = state;
    const pipelines = [item.first, ...item.rest.map(({ pipeline }) => pipeline)];
    for (const [index, pipeline] of pipelines.entries()) {
      const operator = index === 0 ? undefined : item.rest[index - 1]!.operator;
      if ((operator === '&&' && state.status !== 0) || (operator === '||' && state.status === 0)) continue;
      const last = index === pipelines.length - 1;
      state.tested = tested || !last || pipeline.negated;
      yield* this.pipeline(pipeline, streams, tail && last);
      state.tested = tested;
      if (state.flow !== undefined) return;
      if (last && !tested && !pipeline.negated && state.status !== 0 && !isJudgedWithin(pipeline)) yield* this.failed();
    }
  }

  /** A command has failed whose status nothing tests. */
  private *failed(): Operation<void> {
    const { state } = this;
    const trap = state.frames.length === 0 ? state.traps.get('ERR') : undefined;
    if (trap !== undefined) {
      state.dueTraps.push(trap);
      state.tested = true;
      yield* this.runDueTraps();
      state.tested = false;
    }
    if (state.options.has('e')) state.flow ??= { kind: 'exit' };
  }

  private *pipeline(pipeline: Pipeline, streams: Streams, tail: boolean): Operation<void> {
    const { state } = this;
    const { commands, negated } = pipeline;
    if (commands.length === 1) {
      state.status = yield* this.command(commands[0]!, streams, tail && !negated);
    } else {
      const children = this.startStages(commands, streams);
      const statuses: number[] = [];
      for (const child of children) statuses.push(yield* child.wait());
      state.status = (state.options.has('pipefail') ? statuses.filter((status) => status !== 0) : statuses).at(-1) ?? 0;
      if (state.isBash) state.setList('PIPESTATUS', statuses.map(String));
    }
    if (negated && state.flow === undefined) state.status = state.status === 0 ? 1 : 0;
  }

  private startStages(commands: readonly Command[], streams: Streams): Child[] {
    let input = streams.stdin;
    return commands.map((command, index) => {
      const source = input instanceof Pipe && index > 0 ? input : undefined;
      const pipe = index === commands.length - 1 ? undefined : new Pipe();
      const options: RunOptions = {
        ...this.passedOn({ ...streams, stdin: input }),
        ...(pipe === undefined ? {} : { stdout: (text: string) => pipe.write(text), outlet: pipe }),
        ended: () => {
          source?.abandon();
          pipe?.end();
        },
      };
      input = pipe;
      return this.subshell((shell) => shell.command(command, shell.own, true), options);
    });
  }

  subshell(body: (shell: Shell) => Operation<number>, options: RunOptions): Child {
    const state = this.state.copy();
    const { more } = this.own;
    const program: Program = function* (sys) {
      const shell = new Shell(sys, state);
      shell.own.more = more;
      state.status = yield* body(shell);
      yield* shell.atExit();
      return state.status;
    };
    return this.sys.fork(program, [this.state.name], options);
  }

  private background(item: AndOr, streams: Streams): void {
    const child = this.subshell((shell) => {
      shell.state.tested = false;
      return shell.list([{ ...item, background: false }], shell.own, true);
    }, { ...this.passedOn(streams), stdin: Pipe.of(''), background: true, lasting: true });
    this.state.jobs.push(child);
    this.state.started(child, item.text ?? '');
    this.state.lastBackground = String(child.pid);
    this.state.status = 0;
  }

  private *capture(list: List): Operation<string> {
    this.substitutions++;
    const file = this.state.isBash ? readFileOf(list) : undefined;
    let text = file === undefined ? ''
      : this.sys.files.read(absolutePath(this.sys.cwd, yield* this.expander.text(file))) ?? '';
    const child = this.subshell((shell) => shell.list(list, shell.own, true), {
      stdout: (more) => {
        text += more;
        if (text.length > LONG_TEXT) this.sys.memory.hold(list, text.length);
      },
    });
    this.state.status = yield* child.wait();
    if (text.length > LONG_TEXT) this.sys.memory.hold(list, 0);
    return text;
  }

  /** Runs traps whose signal has come; a key that interrupts an interactive shell ends its list. */
  *runDueTraps(): Operation<void> {
    const { state } = this;
    if (state.interrupted && state.flow === undefined) state.flow = { kind: 'interrupt' };
    for (let command = state.dueTraps.shift(); command !== undefined; command = state.dueTraps.shift()) {
      const { status } = state;
      yield* this.script(command, false);
      if (state.flow === undefined) state.status = status;
    }
  }

  *command(command: Command, outer: Streams, tail: boolean): Operation<number> {
    const { state } = this;
    if (state.depth >= DEPTH_MAX) {
      state.flow = { kind: 'error' };
      return this.complain(outer, 'commands are nested too deeply', 2);
    }
    const depth = command.kind === 'simple' ? SIMPLE_DEPTH : command.kind === 'group' ? GROUP_DEPTH : COMPOUND_DEPTH;
    state.depth += depth;
    let status: number;
    if (command.kind === 'simple') {
      status = yield* this.simple.run(command, outer, tail);
    } else {
      const opened: OpenedFiles = { refused: false, connections: [] };
      const streams = yield* redirected(this, outer, command.redirections, opened);
      status = typeof streams === 'string' ? this.complain(outer, streams, 1)
        : statusAfter(opened, yield* this.compound.run(command, streams, tail));
    }
    state.depth -= depth;
    return status;
  }

  /** What differs from the process' own streams: what does not is still the terminal, if that is one. */
  passedOn({ stdin, stdout, stderr }: Streams): RunOptions {
    return { ...(stdin === undefined ? {} : { stdin }), ...(stdout === this.inherited.stdout ? {} : { stdout }),
      ...(stderr === this.inherited.stderr ? {} : { stderr }) };
  }

  /** An expansion went wrong: the command is given up. */
  get isBroken(): boolean {
    return this.flaw !== undefined;
  }

  brokenOff(streams: Streams): number {
    const text = this.flaw!;
    this.flaw = undefined;
    this.state.flow = { kind: 'error' };
    return this.complain(streams, text, 2);
  }

  complain(streams: Streams, text: string, status: number): number {
    streams.stderr(`${this.state.prefix}${text}\n`);
    return status;
  }
}

/** `set -e` has looked at each command of an `if`, a `case` or a loop already: `a && b` may fail at their end. */
function isJudgedWithin({ commands }: Pipeline): boolean {
  const { kind, redirections } = commands[0]!;
  return commands.length === 1 && redirections.length === 0 && ['if', 'case', 'for', 'loop'].includes(kind);
}

/** The file of bash's `$(< file)`. */
function readFileOf(list: List): Word | undefined {
  const command = list.length === 1 ? list[0]!.first.commands[0] : undefined;
  const [only] = command?.kind === 'simple' && command.words.length === 0 ? command.redirections : [];
  return only?.operator === '<' ? only.target : undefined;
}
