// A reader's terminal whose shell hands the commands that only compute and print to a warm process.

import { execFileSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { netreel, temporaryFolder } from './command.js';
import { IS_EXHAUSTIVE } from './extent.js';
import { type Terminal, terminal } from './terminal.js';

const WARM = 'agree|at|clone|events|explore|export|fork|log|ls|map|prune|reach|run|trace|verify|why|why-lost|workers';

/** `asked` and `answered` are named pipes. NETREEL_CALLED is what the launcher sets. */
const functionFor = (folder: string): string => `netreel() {
  case " $* " in *' --up '* | *' --live '*) command netreel "$@"; return ;; esac
  case $1 in ${WARM}) ;; *) command netreel "$@"; return ;; esac
  local call='${folder}' status
  printf '%s\\0' "$@" >"$call/words"
  NETREEL_CALLED=$(type -P netreel) env -0 >"$call/environment"
  echo >"$call/asked"
  read -r status <"$call/answered"
  cat "$call/stderr" >&2
  cat "$call/stdout"
  return "$status"
}`;

/**
 * As `terminal`, but such commands must not overlap, and their standard error comes before their output.
 * `./netreel` starts a process, as does every command under `test:release`.
 */
export function warmTerminal(): Terminal {
  const plain = terminal();
  if (IS_EXHAUSTIVE) return plain;
  const folder = temporaryFolder();
  let asked: Socket;
  let answered: number;
  beforeAll(() => {
    execFileSync('mkfifo', ['asked', 'answered'], { cwd: folder });
    asked = new Socket({ fd: openSync(join(folder, 'asked'), 'r+'), writable: false });
    // Both pipes stay open for writing, so that no reader meets their end between two commands.
    answered = openSync(join(folder, 'answered'), 'r+');
    asked.on('data', () => void execute(folder).then((status) => writeSync(answered, `${status}\n`)));
  });
  afterAll(() => {
    asked.destroy();
    closeSync(answered);
  });
  return { ...plain, type: (block, replaced) => plain.type(`${functionFor(folder)}\n${block}`, replaced) };
}

async function execute(folder: string): Promise<number> {
  const listIn = (name: string): string[] => readFileSync(join(folder, name), 'utf8').split('\0').slice(0, -1);
  const environment: NodeJS.ProcessEnv = Object.fromEntries(listIn('environment').map((each) => each.split(/=(.*)/s)));
  const options = { home: environment['NETREEL_HOME']!, cwd: environment['PWD']!, environment };
  const { status, stdout, stderr } = await netreel(listIn('words'), options);
  writeFileSync(join(folder, 'stdout'), stdout);
  writeFileSync(join(folder, 'stderr'), stderr);
  return status ?? 128;
}
