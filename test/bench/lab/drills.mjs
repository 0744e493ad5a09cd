// Projects for the benches of the drill, and the CPU time of one drill after its `init`.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { familyCpuUs } from '../measure.mjs';

export const IMITATED = ['--images', 'simulated'];

export const copyOf = (source) => (folder) =>
  cpSync(source, folder, { recursive: true, filter: (path) => !/\/(netreel\.yaml|\.netreel)$/.test(path) });

export const services = (count) => (folder) => {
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

/** Without `initWords`, the project brings its scenario. `summarise` adds figures afterwards. */
export function drill(root, fill, initWords, words, summarise = () => ({})) {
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
    if (initWords) netreel('init', ...initWords);
    const sinceUs = familyCpuUs();
    const report = JSON.parse(netreel('drill', '--parallel', '1', '--json', ...words));
    const { cells, profile = [] } = report;
    const allMs = profile.reduce((sum, { busyMs }) => sum + busyMs, 0);
    const shares = profile.map(({ part, busyMs }) => [`${part} %`, (100 * busyMs) / allMs]);
    return {
      cpuS: (familyCpuUs() - sinceUs) / 1e6,
      cells: cells.length,
      ...Object.fromEntries(shares),
      ...summarise(report, cwd, netreel),
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
