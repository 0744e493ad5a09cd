// What real programs may do to files. Each `rights/NAME.txt` is what Docker 28.5 prints for `NAME.sh`.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreel, temporaryFolder } from '../../support/command.js';
import { testImageStore } from '../../support/images/store.js';

const folder = temporaryFolder();
const SCRIPTS = join(__dirname, 'rights');
const MOUNTS =
  '--tmpfs /plain --mount type=tmpfs,dst=/typed --tmpfs /allowed:exec -v /proc:/host/proc:ro '
  + '-v /sys:/host/sys:ro -v /etc/localtime:/etc/localtime:ro -v /etc/passwd:/etc/passwd:ro';

async function expectHeld(scenario: object): Promise<void> {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, JSON.stringify({ hosts: 1, engine: 28, images: { 'test/rights': 'real' }, ...scenario }));
  const environment = { NETREEL_IMAGE_STORE: await testImageStore('rights') };
  const { status, stdout, stderr } = await netreel(['run', file], { home: join(folder, 'home'), environment });
  expect(status === 0 ? 'held' : stdout + stderr).toBe('held');
}

test('access control lists, capabilities, mounts and streams behave as on Docker', () =>
  expectHeld({
    share: SCRIPTS,
    steps: ['acl', 'capabilities', 'mounts', 'streams'].map((name) => ({
      host1:
        `docker run --rm ${MOUNTS} -v /rights:/rights test/rights `
        + `sh -c 'exec 2>&1; echo begin; eval "$(cat /rights/${name}.sh)"; echo end'`,
      expect: { stdout: `begin\n${readFileSync(join(SCRIPTS, `${name}.txt`), 'utf8')}end` },
    })),
  }));

test('a simulated program does not run from a tmpfs either', () =>
  expectHeld({
    steps: [
      { host1: 'docker run --tmpfs /tmp busybox sh -c "cp /bin/true /tmp; /tmp/true"', expect: { exit: 126 } },
      { host1: 'docker run --tmpfs /tmp:exec busybox sh -c "cp /bin/true /tmp; /tmp/true"' },
    ],
  }));

test('with --init, SIGTERM ends a program that does not catch it', () =>
  expectHeld({
    steps: [
      ['--init', '143'],
      ['', '137'],
    ].map(([option, status]) => ({
      expect: { stdout: `/^${status}$/m` },
      host1: `id=$(docker run -d ${option} test/rights sleep 99); sleep 1; docker stop $id; docker wait $id`,
    })),
  }));

test('shared files belong to share-owner, and their copies in an image to root', () => {
  mkdirSync(join(folder, 'app'), { mode: 0o755 });
  writeFileSync(join(folder, 'app/private'), 'word', { mode: 0o600 });
  writeFileSync(join(folder, 'app/Dockerfile'), 'FROM test/rights\nCOPY . /copy\n');
  const denied = { exit: 1, stderr: '/Permission denied/' };
  return expectHeld({
    'share': './app',
    'share-owner': '1000:50',
    'steps': [
      ...['test/rights', 'busybox'].flatMap((image, index) => [
        { host1: `docker run -u 1000 -v /app:/app ${image} cp /app/private /app/copy${index}` },
        { host1: `docker run -u 1001 -v /app:/app ${image} cat /app/private`, expect: denied },
      ]),
      { host1: 'docker run --cap-drop ALL -v /app/private:/secret test/rights cat /secret', expect: denied },
      {
        host1: 'docker build -t built /app && docker run -v /app:/app built stat --printf %u:%g, /app /copy/private',
        expect: { stdout: '/1000:50,0:0,/' },
      },
    ],
  });
});

test('the binds under owners belong to their users, inside the project and outside', () => {
  for (const name of ['data/deep', 'plain']) mkdirSync(join(folder, name), { recursive: true });
  const volumes = ['./data:/data', './plain:/plain', '/absent/cache:/cache'];
  const services = { a: { image: 'test/rights', command: 'cat', stdin_open: true, volumes } };
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ name: 'owned', services }));
  const owners = { a: { '/data': '7:8', '/cache': '9' } };
  return expectHeld({
    'compose': { owners },
    'share-owner': '5',
    'steps': [
      {
        host1: 'docker exec owned-a-1 stat --printf %u:%g, /data/deep /plain /cache',
        expect: { stdout: '/7:8,5:5,9:9,/' },
      },
    ],
  });
});
