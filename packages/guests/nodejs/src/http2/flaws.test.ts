// Input that breaks the rules. The same goes to Node's own server, which must reject it too.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { Connection } from './connection.js';
import { FrameReader, frameHead, PREFACE } from './frames.js';
import type { Listener } from './listener.js';

const frame = (type: number, flags: number, id: number, payload = ''): Buffer =>
  Buffer.concat([frameHead(type, flags, id, payload.length), Buffer.from(payload, 'latin1')]);
const number = (value: number): string =>
  String.fromCharCode(value >>> 24, (value >> 16) & 255, (value >> 8) & 255, value & 255);
const field = (name: string, value: string): string =>
  `\0${String.fromCharCode(name.length)}${name}${String.fromCharCode(value.length)}${value}`;
const setting = (id: number, value: number): string => `\0${String.fromCharCode(id)}${number(value)}`;

const GET = '\x82\x84\x86\x41\x01x';
const POST = '\x83\x84\x86\x41\x01x';
const get = frame(1, 5, 1, GET);
const post = frame(1, 4, 1, POST);
const DONE = 5;

/** What breaks the connection, and what the peer is told. */
const fatal: readonly (readonly [name: string, frames: readonly Buffer[], code: number, reason?: string])[] = [
  ['a ping of three bytes', [frame(6, 0, 0, '123')], 6],
  ['headers that are not compressed right', [frame(1, 5, 1, '\xff\xff\xff\xff\xff\xff\xff')], 9],
  ['data of a stream that is not open', [frame(0, 1, 1, 'x')], 1, 'DATA: stream in idle'],
  ['a window for a stream that is not open', [frame(8, 0, 1, number(1))], 1, 'WINDOW_UPDATE to idle stream'],
  ['a window that opens by nothing', [frame(8, 0, 0, number(0))], 1, 'WINDOW_UPDATE: window_size_increment == 0'],
  ['a window that is too large', [frame(8, 0, 0, number(0x7fff_ffff))], 3],
  ['settings of five bytes', [frame(4, 0, 0, '12345')], 6],
  ['settings on a stream', [frame(4, 0, 1)], 1, 'SETTINGS: stream_id != 0'],
  ['40 settings', [frame(4, 0, 0, setting(99, 1).repeat(40))], 11, 'SETTINGS: too many setting entries'],
  ['a frame that is too large', [frame(0, 0, 1, 'x'.repeat(16_385))], 6, 'too large frame size'],
  ['HTTP/1 in the middle', [Buffer.from('GET / HTTP/1.1\r\n\r\n')], 6, 'too large frame size'],
  ['data for no stream', [frame(0, 0, 0, 'x')], 1, 'DATA: stream_id == 0'],
  ['a stream with a number of the server', [frame(1, 5, 2, GET)], 1, 'request HEADERS: invalid stream_id'],
  ['data behind the end', [get, frame(0, 1, 1, 'x')], 5, 'DATA: stream in half-closed(remote)'],
  ['headers behind the end', [get, get], 5, 'HEADERS: stream closed'],
  ['a reset of a stream that is not open', [frame(3, 0, 1, number(0))], 1, 'RST_STREAM: stream in idle'],
  ['a continuation of nothing', [frame(9, 4, 1, GET)], 1, 'CONTINUATION: unexpected'],
  [
    'another frame between headers',
    [frame(1, 1, 1, GET), frame(6, 0, 0, '12345678')],
    1,
    'unexpected non-CONTINUATION frame or stream_id is invalid',
  ],
  ['12 continuations', [frame(1, 1, 1, GET), ...Array.from({ length: 12 }, () => frame(9, 0, 1))], 2],
  ['a push by the client', [get, frame(5, 4, 1, number(2) + GET)], 1, 'PUSH_PROMISE: push disabled'],
  ['more padding than headers', [frame(1, 0xd, 1, `\xff${GET}`)], 1, 'HEADERS: invalid padding'],
  [
    'a stream that depends on itself',
    [frame(1, 0x25, 1, `${number(1)}x${GET}`)],
    1,
    'request HEADERS: depend on itself',
  ],
  ['a short goodbye', [frame(7, 0, 0, 'x')], 6],
  ['an answer to a ping that was not sent', [frame(6, 1, 0, '12345678')], 2],
  [
    '3000 pings in one go',
    [frame(6, 0, 0, '12345678'.repeat(1))].concat(Array.from({ length: 2999 }, () => frame(6, 0, 0, '12345678'))),
    2,
  ],
];

/** What breaks one stream. */
const resets: readonly (readonly [name: string, frames: readonly Buffer[], code: number])[] = [
  ['a name with capitals', [frame(1, DONE, 1, GET + field('Abc', 'x'))], 1],
  ['a header of the connection', [frame(1, DONE, 1, GET + field('connection', 'close'))], 1],
  ['no path', [frame(1, DONE, 1, '\x82\x86\x41\x01x')], 1],
  ['no host', [frame(1, DONE, 1, '\x82\x84\x86')], 1],
  ['two methods', [frame(1, DONE, 1, `${GET}\x82`)], 1],
  ['a method behind headers', [frame(1, DONE, 1, `\x84\x86\x41\x01x${field('a', 'b')}\x82`)], 1],
  ['a status in a request', [frame(1, DONE, 1, `${GET}\x88`)], 1],
  ['less data than announced', [frame(1, 4, 1, POST + field('content-length', '5')), frame(0, 1, 1, 'abc')], 1],
  ['no data where some was announced', [frame(1, DONE, 1, POST + field('content-length', '5'))], 1],
  ['trailers that do not end the stream', [post, frame(1, 4, 1, field('a', 'b'))], 1],
  ['200 headers', [frame(1, DONE, 1, GET + field('a', 'b').repeat(200))], 11],
];

