// netreel drill of five real programs, from the shell to its table.

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { whyGuestsCannotRun } from '../../../packages/supervisor/dist/index.js';
import { measure } from '../measure.mjs';
import { storeWith } from './real-images.mjs';

const NETREEL = fileURLToPath(new URL('../../../netreel', import.meta.url));
const PROJECT = fileURLToPath(new URL('../lab/five-services', import.meta.url));

export const variants = ['five services', 'everything', 'stack', 'real stack'];
export const notes = {
  'five services': 'test/bench/lab/five-services on all cores: real nginx, Node.js, Python, Redis and PostgreSQL under '
    + 'six faults each, five requests a second',
  'everything': 'the same with the keys that init writes: all faults, their variants and the remedies',
  'stack': 'six services on a swarm of five nodes, as imitations, with all faults',
  'real stack': 'the same with real images',
};
export const needs = { limitMs: 3_600_000 };

export async function run(variant, { quick }) {
  const obstacle = whyGuestsCannotRun();
  if (obstacle !== undefined) return { skipped: obstacle.cause };
  const store = process.env.NETREEL_IMAGE_STORE
    ?? await storeWith('busybox', 'nginx', 'node', 'python', 'redis', 'postgres');
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const env = { ...process.env, NETREEL_HOME: join(home, 'runs'), NETREEL_IMAGE_STORE: store,
    NETREEL_REGISTRIES: 'none', NETREEL_FROM_ENGINE: 'none', REPOSITORY: variant === 'stack' ? '' : 'test/' };
  try {
    const scenario = join(home, 'five-services', variant.endsWith('stack') ? 'swarm.yaml' : 'netreel.yaml');
    cpSync(PROJECT, dirname(scenario), { recursive: true });
    if (variant === 'everything') appendFileSync(scenario, 'start-times: {}\ndrill: {}\n');
    const words = [NETREEL, 'drill', scenario, '--json', ...(quick ? ['--fault', 'kill'] : []),
      ...(variant === 'real stack' ? ['--images', 'real'] : [])];
    const { result, wallUs } = measure(() => spawnSync(process.execPath, words,
      { env, encoding: 'utf8', maxBuffer: 2 ** 28 }));
    if (result.stdout === '') throw new Error(`the drill gave no table: ${result.stderr}`);
    const { cells } = JSON.parse(result.stdout);
    return { wallS: wallUs / 1e6, cells: cells.length };
  } finally {
    rmSync(home, { recursive: true });
  }
}
