import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { readScenario } from '@netreel/scenario';
import { type ServerOptions, serversOf } from './servers.js';
import { mustAllowProbe, offerProbe } from '../diagnose/trace-probe.js';
import { withHostName } from '../diagnose/try-steps.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-servers-'));
const { env } = process;
const notice = jest.fn();
const resolved = (options: ServerOptions, ...urls: string[]) => serversOf({ notice }, urls, options);

beforeAll(() => {
  const context = join(folder, 'contexts/meta', createHash('sha256').update('shop').digest('hex'));
  mkdirSync(context, { recursive: true });
  writeFileSync(join(context, 'meta.json'), '{"Endpoints": {"docker": {"Host": "ssh://me@shop.example"}}}');
  process.env = { ...env, DOCKER_CONFIG: folder, DOCKER_HOST: 'unix:///own.sock' };
});

afterAll(() => {
  process.env = env;
  rmSync(folder, { recursive: true });
});

it.each([
  ['prod', { url: 'ssh://prod' }],
  ['web=me@prod:2222', { name: 'web', url: 'ssh://me@prod:2222' }],
  ['me@fd00::1', { url: 'ssh://me@[fd00::1]' }],
  ['shop', { url: 'ssh://me@shop.example' }],
  ['ssh://shop', { url: 'ssh://shop' }],
  ['me@prod:2222', { aliases: ['me@prod:2222', 'me@prod', 'prod'] }],
  ['me@192.0.2.1', { aliases: ['me@192.0.2.1'] }],
  ['local', { url: 'unix:///own.sock' }],
])('--server %s is %j', async (server, target) => {
  expect(await resolved({ server: [server] })).toMatchObject({ targets: [target], withHost: true });
});

it.each(['', 'a,b', '-v'])('--server %j is refused', async (server) => {
  await expect(resolved({ server: [server] })).rejects.toThrow('--server takes one');
});

it('--with-host takes the local engine only if no other is named', async () => {
  expect((await resolved({ withHost: true })).targets).toMatchObject([{ url: 'unix:///own.sock' }]);
  expect((await resolved({ withHost: true }, 'ssh://prod')).targets).toEqual(['ssh://prod']);
});

it('says that it reads no host over TCP', async () => {
  expect((await resolved({ server: ['tcp://prod'] })).withHost).toBeUndefined();
  expect(notice).toHaveBeenCalledWith(expect.stringContaining('only Docker is read'));
});

it.each([
  ['ufw enable', 'host1: ufw enable'],
  ['echo a: b', 'host1: "echo a: b"'],
  ['prod: ufw enable', 'host1: ufw enable'],
  ['wait: 5s', 'wait: 5s'],
])('--try %j is the step %j', (given, step) => {
  expect(
    withHostName(given, readScenario('lab', 'hosts: 1\nclone: { unseen: [], aliases: { prod: host1 } }').lab),
  ).toBe(step);
});

it('--try needs a name among several hosts', () => {
  expect(() => withHostName('ufw enable', readScenario('lab', 'hosts: 2').lab)).toThrow('host1 and host2');
});

it.each([
  [{}, 'needs --server'],
  [{ server: ['prod'], hostState: ['prod.txt'] }, 'cannot take --host-state'],
  [{ server: ['tcp://prod'] }, 'needs SSH'],
])('--probe is refused with %j', (options, message) => {
  expect(() => mustAllowProbe(options)).toThrow(message);
});

it.each([
  ['y\n', true, true],
  ['\n', true, false],
  ['y\n', false, false],
])('the answer %j, with a terminal %s, is consent to attempts: %s', async (typed, isTTY, isConsent) => {
  const [stdin, stderr] = [new PassThrough(), new PassThrough()].map((stream) => Object.assign(stream, { isTTY }));
  const agreed = offerProbe(
    { out: (text) => void stderr!.write(text) },
    { handshakes: 2, requests: 1 },
    { stdin: stdin!, stderr: stderr! },
  );
  stdin!.end(typed);
  expect(await agreed).toBe(isConsent);
  expect(String(stderr!.read())).toMatch('2 TCP handshakes and 1 GET request');
});
