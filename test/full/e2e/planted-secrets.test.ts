// A secret stands in every kind of input. Every command is called, and nothing that it prints or writes has one.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { runScenario, startLab } from '@netreel/library';
import { encodingsOf } from '@netreel/share';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { allCommands } from '../docs/command-reference.js';

const folder = temporaryFolder();
const home = join(folder, '.netreel');
/** For an input that the search for leaks must not find. */
const apart = temporaryFolder();

/** Each secret has this word. None looks random, so only its place or origin shows it to be one. */
const MARKER = 'quokka';
const secret = (origin: string): string => `${origin}-${MARKER}`;
const LEAK = new RegExp([MARKER, ...encodingsOf(MARKER)].join('|'), 'g');
const ENVIRONMENT = { MAIL_LOGIN: secret('environment'), PIN: secret('workload') };
const VARIABLE = ['--var', `word=${secret('option')}`];

const INPUTS: Readonly<Record<string, string>> = {
  'shop.yaml': `name: shop
hosts: 2
compose: .
vars: { word: ${secret('variable')}, other: ${secret('neutral')} }
include: steps.yaml
files:
  note.txt: "password=${secret('file')}\\n"
  deploy/id_rsa: "private${MARKER}key0123456789\\n"
explore: { faults: 1, kinds: [kill], targets: [web], operations: [] }
steps:
  - host1: docker run -d --name cache -p 6379:6379 redis:7 redis-server --requirepass \${word}
  - host2: docker run -d --name client -e DB_PASSWORD=${secret('step')} -e API_TOKEN=\${other} redis:7 sleep 999
  - host2: docker exec client env
  - host1: docker exec shop-web-1 sh -c 'env; cat /run/secrets/key' && cat /note.txt /deploy/id_rsa
  - host1: docker exec cache redis-cli -a \${word} acl setuser app on '>${secret('account')}' || true
  - host2: echo "create role app login password '${secret('role')}'" | cut -d"'" -f2
  - workload:
      name: web
      from: router
      to: http://host1:8080/
      rate: 2/s
      for: 3s
      secrets: PIN
      headers: { X-Api-Key: ${secret('header')}, X-Pin: $PIN }
  - workload:
      name: visits
      from: client
      for: 2s
      rate: 2/s
      increment: redis-cli -h host1 --no-auth-warning -a \${word} incr visits
      read: redis-cli -h host1 --no-auth-warning -a \${word} incrby visits 0
  - wait: 4s
`,
  'steps.yaml': `steps:\n  - host2: echo --token ${secret('included')}\n`,
  'failing.yaml': `hosts: 1
vars: { word: unset }
explore: { faults: 1, kinds: [kill], targets: [cache], operations: [] }
steps:
  - host1: docker run -d --name cache redis:7 redis-server --requirepass \${word}
  - host1: docker exec cache redis-cli -a \${word} set kept 1
  - wait: 5s
  - host1: docker exec cache redis-cli -a \${word} get kept
    expect: { stdout: '1' }
`,
  'script.yaml': `hosts: 1
steps:
  - host1: docker run -d --name db redis:7 redis-server --appendonly yes --appendfsync no
  - workload:
      name: migration
      from: db
      session: redis-cli
      script: ["set migration \\"create role app password '${secret('script')}'\\""]
      dump: redis-cli get migration
`,
  'compose.yaml': `name: shop
services:
  web:
    image: nginx
    ports: ["8080:80"]
    restart: always
    env_file: web.env
    secrets: [key]
    environment: { FROM_DOTENV: $FROM_DOTENV, MAIL: $MAIL_LOGIN, ADMIN_PASSWORD: ${secret('compose')} }
secrets: { key: { file: key.txt } }
`,
  '.env': `FROM_DOTENV=${secret('dotenv')}\n`,
  'web.env': `SIGNING=${secret('env-file')}\n`,
  'key.txt': `${secret('mounted')}\n`,
  'broken/colon.yaml': `hosts: 1\nsteps:\n  - host1: docker run -e DB_PASSWORD=${secret('line')} -e NOTE="a: b" db\n`,
  'broken/opener.yaml': `hosts: 1\nvars:\n  password: @${secret('value')}\nsteps: []\n`,
  'broken/space.yaml': `hosts: 1\nvars:\n  name: a\n  password:${secret('pair')}\nsteps: []\n`,
  'broken/shape.yaml': `hosts: 1\nvars: { password: ${secret('shape')} }\nsteps:\n  - wait: \${password}\n`,
  'broken/includer.yaml': 'hosts: 1\ninclude: colon.yaml\nsteps: []\n',
  'broken/compose/lab.yaml': 'hosts: 1\ncompose: .\nsteps: []\n',
  'broken/compose/compose.yaml': `services:\n  db:\n    environment:\n      DB_PASSWORD: ${secret('yaml')}: x\n`,
  'broken/dotenv/lab.yaml': 'hosts: 1\ncompose: .\nsteps: []\n',
  'broken/dotenv/compose.yaml': 'services: { db: { image: "redis:${TAG}" } }\n',
  'broken/dotenv/.env': `TAG=7\nSIGNING="${secret('unclosed')}\n`,
};

