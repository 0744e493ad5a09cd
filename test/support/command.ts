// The netreel command as people call it, with a folder of its own for what it records.

import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IS_EXHAUSTIVE } from './extent.js';
import { type Ended, callWarm } from './warm/pool.js';

export type { Ended };

export const ROOT = join(__dirname, '..', '..');
export const TOUR = join(ROOT, 'tour.yaml');
export const SCENARIOS = join(ROOT, 'test/full/scenarios');
export const JEST = join(ROOT, 'node_modules/jest/bin/jest.js');

/** The scenario files of tests. */
export function scenarioNames(): string[] {
  return readdirSync(SCENARIOS).filter((name) => name.endsWith('.yaml')).sort();
}

export interface CommandOptions {
  /** NETREEL_HOME. */
  readonly home: string;
  /** Of Node itself, before the script. */
  readonly nodeFlags?: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  readonly cwd?: string;
  /** Another checkout. */
  readonly root?: string;
  /** What is typed on its standard input. */
  readonly input?: string;
  /** The process is the subject, or must know nothing of earlier commands, such as the files that they read. */
  readonly isCold?: boolean;
}

/** As in the launcher. */
const INIT_FLAGS = ['--max-semi-space-size=64', '--initial-old-space-size=64', '--single-threaded'];

function invocation(words: readonly string[], options: CommandOptions) {
  const { home, nodeFlags = [], environment, root = ROOT, cwd } = options;
  const env = { ...process.env, ...environment, NETREEL_HOME: home };
  const ownFlags = words[0] === 'init' ? INIT_FLAGS : [];
  return { args: [...ownFlags, ...nodeFlags, '--', join(root, 'netreel'), ...words], cwd, env };
}

/** Starts `netreel WORDS`. The caller reads its output and ends it. */
export function startNetreel(words: readonly string[], options: CommandOptions): ChildProcessWithoutNullStreams {
  const { args, cwd, env } = invocation(words, options);
  return spawn(process.execPath, args, { cwd, env });
}

/** Runs `netreel WORDS` to its end, and blocks meanwhile. */
export function netreelSync(words: readonly string[], options: CommandOptions): Ended {
  const { args, cwd, env } = invocation(words, options);
  return spawnSync(process.execPath, args, { cwd, env, input: options.input, encoding: 'utf8' });
}

export interface ServedConsole {
  readonly address: URL;
  readonly pid: number;
  /** Gives the exit status. */
  stop(): Promise<number | null>;
}

/** Starts `netreel console WORDS`, and waits for its address. */
export async function startConsole(words: readonly string[], options: CommandOptions): Promise<ServedConsole> {
  const child = startNetreel(['console', ...words], options);
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => { stderr += chunk.toString(); });
  const exited = once(child, 'exit').then(() => child.exitCode);
  const printed = await Promise.race([once(child.stdout, 'data'), exited]);
  if (!Array.isArray(printed)) throw new Error(`the console ended with status ${printed}: ${stderr}`);
  const stop = (): Promise<number | null> => {
    child.kill();
    return exited;
  };
  return { address: new URL(String(printed).trim()), pid: child.pid!, stop };
}

/** These serve until a signal comes, start themselves again, or copy their process. */
const NEEDS_PROCESS = /^(?:up|serve|console|worker|attach|shell|record|init|confirm|tour|--in-docker|--with|--pace)$/;
/** Node.js reads these variables at its start, and Netreel when a module is loaded. */
const READ_ONCE = /^(?:NODE_|UV_|TZ$|LC_|LANG|NETREEL_(?:UNBUNDLED|FAIL_AT|IN_DOCKER)$)/;

function mayBeWarm(words: readonly string[], { isCold, nodeFlags, root, input, environment = {} }: CommandOptions) {
  return !IS_EXHAUSTIVE && isCold !== true && (nodeFlags ?? root ?? (input || undefined)) === undefined
    && !words.some((word, place) => NEEDS_PROCESS.test(word) && (place === 0 || word.startsWith('--')))
    && Object.entries(environment).every(([name, value]) => !READ_ONCE.test(name) || value === process.env[name]);
}

/**
 * Runs `netreel WORDS` to its end. Where it can, it uses a warm process, which costs a fifth of a new one.
 * `test:release` starts a process for every command.
 */
export function netreel(words: readonly string[], options: CommandOptions): Promise<Ended> {
  const { cwd = process.cwd(), env } = invocation(words, options);
  if (mayBeWarm(words, options)) return callWarm({ words, cwd, env });
  return new Promise((resolve, reject) => {
    const child = startNetreel(words, options);
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => { stdout += chunk.toString(); });
    child.stderr.on('data', (chunk: Buffer) => { stderr += chunk.toString(); });
    child.stdin.on('error', () => undefined);
    child.stdin.end(options.input ?? '');
    child.once('error', reject);
    child.once('close', (status) => resolve({ status, stdout, stderr }));
  });
}

/** Of `jest/environment.cjs`. */
declare const temporaryFolders: string[];

/** A folder that exists until the last hook of the test file has run. */
export function temporaryFolder(): string {
  const folder = join(tmpdir(), `netreel-test-${randomUUID()}`);
  beforeAll(() => { mkdirSync(folder); });
  temporaryFolders.push(folder);
  return folder;
}

/** The object on the last line of `--json`. */
export function lastObject<T = Readonly<Record<string, unknown>>>(ended: Ended): T {
  const line = ended.stdout.trimEnd().split('\n').pop() ?? '';
  return JSON.parse(line) as T;
}

/** The hash that a scenario's run printed; what it said instead when it did not. */
export async function historyOf(file: string, options: CommandOptions): Promise<string> {
  const ended = await netreel(['run', file, '--json'], options);
  if (ended.status !== 0) return `status ${ended.status}: ${ended.stderr}`;
  return lastObject<{ history: string }>(ended).history;
}
