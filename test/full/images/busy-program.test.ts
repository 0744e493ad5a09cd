// Commands name a program that computes without end. Each is ended as soon as its progress line has done so.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreelSync, startNetreel, temporaryFolder } from '../../support/command.js';
import { testImageStore } from '../../support/images/store.js';

const BUSY_LINE = /api is starting \(\w+\): signing in with (?!hunter)/;
const FILES = {
  'compose.yaml': `name: shop
services:
  api:
    image: test/busybox
    ports: ['8080:80']
    environment: { DB_PASSWORD: hunter2hunter2 }
    command: [sh, -c, 'echo signing in with $$DB_PASSWORD; while :; do i=$$((i+1)); done']
`,
  'shop.yaml': `hosts: 1
images: { test/busybox: real }
compose: compose.yaml
steps:
  - workload: { name: visits, from: host1, to: 'http://host1:8080/', rate: 1/s, for: 10s }
`,
  'loop.yaml': `hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name app --network net busybox sh -c 'while :; do wget -qO- db; done 2>/dev/null'
  - wait: 5s
`,
  // Without a terminal the first line comes after ten seconds.
  'terminal.cjs': 'process.stderr.isTTY = true;',
};

const folder = temporaryFolder();
const project = temporaryFolder();
let store: string;

beforeAll(async () => {
  store = await testImageStore('busybox');
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
});

async function expectProgress(line: string, wanted: RegExp): Promise<void> {
  const child = startNetreel(line.split(' '), {
    home: join(folder, 'home'),
    cwd: folder,
    environment: { NETREEL_IMAGE_STORE: store },
    nodeFlags: ['--require', './terminal.cjs'],
  });
  child.stdout.resume();
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (wanted.test(output)) child.kill('SIGKILL');
  });
  await once(child, 'close');
  expect(output).toMatch(wanted);
}

it.each(['run shop.yaml', 'init', 'drill shop.yaml --parallel 1', 'explore shop.yaml --runs 1 --parallel 0'])(
  '%s names a busy program',
  (line) => expectProgress(line, BUSY_LINE),
);

it('run names a container that loops on a failing lookup', () =>
  expectProgress('run loop.yaml', /app is looping: it repeats failing lookups of db without a pause/));

it('init gives up at its budget, and names the program', () => {
  writeFileSync(join(project, 'compose.yaml'), FILES['compose.yaml'].replace('i=$$((i+1))', 'echo >/dev/null'));
  const environment = { NETREEL_IMAGE_STORE: store, NETREEL_INIT_CPU_SECONDS: '1' };
  const { status, stderr } = netreelSync(['init'], { home: join(project, 'home'), cwd: project, environment });
  expect(stderr).toMatch(/shop-api-1's program \w+ kept the lab busy for 1 s of CPU time, so init gave up/);
  expect(status).toBe(1);
});
