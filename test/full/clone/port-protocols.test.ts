// What real servers make of the question that `record --watch published` puts to a port of unknown protocol.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, type Server, createServer as createTcpServer } from 'node:net';
import { findServer } from '@netreel/runtime';
import { protocolAt } from '../../../packages/labs/recorder/src/record/seen/protocols.js';

const SELF_SIGNED = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.test -keyout - -out -';
const redis = findServer('redis');

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

const protocolOf = async (server: Server) =>
  protocolAt('127.0.0.1', await portOf(server)).finally(() => server.close());

it.each([200, 400, 500])('finds HTTP in the status %d', async (status) => {
  expect(await protocolOf(createServer((_, answer) => answer.writeHead(status).end()))).toBe('http');
});

it('finds HTTPS', async () => {
  const pem = execFileSync('openssl', SELF_SIGNED.split(' '), { stdio: 'pipe' });
  expect(await protocolOf(createTlsServer({ key: pem, cert: pem }, (_, answer) => answer.end()))).toBe('https');
});

it('finds none in a server that closes at a question, as PostgreSQL does', async () => {
  expect(await protocolOf(createTcpServer((socket) => socket.once('data', () => socket.destroy())))).toBe('closed');
});

(redis ? it : it.skip)('makes Redis log no attack', async () => {
  const free = createTcpServer();
  const port = await portOf(free).finally(() => free.close());
  const words = ['--bind', '127.0.0.1', '--port', `${port}`, '--save', ''];
  const server = spawn(redis!.file, words, { env: { ...process.env, ...redis!.environment } });
  const ended = once(server, 'close');
  let log = '';
  server.stdout.on('data', (text) => (log += text));
  try {
    while (!log.includes('Ready to accept')) await once(server.stdout, 'data');
    expect(await protocolAt('127.0.0.1', port)).toBe('other');
  } finally {
    server.kill();
    await ended;
  }
  expect(log).not.toMatch(/attack/i);
});
