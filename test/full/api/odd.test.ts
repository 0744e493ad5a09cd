// Requests as nobody should send them, each with what a real engine (20.10.24) said to it: a status and a message.
// Whatever comes, the socket goes on answering.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { once } from 'node:events';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LiveService, pathsOf, testBed } from '@netreel/lab';
import { ask } from './client.js';

/** A request, with a body or none, and below it the answer. */
const recorded = readFileSync(join(__dirname, 'odd.txt'), 'utf8').trimEnd().split('\n');
const pairs = recorded.flatMap((line, place) => (place % 2 === 0 ? [[line, recorded[place + 1]!] as const] : []));

const home = mkdtempSync(join(tmpdir(), 'netreel-odd-'));
let service: LiveService;
let socket = '';

beforeAll(async () => {
  service = await LiveService.start(
    pathsOf(home, {}),
    testBed(1, undefined, '20.10'),
    '',
    { mode: 'embedded', pace: 'max' },
    () => undefined,
  );
  socket = service.state.hosts['host1']!.replace('unix://', '');
  const say = (path: string, body?: object) => ask(socket, 'POST', path, body === undefined ? {} : { body });
  await say('/swarm/init', { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '192.168.65.11' });
  await say('/networks/create', { Name: 'lab' });
  await say('/volumes/create', { Name: 'data' });
  await say('/containers/create?name=web', { Image: 'nginx', HostConfig: { NetworkMode: 'lab' } });
  await say('/containers/web/start');
  await say('/containers/create?name=idle', { Image: 'busybox' });
});

afterAll(async () => {
  await service.down();
  rmSync(home, { recursive: true });
});

it('are refused as a real engine refuses them', async () => {
  const differing: string[] = [];
  for (const [line, told] of pairs) {
    const [, method, path, body] = /^(\S+) (\S*) ?(.*)$/.exec(line)!;
    const heard = await ask(socket, method!, `/v1.41${path!}`, body === '' ? {} : { body: body! });
    const { message = heard.text } = (heard.body ?? {}) as { readonly message?: string };
    if (`${heard.status} ${message}` !== told) differing.push(`${line}\n  ${told}\n  ${heard.status} ${message}`);
  }
  expect(differing).toEqual([]);
});

it('may offer another protocol, which is left aside', async () => {
  const body = '{"Name":"offered"}';
  const connection = connect(socket).setEncoding('latin1');
  connection.write(
    'POST /v1.41/networks/create HTTP/1.1\r\nHost: d\r\n'
      + 'Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n'
      + 'Content-Type: application/json\r\n'
      + `Content-Length: ${body.length}\r\n\r\n${body}`,
  );
  // Only the answer tells the client which protocol the connection has now.
  await once(connection, 'readable');
  connection.write('GET /_ping HTTP/1.1\r\nHost: d\r\nConnection: close\r\n\r\n');
  expect((await connection.toArray()).join('')).toMatch(/^HTTP\/1\.1 201 Created[^]*HTTP\/1\.1 200 OK[^]*OK$/);
  expect(await ask(socket, 'GET', '/networks/offered')).toMatchObject({ status: 200 });
});

it('may end in the middle, or before the answer', async () => {
  for (const text of [
    'GET /v1.41/eve',
    'POST /v1.41/networks/create HTTP/1.1\r\nHost: d\r\nContent-Length: 9\r\n\r\n{',
  ]) {
    const connection = connect(socket, () => connection.end(text));
    await new Promise((resolve) => {
      connection.on('close', resolve).on('error', resolve).resume();
    });
  }
  const gone = connect(socket, () => {
    gone.write('GET /v1.41/events HTTP/1.1\r\nHost: d\r\n\r\n', () => gone.destroy());
  });
  await new Promise((resolve) => {
    gone.on('close', resolve);
  });
  expect(await ask(socket, 'GET', '/_ping')).toMatchObject({ status: 200, text: 'OK' });
});
