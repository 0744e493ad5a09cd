// Results as `--json` prints them and the library returns them.

import { EXIT, UserError } from '@netreel/errors';
import type { RunResult } from '@netreel/queue';
import {
  type BatchResult,
  type RerunResult,
  type SweepPoint,
  type SweepResult,
  type Tally,
  measurementOf,
  spreadOf,
} from '@netreel/requests';
import type { Outcome } from '@netreel/lab';
import type { Variables } from '@netreel/scenario';
import { caveatTexts } from './sweep/notes.js';

type ResultJson = Outcome & Omit<RunResult, 'outcome'>;

interface TallyJson extends Omit<Tally, 'entries' | 'status'> {
  readonly verdict: Outcome['verdict'];
  readonly runs: readonly ({ readonly file: string; readonly variables?: Variables } & (
    | ResultJson
    | { readonly error: string }
  ))[];
}

export const resultJson = ({ outcome, ...where }: RunResult): ResultJson => ({ ...outcome, ...where });

export const rerunJson = ({
  outcome,
  rerunOf,
  isEqual,
  comparison,
}: RerunResult): Outcome & Pick<RerunResult, 'rerunOf' | 'comparison'> & { equal: boolean } => ({
  ...outcome,
  rerunOf,
  equal: isEqual,
  ...(comparison && { comparison }),
});

export const batchJson = (result: BatchResult): TallyJson & Partial<Pick<BatchResult, 'limits'>> => ({
  ...tallyJson(result),
  ...(result.limits.length > 0 && { limits: result.limits }),
});

export const sweepJson = (
  result: SweepResult,
): TallyJson & Partial<Pick<SweepResult, 'limits'>> & { points: ReturnType<typeof pointJson>[] } => ({
  ...tallyJson(result),
  points: result.table.points.map(pointJson),
  ...(result.limits.length > 0 && { limits: result.limits }),
});

function tallyJson({ entries, status, held, failed, errors, undecided, wallMs }: Tally): TallyJson {
  const runs = entries.map(({ file, variables, seed, ended }) => ({
    file,
    ...(variables && { variables, seed: seed! }),
    ...(ended instanceof UserError ? { error: ended.message } : resultJson(ended)),
  }));
  return { verdict: status === EXIT.held ? 'held' : 'failed', held, failed, errors, undecided, wallMs, runs };
}

/** Empty lists are absent. */
function pointJson({ variables, spreads, rows }: SweepPoint) {
  const measures = [...spreads].map(([name, spread]) => {
    const counts = rows.flatMap((row) => measurementOf(row, name)?.leftOut ?? []);
    const { median, min, max, count } = spreadOf(counts.length > 0 ? counts : [0]);
    return [name, { ...spread, ...(max > 0 && { leftOut: { median, min, max, count } }) }] as const;
  });
  const lists = {
    caveats: caveatTexts(rows),
    failures: rows.flatMap(({ seed, reason }) => (reason === undefined ? [] : { seed, reason })),
    undecided: rows.flatMap(({ seed, undecided }) => (undecided === undefined ? [] : { seed, reason: undecided })),
    missing: rows.flatMap(({ seed, measures: all }) =>
      all.flatMap(({ name, missing }) => (missing === undefined ? [] : { seed, measure: name, reason: missing })),
    ),
  };
  const filled = Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0));
  return { variables, measures: Object.fromEntries(measures), ...(filled as Partial<typeof lists>) };
}
