// What users' programs say to PostgreSQL through `pg`. Each conversation answers something that every PostgreSQL has to
// answer alike: the same file talks with a real server, with Netreel's on this machine, and from within a lab.

import { Client, type ClientConfig, Pool } from 'pg';

type Conversation = (connect: () => Promise<Client>, config: ClientConfig) => Promise<unknown>;

const asleep = (ms: number): Promise<void> =>
  new Promise((done) => {
    setTimeout(done, ms);
  });
const refusal = async (action: Promise<unknown>): Promise<string> => {
  try {
    await action;
    return 'no error';
  } catch (error) {
    const { code = '', message } = error as { code?: string; message: string };
    return `${code} ${message}`.trim();
  }
};

/** The first column of the first row. */
const value = async (client: Client, sql: string): Promise<unknown> =>
  Object.values((await client.query(sql)).rows[0] ?? {})[0];
const until = async (client: Client, sql: string, wanted: string): Promise<void> => {
  for (let tries = 0; tries < 500 && (await value(client, sql)) !== wanted; tries++) await asleep(20);
};
/** The code with which the server ends a connection. */
const farewell = (client: Client): Promise<unknown> =>
  new Promise((done) => {
    client.on('error', (error) => done((error as { code?: string }).code));
  });

export const conversations: Readonly<Record<string, Conversation>> = {
  async 'types come back as they were sent'(connect) {
    const client = await connect();
    await client.query(`create table kinds (id serial primary key, big bigint, part numeric(8,2), word varchar(5),
      at timestamptz, day date, is_so boolean, things jsonb, many int[], raw bytea, unique (word))`);
    await client.query(
      `insert into kinds (big, part, word, at, day, is_so, things, many, raw)
      values ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
      [
        '9007199254740993',
        '12.50',
        "ab'c",
        '2024-02-29T12:00:00Z',
        '2024-02-29',
        true,
        { a: [1, null] },
        [1, 2],
        Buffer.from([0, 255]),
      ],
    );
    const {
      rows: [row],
      fields,
    } = await client.query<Record<string, unknown>>(`select big, part, word, at, day::text,
      is_so, things, many, encode(raw, 'hex') as raw from kinds`);
    return [row, fields.map(({ dataTypeID }) => dataTypeID)];
  },
  async 'errors have their codes'(connect) {
    const client = await connect();
    const answers: string[] = [];
    const texts = [
      'select * from nowhere',
      'select 1/0',
      'selec',
      "insert into kinds (word) values ('ab''c')",
      "insert into kinds (word) values ('too long')",
      'select nothing()',
    ];
    for (const sql of texts) answers.push(await refusal(client.query(sql)));
    return [answers, (await client.query('select 1 as alive')).rows];
  },
  async 'a transaction is all or nothing'(connect) {
    const client = await connect();
    const count = async (): Promise<unknown> => (await client.query('select count(*)::int from kinds')).rows[0];
    await client.query('begin');
    await client.query("insert into kinds (word) values ('one')");
    await client.query('savepoint here');
    const inside = [
      await refusal(client.query("insert into kinds (word) values ('one')")),
      await refusal(client.query('select 1')),
    ];
    await client.query('rollback to here');
    await client.query("insert into kinds (word) values ('two')");
    const before = await count();
    await client.query('rollback');
    return [inside, before, await count()];
  },
  async 'an advisory lock belongs to its connection'(connect) {
    const [one, other] = [await connect(), await connect()];
    const ask = async (client: Client, calls: string): Promise<unknown> =>
      (
        await client.query({
          text: `select ${calls.replaceAll(/(try_)?(\w*lock\w*\()/g, 'pg_$1advisory_$2')}`,
          rowMode: 'array',
        })
      ).rows[0];
    const warnings: unknown[] = [];
    other.on('notice', ({ code, message }) => warnings.push(code, message));
    const held = async (): Promise<unknown> =>
      (
        await one.query(`select distinct classid, objid, objsubid, mode
      from pg_locks where locktype = 'advisory' order by 1, 2, 3`)
      ).rows;
    await one.query('begin');
    const answers = [await ask(one, 'try_lock(-5), try_lock(-5), try_lock(1, -2), try_lock_shared(7)')];
    await one.query('rollback');
    answers.push(
      await held(),
      await ask(
        other,
        'try_lock(-5), try_lock(1, -2), try_lock(1, 2), try_lock_shared(7), '
          + 'try_lock(7), try_xact_lock(-5), try_xact_lock_shared(7), unlock(-5), unlock_shared(9)',
      ),
    );
    for (let round = 0; round < 2; round++) {
      answers.push(await ask(one, 'unlock(-5)'), await ask(other, 'try_lock(-5)'));
    }
    await other.query('discard all');
    answers.push(await held(), await ask(other, 'try_lock(1, -2)'), await ask(one, 'unlock_all()'), await held());
    return [answers, warnings];
  },
  async 'connections wait for an advisory lock in turn'(connect) {
    const [leader, second, third, other] = [await connect(), await connect(), await connect(), await connect()];
    const order: unknown[] = [];
    await leader.query('create table terms (n int); select pg_advisory_lock(3)');
    await second.query('create sequence arrivals');
    const text = "select pg_advisory_lock($1) where nextval('arrivals') > 0";
    const waits = [
      second
        .query({ name: 'lock', text, values: [3] })
        .then(() => order.push('second'))
        .then(() => second.query('select pg_advisory_unlock(3)')),
    ];
    // No rollback resets a sequence, so it tells that the statement has begun.
    while ((await other.query('select from arrivals where is_called')).rowCount === 0) await asleep(10);
    waits.push(
      third
        .query('begin; insert into terms values (1); select pg_advisory_xact_lock(3); commit')
        .finally(() => order.push('third')),
    );
    for (const setting of ['lock_timeout = 50', 'lock_timeout = 0; set statement_timeout = 300']) {
      await other.query(`set ${setting}`);
      order.push(await refusal(other.query('select pg_advisory_lock(3)')));
    }
    await other.query('reset all');
    await leader.end();
    await Promise.all(waits);
    return [order, (await other.query('select count(*)::int, pg_try_advisory_lock(3) from terms')).rows];
  },
  async 'a deadlock of advisory locks fails one statement'(connect) {
    const clients = [await connect(), await connect()];
    for (const [index, client] of clients.entries()) await client.query('select pg_advisory_lock(4, $1)', [index]);
    return (
      await Promise.all(
        clients.map(async (client, index) => {
          const answer = await refusal(client.query('select pg_advisory_lock(4, $1)', [1 - index]));
          await client.query('select pg_advisory_unlock_all()');
          return answer;
        }),
      )
    ).sort();
  },
  async 'a connection that breaks takes its transaction along'(connect) {
    const [broken, other] = [await connect(), await connect()];
    broken.on('error', () => undefined);
    await broken.query("begin; insert into kinds (word) values ('lost')");
    (broken as unknown as { connection: { stream: { destroy(): void } } }).connection.stream.destroy();
    await asleep(100);
    return (await other.query("select count(*)::int from kinds where word = 'lost'")).rows;
  },
  async 'prepared statements and settings belong to their connection'(connect) {
    const [one, two] = [await connect(), await connect()];
    await one.query("set timezone to 'Asia/Tokyo'");
    await one.query('set search_path to pg_catalog');
    const ask = async (client: Client, text: string): Promise<unknown> =>
      (await client.query({ name: 'same', text, values: [1] })).rows[0];
    return [
      await ask(one, 'select 1 as x, $1::int as y'),
      await ask(two, 'select 2 as x, $1::int as y'),
      await ask(one, 'select 1 as x, $1::int as y'),
      (await one.query('show timezone')).rows,
      (await two.query('show timezone')).rows,
      (await two.query('show search_path')).rows,
      await refusal(two.query('execute nothing')),
    ];
  },
  async 'who listens is told'(connect) {
    const [hears, deaf, says] = [await connect(), await connect(), await connect()];
    const heard: string[] = [];
    for (const client of [hears, deaf]) {
      client.on('notification', ({ channel, payload }) => heard.push(`${channel} ${payload}`));
    }
    await hears.query('listen "News"');
    await deaf.query('listen other');
    await deaf.query('unlisten *');
    await says.query("begin; select pg_notify('News', 'no'); rollback");
    await says.query(`notify "News", 'yes'`);
    await asleep(100);
    await hears.query('unlisten "News"');
    await says.query(`notify "News", 'late'`);
    await asleep(100);
    return heard;
  },
  async 'statements end in time, or when they are cancelled'(connect, config) {
    const client = await connect();
    await client.query("set statement_timeout to '200ms'");
    const late = await refusal(client.query('select pg_sleep(5)'));
    await client.query('set statement_timeout to 0');
    const from = performance.now();
    await client.query('select pg_sleep(0.3)');
    const hasSlept = performance.now() - from >= 299;
    const asleepNow = refusal(client.query('select pg_sleep(5)'));
    await asleep(100);
    const { processID, secretKey } = client as unknown as { processID: number; secretKey: number };
    await cancel(config, processID, secretKey);
    return [late, hasSlept, await asleepNow, (await client.query('select 1 as alive')).rows];
  },
  async 'a read and a later write can lose an update'(connect) {
    const [one, other] = [await connect(), await connect()];
    await one.query('create table counter as select 0 as n');
    const began: unknown[] = [];
    for (const client of [one, other]) {
      await client.query('begin');
      began.push(await value(client, 'select now()::text from counter'));
      await asleep(20);
    }
    const read = await value(other, 'select n from counter');
    const keepsItsTime = (await value(one, 'select now()::text')) === began[0];
    await one.query('update counter set n = n + 1');
    await one.query('commit');
    const seen = await value(other, 'select n from counter');
    await other.query('update counter set n = $1', [Number(read) + 1]);
    await other.query('commit');
    return [keepsItsTime, seen, await value(one, 'select n from counter')];
  },
  async 'a transaction keeps what is its own while others go on'(connect) {
    const [one, other] = [await connect(), await connect()];
    const answers: unknown[] = [];
    for (const [first, later] of [
      ['begin read only', 'update counter set n = 0'],
      ['begin; select 1/0', 'select 1'],
      ['begin isolation level serializable', 'show transaction_isolation'],
      ['begin isolation level repeatable read; select n from counter', 'select n from counter'],
      ["begin; select set_config('work_mem', '5MB', true)", 'show work_mem'],
      ['begin; savepoint here', 'rollback to here'],
      ['begin; declare rows cursor for select 7', 'fetch rows'],
      ['begin; select pg_advisory_xact_lock(9)', "select count(*) from pg_locks where locktype = 'advisory'"],
    ]) {
      await refusal(one.query(first!));
      const beside = other.query('update counter set n = n + 1');
      await asleep(20);
      answers.push(await value(one, later!).catch(({ code }: { code: string }) => code));
      await one.query('rollback');
      await beside;
    }
    return answers;
  },
  async 'connections see, cancel and end each other'(connect) {
    const [admin, sleeper, writer, idle] = [await connect(), await connect(), await connect(), await connect()];
    const pids: unknown[] = [];
    for (const client of [sleeper, writer, idle]) pids.push(await value(client, 'select pg_backend_pid()'));
    await idle.query("set application_name = 'idle one'");
    const sleeping = refusal(sleeper.query('select pg_sleep(30)'));
    await until(admin, `select wait_event from pg_stat_activity where pid = ${pids[0]}`, 'PgSleep');
    await writer.query('begin; update counter set n = -1');
    await asleep(50);
    const { rows } = await admin.query(
      `select datname, usename, application_name, state, wait_event, query,
      xact_start < now() - interval '40 ms' as is_old from pg_stat_activity where pid = any($1) order by backend_start`,
      [pids],
    );
    const ended = [writer, idle].map(farewell);
    return [
      rows,
      await value(admin, `select pg_cancel_backend(${pids[0]})`),
      await sleeping,
      await value(
        admin,
        `select count(pg_terminate_backend(pid)) from pg_stat_activity
        where state = 'idle in transaction' or application_name = 'idle one'`,
      ),
      await Promise.all(ended),
      await value(sleeper, 'select n > 0 from counter'),
      await value(admin, 'select pg_terminate_backend(999999)'),
      await refusal(sleeper.query('select pg_cancel_backend(pg_backend_pid())')),
      await refusal(admin.on('error', () => undefined).query('select pg_terminate_backend(pg_backend_pid())')),
    ];
  },
  async 'idle connections are ended in time'(connect, config) {
    const inTransaction = await connect();
    await inTransaction.query("set idle_in_transaction_session_timeout = '200ms'");
    const silent = new Client({ ...config, options: '-c idle_session_timeout=0.2s' });
    const ended = [inTransaction, silent].map(farewell);
    await silent.connect();
    await asleep(300);
    await inTransaction.query('begin; update counter set n = -1');
    return [await Promise.all(ended), await value(await connect(), 'select n > 0 from counter')];
  },
  async 'ALTER SYSTEM counts after a reload'(connect) {
    const [admin, writer] = [await connect(), await connect()];
    const answers: string[] = [];
    for (const state of ['on', 'off']) {
      await admin.query(`alter system set default_transaction_read_only = ${state}`);
      answers.push(await refusal(writer.query('update counter set n = 1')));
      await admin.query('select pg_reload_conf()');
      await until(writer, 'show default_transaction_read_only', state);
    }
    return [...answers, await refusal(writer.query('update counter set n = 1'))];
  },
  async 'a pool serves many at once'(_connect, config) {
    const pool = new Pool({ ...config, max: 5 });
    const answers = await Promise.all(
      Array.from(
        { length: 40 },
        async (_, n) => (await pool.query<{ n: number }>('select $1::int as n', [n])).rows[0]!.n,
      ),
    );
    await pool.end();
    return answers.reduce((sum, n) => sum + n, 0);
  },
  async 'a cursor gives piece by piece'(connect) {
    const client = await connect();
    await client.query('begin; declare five cursor for select generate_series(1, 5) as n');
    const pieces = [(await client.query('fetch 2 from five')).rows, (await client.query('fetch all from five')).rows];
    await client.query('commit');
    return [pieces, await refusal(client.query('fetch 1 from five'))];
  },
  async 'databases are apart, and share their users'(connect, config) {
    const client = await connect();
    await client.query('create database other');
    await client.query("create user visitor password 'word'");
    const visitor = new Client({ ...config, database: 'other', user: 'visitor', password: 'word' });
    await visitor.connect();
    const answers = [
      await refusal(visitor.query('select * from kinds')),
      await refusal(visitor.query('create database third')),
      (await visitor.query('select current_database(), current_user')).rows,
    ];
    await visitor.end();
    await client.query('drop database other');
    return [
      answers,
      await refusal(new Client({ ...config, database: 'other' }).connect()),
      await refusal(client.query('create database postgres')),
    ];
  },
};

/** 80877102, as `psql` sends it on Ctrl+C. */
async function cancel({ host, port }: ClientConfig, processID: number, secretKey: number): Promise<void> {
  const { connect } = await import('node:net');
  const request = Buffer.alloc(16);
  [16, 80_877_102, processID, secretKey].forEach((value, place) => request.writeInt32BE(value, 4 * place));
  const socket = connect(port!, host!);
  socket.end(request);
  await new Promise((done) => {
    socket.on('close', done);
  });
}

/** Has all conversations, one after the other. */
export async function converse(config: ClientConfig): Promise<Record<string, unknown>> {
  const answers: Record<string, unknown> = {};
  for (const [name, talk] of Object.entries(conversations)) {
    const clients: Client[] = [];
    answers[name] = await talk(async () => {
      const client = new Client(config);
      clients.push(client);
      await client.connect();
      return client;
    }, config).catch((error: Error) => error.stack);
    for (const client of clients) await client.end().catch(() => undefined);
  }
  return answers;
}
