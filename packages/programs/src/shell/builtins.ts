// Commands that the shell runs itself. POSIX sections 2.14 and XCU 4; messages of busybox ash 1.35.

import { type Sys, absolutePath, parseSignal, signalText } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { echoed, printf } from '../program/text/echo.js';
import { evaluateTest } from '../program/system/condition.js';
import { kill } from '../program/system/processes.js';
import { ShellArray } from './arrays.js';
import type { Expander } from './expand.js';
import { getopts } from './getopts.js';
import { jobLine } from './jobs.js';
import type { ShellState, Streams } from './state.js';
import { ulimit } from './ulimit.js';

/** What a builtin may touch. */
export interface BuiltinCall {
  readonly sys: Sys;
  readonly state: ShellState;
  readonly streams: Streams;
  readonly expander: Expander;
  readonly argv: readonly string[];
  /** Complains as `sh: cd: line 0: …` does. */
  readonly complain: (text: string) => void;
  readonly evaluate: (source: string) => Operation<number>;
}

type Builtin = (call: BuiltinCall) => Operation<number>;

/** Builtins that end a shell which is not interactive when they are called wrongly. */
const WRONG = 2;

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', function* () { return 0; }],
  ['true', function* () { return 0; }],
  ['false', function* () { return 1; }],
  ['echo', function* ({ streams, argv }) { streams.stdout(echoed(argv)); return 0; }],
  ['printf', function* (call) { return yield* printf(speaking(call), call.argv, `${call.state.name}: `); }],
  ['test', function* (call) { return evaluateTest(speaking(call), call.argv, `${call.state.name}: `); }],
  ['[', function* (call) { return evaluateTest(speaking(call), call.argv, `${call.state.name}: `); }],
  ['[[', function* (call) { return evaluateTest(speaking(call), call.argv, `${call.state.name}: `); }],
  ['pwd', function* ({ streams, sys }) { streams.stdout(`${sys.cwd}\n`); return 0; }],
  ['cd', changeFolder],
  ['exit', leave('exit')],
  ['return', leave('return')],
  ['break', leaveLoop('break')],
  ['continue', leaveLoop('continue')],
  ['export', declare('export')],
  ['readonly', declare('readonly')],
  ['local', declare('local')],
  ['unset', unset],
  ['set', setOptions],
  ['shift', shift],
  ['read', read],
  ['eval', function* ({ argv, evaluate }) { return yield* evaluate(argv.slice(1).join(' ')); }],
  ['.', source],
  ['source', source],
  ['trap', trap],
  ['wait', wait],
  ['jobs', function* ({ state, streams }) {
    for (const row of [...state.told].reverse()) streams.stdout(jobLine(state, row));
    if (!state.interactive) state.forgetEnded();
    return 0;
  }],
  ['kill', killed],
  ['ulimit', function* (call) { return ulimit(call); }],
  ['getopts', function* (call) { return getopts(call); }],
  ['let', function* ({ argv, expander }) {
    return Number(!argv.slice(1).map((word) => expander.calculate(word)).at(-1));
  }],
  ['alias', alias],
  ['unalias', unalias],
  ['umask', function* ({ argv, streams }) {
    if (argv.length === 1) streams.stdout('0022\n');
    return 0;
  }],
]);

/** Builtins of bash alone. */
export const bashBuiltins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  ['declare', declare('local')],
  ['typeset', declare('local')],
  ['mapfile', mapfile],
  ['readarray', mapfile],
  ['shopt', function* ({ state, argv: [, flag = '', ...names] }) {
    if (!/[su]/.test(flag)) return Number(!names.every((name) => state.options.has(name)));
    for (const name of names) state.setOptions(flag.includes('s') ? '-o' : '+o', name);
    return 0;
  }],
]);

function* mapfile({ sys, state, streams, argv }: BuiltinCall): Operation<number> {
  const lines = (yield* sys.readAll(streams.stdin)).match(/[^\n]*\n|[^\n]+/g) ?? [];
  state.setList(argv.slice(1).find((word) => /^[A-Za-z_]/.test(word)) ?? 'MAPFILE',
    argv.includes('-t') ? lines.map((line) => line.replace('\n', '')) : lines);
  return 0;
}

/** A Sys whose output goes where the builtin's goes. */
export function speaking({ sys, streams }: Pick<BuiltinCall, 'sys' | 'streams'>): Sys {
  return Object.create(sys, { stdout: { value: streams.stdout }, stderr: { value: streams.stderr } }) as Sys;
}

function* changeFolder({ sys, state, argv, complain, streams }: BuiltinCall): Operation<number> {
  const wanted = argv[1] === '-' ? state.variables.get('OLDPWD') ?? sys.cwd
    : argv[1] ?? state.variables.get('HOME') ?? sys.cwd;
  const path = absolutePath(sys.cwd, wanted);
  if (sys.files.list(path) === undefined) {
    const reason = sys.files.read(path) === undefined ? 'No such file or directory' : 'Not a directory';
    complain(`can't cd to ${wanted}: ${reason}`);
    return WRONG;
  }
  state.share('OLDPWD', sys.cwd);
  sys.cwd = path;
  state.share('PWD', path);
  if (argv[1] === '-') streams.stdout(`${path}\n`);
  return 0;
}

