// Where a drill's CPU time goes. Each checkout drills what its own init has written.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../lab/peers.mjs';
import { familyCpuUs } from '../measure.mjs';

const IMITATED = ['--images', 'simulated'];
const { NETREEL_BENCH_BASELINE: BASELINE, NETREEL_BENCH_PROJECT: PROJECT } = process.env;

export const variants = ['stack', 'twenty services', 'project'];
export const notes = {
  'stack': 'examples/stack as imitations, on one worker',
  'twenty services': 'an imitated nginx that balances over 19 others, beside one with a single server',
  'project': 'the Compose project in NETREEL_BENCH_PROJECT, with the images of NETREEL_IMAGE_STORE',
};
export const needs = { limitMs: 3_600_000 };

export function run(variant, { quick }) {
  const cells = quick ? ['--fault', 'freeze'] : [];
  if (variant === 'twenty services') {
    const [two, twenty] = [2, 20].map((count) => drill(ROOT, services(count), IMITATED, cells));
    return { ...twenty, timesTwoServices: twenty.cpuS / two.cpuS };
  }
  const [source, images] = variant === 'stack' ? [join(ROOT, 'examples/stack'), IMITATED] : [PROJECT, []];
  if (source === undefined) return { skipped: 'NETREEL_BENCH_PROJECT is not set' };
  const copy = (folder) =>
    cpSync(source, folder, { recursive: true, filter: (path) => !/\/(netreel\.yaml|\.netreel)$/.test(path) });
  const own = drill(ROOT, copy, images, [...cells, '--profile']);
  if (BASELINE === undefined) return own;
  const baselineCpuS = drill(BASELINE, copy, images, cells).cpuS;
  return { ...own, baselineCpuS, timesAsFast: baselineCpuS / own.cpuS };
}

const services = (count) => (folder) => {
  const server = { image: 'nginx', restart: 'always' };
  const names = Array.from({ length: count - 1 }, (_, index) => `web${index}`);
  const proxy = {
    ...server,
    ports: ['80:80'],
    depends_on: names,
    volumes: ['./proxy.conf:/etc/nginx/conf.d/default.conf'],
  };
  const all = { proxy, ...Object.fromEntries(names.map((name) => [name, server])) };
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services: all }));
  const upstream = names.map((name) => `server ${name};`).join(' ');
  writeFileSync(
    join(folder, 'proxy.conf'),
    `upstream all { ${upstream} } server { location / { proxy_pass http://all; } }`,
  );
};

function drill(root, fill, initWords, words) {
  const cwd = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const env = {
    ...process.env,
    NETREEL_HOME: join(cwd, '.netreel'),
    NETREEL_REGISTRIES: 'none',
    NETREEL_FROM_ENGINE: 'none',
  };
  const netreel = (...line) => {
    const { stdout, stderr } = spawnSync(join(root, 'netreel'), line, {
      cwd,
      env,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    });
    if (stdout === '') throw new Error(`${line[0]} gave no result: ${stderr}`);
    return stdout;
  };
  try {
    fill(cwd);
    netreel('init', ...initWords);
    const sinceUs = familyCpuUs();
    const { cells, profile = [] } = JSON.parse(netreel('drill', '--parallel', '1', '--json', ...words));
    const allMs = profile.reduce((sum, { busyMs }) => sum + busyMs, 0);
    const shares = profile.map(({ part, busyMs }) => [`${part} %`, (100 * busyMs) / allMs]);
    return { cpuS: (familyCpuUs() - sinceUs) / 1e6, cells: cells.length, ...Object.fromEntries(shares) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
