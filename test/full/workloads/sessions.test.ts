// Requests with HTTPS and a login against a real Node.js server: typed, and from a HAR file.

import { cpSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreelSync, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';

const PASSWORD = 'hunter "2" & $id+ä';
const TITLE = 'It\'s $id ${HOME} $$ `id` $(id) \\ <script>"\n  # no: ä😀\u2028\u0085\r\n';
const COMPOSE = {
  services: {
    web: {
      image: 'node:20',
      command: 'node /app/server.mjs',
      restart: 'always',
      volumes: ['./app:/app'],
      ports: ['80:80', '443:443', '444:444'],
    },
    index: { image: 'nginx' },
    cache: { image: 'redis' },
  },
};
const SLOW_MS = 600_000;

const top = temporaryFolder();

function project(name: string, files: Readonly<Record<string, object>>) {
  const folder = join(top, name);
  const netreel = (line: string) =>
    netreelSync(line.split(' '), { home: join(folder, 'home'), cwd: folder, environment: { PASSWORD } });
  cpSync(join(__dirname, 'notes'), join(folder, 'app'), { recursive: true });
  const all = { 'compose.yaml': COMPOSE, 'app/expected.json': { PASSWORD, TITLE }, ...files };
  for (const [file, content] of Object.entries(all)) writeFileSync(join(folder, file), JSON.stringify(content));
  netreel('ca issue notes.test --out app');
  return { folder, netreel, read: (file: string) => readFileSync(join(folder, file), 'utf8') };
}

const entry = (path: string, status: number, form?: Record<string, string>): object => ({
  request: {
    method: form ? 'POST' : 'GET',
    url: `https://notes.test${path}`,
    postData: form && { mimeType: 'application/x-www-form-urlencoded', text: String(new URLSearchParams(form)) },
  },
  response: { status, content: { mimeType: 'text/html' } },
});

const harWith = (password: string): object => ({
  log: {
    entries: [
      entry('/login', 303, { password }),
      entry('/new', 200),
      entry('/notes', 201, { csrf: 'a1b2c3d4e5', title: TITLE }),
    ],
  },
});

const lab = (...workloads: object[]): object => ({
  hosts: 1,
  compose: '.',
  steps: [
    { wait: '1s' },
    ...workloads.map((keys) => ({ workload: { from: 'router', via: 'host1', for: '2s', rate: '2/s', ...keys } })),
  ],
});

test(
  'init takes a HAR file, whose user logs in again after a restart, and no report has the password',
  () => {
    const { folder, netreel, read } = project('recorded', { 'a.har': harWith(PASSWORD) });
    const { stdout } = netreel('init --images simulated --har a.har');
    expect(stdout).toMatch(/web .* https:\/\/notes.test:443\/\n/);
    expect(stdout).toMatch(/index .* (read|written)\ncache .* not reached\n[^]*Next: /);
    expect(statSync(join(folder, '.netreel/secrets.yaml')).mode & 0o777).toBe(0o600);
    expect(read('.netreel/.gitignore')).toBe('*\n');

    const drill = netreel('drill --service web --fault kill --within 10s --parallel 0 --json --html drill.html');
    const {
      cells: [cell],
    } = JSON.parse(drill.stdout) as { cells: [{ file: string; state: string }] };
    expect(cell.state).toBe('recovered');
    expect(drill.stdout).toContain('Redirected to the login page');
    const again = netreel(`run ${cell.file} --html run.html`);
    expect([again.status, netreel('verify last').status]).toEqual([0, 0]);
    const written = ['netreel.yaml', 'drill.html', 'run.html', cell.file].map(read);
    expect([stdout, drill.stdout, again.stdout, ...written].findIndex((text) => text.includes('hunter'))).toBe(-1);
    netreel('export last --reel whole.reel');
    netreel('export last --reel bare.reel --without-secrets');
    expect(['whole.reel', 'bare.reel'].map((file) => read(file).includes('hunter'))).toEqual([true, false]);
  },
  SLOW_MS,
);

test.each([
  ['login', harWith('wrong'), 'POST /login got the status 200, not 303'],
  [
    'sign-up',
    { log: { entries: [entry('/signup', 201, { password: 'new' }), entry('/', 200)] } },
    'POST /signup got the status 302, not 201',
  ],
])(
  'init says that a recorded %s fails',
  (name, har, cause) => {
    const { stdout } = project(name, { 'a.har': har }).netreel('init --images simulated --har a.har');
    expect(stdout).toMatch(new RegExp(`https://notes.test:443/[^]*The recorded requests fail in the lab: .*${cause}`));
    expect(stdout).not.toContain('Next: ');
  },
  SLOW_MS,
);

itInRelease(
  'a drill reports the lost writes of clients that log in',
  () => {
    const { netreel } = project('lost', {
      'netreel.yaml': lab({
        'name': 'notes',
        'keep-alive': true,
        'clients': 2,
        'secrets': 'PASSWORD',
        'login': { http: 'POST https://notes.test/login', form: { password: '$PASSWORD' }, ok: 303 },
        'read': 'GET https://notes.test/notes',
        'add': {
          before: { http: 'GET https://notes.test/new', save: { csrf: 'field csrf' } },
          http: 'POST https://notes.test/notes',
          form: { csrf: '$csrf', note: '$value' },
        },
      }),
    });
    expect(netreel('drill --service web --fault kill --parallel 0')).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('lost write'),
    });
  },
  SLOW_MS,
);

test(
  'TLS 1.2 and 1.3 carry large and slow requests, repeatably, and a plain port fails',
  () => {
    const requests = { http: 'POST /', body: `${'x'.repeat(100_000)} $id`, ok: 'x $id' };
    const { netreel } = project('tls', {
      'lab.yaml': {
        ...lab(
          { 'name': 'new', 'to': 'https://notes.test/', requests, 'keep-alive': true, 'slow': '1s' },
          { name: 'old', to: 'https://notes.test:444/', requests, from: 'host1' },
          { name: 'plain', to: 'https://notes.test:80/' },
        ),
        availability: ['new', 'old', 'plain'].map((of) => ({ of })),
      },
    });
    const { checks } = JSON.parse(netreel('run lab.yaml --json').stdout) as { checks: { held: boolean }[] };
    expect(checks.filter(({ held }) => !held)).toMatchObject([
      { name: expect.stringContaining('plain'), detail: expect.stringContaining('TLS: ') },
    ]);
    expect(netreel('verify last').status).toBe(0);
  },
  SLOW_MS,
);
