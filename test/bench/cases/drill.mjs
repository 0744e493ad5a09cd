// netreel drill of five real programs, from the shell to its table.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { whyGuestsCannotRun } from '../../../packages/supervisor/dist/index.js';
import { measure } from '../measure.mjs';
import { storeWith } from './real-images.mjs';

const NETREEL = fileURLToPath(new URL('../../../netreel', import.meta.url));
const SCENARIO = fileURLToPath(new URL('../lab/five-services/netreel.yaml', import.meta.url));

export const variants = ['five services'];
export const notes = {
  'five services': 'test/bench/lab/five-services on all cores: real nginx, Node.js, Python, Redis and PostgreSQL under '
    + 'six faults each, five requests a second',
};
export const needs = { limitMs: 900_000 };

export async function run(_variant, { quick }) {
  const obstacle = whyGuestsCannotRun();
  if (obstacle !== undefined) return { skipped: obstacle.cause };
  const store = process.env.NETREEL_IMAGE_STORE ?? await storeWith('nginx', 'node', 'python', 'redis', 'postgres');
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const env = { ...process.env, NETREEL_HOME: home, NETREEL_IMAGE_STORE: store, NETREEL_REGISTRIES: 'none',
    NETREEL_FROM_ENGINE: 'none' };
  try {
    const words = [NETREEL, 'drill', SCENARIO, '--json', ...(quick ? ['--fault', 'kill'] : [])];
    const { result, wallUs } = measure(() => spawnSync(process.execPath, words, { env, encoding: 'utf8' }));
    if (result.stdout === '') throw new Error(`the drill gave no table: ${result.stderr}`);
    const { cells } = JSON.parse(result.stdout);
    return { wallS: wallUs / 1e6, cells: cells.length };
  } finally {
    rmSync(home, { recursive: true });
  }
}