/** The last frames but SETTINGS, PING and WINDOW_UPDATE, with the code they carry. */
function verdict(answer: Buffer): string[] {
  const reader = new FrameReader();
  reader.add(answer);
  const said: string[] = [];
  for (let each = reader.next(); each !== undefined; each = reader.next()) {
    if (each.type === 3) said.push(`reset ${each.payload.readUInt32BE(0)}`);
    if (each.type === 7) said.push(`goaway ${each.payload.readUInt32BE(4)} ${each.payload.subarray(8)}`.trim());
  }
  return [...new Set(said)];
}

function answerOfOurs(input: Buffer): Buffer {
  let failed = false;
  const listener = new Proxy({} as Listener, {
    get: (_, name) => () => {
      failed ||= name === 'failed';
      return false;
    },
  });
  const connection = new Connection('server', listener, () => 0);
  connection.set([]);
  const first = connection.take().bytes;
  connection.receive(input);
  const { bytes } = connection.take();
  expect(failed).toBe(verdict(bytes).some((line) => line.startsWith('goaway')));
  return Buffer.concat([first, bytes]);
}

/** What Node's server says, up to its first verdict. After some it never closes the connection. */
async function answerOfNode(port: number, input: Buffer): Promise<Buffer> {
  const pieces: Buffer[] = [];
  const socket = connect(port, '127.0.0.1');
  socket.on('error', () => {});
  socket.on('data', (piece: Buffer) => pieces.push(piece));
  socket.write(input);
  await new Promise<void>((done) => {
    socket.on('close', done);
    socket.on('data', () => {
      if (verdict(Buffer.concat(pieces)).length > 0) socket.destroy();
    });
  });
  return Buffer.concat(pieces);
}

const greeting = Buffer.concat([PREFACE, frame(4, 0, 0)]);
const cases = [
  ...fatal.map(([name, frames, code, reason = '']) => ({ name, frames, verdict: `goaway ${code} ${reason}`.trim() })),
  ...resets.map(([name, frames, code]) => ({ name, frames, verdict: `reset ${code}` })),
];

describe('an HTTP/2 server', () => {
  it.each(cases)('answers $name by $verdict', ({ frames, verdict: expected }) => {
    expect(verdict(answerOfOurs(Buffer.concat([greeting, ...frames])))).toEqual([expected]);
  });

  it('takes any cut of the same bytes', () => {
    const input = Buffer.concat([greeting, post, frame(0, 0, 1, 'abc'), frame(0, 1, 1, 'def')]);
    const told: string[] = [];
    const listener = new Proxy({} as Listener, {
      get: (_, name) => () => {
        told.push(String(name));
      },
    });
    const connection = new Connection('server', listener, () => 0);
    for (const byte of input) connection.receive(Uint8Array.of(byte));
    expect(told).toEqual(['settings', 'headers', 'data', 'data', 'ended']);
  });

  it('ends a connection whose client opens and resets streams without rest', () => {
    const listener = new Proxy({} as Listener, { get: () => () => {} });
    let seconds = 0;
    const live = (count: number, pause: number): string[] => {
      const connection = new Connection('server', listener, () => seconds, { resets: 100, resetsASecond: 10 });
      connection.receive(greeting);
      for (let each = 0; each < count; each++) {
        connection.receive(Buffer.concat([frame(1, 4, each * 2 + 1, GET), frame(3, 0, each * 2 + 1, number(8))]));
        seconds += pause;
      }
      return verdict(connection.take().bytes);
    };
    expect(live(101, 0)).toEqual(['goaway 2']);
    expect(live(500, 0.1)).toEqual([]);
  });
});

/** The server has its own process and keeps all sessions, in case Node.js aborts when it frees a broken one. */
const SERVER = `
  const server = http2.createServer((request, response) => request.resume().on('end', () => response.end()));
  const sessions = [];
  server.on('session', (session) => sessions.push(session));
  server.listen(0, '127.0.0.1', () => process.send(server.address().port));
  process.on('disconnect', () => process.exit());`;

describe("Node's own HTTP/2 server", () => {
  let server: ChildProcess;
  let port: number;
  beforeAll(async () => {
    server = spawn(process.execPath, ['-e', SERVER], { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    [port] = (await once(server, 'message')) as [number];
  });
  afterAll(() => void server.kill('SIGKILL'));

  it.each(cases)('answers $name by $verdict', async ({ frames, verdict: expected }) => {
    // Builds differ. Some end the session with INTERNAL_ERROR before nghttp2 has sent its own code, and some releases
    // of nghttp2 end the connection for a malformed request.
    const general = expected.startsWith('goaway') ? 'goaway 2' : 'goaway 1';
    expect([[expected], [general]]).toContainEqual(
      verdict(await answerOfNode(port, Buffer.concat([greeting, ...frames]))),
    );
  });
});
