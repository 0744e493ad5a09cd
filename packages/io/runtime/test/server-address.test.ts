import { WrongAddress, natsAddress, redisAddress } from '../src/server-address.js';
import { readServiceConfig } from '../src/index.js';

const at = (host: string, port: number): object => ({ host, port, path: '' });

describe('the address of a Redis', () => {
  it.each<[string, object]>([
    [
      'redis://host',
      { places: [at('host', 6379)], tls: false, user: '', password: '', database: 0, shown: 'redis://host:6379' },
    ],
    [
      'rediss://ann:pass@host:7000/3',
      {
        places: [at('host', 7000)],
        tls: true,
        user: 'ann',
        password: 'pass',
        database: 3,
        shown: 'rediss://host:7000',
      },
    ],
    ['redis://:p%40ss%2Fw%25rd@host', { user: '', password: 'p@ss/w%rd' }],
    ['redis://alone@host', { user: '', password: 'alone' }],
    ['redis://ann:p@ss/w#r?d@host/1', { user: 'ann', password: 'p@ss/w#r?d', database: 1 }],
    ['redis://ann:100%,really@host', { user: 'ann', password: '100%,really', places: [at('host', 6379)] }],
    ['redis://host:7000?password=a@b', { places: [at('host', 7000)], shown: 'redis://host:7000' }],
    ['redis://a,b?password=c,d', { places: [at('a', 6379), at('b', 6379)] }],
    ['redis://[::1]:7000/0', { places: [at('::1', 7000)], shown: 'redis://[::1]:7000' }],
    [
      '/run/redis/redis.sock',
      { places: [{ host: '', port: 0, path: '/run/redis/redis.sock' }], shown: '/run/redis/redis.sock' },
    ],
    ['unix://ann:pass@/run/redis.sock?db=2', { user: 'ann', password: 'pass', database: 2, shown: '/run/redis.sock' }],
    [
      'redis://ann:pass@a:1, redis://b:2 c:3',
      {
        places: [at('a', 1), at('b', 2), at('c', 3)],
        password: 'pass',
        shown: 'redis://a:1, redis://b:2, redis://c:3',
      },
    ],
    [
      'redis+sentinel://ann:p/w@a,b:2/main',
      {
        places: [at('a', 26379), at('b', 2)],
        password: 'p/w',
        database: 0,
        sentinel: { master: 'main', user: '', password: '' },
      },
    ],
    [
      'rediss+sentinel://a/main/2?sentinelPassword=s@c+ret',
      {
        tls: true,
        database: 2,
        password: '',
        sentinel: { master: 'main', password: 's@c+ret' },
        shown: 'rediss+sentinel://a:26379/main',
      },
    ],
    ['REDIS://Host ', { places: [at('Host', 6379)] }],
  ])('%s', (text, wanted) => {
    expect(redisAddress(text)).toMatchObject(wanted);
  });

  it.each([
    ['', 'expected redis://HOST:PORT'],
    ['redis+sentinel://:secret@a', 'expected redis+sentinel://HOST:PORT,HOST:PORT/MASTER'],
    ['host:6379', 'expected redis://HOST:PORT'],
    ['http://ann:secret@host', 'expected redis://HOST:PORT, not http://'],
    ['redis://ann:secret@', 'expected redis://HOST:PORT behind redis://'],
    ['redis://ann:secret@host:99999', 'expected redis://HOST:PORT behind redis://'],
    ['redis://ann:secret@host/mine', 'the database of a Redis is a number: redis://HOST:PORT/1'],
    [
      'redis://a,rediss://:secret@b',
      'redis://a:6379 and rediss://b:6379 differ: several addresses need one scheme and one database',
    ],
  ])('%j is none, and no password is repeated', (text, message) => {
    expect(() => redisAddress(text)).toThrow(new WrongAddress(message));
  });
});

describe('the address of a NATS server', () => {
  it.each<[string, object]>([
    ['nats://host', { places: [at('host', 4222)], tls: false, shown: 'nats://host:4222' }],
    ['tls://ann:s%3Acret@host:4223', { tls: true, user: 'ann', password: 's:cret', shown: 'tls://host:4223' }],
    ['nats://t0ken@host', { user: '', password: 't0ken' }],
    ['nats://a:1,b:2, c', { places: [at('a', 1), at('b', 2), at('c', 4222)] }],
  ])('%s', (text, wanted) => {
    expect(natsAddress(text)).toMatchObject(wanted);
  });
});

it('settings of a process that are wrong are all named, without what may be a password', () => {
  expect(() =>
    readServiceConfig(
      { NETREEL_RUN: 'r', NETREEL_REDIS: 'redis:/ann:secret@host', NETREEL_NATS: 'nats://ann:secret@host:x' },
      true,
    ),
  ).toThrow(
    'settings are missing: NETREEL_REDIS: expected '
      + 'redis://HOST:PORT; NETREEL_NATS: expected nats://HOST:PORT behind nats://; NETREEL_NODES should be names of '
      + 'nodes separated by commas, is not set',
  );
});
