// Commands in everyday use: files by absolute paths, text with control characters, a swarm before a file's steps.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { netreel, temporaryFolder } from '../../support/command.js';

afterAll(() => call('down'));
const home = temporaryFolder();
const call = (...words: string[]) => netreel(words, { home });

function written(name: string, text: string): string {
  writeFileSync(join(home, name), text);
  return join(home, name);
}

it('reads included files and images by absolute paths, also from an included file', async () => {
  mkdirSync(join(home, 'parts'));
  const images = written('images.yaml', 'shop/api: { expose: [8080] }\n');
  const inner = written('inner.yaml', '- host1: docker run -d shop/api\n');
  const outer = written('parts/outer.yaml', `- include: ${inner}\n`);
  const file = written('absolute.yaml', `hosts: 1\nimages: ${images}\nsteps: [{ include: ${outer} }]\n`);
  expect(await call('run', file)).toMatchObject({ status: 0, stdout: expect.stringContaining('run -d shop/api') });
});

it("shows control characters of names and logs as escapes, except in docker's own output", async () => {
  const file = written(
    'escapes.yaml',
    String.raw`hosts: 1
steps:
  - host1: docker network create "$(printf 'n\033]0;name\007')"
  - host1: docker run --name says busybox printf '\033]0;log\007'
  - host1: docker run -dit --network "$(printf 'n\033]0;name\007')" busybox
`,
  );
  for (const words of [
    ['run', file],
    ['replay', 'last'],
    ['map', 'last'],
  ]) {
    const { stdout } = await call(...words);
    expect(stdout).toContain('\\u001b]0;');
    expect(stdout.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  }
  expect((await call('at', 'last', 'end', '--', 'docker', 'logs', 'says')).stdout).toBe('\u001b]0;log\u0007');
});

it('a lab ends at --max-history with its history whole', async () => {
  const file = written(
    'busy.yaml',
    `hosts: 1
steps:
  - host1: docker run -d busybox sh -c 'seq 10000; sleep 1000'
`,
  );
  const { status, stderr } = await call('up', file, '--max-history', '20kB', '--no-console');
  expect([status, stderr]).toEqual([0, expect.stringContaining('has reached --max-history')]);
  expect((await call('verify', 'last')).stdout).toContain('every one equal');
});

it('shows the windows of an idle lab to a command that reads its run, and its size in status', async () => {
  const file = written(
    'idle.yaml',
    `hosts: 1
steps: [{ host1: "docker run -d --name late busybox sh -c 'sleep 2; echo awake; sleep 1000'" }]
`,
  );
  await call('up', file, '--detach', '--no-console');
  while (!(await call('events', 'last', '--type', 'OutputWritten')).stdout.includes('awake')) await setTimeout(200);
  expect((await call('status')).stdout).toMatch(/^history +[\d.]+ kB.* free$/m);
  await call('down');
});

describe('up FILE --swarm', () => {
  it('forms the swarm before the steps', async () => {
    const file = written(
      'swarm.yaml',
      `hosts: 2
steps:
  - host1: docker network create -d overlay front
  - host1: docker service create --no-resolve-image --name web --replicas 2 --network front nginx
`,
    );
    expect((await call('up', file, '--swarm', '--detach', '--no-console')).stdout).toMatch(/ran 2 steps\n {2}eval/);
    expect((await call('docker', 'host1', 'node', 'ls', '--format', '{{.Hostname}}')).stdout).toBe('host1\nhost2\n');
    expect((await call('docker', 'host1', 'service', 'ls', '--format', '{{.Replicas}}')).stdout).toBe('2/2\n');
  });

  it('takes the name of a service in a fault', async () => {
    expect(await call('fault', 'add', '--freeze', 'web')).toMatchObject({ status: 0, stderr: '' });
  });

  it('a client that waits when the lab goes down says so in one line', async () => {
    const client = call('docker', 'host1', 'run', '--name', 'waits', 'busybox', 'sleep', '1000');
    while ((await call('docker', 'host1', 'exec', 'waits', 'true')).status !== 0) await setTimeout(50);
    await call('down');
    const { status, stderr } = await client;
    expect(stderr).toMatch(/^.*(connection ended|Cannot connect).*\n$/);
    expect([0, 70]).not.toContain(status);
  });
});
