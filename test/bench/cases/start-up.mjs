// Short commands, from the shell to their end: CPU time in ms, beside Node itself, which starts and does nothing. They
// take turns. A lab of one host is up meanwhile; a first round, in which compiled code is kept, does not count.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { spread } from '../measure.mjs';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const NETREEL = join(ROOT, 'netreel');
const TOUR = join(ROOT, 'tour.yaml');

const COMMANDS = {
  nodeMs: [process.execPath, '-e', '0'],
  // What any client of a Docker socket in Node.js pays: one request, and its answer printed.
  nodeHttpMs: [
    process.execPath,
    '-e',
    `require('node:http').get({ socketPath: process.env.DOCKER_HOST.slice(7),
    path: '/containers/json' }, (answer) => answer.pipe(process.stdout))`,
  ],
  helpMs: [NETREEL, '--help'],
  lsMs: [NETREEL, 'ls'],
  dockerPsMs: [NETREEL, 'docker', 'host1', 'ps'],
  runTourMs: [NETREEL, 'run', TOUR],
};

const HEAP = 'heap flags of the launcher';
export const variants = ['from the shell', HEAP];
export const notes = {
  [HEAP]: '`netreel run` with its flags, and as `node netreel run` without: the tour, and 100 short containers',
};

/** The shell counts what its children took, in steps of 10 ms: so several at once. */
const STARTS = 5;

function cpuMs(words, env, starts = STARTS) {
  const { status, stdout } = spawnSync(
    'sh',
    ['-c', `for i in ${'. '.repeat(starts)}; do "$@" > /dev/null || exit; done; times`, 'sh', ...words],
    { env, encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`${words.join(' ')} ended with ${status}`);
  const [user, system] = stdout
    .trim()
    .split('\n')
    .at(-1)
    .split(' ')
    .map((time) => {
      const [minutes, seconds] = time.split(/[ms]/);
      return 60 * minutes + Number(seconds);
    });
  return (1_000 * (user + system)) / starts;
}

function heapFlags(quick) {
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const env = { ...process.env, NETREEL_HOME: home };
  const long = join(home, 'long.yaml');
  writeFileSync(
    long,
    [
      'name: long',
      'hosts: 3',
      'steps:',
      '  - host1: docker network create -d overlay --attachable ov',
      '  - host1: docker run -d --name web --network ov nginx',
      ...Array.from(
        { length: quick ? 20 : 100 },
        (_, index) => `  - host${1 + (index % 3)}: docker run --rm --network ov busybox ping -c 1 web`,
      ),
    ].join('\n'),
  );
  try {
    return Object.fromEntries(
      [
        ['WithMs', []],
        ['WithoutMs', [process.execPath]],
      ].flatMap(([suffix, launcher]) => {
        const runMs = (file) => cpuMs([...launcher, NETREEL, 'run', file], env, 1);
        // V8 keeps compiled code for each set of flags, so the first start does not count.
        runMs(TOUR);
        return [
          [`tour${suffix}`, runMs(TOUR)],
          [`long${suffix}`, runMs(long)],
        ];
      }),
    );
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

export async function run(variant, { quick }) {
  if (variant === HEAP) return heapFlags(quick);
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const env = { ...process.env, NETREEL_HOME: home };
  const taken = Object.fromEntries(Object.keys(COMMANDS).map((name) => [name, []]));
  try {
    spawnSync(NETREEL, ['up', '--hosts', '1', '--detach'], { env });
    [env.DOCKER_HOST] = /unix:\/\/[^'\n]+/.exec(spawnSync(NETREEL, ['env', 'host1'], { env, encoding: 'utf8' }).stdout);
    for (let round = 0; round <= (quick ? 1 : 5); round++) {
      for (const [name, words] of Object.entries(COMMANDS)) {
        const ms = cpuMs(words, env);
        if (round > 0) taken[name].push(ms);
      }
    }
  } finally {
    spawnSync(NETREEL, ['down'], { env });
    rmSync(home, { recursive: true, force: true });
  }
  return Object.fromEntries(Object.entries(taken).map(([name, values]) => [name, spread(values).median]));
}
