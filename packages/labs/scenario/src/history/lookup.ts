// Reads each history of a scenario once.

import type { NetworkHistory } from '@netreel/host';
import {
  TableError,
  type Values,
  carriedText,
  historyName,
  readHistoryFile,
  readHistoryText,
} from '@netreel/network-history';
import type { Include } from '../source/expand.js';
import type { ScenarioSource } from '../source/position.js';
import type { ShareFolders } from '../lab/share.js';

/** A value with a line break is the history itself, and no file's name. */
export const isInline = (value: string): boolean => value.trim().includes('\n');

/** By path. The runs of a sweep have one `ShareFolders`, and so read each file once. */
const carriedTexts = new WeakMap<object, Map<string, string>>();

/** The file in the form that a run carries. `written` is its name in the scenario. */
export function includeHistory(
  name: string,
  share: Pick<ShareFolders, 'readHistory'> | undefined,
  written = name,
): ReturnType<Include> {
  const texts = (share && carriedTexts.get(share)) ?? new Map<string, string>();
  if (share !== undefined) carriedTexts.set(share, texts);
  if (!texts.has(name)) {
    const history = readHistoryFile(name, share?.readHistory, written);
    if (history === undefined) return undefined;
    texts.set(name, carriedText(history));
  }
  return { name, text: texts.get(name)! };
}

/** Gives the history that a value of `replay` or `trace` stands for. Throws a TableError. */
export type HistoryLookup = (value: string, values?: Values) => NetworkHistory;

/** `read` collects the histories by their `historyName`. */
export function historyLookup(
  find: (name: string) => NetworkHistory | undefined,
  read = new Map<string, NetworkHistory>(),
): HistoryLookup {
  return (value, values) => {
    const name = historyName(value, values);
    const history = read.get(name) ?? (isInline(value) ? readHistoryText(value, values) : find(name));
    if (history === undefined) throw new TableError('cannot be read: no such file');
    read.set(name, history);
    return history;
  };
}

const readBySource = new WeakMap<ScenarioSource, Map<string, NetworkHistory>>();

/** Those that the scenario has asked for so far, by their `historyName`. */
export function historiesOf(source: ScenarioSource): Map<string, NetworkHistory> {
  if (!readBySource.has(source)) readBySource.set(source, new Map());
  return readBySource.get(source)!;
}

export const lookupIn = (source: ScenarioSource, migrated = (text: string): string => text): HistoryLookup =>
  historyLookup((file) => {
    const text = source.textOf(file, 'history');
    return text === undefined ? undefined : readHistoryText(migrated(text));
  }, historiesOf(source));
