// Projects for the benches of the drill, and the cost of one drill after its `init`.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inScratchFolder, measureCommand } from './command.mjs';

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
export function drill(fill, initWords, words, summarise = () => ({})) {
  return inScratchFolder(async (folder) => {
    fill(folder);
    if (initWords) await measureCommand(folder, ['init', ...initWords]);
    const line = ['drill', '--parallel', '1', '--json', ...words];
    const { output, ...figures } = await measureCommand(folder, line, { mayFind: true });
    const report = JSON.parse(output);
    const { cells, profile = [] } = report;
    const allMs = profile.reduce((sum, { busyMs }) => sum + busyMs, 0);
    const shares = profile.map(({ part, busyMs }) => [`${part} %`, (100 * busyMs) / allMs]);
    return { ...figures, cells: cells.length, ...Object.fromEntries(shares), ...(await summarise(report, folder)) };
  });
}
