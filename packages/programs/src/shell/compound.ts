// Compound commands, POSIX section 2.9.4: if, while, until, for, case, groups, subshells and the making of functions.

import { Glob } from '@netreel/patterns';
import { MILLISECOND, type Operation } from '@netreel/sim';
import { compare } from './comparison.js';
import type { Shell } from './execute.js';
import type { Streams } from './state.js';
import type { Command, List, SimpleCommand } from './syntax.js';

/** What a round of `while` costs at least, so that a loop that never waits does not stop time. */
const LOOP_ROUND_NS = MILLISECOND;

type Compound = Exclude<Command, SimpleCommand>;

export class CompoundCommands {
  constructor(private readonly shell: Shell) {}

  /** With `tail` the process ends with the command. */
  *run(command: Compound, streams: Streams, tail: boolean): Operation<number> {
    const { shell } = this;
    const { state } = shell;
    switch (command.kind) {
      case 'group': return yield* shell.list(command.body, streams, false);
      case 'subshell':
        // In a process of its own that ends with it, it needs no further one.
        if (tail && state.traps.size === 0) return yield* shell.list(command.body, streams, streams === shell.own);
        return yield* shell.subshell((inner) => inner.list(command.body, inner.own, true), shell.passedOn(streams))
          .wait();
      case 'if': {
        for (const { condition, body } of command.branches) {
          yield* shell.condition(condition, streams);
          if (state.flow !== undefined) return state.status;
          if (state.status === 0) return yield* this.body(body, streams);
        }
        return yield* this.body(command.otherwise, streams);
      }
      case 'loop': case 'for': {
        state.loopDepth++;
        const status = yield* command.kind === 'for' ? this.forEach(command, streams)
          : this.loop(command, streams);
        state.loopDepth--;
        return status;
      }
      case 'case': return yield* this.caseOf(command, streams);
      case 'comparison': {
        const status = yield* compare(shell, command.words, streams);
        return shell.isBroken ? shell.brokenOff(streams) : status;
      }
      case 'function':
        state.functions.set(command.name, command.body);
        return 0;
    }
  }

  /** A list that is 0 when it is empty. */
  *body(list: List, streams: Streams): Operation<number> {
    if (list.length === 0) return 0;
    return yield* this.shell.list(list, streams, false);
  }

  private *loop(command: Extract<Command, { kind: 'loop' }>, streams: Streams): Operation<number> {
    const { shell } = this;
    let status = 0;
    for (;;) {
      yield* shell.condition(command.condition, streams);
      if (shell.state.flow !== undefined && !this.goesRound()) return shell.state.status;
      if ((shell.state.status === 0) === command.until) return status;
      status = yield* this.body(command.body, streams);
      if (!this.goesRound()) return shell.state.status;
      if (command.step !== undefined) yield* this.body(command.step, streams);
      yield* shell.sys.sleep(LOOP_ROUND_NS);
      yield* shell.runDueTraps();
      if (!this.goesRound()) return shell.state.status;
    }
  }

  private *forEach(command: Extract<Command, { kind: 'for' }>, streams: Streams): Operation<number> {
    const { shell } = this;
    const words = command.words === undefined ? shell.state.positional : yield* shell.expander.fields(command.words);
    if (shell.isBroken) return shell.brokenOff(streams);
    let status = 0;
    for (const word of words) {
      shell.state.variables.set(command.name, word);
      status = yield* this.body(command.body, streams);
      if (!this.goesRound()) return shell.state.status;
    }
    return status;
  }

  /** After a round of a loop: whether there may be another one. */
  private goesRound(): boolean {
    const { state } = this.shell;
    const { flow } = state;
    if (flow === undefined) return true;
    if (flow.kind !== 'break' && flow.kind !== 'continue') return false;
    state.flow = flow.levels > 1 ? { kind: flow.kind, levels: flow.levels - 1 } : undefined;
    return flow.kind === 'continue' && flow.levels === 1;
  }

  private *caseOf(command: Extract<Command, { kind: 'case' }>, streams: Streams): Operation<number> {
    const { shell } = this;
    const text = yield* shell.expander.text(command.word);
    for (const { patterns, body } of command.arms) {
      for (const pattern of patterns) {
        const glob = new Glob(yield* shell.expander.pattern(pattern));
        if (!glob.matches(text, shell.expander.effort)) continue;
        return yield* this.body(body, streams);
      }
    }
    return shell.isBroken ? shell.brokenOff(streams) : 0;
  }
}
