// Transactions and sessions on real databases. The expected levels are those of Martin Kleppmann's Hermitage,
// https://github.com/ept/hermitage. `SEEDS=10` repeats them with more seeds.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '../../packages/labs/lab/src/outcome.js';
import { lastObject, netreel, temporaryFolder } from '../support/command.js';
import { testImageStore } from '../support/images/store.js';

const folder = temporaryFolder();
const TIME_MS = 900_000;
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 1) }, (_, index) => String(index + 1));

/** The checks of the workloads, which run side by side after `setUp`. */
async function checksOf(image: string, setUp: readonly object[], workloads: readonly object[], seed = '1') {
  const file = join(folder, 'lab.json');
  const steps = [
    { host1: 'docker network create net' },
    { host1: `docker run -d --name db --network net test/${image}` },
    { host1: `docker run -d --name box --network net test/${image} sleep infinity` },
    ...setUp,
    ...workloads.map((keys, index) => ({
      workload: { name: `w${index}`, from: 'box', for: '5s', settle: '0s', ...keys },
    })),
  ];
  writeFileSync(file, JSON.stringify({ hosts: 1, images: 'real', steps }));
  const environment = { NETREEL_IMAGE_STORE: await testImageStore(image) };
  const ended = await netreel(['run', file, '--json', '--seed', seed], { home: join(folder, 'home'), environment });
  return lastObject<Outcome>(ended).checks.slice(-workloads.length);
}

describe.each([
  [
    'postgres',
    'postgres://postgres@db',
    { 'read committed': 'read-committed', 'repeatable read': 'snapshot-isolation', 'serializable': 'serializable' },
  ],
  [
    'mariadb',
    'mysql://root@db',
    {
      'read uncommitted': 'none',
      'read committed': 'read-committed',
      'repeatable read': 'read-committed',
      'serializable': 'serializable',
    },
  ],
])('the levels of %s', (image, client, levels) => {
  it.each(SEEDS)(
    'are what Hermitage found, with seed %s',
    async (seed) => {
      const workloads = Object.keys(levels).map((isolation) => ({
        transactions: { client, isolation },
        check: 'serializable',
      }));
      const checks = await checksOf(image, [], workloads, seed);
      expect(checks.map(({ held, anomaly }) => (held ? 'serializable' : anomaly?.satisfies))).toEqual(
        Object.values(levels),
      );
    },
    TIME_MS,
  );
});

const SHORT = { for: '1s', rate: '20/s', recover: '1s', clients: 2 };
const SET = { ...SHORT, add: 'insert into s values ($value)', read: 'select v from s' };
const REFUSED = { ...SHORT, add: 'insert into nowhere values ($value); select 1', read: 'select 0' };
const onServer = (line: string) => ({ host1: `docker exec db ${line}`, within: '60s' });
const loginOf = (client: string) => ({ ...SHORT, transactions: { client } });
const verdictsOf = (checks: Outcome['checks']) => checks.map(({ held, detail }) => held || detail);
const neverAdded = (reason: string) => expect.stringMatching(`no add succeeded within 1s; the last: .*${reason}`);

it(
  'PostgreSQL takes each kind of password, and lines to psql',
  async () => {
    const users = { scram: 'scram-sha-256', old: 'md5', plain: 'password' };
    const rules = Object.entries(users).map(([user, method]) => `-e '1i host all ${user} all ${method}'`);
    const checks = await checksOf(
      'postgres',
      [
        onServer(
          `psql -h db -U postgres -c "create table s (v int); create user scram superuser password 'sésame'" `
            + `-c "set password_encryption = md5; create user old superuser password 'sesame'" `
            + `-c "create user plain superuser password 'sesame'"`,
        ),
        onServer(`sed -i ${rules.join(' ')} /var/lib/postgresql/data/pg_hba.conf`),
        onServer("psql -h db -U postgres -c 'select pg_reload_conf()'"),
      ],
      [
        ...['scram:sésame', 'old:sesame', 'plain:sesame', 'scram:guess'].map((login) =>
          loginOf(`postgres://${login}@db/postgres`),
        ),
        { session: 'psql -h db -U postgres', ...SET },
        { session: 'psql -h db -U postgres', ...REFUSED },
      ],
    );
    expect(verdictsOf(checks)).toEqual([
      true,
      true,
      true,
      expect.stringContaining('FATAL 28P01'),
      true,
      neverAdded('"nowhere" does not exist'),
    ]);
  },
  TIME_MS,
);

it(
  'PostgreSQL as process 1 survives its own clients, and its unreplicated commits are unknown',
  async () => {
    const psql = 'psql -h db -U postgres';
    const cancel = `${psql} -c "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'"`;
    const hurried = {
      ...SHORT,
      from: 'db',
      clients: 1,
      rate: '4/s',
      session: `A=b ${psql}; true`,
      read: SET.read,
      timeout: '200ms',
    };
    const waiting = { ...SHORT, add: 'insert into t values ($value)', read: 'select 0', clients: 1 };
    const checks = await checksOf(
      'postgres',
      [
        onServer(`${psql} -c 'create unlogged table s (v int); create table t (v int)'`),
        onServer(`${psql} -c 'alter system set synchronous_standby_names = absent' -c 'select pg_reload_conf()'`),
        { host1: `docker exec -d box sh -c 'for i in $(seq 12); do sleep 0.4; "$@"; done' sh ${cancel}` },
      ],
      [
        // A crash of the server would empty the unlogged table. The calibration takes the values up to 103.
        { ...hurried, add: `${SET.add}; select pg_sleep(9) where $value = 105` },
        { ...waiting, session: psql },
        { ...waiting, session: 'postgres://db' },
      ],
    );
    const unreplicated = neverAdded('wait for synchronous replication');
    expect(verdictsOf(checks)).toEqual([true, unreplicated, unreplicated]);
  },
  TIME_MS,
);

it.each([
  ['mariadb', 'mariadb'],
  ['mysql', 'mysql'],
])(
  '%s takes a password, and lines to its client',
  async (image, program) => {
    const statements =
      'create database app; create table app.s (v int); '
      + "create user app identified by 'sesame'; grant all on app.* to app";
    const session = `${program} -h db -u root app`;
    const checks = await checksOf(
      image,
      [onServer(`${program} -h db -u root -e 'select 1'`), onServer(`${program} -u root -e "${statements}"`)],
      [
        loginOf('mysql://app:sesame@db/app'),
        loginOf('mysql://app:guess@db/app'),
        { session, ...SET },
        { session, ...REFUSED },
      ],
    );
    expect(verdictsOf(checks)).toEqual([
      true,
      expect.stringContaining('ERROR 1045 (28000)'),
      true,
      neverAdded('ERROR 1146'),
    ]);
  },
  TIME_MS,
);
