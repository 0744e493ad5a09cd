// Runs netreel commands for API clients, from an allow-list: none of them names a file or another server.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { inheritedNodeFlags } from '@netreel/runtime';
import type { Paths } from '@netreel/lab';
import { isInline } from '@netreel/scenario';
import type { CommandResult } from './api.js';
import { HttpError } from './route.js';
import type { RunSource } from './runs.js';

/** How many runs a command names, and the options allowed after them. */
type RunRule = readonly [runs: number, options: readonly string[]];

const DOCKER = ['kill', 'pause', 'restart', 'rm', 'service scale', 'service update', 'start', 'stop', 'unpause'];
/** Commands that act on a live lab, with any options that name no file. */
export const LAB_COMMANDS: readonly string[] = ['status', 'fault', 'step', 'reset', 'down'];
/** Commands whose first arguments are runs. */
const RUN_COMMANDS = new Map<string, RunRule>([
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

/** The arguments of `netreel` in a request. A refusal says what is allowed in their place. */
export function allowedWords(words: unknown): readonly string[] {
  if (!Array.isArray(words) || !words.every(isWord)) throw new HttpError(400, 'words: expected a list of texts');
  const [command = '', ...rest] = words;
  const rule = RUN_COMMANDS.get(command);
  if (rule !== undefined) checkRunWords(command, rest, rule);
  else if (!(command === 'docker' ? isDockerAllowed(rest) : LAB_COMMANDS.includes(command)))
    throw new HttpError(400, `the console does not run this command; it runs only ${ALLOWED_COMMANDS.join(', ')}`);
  if (command === 'fault') checkReplays(rest);
  return words;
}

function checkReplays(words: readonly string[]): void {
  const values = words.flatMap((word, place) =>
    word === '--replay' ? (words[place + 1] ?? '') : (/^--replay=(.*)/s.exec(word)?.[1] ?? []),
  );
  if (!values.every(isInline)) throw new HttpError(400, 'the console reads no file; give --replay the table itself');
}

const isWord = (word: unknown): word is string => typeof word === 'string' && !word.includes('\0');

const isDockerAllowed = ([host, ...words]: readonly string[]): boolean =>
  host?.startsWith('-') === false
  && DOCKER.some((each) => each.split(' ').every((word, place) => words[place] === word));

function checkRunWords(command: string, words: readonly string[], [runs, options]: RunRule): void {
  const isAllowed = (word: string, place: number): boolean =>
    place < runs
      ? /^\w[\w.-]*$/.test(word) && !word.endsWith('.reel')
      : !word.startsWith('-') || options.includes(word.split('=')[0]!);
  if (words.every(isAllowed)) return;
  const usage = `${command}${' RUN'.repeat(runs)}`;
  const further = options.length === 0 ? 'no option' : `only the options ${options.join(', ')}`;
  throw new HttpError(
    400,
    `the console runs ${usage}, where RUN is the name of a run, and after that takes ${further}`,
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
