// Adds to a failed step the dead containers that it was about.

import { type Journal, recordedWindows } from '@netreel/runtime';
import type { LabSpec } from '@netreel/sim';
import { DeadContainers } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import type { CheckOutcome } from '../outcome.js';

export async function withDeadContainers(
  checks: readonly CheckOutcome[],
  results: readonly StepResult[],
  lab: LabSpec,
  journal: Journal,
  run: string,
): Promise<CheckOutcome[]> {
  const waiting = checks.filter(({ kind }) => kind === 'step').sort((a, b) => a.at! - b.at!);
  if (waiting.length === 0) return [...checks];
  const dead = new DeadContainers(lab);
  const explained = new Map<CheckOutcome, CheckOutcome>();
  const explain = (check: CheckOutcome): void => {
    const { step, stderr, startedAt } = results.find(({ index }) => index + 1 === check.step)!;
    if (step.kind !== 'command' || step.label !== undefined) return;
    const sentences = dead.namedIn(`${step.command}\n${stderr}`, startedAt);
    explained.set(check, { ...check, detail: [check.detail, ...sentences].join('; ') });
  };
  for await (const window of recordedWindows(journal, run, lab)) {
    while (waiting.length > 0 && waiting[0]!.at! < window[0]!.commit.from) explain(waiting.shift()!);
    if (waiting.length === 0) break;
    for (const { node, commit } of window) for (const record of commit.records) dead.see({ node, record });
  }
  waiting.forEach(explain);
  return checks.map((check) => explained.get(check) ?? check);
}
