// Chooses the history by which a checked workload is judged: the one with the reads after the scenario's end, or the
// interim one if later steps have made those reads impossible.

import { type ClientHistory, DATA_TYPES, finalReadsOf } from '@netreel/checkers';
import { readClientHistory } from '@netreel/views';
import type { StepResult } from '@netreel/world';

export interface JudgedHistory {
  readonly history: ClientHistory;
  /** Set for the interim history: why there is no later one. */
  readonly whyInterim?: string;
}

/** `firstAddedIndex` is that of the first step under `meanwhile`. Undefined if the workload left no history. */
export function judgedHistoryOf(
  result: StepResult,
  results: readonly StepResult[],
  firstAddedIndex: number,
): JudgedHistory | undefined {
  const [history, interim] = [result.stdout, result.interim ?? ''].map(readClientHistory);
  if (history === undefined || interim === undefined) return history && { history };
  if (result.stdout === result.interim) return { history, whyInterim: 'its clients were ended' };
  const readAt = lastReadOf(interim);
  const later = results.filter((other) => other !== result && other.endedAt > readAt);
  const heir = later
    .flatMap(({ stdout, startedAt }) => (startedAt > readAt && readClientHistory(stdout)) || [])
    .find((other) => endsAlike(history, other));
  if (heir !== undefined) return { history: interim, whyInterim: `the workload ${heir.name} took over its keys` };
  const commands = later.filter(({ step }) => step.kind === 'command' && step.workload === undefined);
  const isTornDown =
    history.settling === undefined
    && commands.some(({ endedAt }) => endedAt > lastReadOf(history))
    && !later.some(({ step, index }) => step.kind === 'fault' || index >= firstAddedIndex);
  return isTornDown ? { history: interim, whyInterim: 'no target answered after them' } : { history };
}

/** When the last answered read after the work began, or else the last operation. */
export function lastReadOf({ operations }: ClientHistory): number {
  const reads = operations.filter(
    ({ phase, outcome }) => (phase === 'final' || phase === 'repeated') && outcome === 'ok',
  );
  return (reads.length > 0 ? reads : operations).reduce((latest, { start }) => Math.max(latest, start), 0);
}

/** Whether both workloads found the same contents under one key in the end. */
function endsAlike(one: ClientHistory, other: ClientHistory): boolean {
  if (one.data !== other.data) return false;
  const [ours, theirs] = [one, other].map(({ operations }) =>
    finalReadsOf(operations).map(({ key, result = null }) => `${key} ${DATA_TYPES[one.data].contentOf(result)}`),
  );
  return ours!.some((content) => theirs!.includes(content));
}
