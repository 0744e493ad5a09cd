// The images of the deployment files, for an engine without a network. Their bases consist of this machine's programs.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { findServer } from '../../packages/io/runtime/src/servers.js';
import type { TestEngine } from '../full/in-docker/engine.js';
import { ROOT } from '../support/command.js';

const CONTAINERFILE = 'deploy/containers/Containerfile';
const PROGRAMS = ['busybox', 'install', 'redis-cli'];
const BASE_ENVIRONMENT =
  'PATH=/usr/local/bin:/usr/bin LD_LIBRARY_PATH=/libraries npm_config_offline=true npm_config_cache=/caches/npm '
  + 'pnpm_config_offline=true pnpm_config_store_dir=/caches/pnpm pnpm_config_cache_dir=/caches/pnpm-cache';

const run = (line: readonly string[], cwd = ROOT, env = process.env): string =>
  execFileSync(line[0]!, line.slice(1), { cwd, env, encoding: 'utf8', maxBuffer: Infinity }).trim();
const pathOf = (program: string): string => realpathSync(run(['sh', '-c', 'command -v "$0"', program]));
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

/** Builds Netreel's image as for a release. One base stands for all other images that `composeFiles` name. */
export function makeImages({ address, docker }: TestEngine, folder: string, composeFiles: readonly string[]): void {
  const [base, context] = [join(folder, 'base'), join(folder, 'context')];
  const tracked = run(['git', 'ls-files', '-z']).split('\0').filter(Boolean);
  for (const file of tracked) cpSync(join(ROOT, file), join(context, file));
  run(['npm', 'pkg', 'set', 'repository=github:example/netreel'], context);
  fillCaches(join(base, 'caches'), join(folder, 'fetched'));
  copyPrograms(base, join(folder, `fetched/npm/node_modules/@pnpm/exe.linux-${process.arch}/pnpm`));
  // The entries of the caches belong to one registry.
  const registry = run(['npm', 'config', 'get', 'registry']);
  const settings = `ENV ${BASE_ENVIRONMENT} npm_config_registry=${registry} pnpm_config_registry=${registry}`;
  // Only NATS is started without a command.
  const load = `tar -c . | docker --host "$0" import --change "$1" --change 'CMD ["nats-server"]' -`;
  const id = run(['sh', '-c', load, address, settings], base);
  const names = [CONTAINERFILE, ...composeFiles].flatMap((file) => read(file).match(/(?<=^FROM |image: )\S+/gm)!);
  const own = names.find((name) => name.startsWith('netreel:'))!;
  for (const name of new Set(names)) if (name !== own) docker('tag', id, name);
  docker('build', '--quiet', '--network', 'none', '--tag', own, '--file', join(context, CONTAINERFILE), context);
}

/** The build installs pnpm itself, but needs its libraries. */
function copyPrograms(base: string, pnpm: string): void {
  const copy = (from: string, to: string): void => cpSync(realpathSync(from), join(base, to), { recursive: true });
  // All share one folder of libraries. Node.js comes last, since its own may be newer than the system's.
  const tools = [...PROGRAMS.map(pathOf), pnpm, process.execPath].map((file) => ({ file, environment: {} }));
  for (const { file, environment } of [findServer('redis')!, findServer('nats')!, ...tools]) {
    if (file !== pnpm) copy(file, `usr/bin/${basename(file)}`);
    // ldd fails for a static program.
    const needed = run(['sh', '-c', 'ldd "$0" 2>&1 || true', file], ROOT, { ...process.env, ...environment });
    for (const [, isSearched, path] of needed.matchAll(/(=> )?(\/\S+) \(/g)) {
      copy(path!, isSearched ? `libraries/${basename(path!)}` : path!);
    }
  }
  copy(dirname(dirname(pathOf('npm'))), 'usr/lib/npm');
  symlinkSync('../lib/npm/bin/npm-cli.js', join(base, 'usr/bin/npm'));
  symlinkSync('usr/bin', join(base, 'bin'));
  for (const applet of run(['busybox', '--list']).split('\n')) {
    if (!PROGRAMS.includes(applet)) symlinkSync('busybox', join(base, 'usr/bin', applet));
  }
  run(['mkdir', '-m', '1777', 'tmp', 'root', 'etc'], base);
  // The official image of Redis takes clients of other containers.
  const redis = '#!/bin/sh\nexec /usr/bin/redis-server "$@" --protected-mode no\n';
  mkdirSync(join(base, 'usr/local/bin'), { recursive: true });
  writeFileSync(join(base, 'usr/local/bin/redis-server'), redis, { mode: 0o755 });
  writeFileSync(join(base, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n');
}

/** Fetches the packages that the Containerfile's steps install. */
function fillCaches(caches: string, folder: string): void {
  const manifest = JSON.parse(read('package.json')) as { packageManager: string; optionalDependencies: object };
  const optional = Object.entries(manifest.optionalDependencies).map((entry) => entry.join('@'));
  const options = ['--prefix', 'npm', '--cache', join(caches, 'npm'), '--no-audit', '--ignore-scripts'];
  mkdirSync(folder);
  run(['npm', 'install', ...options, manifest.packageManager, ...optional], folder);
  for (const file of ['pnpm-lock.yaml', 'pnpm-workspace.yaml']) cpSync(join(ROOT, file), join(folder, file));
  const places = ['--store-dir', join(caches, 'pnpm'), `--config.cache-dir=${join(caches, 'pnpm-cache')}`];
  run(['npm/node_modules/.bin/pnpm', 'fetch', '--ignore-scripts', ...places], folder);
}
