// What the runs of a batch or a sweep come to.

import { EXIT, UserError } from '@netreel/errors';
import { conclusionOf } from '@netreel/views';
import type { Entry } from './batch.js';
import type { Limit } from './limit-search.js';
import { type SweepRow, rowOfOutcome } from './sweep-results.js';

export interface Tally {
  readonly entries: readonly Entry[];
  /** The exit status: the worst of the runs that are not beyond a limit. */
  readonly status: number;
  readonly held: number;
  /** The undecided runs are among them. */
  readonly failed: number;
  /** The runs without a result. */
  readonly errors: number;
  readonly undecided: number;
  readonly wallMs: number;
}

export interface BatchResult extends Tally {
  readonly kind: 'batch';
  readonly limits: readonly (Limit & { readonly file: string })[];
}

export function tallyOf(entries: readonly Entry[], startedMs: number): Tally {
  const decisive = entries.filter(({ isBeyondLimit }) => !isBeyondLimit);
  const held = entries.filter((entry) => statusOf(entry) === EXIT.held).length;
  const errors = entries.filter(({ ended }) => ended instanceof UserError).length;
  return {
    entries,
    status: decisive.map(statusOf).reduce((a, b) => Math.max(a, b)),
    held,
    failed: entries.length - held - errors,
    errors,
    undecided: entries.filter(isUndecided).length,
    wallMs: Date.now() - startedMs,
  };
}

function statusOf({ ended }: Entry): number {
  if (ended instanceof UserError) return ended.exit;
  return ended.outcome.verdict === 'held' ? EXIT.held : EXIT.failed;
}

export const isUndecided = ({ ended }: Entry): boolean =>
  !(ended instanceof UserError) && conclusionOf(ended.outcome.checks).undecided.length > 0;

export const isFinished = (entry: Entry): boolean => statusOf(entry) !== EXIT.interrupted;

export function rowOf({ ended, variables = {}, seed = NaN, distributions = [], requests = [] }: Entry): SweepRow {
  if (!(ended instanceof UserError)) return { ...rowOfOutcome(ended.outcome, variables), distributions, requests };
  return { variables, seed, verdict: 'error', reason: ended.message, measures: [], caveats: [] };
}
