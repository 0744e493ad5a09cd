import { readCheckedWorkload } from '../../test/checked-workload.js';

const read = (keys: object) => readCheckedWorkload({ name: 'w', from: 'box', for: '5s', ...keys });
const client = (url: string, isolation?: string) => ({ transactions: { client: url, isolation } });
const STATEMENTS = { begin: 'b', append: 'a $key $value', read: 'r $key', commit: 'c' };
const SET = { add: 'a $value', read: 'r' };

it.each([
  ['postgres://db', undefined, 'read-committed'],
  ['postgresql://db', 'REPEATABLE_READ', 'snapshot-isolation'],
  ['mariadb://db', 'repeatable read', 'read-committed'],
  ['mysql://db', 'serializable', 'serializable'],
])('%s at %s is checked for %s', (url, isolation, name) => {
  expect(read(client(url, isolation)).check).toEqual({ name });
});

it.each([
  ['postgres://db:5433?sslmode=disable', { kind: 'postgres', user: 'postgres', address: 'db:5433', database: '' }],
  ['mysql://a%20b:p@s:s%@db/shop', { kind: 'mysql', user: 'a b', password: 'p@s:s%', address: 'db', database: 'shop' }],
])('reads the URL %s', (session, login) => {
  expect(read({ session, ...SET }).plan.operations[0]!.transport).toMatchObject({ session: login });
});

it('rolls back your own statements to a database, whose connection would stay in the transaction', () => {
  const transportOf = (session: string) => read({ session, transactions: STATEMENTS }).plan.operations[1]!.transport;
  expect(transportOf('mysql://db')).toMatchObject({ rollback: { transport: { line: 'rollback' } } });
  expect(transportOf('sh')).not.toHaveProperty('rollback');
});

it.each([
  [
    'jdbc:postgresql://a:5433,b/app?user=me&password=p%26q&ssl=false',
    { address: 'a:5433,b', user: 'me', password: 'p&q' },
  ],
  ['postgresql+psycopg://me:x@a,b/app?target_session_attrs=primary', { serverKind: 'primary', database: 'app' }],
  [
    'postgres://db?options=-c%20a%3Db&connect_timeout=5',
    { settings: { options: '-c a=b' }, ignored: ['connect_timeout'] },
  ],
  ['mysql://me:a?b@c@db/app?charset=utf8mb4&parseTime=true', { password: 'a?b@c', ignored: ['parseTime'] }],
  [
    'jdbc:postgresql://db:5432/app?user=me@corp&password=a@b/c?d#e:f,g://h',
    { address: 'db:5432', database: 'app', user: 'me@corp', password: 'a@b/c?d#e:f,g://h' },
  ],
  ['mysql://me:x@db?password=a@b', { address: 'db', user: 'me', password: 'a@b' }],
  ['mysql://db?password=a&b@c&d', { address: 'db', ignored: Array(2).fill(expect.stringContaining('as %26')) }],
  ['postgres://me:a,b@c@one, postgres://me:a,b@c@two/app', { address: 'one,two', password: 'a,b@c', database: 'app' }],
  ['postgres://me:a@b?c=d@db', { address: 'db', password: 'a@b?c=d' }],
  ['postgres://db/a@b', { address: 'db', database: 'a@b' }],
])('takes %s', (url, session) => {
  expect(read(client(url)).plan.operations[0]!.transport).toMatchObject({ session });
});

it('plans new lists for the whole workload', () => {
  const { activeKeys, keys } = read({ ...client('postgres://db'), keys: 5 }).plan;
  expect([activeKeys, keys.length]).toEqual([5, 20]);
});

it.each([
  [client('oracle://db'), 'expected a URL of postgres or mysql'],
  [client('postgres://a,b/db?target_session_attrs=best'), 'must be one of any, read-write'],
  [client('postgres://db?sslmode=require'), 'speak no TLS'],
  [client('postgres://db:5432;password=a@b'), 'expected a URL of postgres or mysql'],
  [client('postgres://$target'), '$target needs the key to'],
  [client('mysql://db', 'read uncommitted'), 'promises none of the checks'],
  [client('mysql://db', 'snapshot'), 'serializable'],
  [{ ...client('mysql://db'), to: ['a', 'b'] }, 'no operation uses $target'],
  [{ ...client('mysql://db'), keys: ['a'] }, 'transactions number their lists'],
  [{ ...client('mysql://db'), check: 'linearizable' }, 'can be checked by read-committed or'],
  [{ ...client('mysql://db'), ...SET }, 'read and transactions need a workload each'],
  [{ ...client('mysql://db'), session: 'psql' }, 'either a client or a session'],
  [{ transactions: { client: 'mysql://db', begin: 'b' } }, 'begin needs the URL under session'],
  [{ transactions: STATEMENTS }, 'transactions need a client'],
  [{ session: 'sh', transactions: { ...STATEMENTS, commit: undefined } }, 'commit is missing'],
  [{ session: 'sh', transactions: { ...STATEMENTS, append: 'a $key' } }, 'append must use $value'],
  [{ session: 'sh', transactions: { ...STATEMENTS, isolation: 'serializable' } }, 'put it into begin'],
  [{ session: 'client $key', ...SET }, '$key belongs to an operation'],
  [{ session: { run: 'sh', echo: 'echo end' }, ...SET }, 'echo must print $mark'],
  [{ session: 'sh', add: 'PUT http://db/$value', read: 'GET http://db/' }, 'no operation is a line'],
  [{ add: { client: 'postgres://db' }, read: 'r' }, 'belongs to session or transactions'],
  [{ ...SET, check: 'serializable' }, 'can be checked by no-lost-writes'],
])('refuses %j', (keys, problem) => {
  expect(() => read(keys)).toThrow(problem);
});