const BROKEN = ['colon', 'opener', 'space', 'shape', 'includer', 'compose/lab', 'dotenv/lab'].map(
  (name) => `broken/${name}.yaml`,
);
const SEARCH = `explore failing.yaml ${VARIABLE.join(' ')} --runs 8 --parallel 0`;
const DRILL = '--service web --fault kill --within 5s --parallel 0';

/** `$1` and `$2` are the first two runs. */
const LINES = [
  'run shop.yaml --json --html out/run.html --junit out/run.xml --csv out/run.csv --requests-csv out/requests.csv',
  `run shop.yaml ${VARIABLE.join(' ')} --svg out/plots`,
  'check shop.yaml',
  ...BROKEN.map((file) => `check ${file}`),
  `run ${BROKEN[0]} --json`,
  `explore ${BROKEN[0]}`,
  `up ${BROKEN[0]}`,
  `run shop.yaml --vra password=${secret('typo')}`,
  'ls --json',
  'log $1 --kind all',
  'log $1 --from 2s',
  'events $1',
  'events $1 --json',
  'tail $1',
  'diff $1 $2',
  'why $1 host2/40 --json',
  'why-lost $1 --all',
  'at $1 end --host host2 -- docker inspect client',
  'at $1 end -- docker ps --no-trunc',
  'at $1 end -- cat /note.txt',
  'map $1 --json',
  'map $1 --html out/map.html',
  'trace client host1:6379 --run $1 --json',
  'reach $1',
  'strace $1 cache',
  'verify $1',
  'rerun $1 --json',
  `fork $1 --at 3s --add {"host2":"API_TOKEN=${secret('added')}\\u0020env"} --json`,
  'export $1 --json out/records.json',
  'export $1 --perfetto out/trace.json',
  'export $1 --scenario out/export.yaml --without-secrets',
  'export $1 --pcapng out/frames.pcapng --without-secrets',
  'export $1 --reel out/masked.reel --without-secrets',
  'events out/masked.reel --json --with-secrets',
  `${SEARCH} --json --html out/search.html --out out/findings`,
  'likely last --moments 2 --futures 1 --parallel 0 --svg out/likely.svg',
  'explore script.yaml --first --parallel 0 --json --html out/script.html',
  'export last --scenario out/script.yaml --without-secrets',
  `drill shop.yaml ${DRILL} --json --html out/drill.html --junit out/drill.xml --markdown out/drill.md`,
  'prune --dry-run --keep 1',
  'import out/masked.reel',
  'rm $2',
];

const LIVE_LINES = [
  'up shop.yaml --detach --pace max --mode embedded',
  'env host1',
  `docker host1 run -d --name typed -e DB_PASSWORD=${secret('client')} nginx`,
  'fault add --loss 10% --from host1',
  'fault ls',
  'step',
  'status --json',
  'reset',
  'down',
  'events last --json',
  'log last --kind all',
];

