// record --test, on a real recording and on made-up ones.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import type { RegressionTest } from '@netreel/recorder';
import { itInRelease } from '../../support/extent.js';
import { link, route, writeRecording } from '../../support/recorded-states.cjs';

const home = temporaryFolder();
const call = (...words: string[]) => netreel(words, { home });
const CHANGE = /(?<=# The change begins.*\n)[^]*(?= {2}# The change ends)/;
let count = 0;

async function testOf(folder: string, ...words: string[]) {
  const file = join(home, `test-${++count}.yaml`);
  const ended = await call(
    'record',
    '--dir',
    folder,
    '-o',
    join(home, 'replay.yaml'),
    '--test',
    file,
    '--json',
    ...words,
  );
  const { test } = lastObject<{ test: RegressionTest & { file: string | null; lines: number } }>(ended);
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return { ...test, status: ended.status, text, change: CHANGE.exec(text)?.[0] };
}

async function statusOf(text: string) {
  const file = join(home, `edited-${++count}.yaml`);
  writeFileSync(file, text);
  return (await call('run', file)).status;
}

const DB = { name: 'db', network: 1, number: 9 };
const WEB = { name: 'web', network: 1, number: 4, needs: 'db' };
const BYSTANDER = { name: 'bystander', network: 2, number: 2, port: 9000 };
const server = (more = {}, web = {}) => ({ containers: [DB, { ...WEB, ...web }, BYSTANDER], ...more });
const BAN = '-A INPUT -s 45.1.2.3/32 -j DROP';
const BLOCK = '-A DOCKER-USER -d 10.1.0.9/32 -j DROP';

function recordingOf(...states: [number, object][]): string {
  const folder = join(home, `recording-${++count}`);
  writeRecording(folder, states);
  return folder;
}

it('writes a short test of a real outage, which judges a planned change too', async () => {
  const test = await testOf(join(ROOT, 'examples/incident'), '--from', '00:31:26Z', '--to', '00:31:35Z');
  expect(test).toMatchObject({ status: 0, reason: null, isCutShort: false });
  expect(test.change).toBe('  - host1: sysctl -w net.ipv4.ip_forward=0\n');
  expect(test.text).not.toContain('defaults');
  expect(test.lines).toBeLessThan(30);
  expect(await statusOf(test.text)).toBe(1);
  expect(await statusOf(test.text.replace(CHANGE, ''))).toBe(0);
  expect(await statusOf(test.text.replace(CHANGE, '  - host1: docker network create other\n'))).toBe(0);
  expect(await statusOf(test.text.replace(CHANGE, '  - host1: iptables -I FORWARD -j DROP\n'))).toBe(1);
});

it('takes the longest outage, and of its change only the rule that matters', async () => {
  const folder = recordingOf(
    [0, server()],
    [20, server({ links: [link('tun0', 'tun', '10.8.0.2/32')], routes: [route('10.2.0.0/25', 'tun0')] })],
    [30, server()],
    [60, server({ rules: [BAN, BLOCK] })],
    [120, server()],
  );
  const test = await testOf(folder);
  expect(test).toMatchObject({ status: 0, connection: 'web → db:80' });
  expect(test.change).toBe(`  - host1: iptables ${BLOCK}\n`);
  expect(test.text.slice(test.text.indexOf('steps:'))).not.toMatch(/bystander|net2|45\.1\.2\.3|UPSTREAM/);
  expect(test.text).toMatch(/docker exec web nc -z -w 3 db 80\n$/);
  const other = await testOf(folder, '--to', '2026-01-05T14:00:50Z', '--anonymous');
  expect(other.change).toMatch(/ip route replace \S+\/25 dev /);
  expect(other.text).not.toContain('bystander');
});

it('lets the router play a server outside the cluster', async () => {
  const facts = { facts: { peers: ['10.7.0.70:5432'] } };
  const blocked = server({ rules: ['-A DOCKER-USER -d 10.7.0.70/32 -j DROP'] }, facts);
  const test = await testOf(recordingOf([0, server({}, facts)], [20, blocked], [60, server({}, facts)]));
  expect(test.text).toMatch(/router: stand-in --listen 10.7.0.70:5432.*nc -z -w 3 10.7.0.70 5432\n$/s);
});

it.each<[string, number, RegExp, [number, object][]]>([
  [
    'no outage',
    3,
    /no outage/,
    [
      [0, server()],
      [60, server({ rules: [BAN] })],
    ],
  ],
  [
    'one from the start',
    1,
    /when the replay began/,
    [
      [0, server({ rules: [BLOCK] })],
      [60, server()],
    ],
  ],
  [
    'one that no connection of the lab shows',
    1,
    /cannot reproduce/,
    [
      [0, server()],
      [20, server({}, { facts: { health: 'unhealthy' } })],
      [90, server()],
    ],
  ],
])('writes nothing for %s', async (_, status, reason, states) => {
  const test = await testOf(recordingOf(...states));
  expect(test).toMatchObject({ status, file: null, text: '', reason: expect.stringMatching(reason) });
});

it('does not let the test and the replay overwrite each other', async () => {
  const file = join(home, 'both.yaml');
  const ended = await call('record', '--dir', join(ROOT, 'examples/incident'), '-o', file, '--test', file);
  expect(ended).toMatchObject({ status: 2, stderr: expect.stringContaining('another file') });
});

itInRelease('writes a test for a swarm of two hosts', async () => {
  const test = await testOf(join(ROOT, 'examples/incident/swarm'));
  expect(test.change).toMatch(/^ {2}- host2: "docker swarm leave .*\n$/);
  expect(await statusOf(test.text)).toBe(1);
});
