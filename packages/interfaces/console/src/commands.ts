// Runs netreel commands for API clients, from an allow-list: none of them names a file or another server.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { inheritedNodeFlags } from '@netreel/runtime';
import type { Paths } from '@netreel/lab';
import type { CommandResult } from './api.js';
import type { RunSource } from './runs.js';

const DOCKER = ['kill', 'pause', 'restart', 'rm', 'service scale', 'service update', 'start', 'stop', 'unpause'];
/** Commands that act on a live lab, with any options. */
export const LAB_COMMANDS: readonly string[] = ['status', 'fault', 'step', 'reset', 'down'];
/** Commands whose first arguments are runs: how many, and the options allowed after them. */
const RUN_COMMANDS = new Map<string, readonly [runs: number, options: readonly string[]]>([
  ['fork', [1, ['--at', '--live', '--detach', '-d', '--pace', '--seed', '--add', '--alone', '--json']]],
  ['likely', [1, ['--check', '--moments', '--futures', '--json']]],
  ['diff', [2, []]],
]);
const TIMEOUT_MS = 600_000;
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;

export const ALLOWED_COMMANDS: readonly string[] = [
  ...LAB_COMMANDS,
  ...RUN_COMMANDS.keys(),
  ...DOCKER.map((each) => `docker HOST ${each}`),
];

export function isAllowed(words: unknown): words is readonly string[] {
  if (!Array.isArray(words) || !words.every((word) => typeof word === 'string' && !word.includes('\0'))) return false;
  const [command = '', ...rest] = words as readonly string[];
  if (command === 'docker') {
    return (
      rest[0]?.startsWith('-') === false
      && DOCKER.some((each) => each.split(' ').every((word, place) => rest[place + 1] === word))
    );
  }
  const rule = RUN_COMMANDS.get(command);
  if (rule === undefined) return LAB_COMMANDS.includes(command);
  const [runs, options] = rule;
  return rest.every((word, place) =>
    place < runs
      ? /^\w[\w.-]*$/.test(word) && !word.endsWith('.reel')
      : !word.startsWith('-') || options.includes(word.split('=')[0]!),
  );
}

/** A command that reads a run has to find it where this console found it. */
export function located(
  { choice: { redis }, reference, trust }: RunSource,
  words: readonly string[],
): readonly string[] {
  if (!RUN_COMMANDS.has(words[0]!) && words[0] !== 'export') return words;
  return [
    ...words.map((word, place) => (place === 1 ? (reference ?? word) : word)),
    ...(redis === undefined ? [] : [redis === true ? '--redis' : `--redis=${redis}`]),
    ...(trust === true && words[0] !== 'diff' ? ['--trust'] : []),
  ];
}

/** The arguments and the environment of Node.js for `netreel WORDS`. `lab` is empty for the unnamed one. */
export function netreelCall(
  { root, home }: Paths,
  lab: string,
  words: readonly string[],
): { readonly words: readonly string[]; readonly env: NodeJS.ProcessEnv } {
  return {
    words: [...inheritedNodeFlags(), join(root, 'netreel'), ...words],
    env: { ...process.env, NETREEL_HOME: home, NETREEL_LAB: lab, NETREEL_URL: '' },
  };
}

/** `words` are the arguments of `netreel`; `lab` is the name of the lab that they act on, empty for the unnamed one. */
export function runCommand(
  paths: Paths,
  lab: string,
  words: readonly string[],
  signal: AbortSignal,
): Promise<CommandResult> {
  const call = netreelCall(paths, lab, words);
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      call.words,
      { timeout: TIMEOUT_MS, maxBuffer: OUTPUT_BYTES_MAX, signal, env: call.env },
      (error, stdout, written) => {
        const status = error === null ? 0 : typeof error.code === 'number' ? error.code : undefined;
        const stderr = status === undefined ? `${written}${error!.message}\n` : written;
        resolve({ isOk: status === 0, text: stdout + stderr, status: status ?? 1, stdout, stderr });
      },
    );
  });
}