const WAY_IN = 'It passes on the bytes of a lab, as docker does.';
const OF_SERVERS = "It reads real servers, and removes their secrets as it reads. See the clone's tests.";
const NO_INPUT = 'It reads no scenario and no run of the user.';
/** Why the other commands are not called here. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['shell', 'attach', 'join', 'serve'].map((name) => [name, WAY_IN])),
  ...Object.fromEntries(['clone', 'agree', 'record'].map((name) => [name, OF_SERVERS])),
  ...Object.fromEntries(
    ['schema', 'tour', 'ca', 'doctor', 'explain', 'image', 'completion', 'help'].map((name) => [name, NO_INPUT]),
  ),
  ...Object.fromEntries(['worker', 'workers', 'cluster'].map((name) => [name, 'It needs a Redis of the user.'])),
  console: 'It serves until it is stopped, so it has its own test below.',
  confirm: 'It needs a real engine.',
  debug: 'It waits for a debugger.',
  init: 'It writes the scenario itself. See report-secrets.test.ts.',
};

beforeAll(() => {
  mkdirSync(join(folder, 'out'));
  for (const [name, text] of Object.entries(INPUTS)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
});

/** The surroundings of each secret in a text, and in the gzip that it embeds. */
function leaksIn(text: string): string[] {
  const embedded = (text.match(/H4sI[\w+/=]{100,}/g) ?? []).map((data) => gunzipSync(Buffer.from(data, 'base64')));
  const whole = [text, ...embedded].join('\n');
  return [...whole.matchAll(LEAK)].slice(0, 3).map(({ index }) => whole.slice(Math.max(0, index - 80), index + 30));
}

async function call(line: string): Promise<string> {
  const listing = line.includes('$') && (await netreel(['ls', '--json'], { home }));
  const runs = listing ? (JSON.parse(listing.stdout) as { run: string }[]) : [];
  const words = line.split(' ').map((word) => word.replace(/^\$(\d)$/, (_, number) => runs[number - 1]!.run));
  const { status, stdout, stderr } = await netreel(words, { home, cwd: folder, environment: ENVIRONMENT });
  return `status ${status}\n${stdout}${stderr}`;
}

const printed = new Map<string, string>();

it('calls every command, or says why not', () => {
  const called = new Set([...LINES, ...LIVE_LINES].map((line) => line.split(' ')[0]));
  const names = allCommands()
    .filter(({ parent }) => parent!.parent === null)
    .map((command) => command.name());
  expect(names.filter((name) => called.has(name) === name in ELSEWHERE)).toEqual([]);
});

it('no command prints a secret', async () => {
  try {
    for (const line of [...LINES, ...LIVE_LINES]) printed.set(line, await call(line));
  } finally {
    await call('down');
  }
  expect([...printed].flatMap(([line, text]) => leaksIn(text).map((leak) => `${line}: ${leak}`))).toEqual([]);
});

it('the commands have done their work, and their outputs show the places of the secrets', () => {
  const isRefused = (line: string): boolean => /broken|--vra|^strace|^import/.test(line);
  const odd = [...printed].filter(([line, text]) => isRefused(line) === /^status [01]\n/.test(text));
  expect(odd.map(([line, text]) => `${line}: ${text.slice(-400)}`)).toEqual([]);
  for (const line of ['events $1 --json', 'tail $1', 'log $1 --kind all', 'events last --json']) {
    expect(printed.get(line)).toContain('DB_PASSWORD=***');
  }
  expect(printed.get(LINES.find((line) => line.startsWith('explore script'))!)).toMatch(/- create role .*'\*{3}'/);
  expect(printed.get(`check ${BROKEN[0]}`)).toContain('DB_PASSWORD=*** -e NOTE');
});

it('no file outside the home has a secret, but the inputs', () => {
  const written = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .filter((name) => !name.startsWith('.netreel/') && !(name in INPUTS));
  const leaksOf = (name: string): string[] => leaksIn(readFileSync(join(folder, name), 'latin1'));
  expect(written.flatMap((name) => leaksOf(name).map((leak) => `${name}: ${leak}`))).toEqual([]);
  expect(written).toEqual(expect.arrayContaining(LINES.join(' ').match(/out\/\w+\.\w+/g)!));
});

