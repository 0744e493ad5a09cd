// sh, ash and bash: -c, a script file, or commands from standard input. Text of busybox ash 1.35.

import { type Sys, absolutePath, hasScriptForBash } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { Shell } from './execute.js';
import { conversation } from './interactive.js';
import { parseCommands } from './parse.js';
import { ShellState } from './state.js';

export function* sh(sys: Sys, argv: readonly string[]): Operation<number> {
  const called = argv[0]!.endsWith('bash') ? '/bin/sh' : argv[0]!;
  const state = ShellState.fromEnvironment(called, sys);
  const shell = new Shell(sys, state);
  state.isBash = argv[0]!.endsWith('bash') || (called === '/bin/sh' && hasScriptForBash(sys.files));
  if (state.isBash) {
    state.setList('BASH_VERSION', ['5.2.15(1)-release']);
    for (const name of ['UID', 'EUID']) if (!sys.env.has(name)) state.setList(name, [String(sys.credentials.uid)]);
  }
  let at = 1;
  let command = false;
  for (; argv[at] !== undefined && /^[-+]./.test(argv[at]!); at++) {
    if (argv[at] === '--') {
      at++;
      break;
    }
    if (argv[at]!.startsWith('--')) continue;
    command ||= argv[at]!.includes('c');
    if (state.setOptions(argv[at]!.replace('c', ''), argv[at + 1])) at++;
  }
  if (command) {
    if (argv[at] === undefined) {
      sys.stderr(`${called}: -c requires an argument\n`);
      return 2;
    }
    state.name = argv[at + 1] ?? called;
    state.named = argv[at + 1] !== undefined;
    state.positional = argv.slice(at + 2);
    state.status = yield* shell.script(argv[at]!, true);
  } else if (argv[at] !== undefined && !state.options.has('s')) {
    const file = argv[at]!;
    const text = sys.files.read(absolutePath(sys.cwd, file));
    if (text === undefined) {
      sys.stderr(`${called}: can't open '${file}': No such file or directory\n`);
      return 2;
    }
    state.name = file;
    if (state.isBash) state.setList('BASH_SOURCE', [file]);
    state.positional = argv.slice(at + 1);
    state.status = yield* shell.script(text, false);
  } else {
    state.positional = argv.slice(at);
    const typedAt = sys.isTerminal(0) && sys.isTerminal(2);
    yield* typedAt || state.options.has('i')
      ? conversation(sys, shell, argv[0]!.endsWith('bash')) : fromInput(sys, shell);
  }
  yield* shell.atExit();
  return state.status;
}

/** A command runs as soon as its last line has been read; what it reads itself is gone for the shell. */
function* fromInput(sys: Sys, shell: Shell): Operation<void> {
  const { state } = shell;
  let source = '';
  for (;;) {
    const line = yield* sys.readLine();
    if (line !== undefined) source += `${line}\n`;
    const parsed = parseCommands(source, state.isBash);
    if (parsed.incomplete && line !== undefined) continue;
    state.status = yield* shell.script(source, false);
    source = '';
    if (line === undefined || state.flow !== undefined) return;
  }
}
