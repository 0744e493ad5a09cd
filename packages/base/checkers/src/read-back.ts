// The writes of a steady workload and the pages that showed them afterwards, as histories of sets.

import type { Anomaly } from './anomaly.js';
import type { ClientOperation } from './history.js';
import { findLostWrites } from './lost-writes.js';

export interface SentWrite {
  /** That of its visit, from 1. A write that is made once, before all visits, has 0. */
  readonly number: number;
  readonly text: string;
  readonly sentAt: number;
  /** Of the writing request, if that succeeded. */
  readonly answer?: { readonly at: number; readonly status: number; readonly content: number };
  /** When all requests of its visit had succeeded. */
  readonly acknowledgedAt?: number;
}

/** The most that a page showed of one write. */
export interface Reading {
  readonly write: number;
  /** When it first showed that. */
  readonly at: number;
  /** 0 without an answer. */
  readonly status: number;
  /** Why there was none, or why it says nothing about the write. */
  readonly failure?: string;
  /** How often the page has the write's marker. A file counts once. */
  readonly count: number;
  /** How often it has the text of each written field. Fields with the same text stand together, between commas. */
  readonly fields?: Readonly<Record<string, number>>;
  readonly content: number;
  /** A later round has not found the text any more. */
  readonly hasLeft?: true;
}

/** A list, or one kind of the writes' own pages. */
export interface ReadPage {
  /** Where its address came from. This names the same page in every run. */
  readonly source: string;
  /** For the first write. */
  readonly path: string;
  /** Absent for GET. */
  readonly method?: string;
  readonly isList: boolean;
  /** A link of a write that has uploaded a file. The one trait of such a file says that it equals the upload. */
  readonly isFile?: true;
  /** Of a list: the traits of the whole page. */
  readonly content?: number;
  /** How often the page repeats a marker that was never written. */
  readonly echoes?: number;
  /** It shows a write only to a client with the cookies that the write has set. */
  readonly isFromCookies?: true;
  readonly readings: readonly Reading[];
}

export interface ReadBackRecord {
  /** When it read. */
  readonly rounds: readonly (readonly [from: number, until: number])[];
  readonly writes: readonly SentWrite[];
  readonly pages: readonly ReadPage[];
  /** The traits of answers, which each `content` is an index into. */
  readonly contents: readonly (readonly string[])[];
}

/** The readings without the markers that the page only repeats from its request. */
export const withoutEchoes = (readings: readonly Reading[], echoes = 0): readonly Reading[] =>
  readings.map((each) => ({ ...each, count: Math.max(0, each.count - echoes) }));

/**
 * The acknowledged writes whose markers came back from the server. A page with only one of several markers proves
 * nothing: each write may replace the last, or the text may be there by chance, as the name `web-1` is.
 */
export function provenWritesOf({ writes, pages }: ReadBackRecord): SentWrite[] {
  const acknowledged = writes.filter(({ acknowledgedAt }) => acknowledgedAt !== undefined);
  const proven = pages
    .filter(({ isFromCookies, isFile }) => !isFromCookies && !isFile)
    .flatMap(({ readings, echoes = 0 }) => {
      const numbers = new Set(readings.filter(({ count }) => count > echoes).map(({ write }) => write));
      const shown = acknowledged.filter(({ number }) => numbers.has(number));
      return shown.length > 1 || acknowledged.length === 1 ? shown : [];
    });
  return [...new Set(proven)];
}

/** Each page that shows a write has to show all acknowledged ones, once. */
export function judgeReadBack({ writes, pages, rounds }: ReadBackRecord): Anomaly | undefined {
  const showing = pages
    .map((page) => ({ ...page, readings: withoutEchoes(page.readings, page.echoes) }))
    .filter(({ readings }) => readings.some(({ count }) => count > 0));
  if (showing.length === 0) {
    return {
      kind: 'no final read',
      operations: [],
      detail: `no page shows any of ${writes.length} writes; name one under read-back.requests`,
    };
  }
  for (const { path, readings } of showing) {
    const counts = new Map(readings.map(({ write, count }) => [write, count]));
    const shown = [...counts.values()].filter((count) => count > 0).sort((a, b) => a - b);
    // A page may have the text of one write in several places.
    const places = shown[(shown.length - 1) >> 1]!;
    const asked = writes.filter(({ number }) => counts.has(number));
    const result = asked.flatMap(({ number, text }) => {
      const count = counts.get(number)!;
      return new Array<string>(count && Math.max(1, Math.floor(count / places))).fill(text);
    });
    const anomaly = findLostWrites([
      ...asked.map(({ text, sentAt, acknowledgedAt }): ClientOperation => ({
        client: 1,
        type: 'add',
        value: text,
        start: sentAt,
        end: acknowledgedAt ?? sentAt,
        outcome: acknowledgedAt === undefined ? 'unknown' : 'ok',
      })),
      {
        client: 0,
        type: 'read',
        target: path,
        phase: 'final',
        start: rounds[0]![0],
        end: rounds.at(-1)![1],
        outcome: 'ok',
        result,
      },
    ]);
    if (anomaly !== undefined) return anomaly;
  }
  return undefined;
}
