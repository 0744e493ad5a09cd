// Finds the reader of a history's file, and reads each history of a scenario once.

import { existsSync } from 'node:fs';
import type { NetworkHistory } from '@netreel/host';
import type { Include } from '../expand.js';
import { TableError, type Text, textOf } from '../links/table.js';
import type { ScenarioSource } from '../position.js';
import type { ShareFolders } from '../share.js';
import { carriedText, isCarried, readCarried } from './carried.js';
import { bytesOf, decodedText, wholeOf } from './input.js';
import { readIperf } from './readers/iperf.js';
import { readMahimahi } from './readers/mahimahi.js';
import { isPingOutput, readPing } from './readers/ping.js';
import { EXPECTED_HEADER, readHistoryTable } from './readers/table.js';

/** Reads the sources that later packages know, such as runs. Undefined for any other path. */
export type OtherHistories = (path: string) => NetworkHistory | undefined;

const EXPECTED = `${EXPECTED_HEADER}, the output of ping -D or iperf3 -J, or Mahimahi's milliseconds, one in each line`;

/** A value with a line break is the history itself, and no file's name. */
export const isInline = (value: string): boolean => value.trim().includes('\n');

/** Throws a TableError. */
export const readHistoryText = (text: string): NetworkHistory => readText(textOf(text));

function readText(input: Text): NetworkHistory {
  if (isCarried(input.head)) return readCarried(wholeOf(input));
  if (isPingOutput(input.head)) return readPing(input);
  const text = wholeOf(input);
  if (/^\s{0,9}\{\s*"/m.test(text)) return readIperf(text);
  return readHistoryTable(text) ?? readMahimahi(text, EXPECTED);
}

/** Undefined if there is no such file. Throws a TableError, or a UserError that names the file. */
export function readHistoryFile(path: string, others?: OtherHistories): NetworkHistory | undefined {
  return others?.(path) ?? (existsSync(path) ? readText(decodedText(bytesOf(path))) : undefined);
}

/** By path. The runs of a sweep have one `ShareFolders`, and so read each file once. */
const carriedTexts = new WeakMap<ShareFolders, Map<string, string>>();

/** The file in the form that a run carries. */
export function includeHistory(name: string, share: ShareFolders | undefined): ReturnType<Include> {
  const texts = (share && carriedTexts.get(share)) ?? new Map<string, string>();
  if (share !== undefined) carriedTexts.set(share, texts);
  if (!texts.has(name)) {
    const history = readHistoryFile(name, share?.readHistory);
    if (history === undefined) return undefined;
    texts.set(name, carriedText(history));
  }
  return { name, text: texts.get(name)! };
}

/** Gives the history that a value of `replay` or `trace` stands for. Throws a TableError. */
export type HistoryLookup = (value: string) => NetworkHistory;

/** `read` collects the histories by their values. */
export function historyLookup(
  find: (file: string) => NetworkHistory | undefined,
  read = new Map<string, NetworkHistory>(),
): HistoryLookup {
  return (value) => {
    const history = read.get(value) ?? (isInline(value) ? readHistoryText(value) : find(value));
    if (history === undefined) throw new TableError('cannot be read: no such file');
    read.set(value, history);
    return history;
  };
}

const readBySource = new WeakMap<ScenarioSource, Map<string, NetworkHistory>>();

/** Those that the scenario has asked for so far, by their values. */
export function historiesOf(source: ScenarioSource): Map<string, NetworkHistory> {
  if (!readBySource.has(source)) readBySource.set(source, new Map());
  return readBySource.get(source)!;
}

export const lookupIn = (source: ScenarioSource): HistoryLookup =>
  historyLookup((file) => {
    const text = source.textOf(file, 'history');
    return text === undefined ? undefined : readHistoryText(text);
  }, historiesOf(source));
