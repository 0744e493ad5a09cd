// netreel rm and prune: delete recorded runs from the home folder or from a store.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type StoredRun, labsUp, netreelLine, pruneFiles, removeRun, runNamed, storedRuns,
  withJournal } from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import { type RunEntry, RunStore, expiredRuns } from '@netreel/store';
import type { CommandContext } from './context.js';
import { columns, sizeText } from './table.js';

/** Deletes all of them, or none if one cannot be deleted. */
export async function removeCommand(context: CommandContext, references: readonly string[],
  store?: string): Promise<void> {
  if (store !== undefined) return removeStored(context, references, store);
  const { paths, notice } = context;
  await withJournal(paths, {}, notice, async (journal) => {
    const runs = new Set<string>();
    for (const reference of references) {
      // An unreadable file is not listed as a run, and is deleted by its exact name.
      const isFile = /^[\w-]+$/.test(reference) && existsSync(join(paths.runs, `${reference}.reel`));
      runs.add(isFile ? reference : await runNamed(journal, reference));
    }
    const live = labsUp(paths).find(({ run }) => runs.has(run));
    if (live !== undefined) throw new UserError(EXIT.wrong,
      `the live lab is recording ${live.run}; \`${
        netreelLine('down', ...(live.name === undefined ? [] : ['--name', live.name]))}\` ends it`);
    for (const run of runs) context.out(`${run} deleted, ${sizeText(await removeRun(paths, journal, run))}\n`);
  });
}

async function removeStored({ out }: CommandContext, references: readonly string[], location: string): Promise<void> {
  const store = await RunStore.open(location);
  const all = await store.runs();
  const names = await Promise.all(references.map((reference) =>
    runNamed({ runs: async () => all }, reference, ['--store', location])));
  const chosen = all.filter(({ run }) => names.includes(run));
  await store.remove(chosen);
  for (const { run, bytes } of chosen) out(`${run} deleted, ${sizeText(bytes)}\n`);
}

export interface PruneOptions {
  /** In milliseconds. */
  readonly olderThan?: number;
  readonly keep?: number;
  /** In bytes. */
  readonly maxSize?: number;
  readonly dryRun?: boolean;
  readonly store?: string;
}

const DEFAULT_LIMITS: PruneOptions = { olderThan: 7 * 86_400_000, keep: 20 };

export async function pruneCommand(context: CommandContext, options: PruneOptions): Promise<void> {
  const pruned = await (options.store === undefined ? pruneHome(context, options) : pruneStore(options.store, options));
  if (pruned.length === 0) return context.out('no runs to delete\n');
  const size = sizeText(pruned.reduce((sum, run) => sum + run.bytes, 0));
  const runs = pruned.length === 1 ? '1 run' : `${pruned.length} runs`;
  context.out(columns(pruned.map((run) => [run.run, run.createdAt.slice(0, 10), sizeText(run.bytes)])));
  context.out(options.dryRun === true ? `would delete ${runs} and free ${size}\n` : `${runs} deleted, ${size} freed\n`);
}

function pruneHome({ paths, notice }: CommandContext, options: PruneOptions): Promise<readonly RunEntry[]> {
  return withJournal(paths, {}, notice, async (journal) => {
    const nowMs = Date.now();
    const pruned = runsToPrune(await storedRuns(paths, journal, nowMs), options, nowMs);
    if (options.dryRun === true) return pruned;
    // Shared files left by a search, or by a lab that never started.
    await pruneFiles(paths, journal);
    for (const { run } of pruned) await removeRun(paths, journal, run);
    return pruned;
  });
}

async function pruneStore(location: string, options: PruneOptions): Promise<readonly RunEntry[]> {
  const store = await RunStore.open(location);
  const pruned = runsToPrune(await store.runs(), options, Date.now());
  if (options.dryRun === true) return pruned;
  await store.remove(pruned);
  await store.removeLeftovers(Date.now());
  return pruned;
}

/** `stored`: oldest first. A run is deleted only if it exceeds every given limit, and never while it is written. */
export function runsToPrune(stored: readonly (RunEntry & Partial<StoredRun>)[], options: PruneOptions,
  nowMs: number): readonly RunEntry[] {
  const hasLimits = (options.olderThan ?? options.keep ?? options.maxSize) !== undefined;
  const { olderThan = -Infinity, keep = 0, maxSize = -1 } = hasLimits ? options : DEFAULT_LIMITS;
  const exceeding = [{ maxAgeMs: olderThan }, { maxRuns: keep }, { maxBytes: maxSize }]
    .map((limit) => new Set(expiredRuns(stored, limit, nowMs)));
  return stored.filter((run) => run.writing === undefined && exceeding.every((runs) => runs.has(run)));
}
