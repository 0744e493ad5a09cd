import { routeOf } from '@netreel/host';
import { readScenario } from '@netreel/scenario';
import { outputMask } from './output-mask.js';

let close: () => void;
beforeEach(() => {
  close = outputMask.open();
});
afterEach(() => close());

const learnStep = (line: string): void =>
  outputMask.include(readScenario('test.yaml', JSON.stringify({ hosts: 1, steps: [{ host1: line }] })));

describe('the ways in which stores set a password', () => {
  it.each([
    "create role app login password 'PW';",
    "ALTER USER app WITH ENCRYPTED PASSWORD E'PW' VALID UNTIL 'infinity'",
    'create role app password $p$PW$p$',
    "create user mapping for app server db options (user 'app', password 'PW')",
    "CREATE LOGIN app WITH PASSWORD = N'PW'",
    "create user 'app'@'%' identified by 'PW'",
    "alter user app identified with caching_sha2_password by 'PW'",
    'create user app identified by PW',
    "SET PASSWORD FOR 'app'@'%' = 'PW'",
    "set password = password('PW')",
    "db.createUser({ user: 'app', pwd: 'PW', roles: [] })",
    'db.auth("app", "PW")',
    "db.changeUserPassword('app', 'PW')",
    'ACL SETUSER app on >PW ~* +@all',
    'CONFIG SET REQUIREPASS PW',
    'AUTH PW',
    'auth app PW',
    'HELLO 3 AUTH app PW',
    'redis-cli -h db auth PW',
    "echo 'AUTH PW' | nc db 6379",
    'rabbitmqctl add_user app PW',
    'rabbitmqctl -n one change_password app PW',
  ])('%s', (form) => {
    const statement = form.replace('PW', 'plainwords');
    outputMask.learnFrom({ script: [statement, 'select 1'] });
    outputMask.learnFrom(statement);
    expect(outputMask.mask([statement, 'got plainwords.'])).toEqual([form.replace('PW', '***'), 'got ***.']);
  });

  it.each([
    "select password from users where name = 'plainwords'",
    "echo 'wrong password: ' plainwords ' again'",
    'create user app identified by random password; select plainwords',
    'docker run --name auth plainwords',
    'each product is identified by plainwords',
    `docker run -v $PWD:"/app" busybox echo $PWD 'plainwords'`,
    "logger.warn('wrong password:', name, 'again')",
    'dev tun\nauth SHA256\n',
    'redis-cli acl setuser app on; redis-cli ping >plainwords',
  ])('leaves %s', (text) => {
    outputMask.learnFrom(text);
    expect(outputMask.describe()).toBeUndefined();
  });
});

it.each([
  ['No such image: registry.example.com/shop/orders:1'],
  ['shop_db, my-shop, shop.example.com, /shop, shop:1 and shopping'],
  ['postgres://app:shop@shop-db/shop', 'postgres://app:***@shop-db/shop'],
  ['DB_PASSWORD=shop.', 'DB_PASSWORD=***.'],
  ['login with shop failed', 'login with *** failed'],
])('a short password stays in the names that contain it: %s', (text, masked = text) => {
  learnStep('docker run -e DB_PASSWORD=shop nginx');
  expect(outputMask.mask(text)).toBe(masked);
});

it.each([
  ['/keys/VALUE/check', 'GET /keys/***/check'],
  ['/keys/7-VALUE', 'GET /keys/***'],
  ['/keys/7-VALUE-7/check', 'GET /keys/***/check'],
])('a route shows no part of a secret with slashes: %s', (path, masked) => {
  const value = 'correct/horse7/battery/staple';
  learnStep(`docker run -e API_SECRET=${value} nginx`);
  expect(outputMask.mask(routeOf({ method: 'GET', path: path.replace('VALUE', value) }))).toBe(masked);
});

it('a password of digits stays in figures', () => {
  learnStep('docker run -e DB_PASSWORD=12345678 -e PIN=471108 nginx');
  expect(outputMask.mask(['0.471108 s, 912345678 B, 471108.5', 'tried 471108 and 12345678.', 471_108])).toEqual([
    '0.471108 s, 912345678 B, 471108.5',
    'tried *** and ***.',
    471_108,
  ]);
});

it('a usual word is masked where it is the password among the words of a command', () => {
  learnStep('docker run redis redis-server --requirepass redis');
  expect(outputMask.mask({ cmd: ['redis', '--requirepass', 'redis'] })).toEqual({
    cmd: ['redis', '--requirepass', '***'],
  });
});

it.each(['plainwords', 'a"b\\c\'d e', 'zwölf\tTab', 'redis'])(
  'the quick test of JSON misses no spelling of %j',
  (value) => {
    outputMask.learnFrom({ env: { DB_PASSWORD: value } });
    const spellings = [value, JSON.stringify(value), JSON.stringify(JSON.stringify(value)), encodeURIComponent(value)];
    for (const spelling of spellings) {
      const data = { text: `password=${spelling}` };
      expect(outputMask.mask(data)).not.toEqual(data);
      expect(outputMask.format(data, JSON.stringify)).toBe(JSON.stringify(outputMask.mask(data)));
    }
  },
);

it('lines that differ in their digits have their own values', () => {
  learnStep('docker run -e PIN=4711 nginx');
  expect(outputMask.mask('pin=1234 4711\npin=4711 1234\npin=4711 4711')).toBe(
    'pin=1234 4711\npin=*** 1234\npin=*** 4711',
  );
});

it('masks an excerpt from the middle of a long secret', () => {
  const token = Array.from({ length: 40 }, (_, place) => `part${place}`).join('');
  learnStep(`docker run -e API_TOKEN=${token} nginx`);
  expect(outputMask.mask(`line: …${token.slice(50, 130)}…`)).toBe('line: …***…');
});

it('masks the texts and data of a page, and leaves its markup and code', () => {
  learnStep('docker run -e DB_PASSWORD=table nginx');
  const page = (word: string): string =>
    `<style>table { top: 0 }</style><table class="table" title="login ${word}"><td>${word}</td></table>`
    + `<script type="application/json">{"told":"${word} \\u003c"}</script><script>const table = 1 < 2;</script>`;
  expect(outputMask.maskMarkup(page('table'))).toBe(page('***'));
});

it('forgets all when the last request has ended', () => {
  const closeSecond = outputMask.open();
  learnStep('docker run -e DB_PASSWORD=plainwords nginx');
  closeSecond();
  expect(outputMask.mask('plainwords')).toBe('***');
  close();
  close = outputMask.open();
  expect(outputMask.mask('plainwords')).toBe('plainwords');
});
