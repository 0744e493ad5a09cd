// The command that the last gesture stands for. It is shown before anything is done, to be copied or run.

import { posixWord } from '@netreel/text';
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { ExportedScenario, ForkProgress, Printed } from '@netreel/console';
import { ask, askOf, backend } from '../data/backend.js';
import { download } from '../data/download.js';
import {
  at,
  following,
  go,
  isOpening,
  open,
  playing,
  refreshRuns,
  run,
  runName,
  runs,
  trouble,
} from '../view/state.js';
import { typed } from '../words/words.js';

/** As behind `netreel`. */
export const command = signal<readonly string[] | undefined>(undefined);
export const printed = signal<Printed | undefined>(undefined);
/** A line between hosts is being drawn. */
export const isCutting = signal(false);
/** Hosts on both sides of it. */
export const sides = signal<readonly (readonly string[])[] | undefined>(undefined);

/** The lab that the command acts on, or starts; empty for the unnamed one. */
export const commandLab = signal('');
export const isRunning = signal(false);
export const isForkProposed = computed(() => command.value?.[0] === 'fork' && printed.value === undefined);
export const forkProgress = signal<ForkProgress | undefined>(undefined);

export const written = (words: readonly string[], lab = ''): string =>
  `${lab === '' ? '' : `NETREEL_LAB=${lab} `}netreel ${words.map(posixWord).join(' ')}`;

/** It changes the present of a lab, and does not only read a run. */
export const isActing = computed(() => command.value !== undefined && !['fork', 'export'].includes(command.value[0]!));
/** Nothing changes the present from a view of the past. */
export const canRun = computed(
  () => !backend.isReport && !isOpening.value && (!isActing.value || (run.value?.isLive === true && following.value)),
);

/** As `--for` takes them; empty for a fault that lasts until it is lifted. */
export const FAULT_LENGTHS = ['1s', '5s', '10s', '30s', '1m', '5m', ''];
export const faultLength = signal('10s');

export const faultWords = (...words: readonly string[]): string[] => [
  'fault',
  'add',
  ...words,
  ...(faultLength.value === '' ? [] : ['--for', faultLength.value]),
];

/** Also for the proposed fault. */
export function chooseFaultLength(length: string): void {
  const words = command.value!.slice(2, faultLength.value === '' ? undefined : -2);
  batch(() => {
    faultLength.value = length;
    command.value = faultWords(...words);
    printed.value = undefined;
  });
}

export function propose(
  words: readonly string[] | undefined,
  lab = runs.value.live.find((each) => each.run === runName.value)?.name ?? '',
): void {
  sides.value = undefined;
  printed.value = undefined;
  command.value = words;
  commandLab.value = lab;
}

/** The fork gets a name of its own where other labs are up. */
export function proposeFork(): void {
  const taken = runs.value.live.map(({ name }) => name ?? '');
  const free = ['', ...taken.map((_, place) => `fork${place + 1}`)].find((name) => !taken.includes(name));
  propose(undefined);
  // The moment stops, as every panel shows what the fork starts from.
  playing.value = false;
  go(at.value);
  propose(forkWords(), free);
}

const forkWords = (): string[] => ['fork', runName.value!, '--at', typed(shownForkMoment()), '--live', '--detach'];
const shownForkMoment = (): number => Math.max(1, Math.min(Math.round(at.value), run.value!.lastWindow));

// A proposed fork moves with the moment.
effect(() => {
  void at.value;
  untracked(() => {
    if (isForkProposed.value && !isRunning.value) command.value = forkWords();
  });
});

/** The moment of the proposed fork, or of the one that would be proposed now. */
export const forkAt = (): number =>
  isForkProposed.value ? Math.round(parseFloat(command.value![3]!) * 1e9) : shownForkMoment();

export function saveScenario(): void {
  propose(['export', runName.value!, '--scenario', `${runName.value!}.yaml`], '');
  void carryOut();
}

export function partition(parted: readonly (readonly string[])[] | undefined): void {
  batch(() => {
    propose(parted && faultWords('--partition', parted.map((names) => names.join(', ')).join(' | ')));
    sides.value = parted;
  });
}

export function dismiss(): void {
  isCutting.value = false;
  partition(undefined);
}

// A proposal ends with its run.
effect(() => {
  void runName.value;
  untracked(dismiss);
});

export async function carryOut(): Promise<void> {
  const words = command.value!;
  isRunning.value = true;
  const answer = await (words[0] === 'export' ? exported(words) : ran(words, commandLab.value)).catch(
    ({ message }: Error) => ({ isOk: false, text: message }),
  );
  isRunning.value = false;
  if (command.value !== words) {
    if (!answer.isOk) trouble.value = answer.text;
    return;
  }
  printed.value = answer;
  isCutting.value = false;
  sides.value = undefined;
}

/** The server writes no files for its clients: the browser saves this one. */
async function exported([, name, , file]: readonly string[]): Promise<Printed> {
  const { text, warnings } = await askOf<ExportedScenario>(name!, 'scenario');
  download(file!, text);
  return { isOk: true, text: [...warnings, file].join('\n') };
}

async function ran(words: readonly string[], lab: string): Promise<Printed> {
  const answer = await ask<Printed>('command', {}, { words, lab });
  if (words[0] !== 'fork' || !answer.isOk) return answer;
  const listed = await refreshRuns();
  const fork = listed.live.find(({ name }) => (name ?? '') === lab)?.run;
  // The console of a .reel file or of a Redis does not have the new run: the fork's own console does.
  const address = /http:\S+/.exec(answer.text)?.[0];
  if (listed.runs.some((each) => each.run === fork)) open(fork!);
  else if (address !== undefined && location.protocol === 'http:') location.assign(address);
  return answer;
}
