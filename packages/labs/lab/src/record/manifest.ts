// Who recorded a run, and what it was made of.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Journal, JournalFault, type RunManifest, buildHash, discardIfDiskFull,
  keepFiles } from '@netreel/runtime';
import { beforeNextProgram } from '@netreel/guests';
import { schemaVersion } from '@netreel/protocol';
import { carriedVariables } from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import type { Json } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { KeptBuilds, ownEnvironment } from '@netreel/kept-builds';
import { ownCommit } from '../commit.js';
import { CODE_VERSION } from '../version.js';
import { budgetOf } from './history-budget.js';
import { machineFor } from '../machine.js';
import { markEarlierRuns } from '../past/trusted-runs.js';
import type { Paths } from '../paths.js';
import { hostedProgramsOf } from '../reexecute/other-node.js';

/** Makes the run in the journal, named after the scenario and the moment. */
export async function createRun(journal: Pick<Journal, 'create' | 'bundles'> & Partial<Pick<Journal, 'remove'>>,
  scenario: Pick<Scenario, 'name' | 'lab'>, text: string, mode: string, now: Date,
  more: Pick<RunManifest, 'forks' | 'live' | 'variables' | 'historyBytesMax' | 'reportsFreeWork'> = {},
  suffix = ''): Promise<RunManifest> {
  // A wrong setting is reported before the run exists.
  budgetOf(scenario.lab);
  const machine = machineFor(scenario.lab);
  const slug = scenario.name.toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '').slice(0, 40) || 'run';
  const stamp = now.toISOString().replace(/[-:]/g, '').replace('T', '-').slice(0, 15);
  for (let attempt = 1; ; attempt++) {
    const run = `${slug}-${stamp}${suffix}${attempt === 1 ? '' : `-${attempt}`}`;
    const manifest = { ...newManifest(run, scenario, text, mode, now), ...machine, ...more };
    try {
      await journal.create(manifest);
      await keepFiles(journal, manifest).catch(async (error: unknown) => {
        throw await discardIfDiskFull(journal, run, error);
      });
      return manifest;
    } catch (error) {
      if (!(error instanceof JournalFault) || error.code !== 'exists' || attempt === 10_000) throw error;
    }
  }
}

/** What a manifest says of the variables in `text`. Listings show it, so it is masked as a report is. */
export function listedVariables(scenario: Scenario, text: string): Pick<RunManifest, 'variables'> {
  const given = Object.entries(carriedVariables(scenario.name, text));
  if (given.length === 0) return {};
  const redaction = new ReportRedaction(scenario);
  return { variables: Object.fromEntries(given.map(([name, value]) => [name, redaction.mask(value)])) };
}

/**
 * Keeps this build in the home for a run that was just created, and this Node.js once a hosted program starts. Before
 * that, `prune` could take them for unneeded.
 */
export function keepBuild(paths: Paths): void {
  if (paths.isScratch === true) return;
  markEarlierRuns(paths);
  const builds = new KeptBuilds(paths.home);
  builds.keepOwn();
  // A home may be deleted while its process goes on.
  beforeNextProgram(paths.home, () => { if (existsSync(paths.runs)) builds.keepNode(); });
}

/** Keeps this Node.js for a run whose hosted programs have run on it in other processes. */
export async function keepNodeFor(paths: Paths, journal: Journal, manifest: RunManifest): Promise<void> {
  const builds = new KeptBuilds(paths.home);
  if (paths.isScratch === true || manifest.nodeVersion !== process.version || !builds.lacksNode) return;
  if (await hostedProgramsOf(journal, manifest) !== 'none') builds.keepNode();
}

/** Describes a run that this build is about to record. */
export function newManifest(run: string, { name, lab }: Pick<Scenario, 'name' | 'lab'>, text: string, mode: string,
  now: Date): RunManifest {
  const commit = ownCommit();
  return { run, name, createdAt: now.toISOString(), codeVersion: CODE_VERSION, build: buildHash(),
    ...(commit === undefined ? {} : { commit }), schemaVersion: schemaVersion(), ...ownEnvironment(),
    lab: lab as unknown as Json, scenario: text, seed: lab.seed, mode };
}

/** `journal` for a run that is copied into `folder` in the end: a name that is taken there is taken from the start. */
export function namedAsIn(folder: string, journal: Journal): Pick<Journal, 'create' | 'bundles'> {
  return {
    bundles: journal.bundles,
    create: (manifest) => {
      const path = join(folder, `${manifest.run}.reel`);
      return existsSync(path) ? Promise.reject(new JournalFault('exists', `${path} already exists`))
        : journal.create(manifest);
    },
  };
}
