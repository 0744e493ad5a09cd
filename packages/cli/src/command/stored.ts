// Runs in a store, as commands name and fetch them.

import { fileJournal } from '@netreel/runtime';
import { mustTakeRuns, runNamed } from '@netreel/lab';
import { RunStore } from '@netreel/store';
import type { CommandContext } from './context.js';

/** Copies a run into the home folder unless it is there, and returns its full name. */
export async function fetchRun({ paths }: CommandContext, location: string, reference: string): Promise<string> {
  const store = await RunStore.open(location);
  const run = await runNamed(store, reference, ['--store', location]);
  mustTakeRuns(paths.home);
  const journal = fileJournal(paths.runs);
  if (await journal.manifest(run).finally(() => journal.close()) === undefined) await store.download(run, paths.runs);
  return run;
}

export const openStore = (location: string): Promise<RunStore> => RunStore.open(location);
