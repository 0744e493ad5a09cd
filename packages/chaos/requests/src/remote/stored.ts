// Runs in a store, as commands name and fetch them.

import { fileJournal } from '@netreel/runtime';
import { mustTakeRuns, EXIT, UserError } from '@netreel/errors';
import { KeptBuilds, isBuildName } from '@netreel/kept-builds';
import {
  isOfThisBuild,
  keepBuild,
  keptBuildOf,
  manifestOf,
  netreelLine,
  runNamed,
  withRun,
  unmarkOwnRun,
} from '@netreel/lab';
import { RunStore } from '@netreel/run-store';
import type { RequestContext } from '../context.js';

/** Copies a run, by default the newest, and its build into the home unless they are there. Returns its full name. */
export async function fetchRun(
  { paths, notice }: RequestContext,
  location: string,
  reference: string | undefined,
): Promise<string> {
  const store = await RunStore.open(location);
  const runs = await store.runs();
  if (runs.length === 0) throw new UserError(EXIT.missing, `store ${store.location}: it holds no runs`);
  const run = await runNamed({ runs: async () => runs }, reference ?? 'last', ['--store', location]);
  if (reference === undefined && runs.length > 1) {
    const list = netreelLine('ls', '--store', location);
    notice(`${run} is the newest of ${runs.length} stored runs; \`${list}\` lists them`);
  }
  mustTakeRuns(paths.home);
  const journal = fileJournal(paths.runs);
  if ((await journal.manifest(run).finally(() => journal.close())) === undefined) {
    unmarkOwnRun(paths, run);
    await store.download(run, paths.runs);
  }
  const manifest = await withRun(paths, {}, run, () => undefined, manifestOf);
  const { build } = manifest;
  if (isOfThisBuild(manifest)) keepBuild(paths);
  else if (isBuildName(build) && keptBuildOf(paths, manifest) === undefined) {
    await new KeptBuilds(paths.home).receive(build, (file) => store.downloadBuild(build, file));
  }
  return run;
}