it('a finding with placeholders fails as the whole one does', async () => {
  const [name] = readdirSync(join(folder, 'out/findings'));
  const failureOf = async (file: string) =>
    (await call(`run ${file}`)).match(/^(?:status|✗).*/gm)!.map((line) => line.slice(0, 9));
  expect(readFileSync(join(home, 'found/failing', name!), 'utf8')).toContain(secret('option'));
  const whole = await failureOf(`.netreel/found/failing/${name}`);
  expect(whole[0]).toBe('status 1');
  expect(await failureOf(`out/findings/${name}`)).toEqual(whole);
});

it.each(['events $1', 'tail $1', 'log $1', 'at $1 end --host host2 -- docker inspect client'])(
  '--with-secrets goes around the mask: %s',
  async (line) => {
    expect(await call(line.replace('$1', '$1 --with-secrets'))).toContain(`DB_PASSWORD=${secret('step')}`);
  },
);

it('diff masks the fields of records before it cuts them', async () => {
  // An excerpt begins 24 characters before the difference, and has 80.
  const password = `${'a'.repeat(30)}-${MARKER}`;
  const runOf = async (word: string, other: string): Promise<string> => {
    const command = `true ${'.'.repeat(12)} ${word} ${'.'.repeat(34)}`;
    const line = `DB_PASSWORD=${password} ${command} API_TOKEN=${other}-${password}`;
    writeFileSync(join(apart, 'long.yaml'), JSON.stringify({ hosts: 1, steps: [{ host1: line }] }));
    return lastObject<{ run: string }>(await netreel(['run', join(apart, 'long.yaml'), '--json'], { home })).run;
  };
  const first = await runOf('one', MARKER);
  const inWord = await call(`diff ${first} ${await runOf('two', MARKER)}`);
  const inSecret = await call(`diff ${first} ${await runOf('one', `${MARKER}s`)}`);
  expect(inWord).toMatch(/records differ in:\n +line: .* one .* → .* two /);
  expect(inSecret).toMatch(/records differ in:\n +line: \(masked\) → \(masked\)/);
  expect(inWord + inSecret).not.toMatch(/quo|kka|aaa/);
});

it("the console's answers have no secret", async () => {
  const [{ run }] = JSON.parse((await netreel(['ls', '--json'], { home })).stdout) as [{ run: string }];
  const served = await startConsole([run], { home });
  const ask = async (path: string, init?: RequestInit): Promise<string> => {
    const headers = { 'X-Netreel-Token': served.address.hash.slice(1), 'Content-Type': 'application/json' };
    return (await fetch(new URL(`/api/runs/${run}/${path}`, served.address), { headers, ...init })).text();
  };
  try {
    const body = JSON.stringify({ at: 20e9, host: 'host2', line: 'docker inspect client' });
    const answers = [await ask('events?after=500'), await ask('shell', { method: 'POST', body })];
    expect(answers.flatMap(leaksIn)).toEqual([]);
    for (const answer of answers) expect(answer).toContain('DB_PASSWORD=***');
  } finally {
    await served.stop();
  }
});

it("the library's errors have no secret", async () => {
  process.env['NETREEL_HOME'] = home;
  const messageOf = (work: Promise<unknown>): Promise<string> => work.then(String, (error: Error) => error.stack!);
  const messages = [];
  for (const file of BROKEN) messages.push(await messageOf(runScenario(join(folder, file))));
  await using lab = await startLab({ hosts: 1 });
  await lab.hosts[0]!.run(`docker run -d --name db -e DB_PASSWORD=${secret('test')} nginx`);
  messages.push(await messageOf(lab.hosts[0]!.run('docker exec db printenv DB_PASSWORD; false')));
  expect(messages.flatMap(leaksIn)).toEqual([]);
  expect(messages[0]).toContain('DB_PASSWORD=***');
  expect(messages.at(-1)).toMatch(/false\n +\*\*\*\n/);
});
