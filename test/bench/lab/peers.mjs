// What real images are measured against: a real engine, and another checkout of Netreel.

import { exec, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import Dockerode from 'dockerode';
import { measure } from '../measure.mjs';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The engine at the Unix socket that NETREEL_BENCH_DOCKER names; undefined without one. It must have the images. */
export function realEngine() {
  const DOCKER_HOST = process.env.NETREEL_BENCH_DOCKER;
  if (DOCKER_HOST === undefined) return undefined;
  const client = new Dockerode({ socketPath: new URL(DOCKER_HOST).pathname });
  return {
    type: (line) => promisify(exec)(line, { env: { PATH: process.env.PATH, DOCKER_HOST } }),
    /** The CPU time of these containers so far, without the engine's own. */
    async cpuMs(names) {
      const all = await Promise.all(
        names.map((name) => client.getContainer(name).stats({ 'stream': false, 'one-shot': true })),
      );
      return all.reduce((sum, stats) => sum + stats.cpu_stats.cpu_usage.total_usage / 1e6, 0);
    },
  };
}

/**
 * Times a command with `--json` in an empty home, and then that of the checkout which NETREEL_BENCH_BASELINE names.
 * `factsOf` picks figures from its output.
 */
export function besideBaseline(words, factsOf, environment = {}) {
  const { wallS, output } = timed(ROOT, words, environment);
  const root = process.env.NETREEL_BENCH_BASELINE;
  if (root === undefined) return { wallS, ...factsOf(output) };
  const baselineS = timed(root, words, environment).wallS;
  return { wallS, baselineS, timesAsFast: baselineS / wallS, ...factsOf(output) };
}

function timed(root, words, environment) {
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  try {
    const { result, wallUs } = measure(() =>
      spawnSync(join(root, 'netreel'), [...words, '--json'], {
        env: { ...process.env, ...environment, NETREEL_HOME: home },
        encoding: 'utf8',
        maxBuffer: 2 ** 28,
      }),
    );
    if (result.stdout === '') throw new Error(`${words[0]} gave no result: ${result.stderr}`);
    return { wallS: wallUs / 1e6, output: JSON.parse(result.stdout.trim().split('\n').at(-1)) };
  } finally {
    rmSync(home, { recursive: true });
  }
}
