// What connections wait for, as a program for a container: `node waiting.js HOST`. In virtual time it takes no time.

import { Client, Pool } from 'pg';

const [, , host = 'localhost'] = process.argv;
const config = { host, user: 'postgres', password: 'secret', database: 'postgres' };
/** A transaction that has written keeps the session. */
const WRITING = 'begin; update counter set n = 2';
const asleep = (ms: number): Promise<void> =>
  new Promise((done) => {
    setTimeout(done, ms);
  });

/** The answer or the refusal, and after how many seconds it came. */
async function timed(action: Promise<{ rows: unknown[] }>): Promise<unknown[]> {
  const from = Date.now();
  const answer = await action.then(
    ({ rows }) => rows,
    ({ code, message, detail }: Record<string, unknown>) => [code, message, detail],
  );
  return [Math.round((Date.now() - from) / 1000), ...answer];
}

async function main(): Promise<void> {
  const pool = new Pool({ ...config, max: 2 });
  const first = await pool.connect();
  await first.query(WRITING);
  const waits = timed(pool.query('select 1 as n'));
  await asleep(4000);
  await first.query('commit');
  const answers: Record<string, unknown[]> = { waits: await waits };
  await first.query(WRITING);
  answers.waitsForItself = await timed(pool.query('select 1 as n'));
  await first.query('rollback');
  await first.query('select pg_advisory_lock(1)');
  const second = await pool.connect();
  await second.query('begin');
  answers.waitsInTransaction = await timed(second.query('select pg_advisory_lock(1)'));
  await second.query('rollback');
  await second.query('create table done (n int)');
  answers.waitsAfterCommit = await timed(
    second.query('do $$ begin insert into done values (1); commit; perform pg_advisory_lock(1); end $$'),
  );
  answers.doneOnce = await timed(second.query('select n from done'));
  second.release();
  first.release();

  const silent = new Client(config);
  silent.on('error', () => undefined);
  await silent.connect();
  await silent.query(WRITING);
  const tries: unknown[] = [];
  for (let last: unknown; last !== 1; tries.push(last)) {
    [, last] = await timed(pool.query<{ n: number }>('select 1 as n').then(({ rows }) => ({ rows: [rows[0]!.n] })));
  }
  answers.frees = tries;

  const slow = new Client({ ...config, options: '-c transaction_timeout=2s' }).on('error', () => undefined);
  await slow.connect();
  answers.takesTooLong = await timed(slow.query('select pg_sleep(9)'));
  answers.goesOn = await timed(pool.query('select 1 as n'));
  process.stdout.write(`${JSON.stringify(answers)}\n`);
  process.exit();
}

void main();
