// Whether a run has what is asked of it: a span that goes forward, a moment that it reached, any history at all.

import type { Journal } from '@netreel/runtime';
import { type LabSpec, NEVER, type SimTime, formatTime } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { readDuration } from '@netreel/text';
import { netreelLine, runWords } from '../invocation.js';
import { momentOf } from '../moment.js';
import type { Outcome } from '../outcome.js';
import { replayCoverage, replayFrom } from './replay-times.js';
import { commitsFrom, decodeStored } from './stored-order.js';

export interface TypedSpan {
  readonly from?: string;
  readonly to?: string;
}

export function spanOf(
  { from: first = '0', to: last = 'end' }: TypedSpan,
  lab: LabSpec,
): { readonly from: SimTime; readonly upTo: SimTime } {
  const from = momentOf(first, lab);
  const upTo = momentOf(last, lab);
  if (from > upTo) throw new UserError(EXIT.wrong, `--from ${first} is later than --to ${last}`);
  return { from, upTo };
}

/**
 * Refuses a moment that lies behind the end of a run, and a run of which nothing was recorded. One that is still being
 * recorded may come to it. With `typed`, a time of day must not precede a replay's first state either.
 */
export async function mustHaveReached(
  journal: Journal,
  run: string,
  lab: LabSpec,
  at: SimTime,
  typed = '0',
): Promise<void> {
  const names = lab.nodes.map(({ name }) => name);
  const start = { offset: 0, numbers: names.map(() => 0) };
  const commits = commitsFrom(journal, run, names, [...names.keys()], start, NEVER);
  const first = await commits.next();
  // A reader that has not ended keeps the run's file open.
  await commits.return(undefined);
  if (first.done === true)
    throw new UserError(
      EXIT.missing,
      `run ${run} has no history: it ended before anything `
        + `was recorded; \`${netreelLine('ls')}\` shows the others`,
    );
  if (at === NEVER || at === 0) return;
  const summary = (await journal.summary(run)) as unknown as Outcome | undefined;
  const manifest = await journal.manifest(run);
  if (summary === undefined && manifest?.live !== undefined) return;
  const until = summary?.virtualNs ?? (await lastRecordAt(journal, run, names));
  const isEarly = manifest && typeof readDuration(typed) !== 'number' && at < replayFrom(manifest);
  const coverage = manifest && (isEarly || at > until) ? replayCoverage(manifest, until) : undefined;
  if (coverage !== undefined) throw new UserError(EXIT.missing, coverage);
  if (at > until)
    throw new UserError(
      EXIT.missing,
      `run ${run} ${
        summary === undefined ? 'is recorded until' : 'ended after'
      } ${formatTime(until)}; \`${netreelLine('log', ...runWords(run))}\` shows its timeline`,
    );
}

async function lastRecordAt(journal: Journal, run: string, names: readonly string[]): Promise<SimTime> {
  let latest = 0;
  for (const name of names) {
    const { number } = await journal.last(run, name);
    if (number === 0) continue;
    for await (const stored of journal.read(run, name, { afterNumber: number - 1 })) {
      latest = Math.max(latest, decodeStored(run, name, stored).records.at(-1)?.at ?? 0);
    }
  }
  return latest;
}