function leave(kind: 'exit' | 'return'): Builtin {
  return function* ({ state, argv, complain }) {
    const text = argv[1];
    if (text !== undefined && !/^\d+$/.test(text)) {
      complain(`Illegal number: ${text}`);
      state.flow = { kind: 'error' };
      return WRONG;
    }
    state.flow = { kind };
    return text === undefined ? state.status : Number(text) & 255;
  };
}

function leaveLoop(kind: 'break' | 'continue'): Builtin {
  return function* ({ state, argv }) {
    const levels = Number(argv[1] ?? 1);
    const wanted = levels >= 1 ? levels : 1;
    if (state.loopDepth > 0) state.flow = { kind, levels: wanted < state.loopDepth ? wanted : state.loopDepth };
    return 0;
  };
}

function declare(kind: 'export' | 'readonly' | 'local'): Builtin {
  return function* ({ state, argv, streams, complain }) {
    const isFlag = (word: string): boolean => word === '-p' || (state.isBash && word.startsWith('-'));
    const flags = argv.filter(isFlag).join('');
    const words = argv.slice(1).filter((word) => !isFlag(word));
    if (/f/i.test(flags)) return Number(!words.every((name) => state.functions.has(name)));
    if (words.length === 0 && kind !== 'local') {
      const names = kind === 'export' ? state.exported : state.readonlyNames;
      for (const name of [...names].sort()) streams.stdout(`${kind} ${name}='${state.variables.get(name) ?? ''}'\n`);
    }
    for (const word of words) {
      const cut = word.indexOf('=');
      const name = cut < 0 ? word : word.slice(0, cut);
      if (!/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) {
        complain(`${word}: bad variable name`);
        return WRONG;
      }
      const frame = kind === 'local' && !flags.includes('g') ? state.frames.at(-1) : undefined;
      if (frame !== undefined && !frame.has(name)) {
        frame.set(name, state.arrays.get(name) ?? state.variables.get(name));
        if (state.isBash) state.replace(name, undefined);
      }
      if (flags.includes('A') && !state.arrays.has(name)) state.setArray(name, new ShellArray(true));
      if (cut >= 0) state.variables.set(name, word.slice(cut + 1));
      if (kind === 'export' || flags.includes('x')) state.exported.add(name);
      if (kind === 'readonly' || (flags.includes('r') && frame === undefined)) state.readonlyNames.add(name);
    }
    return 0;
  };
}

function* unset({ state, argv, expander }: BuiltinCall): Operation<number> {
  for (const name of argv.slice(1)) {
    if (name === '-v' || name === '-f') continue;
    const [, owner = '', subscript = ''] = /^(\w+)\[(.*)\]$/.exec(name) ?? [];
    const array = state.arrays.get(owner);
    if (argv[1] === '-f') state.functions.delete(name);
    else if (array !== undefined) array.delete(expander.keyIn(array, subscript));
    else {
      state.replace(name, undefined);
      state.exported.delete(name);
    }
  }
  return 0;
}

function* setOptions({ state, argv, streams }: BuiltinCall): Operation<number> {
  if (argv.length === 1) {
    const own = new Map([['PS1', '\\w \\$ '], ...state.variables]);
    for (const [name, value] of [...own].sort(([a], [b]) =>
      (a < b ? -1 : 1))) streams.stdout(`${name}='${value}'\n`);
    return 0;
  }
  for (let at = 1; at < argv.length; at++) {
    const word = argv[at]!;
    if (word === '--' || !/^[-+]./.test(word)) {
      state.positional = argv.slice(word === '--' ? at + 1 : at);
      return 0;
    }
    if (state.setOptions(word, argv[at + 1])) at++;
  }
  return 0;
}

function* shift({ state, argv }: BuiltinCall): Operation<number> {
  const count = Number(argv[1] ?? 1);
  if (!(count <= state.positional.length)) return 1;
  state.positional = state.positional.slice(count);
  return 0;
}

