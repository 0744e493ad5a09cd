import { SECOND, isCaveatEvent } from '@netreel/sim';
import { TestLab, labOf } from '../../../packages/interfaces/testkit/src/index.js';

it('a run has caveats for settings that PostgreSQL ignores, and for a wait that only PGlite causes', () => {
  const lab = new TestLab(labOf(1));
  const type = (line) => expect(lab.command('host1', line, 60 * SECOND)?.exit).toBe(0);
  const caveats = () =>
    lab.commits
      .flat()
      .flatMap(({ records }) => records)
      .flatMap(({ body }) => (isCaveatEvent(body) ? [body.detail] : []));
  const selectBeside = (sql) => {
    type(`docker exec -d db psql -U postgres -c begin -c '${sql}' -c 'select pg_sleep(2)' -c commit`);
    lab.wait(SECOND);
    type('docker exec db psql -U postgres -c "select 1"');
    lab.wait(2 * SECOND);
  };
  type('docker run -d --name db -e POSTGRES_PASSWORD=secret postgres:19 -c work_mem=8MB -c tcp_keepalives_idle=5');
  lab.wait(2 * SECOND);
  selectBeside('select 2');
  expect(caveats()).toEqual(['postgres setting tcp_keepalives_idle has no effect']);
  selectBeside('create table jobs (n int)');
  expect([...new Set(caveats().slice(1))]).toEqual([
    'a statement of postgres waited for the transaction of another connection, because PGlite has one session',
  ]);
});

it.each([
  ['', 'on'],
  ['-c fsync=off', 'off'],
])('a server with the options %j reports fsync as %s, by which init decides what it may lose', (options, shown) => {
  const lab = new TestLab(labOf(1));
  lab.command('host1', `docker run -d --name db -e POSTGRES_PASSWORD=secret postgres:19 ${options}`, 60 * SECOND);
  lab.wait(2 * SECOND);
  expect(lab.command('host1', 'docker exec db psql -U postgres -tAc "show fsync"', SECOND)?.stdout).toBe(`${shown}\n`);
});

function withSettingsFile(text) {
  const lab = new TestLab(labOf(1));
  const type = (line) => lab.command('host1', line, 60 * SECOND)!;
  type(`printf '${text}' > /my.conf`);
  type('docker run -d --name db -e POSTGRES_PASSWORD=secret -v /my.conf:/my.conf postgres:19 -c config_file=/my.conf');
  lab.wait(2 * SECOND);
  const doubts = () =>
    lab.commits
      .flat()
      .flatMap(({ records }) => records)
      .flatMap(({ body }) => (isCaveatEvent(body) && body.doubts === 'answers' ? [body.detail] : []));
  return { type, doubts };
}

it('follows the timeouts and fsync of postgresql.conf, but not an ALTER SYSTEM against them', () => {
  const { type, doubts } = withSettingsFile('statement_timeout = 1s\\nfsync = off\\n');
  expect(type('docker exec db psql -U postgres -tAc "show fsync"').stdout).toBe('off\n');
  expect(type('docker exec db psql -U postgres -c "select pg_sleep(2)"').stderr).toContain('statement timeout');
  expect(doubts()).toEqual([]);
  type('docker exec db psql -U postgres -c "alter system set statement_timeout = 0"');
  expect(doubts()).toEqual([expect.stringContaining('statement_timeout of ALTER SYSTEM')]);
});

it.each([
  ['', ['postgres setting listen_addresses=localhost has no effect']],
  ['listen_addresses = 172.17.0.2', []],
])('with the file %j, a connection from outside raises %j', (text, raised) => {
  const { type, doubts } = withSettingsFile(text);
  expect([type('docker exec db psql -U postgres -c "select 1"').exit, doubts()]).toEqual([0, []]);
  expect([type('docker run --rm postgres:19 pg_isready -h 172.17.0.2').exit, doubts()]).toEqual([0, raised]);
});

it.each<[{ file?: string; before?: string; options?: string; own?: string[] }, string[]]>([
  [{ file: 'lock_timeout = 1s' }, ['lock_timeout']],
  [{ file: 'statement_timeout = 1s' }, ['statement_timeout']],
  [{ before: 'alter role postgres set lock_timeout = 1000' }, ['lock_timeout']],
  [{ options: '-c lock_timeout=1s' }, ['lock_timeout']],
  [{ own: ['begin', 'set local lock_timeout = 1000'] }, ['lock_timeout']],
  [{ own: ['update t set n = 4', 'set lock_timeout = 1000'] }, []],
  [{ file: 'lock_timeout = 9s' }, []],
])('with %j, a wait of 3 s for a row doubts %j', ({ file = '', before = '', options = '', own = [] }, names) => {
  const { type, doubts } = withSettingsFile(file);
  const psql = (...statements: string[]) => `db psql -U postgres ${statements.map((each) => `-c '${each}'`).join(' ')}`;
  type(`docker exec ${psql(`create table t as select 1 n; ${before}`)}`);
  type(`docker exec -d ${psql('set statement_timeout = 0', 'begin', 'update t set n = 2', 'select pg_sleep(4)')}`);
  type('sleep 1');
  expect(type(`docker exec -e 'PGOPTIONS=${options}' ${psql(...own, 'update t set n = 3')}`).exit).toBe(0);
  expect(doubts()).toEqual(names.map((name) => `postgres setting ${name} has no effect`));
});
