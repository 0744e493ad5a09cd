import { routeOf } from './route.js';
import { Cutter } from './cutter.js';

const bytesOf = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
const word = (value: number) => String.fromCharCode(...[24, 16, 8, 0].map((shift) => (value >>> shift) & 255));
const message = (type: string, body = '') => type + word(4 + body.length) + body;
const command = (...words: string[]) => `*${words.length}\r\n${words.map((w) => `$${w.length}\r\n${w}\r\n`).join('')}`;
const get = (path: string, method = 'GET') => `${method} ${path} HTTP/1.1\r\nHost: x\r\n\r\n`;
const answer = (status: number, rest = 'Content-Length: 0\r\n\r\n') => `HTTP/1.1 ${status} X\r\n${rest}`;
const STARTUP = message('', `${word(196_608)}user\0me\0\0`);
const READY = message('Z', 'I');

/** The texts are written and read in turn. All but the first write come in pieces of this size. */
function callsOf(texts: string[], end: Parameters<Cutter['ended']>[0], size: number): string[] {
  const calls: string[] = [];
  const cutter = new Cutter(0, {
    began: () => undefined,
    ended: (call, outcome) => outcome && calls.push(`${routeOf(call)}: ${outcome.result}`),
  });
  if (texts.length > 0) cutter.established(1);
  for (const [turn, text] of texts.entries()) {
    const step = turn === 0 ? text.length : size;
    for (let at = 0; at < text.length; at += step)
      cutter[turn % 2 === 0 ? 'wrote' : 'read'](bytesOf(text.slice(at, at + step)), turn + 2);
  }
  cutter.ended(end, 100);
  return calls;
}

it.each<[string, string[], Parameters<Cutter['ended']>[0], string[]]>([
  ['a refused connection', [], 'ECONNREFUSED', ['connect: refused']],
  ['a connection that is given up', [], 'closed', ['connect: no answer']],
  [
    'pipelined requests with answers of each framing',
    [
      get('/v1/a/17?token=x') + get('/b', 'HEAD') + get('/c') + get('http://proxy/d') + get('/e'),
      answer(200, 'Content-Length: 12\r\n\r\nHTTP/1.1 500')
        + answer(200, 'Content-Length: 9\r\n\r\n')
        + answer(103, '\r\n')
        + answer(503, 'Transfer-Encoding: chunked\r\n\r\n2;a\r\n\r\n\r\n0\r\nA: b\r\n\r\n')
        + answer(304, '\r\n')
        + answer(200, '\r\nuntil the end'),
    ],
    'eof',
    ['GET /v1/a/*: 200', 'HEAD /b: 200', 'GET /c: 503', 'GET /d: 304', 'GET /e: 200'],
  ],
  ['what is no answer', [get('/a'), answer(200), get('/b'), 'what\r\n'], 'eof', ['GET /a: 200', 'GET /b: unreadable']],
  ['half an answer', [get('/a'), answer(200, 'Content-Length: 9\r\n\r\nabc')], 'eof', ['GET /a: closed']],
  ['requests that are reset', [get('/a') + get('/b')], 'ECONNRESET', ['GET /a: reset', 'GET /b: reset']],
  ['an upgrade', [get('/live'), answer(101, '\r\n\x81\x01a'), '\x81\x81abcde'], 'closed', ['GET /live: 101']],
  [
    'commands of Redis',
    [
      command('auth', 'secret') + command('MGET', 'a', '\r\n'),
      '-WRONGPASS\r\n*2\r\n$-1\r\n$4\r\n*1\r\n\r\n',
      command('HGETALL', '') + command('BLPOP', 'jobs', '0'),
      '>2\r\n+invalidate\r\n_\r\n|1\r\n+a\r\n:1\r\n%1\r\n+k\r\n*0\r\n',
    ],
    'closed',
    ['AUTH: error', 'MGET: ok', 'HGETALL: ok', 'BLPOP: no answer'],
  ],
  [
    'a subscription',
    [command('SUBSCRIBE', 'a'), command('subscribe', 'a', '1') + command('message', 'a', 'x'), command('PING')],
    'closed',
    ['SUBSCRIBE: ok'],
  ],
  [
    'statements of PostgreSQL',
    [
      message('', word(80_877_103)),
      'N',
      STARTUP,
      message('R', word(3)),
      message('p', 'secret\0'),
      message('R', word(0)) + READY,
      message('Q', `/* a */ alter role t1 password 'it''s' valid $x1$a$x1$, 'C:\\', E'\\'', '${'x'.repeat(900)}'\0`),
      message('E', 'VERROR\0') + READY,
      message('P', 'one\0select $1\0\0\0') + message('S') + message('B', '\0one\0') + message('E') + message('S'),
      READY + message('D', 'Z'.repeat(2000)) + READY,
      message('X'),
    ],
    'closed',
    ['LOGIN: ok', 'ALTER role t1 password ? valid ?, ?, ?, ?: error', 'PREPARE select $1: ok', 'SELECT $1: ok'],
  ],
  ['a refused login', [STARTUP, message('E', 'SFATAL\0VFATAL\0')], 'eof', ['LOGIN: error']],
  ['PostgreSQL with TLS', [message('', word(80_877_103)), 'S', '\x16hello', 'hi', 'bye'], 'closed', ['turn: ok']],
  [
    'an unknown protocol',
    ['CONNECT {}\r\n', '+OK', 'PUB a', '+OK', 'PUB b'],
    'EPIPE',
    ['turn: ok', 'turn: ok', 'turn: reset'],
  ],
])('cuts %s, however the bytes come', (_, texts, end, calls) => {
  for (const size of [1, 2, 7, 10_000]) expect([size, ...callsOf(texts, end, size)]).toEqual([size, ...calls]);
});