function* read({ sys, state, streams, argv, expander }: BuiltinCall): Operation<number> {
  let raw = false;
  let array: string | undefined;
  let from = streams.stdin;
  let at = 1;
  for (; argv[at]?.startsWith('-'); at++) {
    if (argv[at]!.includes('r')) raw = true;
    if (/[pt]$/.test(argv[at]!)) at++;
    else if (argv[at]!.endsWith('a')) array = argv[++at];
    else if (argv[at]!.endsWith('u')) from = streams.more?.get(Number(argv[++at]))?.source;
  }
  let line: string | undefined;
  if (state.interactive) {
    const typed = yield* sys.readLineOrSignal(from);
    if (typed === 'signal' && state.interrupted) {
      streams.stderr('\n');
      return 130;
    }
    line = typeof typed === 'object' ? typed.line : undefined;
  } else {
    line = yield* sys.readLine(from);
  }
  const names = argv.slice(at);
  const text = raw ? line ?? '' : (line ?? '').replace(/\\(.)/g, '$1');
  if (array !== undefined) state.setList(array, expander.split(text).texts);
  else if (names.length === 0) state.variables.set('REPLY', text);
  const separators = state.variables.get('IFS') ?? ' \t\n';
  const trimmed = separators === '' ? text : text.replace(/^[ \t]+|[ \t]+$/g, '');
  let rest = trimmed;
  names.forEach((name, index) => {
    const cut = index === names.length - 1 ? -1 : [...rest].findIndex((char) => separators.includes(char));
    state.variables.set(name, cut < 0 ? rest : rest.slice(0, cut));
    rest = cut < 0 ? '' : rest.slice(cut + 1).trimStart();
  });
  return line === undefined ? 1 : 0;
}

function* source({ sys, argv, evaluate, complain, state }: BuiltinCall): Operation<number> {
  const name = argv[1] ?? '';
  const text = sys.files.read(absolutePath(sys.cwd, name));
  if (text === undefined) {
    complain(`can't open '${name}': No such file or directory`);
    state.flow = { kind: 'error' };
    return WRONG;
  }
  const outer = state.arrays.get('BASH_SOURCE');
  if (state.isBash) state.setList('BASH_SOURCE', [name, ...outer?.values() ?? []]);
  const status = yield* evaluate(text);
  state.replace('BASH_SOURCE', outer);
  if (state.flow?.kind === 'return') state.flow = undefined;
  return status;
}

function* trap({ sys, state, argv, streams, complain }: BuiltinCall): Operation<number> {
  const words = argv.slice(argv[1] === '--' ? 2 : 1);
  if (words.length === 0) {
    for (const [name, command] of state.traps) streams.stdout(`trap -- '${command}' ${name}\n`);
    return 0;
  }
  // A first word that is a number names a signal whose trap is to go.
  const resets = words[0] === '-' || words.length === 1;
  for (const word of words.slice(words.length === 1 ? 0 : 1)) {
    const signal = parseSignal(word);
    const name = word === 'EXIT' || word === '0' ? 'EXIT' : word === 'ERR' ? word : signal;
    if (name === undefined) {
      complain(`${word}: invalid signal specification`);
      return 1;
    }
    if (resets) state.traps.delete(name);
    else state.traps.set(name, words[0]!);
    if (signal === undefined || name === 'EXIT') continue;
    sys.catchSignal(signal, () => {
      const command = state.traps.get(name);
      if (command !== undefined) state.dueTraps.push(command);
      else if (sys.pid !== 1) void sys.kill(sys.pid, 'SIGKILL');
    });
  }
  return 0;
}

function* wait({ state, argv, streams }: BuiltinCall): Operation<number> {
  const wanted = argv[1] === undefined ? [...state.jobs] : state.jobs.filter((job) => argv.includes(String(job.pid)));
  if (argv[1] !== undefined && wanted.length === 0) return 127;
  let status = 0;
  for (const job of wanted) {
    const ended = yield* job.waitOrSignal();
    if (ended === undefined) return 143;
    state.jobs.splice(state.jobs.indexOf(job), 1);
    const killer = job.endedBy === undefined || state.interactive ? undefined : signalText(job.endedBy);
    if (killer !== undefined) streams.stderr(`${killer}\n`);
    status = argv[1] === undefined ? 0 : ended;
  }
  return status;
}

/** A signal to oneself arrives before the next command. */
function* killed(call: BuiltinCall): Operation<number> {
  const { state } = call;
  // `%2`: by the number of the job.
  const argv = call.argv.map((word) => {
    const number = /^%(\d+)$/.exec(word)?.[1];
    if (number === undefined) return word;
    return String(state.told.find((row) => row.number === Number(number))?.job.pid ?? word);
  });
  const status = yield* kill(speaking(call), argv, `${state.name}: `);
  yield* call.sys.sleep(0);
  return status;
}

function* alias({ state, argv, streams, complain }: BuiltinCall): Operation<number> {
  if (argv.length === 1) for (const [name, value] of state.aliases) streams.stdout(`${name}='${value}'\n`);
  let status = 0;
  for (const word of argv.slice(1)) {
    const cut = word.indexOf('=');
    const known = state.aliases.get(word);
    if (cut > 0) state.aliases.set(word.slice(0, cut), word.slice(cut + 1));
    else if (known !== undefined) streams.stdout(`${word}='${known}'\n`);
    else {
      complain(`${word} not found`);
      status = 1;
    }
  }
  return status;
}

function* unalias({ state, argv }: BuiltinCall): Operation<number> {
  if (argv[1] === '-a') state.aliases.clear();
  for (const name of argv.slice(1)) state.aliases.delete(name);
  return 0;
}
