// The load of the case sqlite-wal-reset at full speed on this machine's kernel, until rows are lost or the
// database is corrupt. It takes the path of a sqlite3 program, and prints the CPU time of each try.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { cpuSeconds } from '../../support/jest/cpu-time.cjs';

const TRIES = 3;
const CPU_SECONDS_MAX = 30;
const WRITERS = 2;
const ROWS = 1000;
const INSERTS = Array.from({ length: ROWS }, (_, v) => `insert into s values (${v}, zeroblob(${(v % 3) * 4100}));\n`);
const CHECKPOINTS = 'pragma wal_checkpoint;\n'.repeat(1000);

const [program] = process.argv.slice(2);
if (program === undefined) {
  process.stderr.write('usage: stress-sqlite.mjs PATH/sqlite3\n');
  process.exit(2);
}

function open(file) {
  const child = spawn(program, ['-cmd', '.timeout 60000', file], { stdio: ['pipe', 'ignore', 'pipe'] });
  const errors = Promise.all([text(child.stderr), once(child, 'close')]).then(([written]) => written);
  return { input: child.stdin, errors };
}

/** Fills a new database, and returns its damage, if any. */
async function round(file) {
  execFileSync(program, [file, 'pragma journal_mode = wal; create table s (v, body)']);
  const [checkpointer, ...writers] = Array.from({ length: 1 + WRITERS }, () => open(file));
  const feed = () => checkpointer.input.writable && checkpointer.input.write(CHECKPOINTS, feed);
  feed();
  for (const { input } of writers) input.end(INSERTS.join(''));
  const errors = await Promise.all(writers.map((each) => each.errors));
  checkpointer.input.end();
  await checkpointer.errors;
  const acknowledged = WRITERS * ROWS - (errors.join('').match(/database is locked/g)?.length ?? 0);
  const { stdout, stderr } = spawnSync(program, [file, 'pragma integrity_check(1); select count(*) from s']);
  const state = `${stdout}${stderr}`.trim().replaceAll('\n', ' ');
  return state === `ok ${acknowledged}` ? undefined : `expected "ok ${acknowledged}", got "${state}"`;
}

for (let attempt = 1; attempt <= TRIES; attempt++) {
  const before = cpuSeconds();
  let damage;
  let rounds = 0;
  for (; damage === undefined && cpuSeconds() - before < CPU_SECONDS_MAX; rounds++) {
    const folder = mkdtempSync(join(tmpdir(), 'netreel-stress-'));
    damage = await round(join(folder, 'db')).finally(() => rmSync(folder, { recursive: true }));
  }
  const spent = `${rounds * WRITERS * ROWS} inserts, ${(cpuSeconds() - before).toFixed(1)} CPU s`;
  process.stdout.write(`try ${attempt}: ${spent}: ${damage ?? 'no damage'}\n`);
}
