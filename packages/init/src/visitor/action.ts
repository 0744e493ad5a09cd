// What the visitor has found that a workload could repeat.

import type { Reach } from '@netreel/drill';
import { type Exchange, isWrite, textOf } from '../har/select.js';
import type { LabScript } from '../trial-lab.js';
import { Browser, type Outgoing, type Visited, isSuccess } from './browser.js';

export interface Action {
  readonly kind: 'read' | 'write';
  /** The requests that begin its session. */
  readonly login: readonly Exchange[];
  readonly exchanges: readonly Visited[];
  readonly reach: Reach;
  /** Of a write: its text came back on a page. */
  readonly isReadBack?: boolean;
  /** Of a write: how many were found before it. The visitor tries the likeliest main work first. */
  readonly rank?: number;
  /** Of a write: it is an earlier one with an upload added. */
  readonly addsUpload?: boolean;
  /** The user has asked for it. */
  readonly isGiven?: boolean;
}

/** The name of a writing workload ends so, and thus its `$id` has it. */
export const WRITE_SUFFIX = '-write';
export const UNIQUE_TEXT = /visit-write-\d+/;

export const readOf = (exchange: Visited, login: readonly Exchange[]): Action => ({
  kind: 'read',
  login,
  exchanges: [exchange],
  reach: exchange.reach,
});

export function actionOf(exchanges: readonly Visited[], login: readonly Exchange[]): Action {
  const all = (key: 'reached' | 'written' | 'stored'): string[] => [
    ...new Set(exchanges.flatMap(({ reach }) => reach[key])),
  ];
  const cost = exchanges.reduce((sum, { reach }) => sum + reach.cost, 0);
  return {
    kind: exchanges.some(isWrite) ? 'write' : 'read',
    login,
    exchanges,
    reach: { reached: all('reached'), written: all('written'), stored: all('stored'), cost },
  };
}

export const mainExchangeOf = ({ exchanges }: Action): Visited => exchanges.filter(isWrite).at(-1) ?? exchanges[0]!;

/** Such as `POST /posts`. A query may hold a token, and is left out. */
export const describeRequest = ({ request: { method, url } }: Exchange): string =>
  `${method} ${url.pathname.replace(UNIQUE_TEXT, '$$id')}`;

/** The first of these pages on which the text comes back. */
export function* findText(browser: Browser, text: string, pages: readonly Outgoing[]): LabScript<Visited | undefined> {
  const shows = (exchange: Visited, wanted: string): boolean =>
    isSuccess(exchange) && textOf(exchange).includes(wanted);
  for (const page of new Map(pages.map((each) => [each.url.href, each])).values()) {
    if (!shows(yield* browser.send(page), text)) continue;
    // A message about the write shows only once, and a page may only repeat its URL.
    const again = yield* browser.send(page);
    const other = browser.uniqueText();
    const url = new URL(page.url.href.replaceAll(text, other));
    const isEcho = url.href !== page.url.href && shows(yield* browser.send({ ...page, url }), other);
    if (shows(again, text) && !isEcho) return again;
  }
  return undefined;
}
