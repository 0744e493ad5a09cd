// Calls everything that Node.js has from within a lab, module by module, also the inner objects behind symbols, which
// no program should touch. Usage: node test/soak/walk.mjs [outside] [MODULE…]. Names each call that ended the process.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const words = process.argv.slice(2);
const isOutside = words[0] === 'outside';
if (isOutside) words.shift();
const depth = isOutside ? [] : ['inside'];
const modules = words.length > 0 ? words : [...builtinModules.filter((id) => !id.startsWith('_')), 'globals'];
const walk = fileURLToPath(new URL('../full/nodejs/walk.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'netreel-walk-'));
const call = join(folder, 'call');

let flaws = 0;
for (const id of modules) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [walk, call, ...depth, id], {
    cwd: folder,
    encoding: 'utf8',
  });
  if (status === 0) continue;
  flaws++;
  const reason = /Assertion failed.*|FATAL.*|^\w*Error.*/m.exec(stderr)?.[0] ?? stdout.trim();
  console.log(`✗ ${readFileSync(call, 'utf8').trim()}: ${reason}`);
}
rmSync(folder, { recursive: true });
console.log(`${modules.length} modules, ${flaws} with a flaw`);
process.exit(flaws === 0 ? 0 : 1);
