import { once } from 'node:events';
import { type RequestListener, createServer } from 'node:http';
import { type AddressInfo, type Server, createServer as createTcpServer } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { Lookups } from './lookups.js';
import { requestOnce } from './request.js';
import { targetsOf } from './targets.js';

async function replyOf(server: Server, url: string, limitMs?: number) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [target] = targetsOf([url.replace('HOST', `shop.test:${(server.address() as AddressInfo).port}`)]);
  return requestOnce(target!, [{ address: '127.0.0.1', family: 4 }], Date.now, limitMs).finally(() => server.close());
}

it.each<[string, RequestListener, object]>([
  ['a redirect', (_, answer) => answer.writeHead(302, { location: '/next' }).end(), { kind: 'answered', status: 302 }],
  [
    'where a redirect leads, without secrets',
    (_, answer) => answer.writeHead(302, { location: 'https://me:pw@sso.test/login/x8Fk2?code=1#a' }).end(),
    { location: 'https://sso.test/login/***' },
  ],
  ['a loop', (_, answer) => answer.writeHead(301, { location: '/' }).end(), { kind: 'looped' }],
  ['an endless body', (_, answer) => answer.write(Buffer.alloc(100_000)), { kind: 'answered', status: 200 }],
  ['half a body', (_, answer) => answer.write('half', () => answer.destroy()), { kind: 'closed' }],
  ['another protocol', ({ socket }) => socket.end('-ERR\r\n'), { kind: 'closed', code: 'not HTTP' }],
])('tells %s', async (_, listener, expected) => {
  expect(await replyOf(createServer(listener), 'http://HOST')).toMatchObject(expected);
});

it('gives up on a server that never answers', async () => {
  expect((await replyOf(createServer(), 'http://HOST', 20)).kind).toBe('silent');
});

it('tells a port without TLS', async () => {
  expect((await replyOf(createServer(), 'https://HOST')).kind).toBe('tls-failed');
});

it.each([
  ['hello', 'accepted'],
  ['', 'closed'],
])('takes a port that says "%s" and closes for %s', async (text, kind) => {
  expect(
    (
      await replyOf(
        createTcpServer((socket) => socket.end(text)),
        'tcp://HOST',
      )
    ).kind,
  ).toBe(kind);
});

it.each([
  ['SSH-2.0-OpenSSH_9.2\r\n', true],
  ['RFB 003.008\n', true],
  ['J\0\0\0\n8.4.0\0', true],
  ['220 mail ready\r\n', false],
])('knows whether a server that greets with %j counts bare handshakes', async (text, isTouchy) => {
  const server = createTcpServer((socket) => socket.end(text));
  expect(await replyOf(server, 'tcp://HOST')).toMatchObject({ kind: 'accepted', isTouchy });
});

it.each([
  ['-LOADING Redis is loading the dataset in memory\r\n', '-LOADING'],
  ['-ERR max number of clients reached\r\n', '-ERR'],
  ['421 mail.test too busy, token hunter2\r\n', '421'],
  ['220 mail.test\r\n421 shutting down\r\n', '421'],
  ['* BYE too many connections\r\n', '* BYE'],
  ['\x17\0\0\0\xff\x10\x04Too many connections', 'MySQL 1040'],
  ['E\0\0\0\x20SFATAL\0', 'PostgreSQL'],
])('takes the greeting %j for an error, and keeps only its code', async (text, code) => {
  const server = createTcpServer((socket) => socket.end(text, 'latin1'));
  const { atMs: _atMs, isTouchy: _isTouchy, times: _times, ...reply } = await replyOf(server, 'tcp://HOST');
  expect(reply).toEqual({ kind: 'rejected', code, address: '127.0.0.1' });
});

it("connects a found site to its server, although the site's name is an address", async () => {
  const server = createServer(({ headers }, answer) =>
    answer.writeHead(headers.host!.startsWith('127.0.0.2') ? 204 : 404).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [target] = targetsOf([`http://127.0.0.2:${(server.address() as AddressInfo).port}`]);
  const addresses = [{ address: '127.0.0.1', family: 4 }];
  const reply = await requestOnce({ ...target!, via: '127.0.0.1' }, addresses, Date.now).finally(() => server.close());
  expect(reply).toMatchObject({ status: 204, address: '127.0.0.1' });
});

it("sends the URL's credentials and query", async () => {
  const server = createServer((_, answer) => answer.end());
  const [[{ url, headers }]] = await Promise.all([
    once(server, 'request'),
    replyOf(server, 'http://me:a%2F%@HOST/?k=1'),
  ]);
  expect([url, headers.authorization]).toEqual(['/?k=1', `Basic ${btoa('me:a/%')}`]);
});

it('names URLs apart, and without their secrets', () => {
  const urls = ['https://me:pw@a.test/v2/health?t=1#x', 'https://a.test/v2/health?t=2', 'http://[::1]/x8Fk2/token/abc'];
  expect(targetsOf([...urls, ...urls]).map(({ address }) => address.name)).toEqual([
    'https://a.test/v2/health?***',
    'https://a.test/v2/health?*** (2)',
    'http://[::1]/***/token/***',
  ]);
});

it.each(['a.test', 'tcp://a', 'tcp://a:1/b', 'http://a:99999', 'http://a,http://b', 'http://me:12/PW@a', 'http:///a'])(
  'refuses %s without repeating it',
  (url) => {
    expect(() => targetsOf([url])).toThrow('the URL of --watch');
    expect(() => targetsOf([url])).not.toThrow(url);
  },
);

it('has one lookup under way however many hang', async () => {
  const resolve = jest.fn(() => new Promise<never>(() => undefined));
  const lookups = new Lookups(resolve);
  expect(['a', 'b', 'a', '::1'].map((host) => lookups.latest(host)?.length)).toEqual([
    undefined,
    undefined,
    undefined,
    1,
  ]);
  await turn();
  expect(resolve).toHaveBeenCalledTimes(1);
});
