// Packages of npm in simulated containers: lives the scenario beside this file in one process and over processes, and
// re-executes it. Usage: node test/full/node-packages/run.mjs. Names what failed; exit 1 when anything did.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installPackages } from './install.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const scenario = join(installPackages(true), 'scenario.yaml');
const problems = [];

function netreel(...words) {
  const { status, stdout, stderr } = spawnSync(join(root, 'netreel'), words, { cwd: root, encoding: 'utf8' });
  if (status !== 0 && words[0] !== 'run') problems.push(`netreel ${words.join(' ')}: ${status}\n${stdout}${stderr}`);
  return stdout === '' ? stderr : stdout;
}

function live(mode) {
  const last = netreel('run', scenario, '--mode', mode, '--json').trim().split('\n').at(-1);
  if (!last.startsWith('{')) throw new Error(`the scenario could not be run ${mode}: ${last}`);
  const result = JSON.parse(last);
  for (const { name, held, detail } of result.checks) if (!held) problems.push(`${mode}, ${name}: ${detail}`);
  return result;
}

const embedded = live('embedded');
const spread = live('processes');
if (embedded.history !== spread.history) problems.push('over processes the history is another one');
netreel('verify', embedded.run);
for (const problem of problems) console.log(`✗ ${problem}`);
if (problems.length === 0) console.log(`✓ all packages did their work, in one history: ${embedded.history}`);
process.exitCode = problems.length === 0 ? 0 : 1;
