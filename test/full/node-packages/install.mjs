// Fetches the packages that the programs beside this file use: once, as the lock file has them, into `.netreel`.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const own = fileURLToPath(new URL('.', import.meta.url));
const state = join(own, '../../../.netreel');
const tool = join(state, 'tools', 'node_modules', 'pnpm', 'bin', 'pnpm.mjs');

/** The folder, which looks like a user's. `isAll`: those of the soak too. */
export function installPackages(isAll) {
  const folder = join(state, 'node-packages', isAll ? 'all' : 'few');
  const stampFile = join(folder, 'installed.stamp');
  const stamp = readFileSync(join(own, 'pnpm-lock.yaml'), 'utf8');
  const isThere = existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp;
  mkdirSync(folder, { recursive: true });
  for (const name of ['package.json', 'pnpm-lock.yaml', 'scenario.yaml', 'programs']) {
    cpSync(join(own, name), join(folder, name), { recursive: true });
  }
  if (isThere) return folder;
  // Files, and no links into a store.
  execFileSync(
    process.execPath,
    [
      tool,
      'install',
      '--dir',
      folder,
      '--ignore-workspace',
      '--ignore-scripts',
      '--frozen-lockfile',
      '--node-linker=hoisted',
      '--config.engine-strict=false',
      ...(isAll ? [] : ['--prod']),
    ],
    { stdio: ['ignore', 'ignore', 'pipe'], encoding: 'utf8', env: { ...process.env, CI: 'true' } },
  );
  writeFileSync(stampFile, stamp);
  return folder;
}
