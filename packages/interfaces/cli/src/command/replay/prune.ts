// netreel rm and prune: delete recorded runs from the home folder or from a store.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import {
  type StoredRun,
  labsUp,
  netreelLine,
  pruneFiles,
  removeRuns,
  runNamed,
  runsOnlyInRedis,
  storedRuns,
  unneededBuilds,
  withJournal,
} from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import { type RunEntry, RunStore, expiredRuns } from '@netreel/run-store';
import type { Journal } from '@netreel/runtime';
import { columns, sizeText } from '@netreel/reports';
import type { CommandContext } from '../context.js';

export interface RemoveOptions {
  readonly store?: string;
  readonly redis?: string;
  readonly force?: boolean;
}

/** Deletes all of them, or none if one cannot be deleted. */
export async function removeCommand(
  context: CommandContext,
  references: readonly string[],
  { store, redis, force = false }: RemoveOptions = {},
): Promise<void> {
  if (redis !== undefined) return removeFromRedis(context, references, redis, force);
  if (force) throw new UserError(EXIT.wrong, '--force needs --redis');
  if (store !== undefined) return removeStored(context, references, store);
  const { paths, notice } = context;
  await withJournal(paths, {}, notice, async (journal) => {
    const runs = new Set<string>();
    for (const reference of references) {
      // An unreadable file is not listed as a run, and is deleted by its exact name.
      const isFile = /^[\w-]+$/.test(reference) && existsSync(join(paths.runs, `${reference}.reel`));
      runs.add(isFile ? reference : await removableRun(context, journal, reference));
    }
    const live = labsUp(paths).find(({ run }) => runs.has(run));
    if (live !== undefined)
      throw new UserError(
        EXIT.wrong,
        `the live lab is recording ${live.run}; \`${netreelLine(
          'down',
          ...(live.name === undefined ? [] : ['--name', live.name]),
        )}\` ends it`,
      );
    for (const [run, bytes] of await removeRuns(paths, journal, [...runs], notice)) {
      context.out(`${run} deleted, ${sizeText(bytes)}\n`);
    }
  });
}

/** A run that has a file, or else the one of exactly that name in the project's Redis. */
async function removableRun({ paths, notice }: CommandContext, files: Journal, reference: string): Promise<string> {
  try {
    return await runNamed(files, reference);
  } catch (error) {
    if (labsUp(paths).some(({ run }) => run === reference)) return reference;
    const found = (await runsOnlyInRedis(paths, notice)).find(({ run }) => run === reference);
    if (found === undefined) throw error;
    if (found.writing === undefined) return reference;
    throw new UserError(EXIT.wrong, `another command or a lab may be recording ${reference}; try again after its end`);
  }
}

function removeFromRedis(
  { paths, notice, out }: CommandContext,
  references: readonly string[],
  redis: string,
  force: boolean,
): Promise<void> {
  return withJournal(paths, { redis }, notice, async (journal) => {
    const runs = new Set(await Promise.all(references.map((each) => runNamed(journal, each, ['--redis', redis]))));
    for (const run of force ? [] : runs) {
      if ((await journal.manifest(run))?.live === undefined || (await journal.summary(run)) !== undefined) continue;
      throw new UserError(EXIT.wrong, `the lab ${run} is not down; --force deletes it all the same`);
    }
    for (const run of runs) {
      await journal.remove(run);
      out(`${run} deleted\n`);
    }
  });
}

async function removeStored({ out }: CommandContext, references: readonly string[], location: string): Promise<void> {
  const store = await RunStore.open(location);
  const all = await store.runs();
  const names = await Promise.all(
    references.map((reference) => runNamed({ runs: async () => all }, reference, ['--store', location])),
  );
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

interface Pruned {
  readonly runs: readonly RunEntry[];
  /** Kept builds, their packages and their unpacked copies. */
  readonly builds: readonly { readonly bytes: number }[];
}

export async function pruneCommand(context: CommandContext, options: PruneOptions): Promise<void> {
  const { runs, builds } = await (options.store === undefined
    ? pruneHome(context, options)
    : pruneStore(options.store, options));
  const report = (what: string, entries: Pruned['builds']): void => {
    const size = sizeText(entries.reduce((sum, { bytes }) => sum + bytes, 0));
    if (options.dryRun === true) context.out(`would delete ${what} and free ${size}\n`);
    else context.out(`${what} deleted, ${size} freed\n`);
  };
  if (runs.length === 0) context.out('no runs to delete\n');
  else {
    context.out(columns(runs.map((run) => [run.run, run.createdAt.slice(0, 10), sizeText(run.bytes)])));
    report(runs.length === 1 ? '1 run' : `${runs.length} runs`, runs);
  }
  if (builds.length > 0) report('builds that no run needs', builds);
}

function pruneHome({ paths, notice }: CommandContext, options: PruneOptions): Promise<Pruned> {
  return withJournal(paths, {}, notice, async (journal) => {
    const nowMs = Date.now();
    const inFiles = await storedRuns(paths, journal, nowMs);
    const inRedis = await runsOnlyInRedis(paths, notice);
    const all = [...inFiles, ...inRedis].sort((a, b) => Date.parse(a.createdAt) - Date.parse(b.createdAt));
    // `ls` does not list the runs without a file, so they push no listed run over a limit.
    const runs = [
      ...runsToPrune(inFiles, options, nowMs),
      ...runsToPrune(all, options, nowMs).filter((run) => inRedis.some((each) => each === run)),
    ];
    const names = runs.map(({ run }) => run);
    const builds = await unneededBuilds(paths, journal, names, nowMs);
    if (options.dryRun === true) return { runs, builds };
    for (const { path } of builds) rmSync(path, { recursive: true, force: true });
    // Shared files left by a search, or by a lab that never started.
    await pruneFiles(paths, journal);
    const freed = await removeRuns(paths, journal, names, notice);
    return { runs: runs.map((run) => ({ ...run, bytes: freed.get(run.run)! })), builds };
  });
}

async function pruneStore(location: string, options: PruneOptions): Promise<Pruned> {
  const store = await RunStore.open(location);
  const runs = runsToPrune(await store.runs(), options, Date.now());
  const builds = await store.unneededBuilds(runs);
  if (options.dryRun === true) return { runs, builds };
  await store.remove(runs);
  await store.removeBuilds(builds);
  await store.removeLeftovers(Date.now());
  return { runs, builds };
}

/** `stored`: oldest first. A run is deleted only if it exceeds every given limit, and never while it is written. */
export function runsToPrune(
  stored: readonly (RunEntry & Partial<StoredRun>)[],
  options: PruneOptions,
  nowMs: number,
): readonly RunEntry[] {
  const hasLimits = (options.olderThan ?? options.keep ?? options.maxSize) !== undefined;
  const { olderThan = -Infinity, keep = 0, maxSize = -1 } = hasLimits ? options : DEFAULT_LIMITS;
  const exceeding = [{ maxAgeMs: olderThan }, { maxRuns: keep }, { maxBytes: maxSize }].map(
    (limit) => new Set(expiredRuns(stored, limit, nowMs)),
  );
  return stored.filter((run) => run.writing === undefined && exceeding.every((runs) => runs.has(run)));
}
