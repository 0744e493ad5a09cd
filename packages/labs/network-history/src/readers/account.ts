// The rule of all readers: each part of a file is used, is known to carry nothing, or is counted as not understood.
// A little of the last gives a caveat, and much of it refuses the file. gaps.ts has the times without samples.
//
//   const account = new Account('record with ping -D HOST > ping.txt');
//   account.lines(text, (line) => (isBanner(line) ? EMPTY : take(line) ? USED : unread('it is no probe')));
//   account.each('series', all, ({ name }) => name, (series) => (take(series) ? USED : unread('it has no unit')));
//   if (isAmbiguous) throw account.refusal('the dates may begin with the day or the month', line);
//   return account.close(() => sampledHistory(about, [{ ...path, gaps: gapsIn(timesMs, intervalMs) }]));
//
// A callback must return a verdict, so no part is dropped by a bare `return`. Walk a file only through an account.

import type { NetworkHistory } from '@netreel/host';
import { TableError, type Text } from '../table.js';
import { forEachLine } from '../input.js';

export const USED = 'used';
/** Known to say nothing of the network, as a banner, or a series of the exporter's memory. */
export const EMPTY = 'empty';
export type Verdict = typeof USED | typeof EMPTY | { readonly cause: string };
/** `cause` is a clause such as "it is cut off". It should not quote the file, which may hold secrets. */
export const unread = (cause: string): Verdict => ({ cause });

export type Part =
  | 'line'
  | 'target'
  | 'row'
  | 'column'
  | 'series'
  | 'sample'
  | 'interval'
  | 'block'
  | 'packet'
  | 'byte';
/** A line's number, or words such as `shop_db` and `at byte 4096`. */
export type Place = number | string;

/** Of each kind, so many parts may be unread, or else this share of those that are not empty; never most of them. */
const [UNREAD_MAX, UNREAD_SHARE_MAX] = [5, 0.1];

interface Tally {
  used: number;
  unread: number;
  first?: { readonly place: Place; readonly cause: string };
}

export class Account {
  private readonly tallies = new Map<Part, Tally>();

  /** `advice` gives a command that records a usable file. */
  constructor(private readonly advice: string) {}

  /** Blank lines are empty, and `read` does not get them. `number` counts from 1. */
  lines(text: Text, read: (line: string, number: number) => Verdict): void {
    let used = 0;
    forEachLine(text, (line, number) => {
      const verdict = line.trim() === '' ? EMPTY : read(line, number);
      if (verdict === USED) used++;
      else this.count('line', verdict, number);
    });
    this.count('line', USED, '', used);
  }

  each<T>(part: Part, all: Iterable<T>, placeOf: (one: T) => Place, read: (one: T) => Verdict): void {
    for (const one of all) {
      const verdict = read(one);
      this.count(part, verdict, typeof verdict === 'string' ? '' : placeOf(one));
    }
  }

  /** For parts that no loop visits, such as the bytes after a damaged block. */
  count(part: Part, verdict: Verdict, place: Place, parts = 1): void {
    if (verdict === EMPTY || parts === 0) return;
    let tally = this.tallies.get(part);
    if (tally === undefined) this.tallies.set(part, (tally = { used: 0, unread: 0 }));
    if (verdict === USED) tally.used += parts;
    else {
      tally.unread += parts;
      // A line may be judged after later ones.
      const isEarlier = typeof place === 'number' && place < Number(tally.first?.place);
      if (tally.first === undefined || isEarlier) tally.first = { place, cause: verdict.cause };
    }
  }

  /** For a file that is ambiguous, or has too little. */
  refusal(cause: string, line?: number): TableError {
    return new TableError(`${cause}; ${this.advice}`, line);
  }

  /** Refuses before it calls `build`, which may count further parts, and again after. Throws a TableError. */
  close(build: () => NetworkHistory): NetworkHistory {
    this.caveats();
    const history = build();
    return { ...history, caveats: [...this.caveats(), ...history.caveats] };
  }

  private caveats(): string[] {
    return [...this.tallies].flatMap(([part, { used, unread, first }]) => {
      if (first === undefined) return [];
      const [{ place, cause }, all] = [first, used + unread];
      const parts = `${unread} of ${all} ${part}${all === 1 || part === 'series' ? '' : 's'}`;
      const where = `${unread === 1 ? '' : 'first '}${typeof place === 'number' ? `line ${place}` : place}`;
      const verb = `${unread === 1 ? 'was' : 'were'} not understood (${where}: ${cause})`;
      if (unread > used || (unread > UNREAD_MAX && unread > all * UNREAD_SHARE_MAX))
        throw this.refusal(`${parts} ${verb}`, typeof place === 'number' ? place : undefined);
      return `has ${parts} that ${verb}`;
    });
  }
}
