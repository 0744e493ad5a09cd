// What the console's server re-executes on its own: forks ahead of time, and packets that no tap has seen.

import { execFileSync } from 'node:child_process';
import { type EventEmitter, on, once } from 'node:events';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandResult, ForkProgress, LabInfo, Packet, Packets } from '@netreel/console';
import { findServer } from '@netreel/runtime';
import { ROOT, lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';

const WebSocket = createRequire(join(ROOT, 'packages/interfaces/console/package.json'))('ws') as new (
  url: string,
  protocols: string[],
) => EventEmitter & { send(text: string): void; close(): void };

const home = temporaryFolder();
const FILE = join(home, 'lossy.yaml');
const SCENARIO = `name: lossy
hosts: 2
steps:
  - host1: docker run -d --name box busybox ping -i 0.3 192.168.65.12
  - { at: 3s, fault: { id: replies, loss: 100%, from: host2 } }
  - { at: 34s, host1: docker run -d --name late nginx }
  - wait: 6s
`;

const call = (...words: string[]): ReturnType<typeof netreel> => netreel(words, { home });

async function ask<T>({ origin, hash }: URL, path: string, body?: object): Promise<T> {
  const response = await fetch(`${origin}/api/${path}`, {
    headers: { 'x-netreel-token': hash.slice(1) },
    ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
  });
  return (await response.json()) as T;
}

beforeAll(() => writeFileSync(FILE, SCENARIO));

it('forks from standbys, at the shown moment and ten seconds before it, and leaves none behind', async () => {
  const { run } = lastObject<{ run: string }>(await call('run', FILE, '--json'));
  const server = await startConsole([run], { home });
  const { address } = server;
  const socket = new WebSocket(`ws://${address.host}/standby/${run}`, ['netreel', address.hash.slice(1)]);
  const prepare = async (at: number): Promise<number> => {
    socket.send(JSON.stringify({ at, isMoving: false }));
    for await (const [data] of on(socket, 'message')) {
      const { isBusy, reached } = JSON.parse(String(data)) as ForkProgress;
      if (!isBusy) return reached;
    }
    return 0;
  };
  const fork = async (lab: string, at: string): Promise<string> => {
    const words = ['fork', run, '--at', at, '--live', '--detach'];
    expect(await ask<CommandResult>(address, 'command', { words, lab })).toMatchObject({ isOk: true });
    const state = JSON.parse(readFileSync(join(home, `live-${lab}.json`), 'utf8')) as { pid: number; run: string };
    expect(execFileSync('ps', ['-ww', '-o', 'args=', '-p', String(state.pid)], { encoding: 'utf8' })).toContain(
      '--standby',
    );
    return state.run;
  };
  try {
    await once(socket, 'open');
    expect(await prepare(38e9)).toBeGreaterThan(37e9);
    const forks = [await fork('here', '38s'), await fork('before', '28s')];
    expect((await call('docker', '--name', 'here', 'host1', 'ps')).stdout).toContain('late');
    expect((await call('docker', '--name', 'before', 'host1', 'ps')).stdout).not.toContain('late');
    expect(await call('fault', 'rm', 'replies', '--name', 'here')).toMatchObject({ status: 0 });
    await prepare(2e9);
    await server.stop();
    await call('down', '--name', 'here');
    expect(await call('verify', forks[0]!)).toMatchObject({ status: 0 });
    while (readdirSync(join(home, 'seek', '.standby')).length > 0) await sleep(50);
  } finally {
    await server.stop();
    socket.close();
    await Promise.all(['here', 'before'].map((lab) => call('down', '--name', lab)));
  }
});

const hasServers = findServer('redis') !== undefined && findServer('nats') !== undefined;
if (!hasServers) process.stderr.write('no redis-server or nats-server: a lab over processes is skipped\n');

it.each(['embedded', ...(hasServers ? ['processes'] : [])])(
  'shows live losses, and packets from before anybody looked, in mode %s',
  async (mode) => {
    const address = new URL(/http:\S+/.exec((await call('up', FILE, '--mode', mode, '--detach')).stdout)![0]);
    try {
      const { run, virtualNs } = await ask<LabInfo>(address, 'lab');
      const firstReply = async (span: string): Promise<Packet> => {
        for (; ; await sleep(100)) {
          const { packets, trouble } = await ask<Packets>(address, `runs/${run}/packets?text=echo+reply&${span}`);
          expect(trouble).toBe('');
          // The fault drops ARP too, so some replies end while they wait for the address.
          const sent = packets.find(({ lost }) => lost !== 'neighbour-failed');
          if (sent !== undefined) return sent;
        }
      };
      expect(await firstReply(`from=${virtualNs}`)).toMatchObject({ lost: expect.stringContaining('fault replies') });
      const { lost, to, hops } = await firstReply('from=1e9&to=2e9');
      expect([lost, to[1], new Set(hops.map(({ node }) => node)).size]).toEqual(['', 'box', 2]);
    } finally {
      await call('down');
    }
  },
);
