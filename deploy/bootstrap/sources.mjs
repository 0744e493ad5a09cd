// Which sources a command is made of: the launcher asks whether one of them is newer than what was compiled.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const COMMAND = /^packages\/interfaces\/cli\/src\/command\/(?:[a-z]+\/)?([a-z-]+)\.ts$/;
/** What each begins with, and all that `--help` needs. */
const FIRST = ['packages/interfaces/cli/src/main.ts', 'packages/interfaces/cli/src/program/program.ts'];
/** Not bundled, and yet part of every command. */
const OTHERS = ['pnpm-lock.yaml', 'deploy/bootstrap/load.cjs'];

/** Its programs are bundled apart, and are part of every command that can start them. */
const isOfPostgres = (file) => file.startsWith('packages/guests/postgres/');

/** Writes a list for each command that has a file of its own, one for `--help`, and one with `all` sources. */
export function listSources({ outputs }, all, folder) {
  const fileOf = new Map(Object.entries(outputs).map(([path, { entryPoint }]) => [entryPoint, path]));
  /** `late`: also what is loaded while the command runs. */
  const behind = (entries, late) => {
    const files = new Set();
    const walk = (path) => {
      if (files.has(path) || outputs[path] === undefined) return;
      files.add(path);
      for (const each of outputs[path].imports) if (late || each.kind === 'import-statement') walk(each.path);
    };
    for (const entry of entries) walk(fileOf.get(entry));
    const bundled = [...files]
      .flatMap((path) => Object.keys(outputs[path].inputs))
      .filter((file) => /^(packages|services)\//.test(file));
    return bundled.some(isOfPostgres) ? [...bundled, ...all.filter(isOfPostgres)] : bundled;
  };
  const first = behind(FIRST, false);
  const entries = [...fileOf.keys()].filter((entry) => entry !== undefined);
  const lists = new Map([
    ['--help', first],
    ['all', all],
  ]);
  for (const entry of entries) {
    const name = COMMAND.exec(entry)?.[1];
    if (name === undefined) continue;
    const files = [...first, ...behind([entry], true)];
    // A large command also starts threads and processes, to whose sources no import leads.
    lists.set(name, files.length > all.length / 2 ? all : files);
  }
  mkdirSync(folder, { recursive: true });
  for (const [name, files] of lists) {
    writeFileSync(join(folder, name), [...new Set([...files, ...OTHERS])].join('\n'));
  }
}
