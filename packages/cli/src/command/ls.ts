// netreel ls: the runs that were recorded.

import { formatTime } from '@netreel/sim';
import { findLab, isOutcome, labsUp, type JournalChoice, withJournal, type Outcome } from '@netreel/lab';
import type { CommandContext } from './context.js';
import { columns } from './table.js';

export async function listCommand(context: CommandContext, options: JournalChoice & { json?: boolean }): Promise<void> {
  await withJournal(context.paths, options, context.notice, async (journal) => {
    const rows: {
      readonly manifest: Awaited<ReturnType<typeof journal.runs>>[number];
      readonly outcome: Outcome | undefined;
    }[] = [];
    // What a killed lab left behind is told of.
    await findLab(context.paths, context.notice);
    const live = new Set(labsUp(context.paths).map((lab) => lab.run));
    const damaged = new Set<string>();
    const verdictOf = (run: string, outcome: Outcome | undefined): string =>
      outcome?.verdict ?? (live.has(run) ? 'live' : damaged.has(run) ? 'damaged' : 'unfinished');
    for (const manifest of await journal.runs()) {
      // A lab that is up has not ended, and what it wrote in weeks takes long to look through.
      const outcome = live.has(manifest.run) ? undefined : await journal.summary(manifest.run);
      if (outcome !== undefined && !isOutcome(outcome)) damaged.add(manifest.run);
      rows.push({ manifest, outcome: isOutcome(outcome) ? outcome : undefined });
    }
    if (options.json === true) {
      context.out(`${JSON.stringify(rows.map(({ manifest, outcome }) => ({
        run: manifest.run, name: manifest.name, createdAt: manifest.createdAt, seed: manifest.seed, mode: manifest.mode,
        verdict: verdictOf(manifest.run, outcome), virtualNs: outcome?.virtualNs ?? 0,
        events: outcome?.events ?? 0, history: outcome?.history ?? '' })))}\n`);
      return;
    }
    const table = [
      ['RUN', 'MODE', 'SEED', 'VERDICT', 'LIVED', 'EVENTS', 'HISTORY'],
      ...rows.map(({ manifest, outcome }) => [
        manifest.run, manifest.mode, String(manifest.seed), verdictOf(manifest.run, outcome),
        outcome === undefined ? '-' : formatTime(outcome.virtualNs),
        outcome === undefined ? '-' : String(outcome.events),
        outcome === undefined ? '-' : outcome.history.slice(0, 19)])];
    context.out(columns(table));
  });
}
