// Projects of somebody who installed netreel, in an empty folder beside the checkout.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

export const ROOT = join(__dirname, '../../..');
export const folder = mkdtempSync(join(tmpdir(), 'netreel-package-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What the checkout's own tests and their runner are told of it must not reach an installed one. */
const environment = {
  NO_COLOR: '1',
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(NETREEL_|npm_|INIT_CWD|NODE_PATH|JEST_|NODE_ENV$|NODE_TEST|VITEST|FORCE_COLOR)/.test(name),
    ),
  ),
};

/** What a command writes to standard output; throws all that it wrote when it fails. */
export function run(
  cwd: string,
  command: string,
  args: readonly string[],
  more: Readonly<Record<string, string>> = {},
): string {
  try {
    return execFileSync(command, args, {
      cwd,
      encoding: 'utf8',
      env: { ...environment, ...more },
      stdio: ['ignore', 'pipe', 'pipe'],
      maxBuffer: 64 * 1024 * 1024,
    });
  } catch (error) {
    const { stdout, stderr } = error as { stdout?: string; stderr?: string };
    throw new Error(`${command} ${args.join(' ')}\n${stdout ?? ''}${stderr ?? ''}`, { cause: error });
  }
}

/** An empty project. */
export function emptyProject(name: string): string {
  const place = join(folder, name);
  mkdirSync(place);
  writeFileSync(join(place, 'package.json'), '{ "private": true }\n');
  return place;
}

/** One with a package in it, by npm. */
export function project(name: string, source: string): string {
  const place = emptyProject(name);
  run(place, 'npm', ['install', '--no-audit', '--no-fund', source]);
  return place;
}

export const lastLine = (text: string): string => text.trimEnd().split('\n').at(-1)!;

let packed: string | undefined;

const DECLARE = "import('./deploy/bootstrap/declarations.mjs').then((module) => module.rollUpDeclarations())";

/** The package of this working tree, made once. It is built already, except for its declarations. */
export function tarball(): string {
  if (packed === undefined) run(ROOT, 'node', ['-e', DECLARE]);
  packed ??= join(folder, lastLine(run(ROOT, 'npm', ['pack', '--ignore-scripts', '--pack-destination', folder])));
  return packed;
}

/** The folder of a package that a part of the checkout depends on. */
export const packageOf = (name: string, from: string): string =>
  dirname(createRequire(resolve(ROOT, from, 'package.json')).resolve(`${name}/package.json`));
