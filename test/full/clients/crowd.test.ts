// Two hundred clients at once, some of which go away in the middle, close one side only, or never finish what they say:
// everybody else is answered, and what was lived can be lived again.

import { mkdtempSync, rmSync } from 'node:fs';
import { type Socket, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LiveService, pathsOf, testBed, verifyRun } from '@netreel/lab';
import { DockerClient } from '@netreel/docker-socket';
import { fileJournal } from '@netreel/runtime';

const CLIENTS = 200;
const home = mkdtempSync(join(tmpdir(), 'netreel-crowd-'));
let service: LiveService;
let path: string;

beforeAll(async () => {
  service = await LiveService.start(pathsOf(home, {}), testBed(1), '', { mode: 'embedded', pace: 'max' },
    () => undefined);
  path = service.state.hosts['host1']!.replace('unix://', '');
});

afterAll(() => rmSync(home, { recursive: true }));

/** Says something and leaves it at that. */
function say(text: string): Promise<Socket> {
  return new Promise((resolve) => {
    const socket = connect({ path, allowHalfOpen: true });
    socket.on('error', () => undefined);
    socket.write(text, () => resolve(socket));
  });
}

const answerOf = (socket: Socket): Promise<string> => new Promise((resolve) => {
  let text = '';
  socket.on('data', (bytes: Buffer) => { text += bytes.toString(); });
  socket.on('end', () => resolve(text));
});

it('answers everybody, whatever becomes of the others', async () => {
  const head = 'HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\n';
  const unfinished = await Promise.all(Array.from({ length: 20 }, () => Promise.all([
    say('GET /v1.41/in'), say(`POST /volumes/create ${head}Content-Length: 40\r\n\r\n{"Name":`),
    say(`GET /events ${head}\r\n`), say(`POST /build ${head}Transfer-Encoding: chunked\r\n\r\n400\r\nabc`)])));
  const docker = new DockerClient(path, '1.41');
  const answers = await Promise.all(Array.from({ length: CLIENTS }, async (_, number) => {
    const made = await docker.send({ method: 'POST', path: '/volumes/create', query: {},
      body: { Name: `volume${number}` } }).answer;
    const found = await docker.send({ method: 'GET', path: `/volumes/volume${number}`, query: {}, body: null }).answer;
    return [made.status, found.status, (found.body as { Name: string }).Name];
  }));
  expect(answers).toEqual(answers.map((_, number) => [201, 200, `volume${number}`]));
  for (const socket of unfinished.flat()) socket.destroy();
});

it('answers who has closed its own side, as far as it had asked', async () => {
  const socket = await say('GET /_ping HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n\r\n');
  socket.end();
  expect(await answerOf(socket)).toMatch(/^HTTP\/1.1 200 OK\r\n.*\r\n\r\nOK$/s);
});

it('recorded nothing that cannot be lived again', async () => {
  await service.down();
  const journal = fileJournal(pathsOf(home, {}).runs);
  expect((await verifyRun(journal, service.state.run)).difference).toBeUndefined();
  await journal.close();
});
