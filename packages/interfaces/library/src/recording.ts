// The recording of a lab: a run like any other, for every command that looks back. Of labs in which nothing failed a
// process keeps the newest ones, so that a thousand tests leave no thousand files.

import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  type Closed,
  MeasuredHistory,
  type OpenedRun,
  type Outcome,
  type Paths,
  createRun,
  jsonOfCheck,
  keepBuild,
  markOwnRun,
  openRun,
  pathsOf,
  unmarkOwnRun,
} from '@netreel/lab';
import { type Journal, type RunManifest, bundle, fileJournal, memoryJournal } from '@netreel/runtime';
import type { LabSpec } from '@netreel/sim';
import { type UndecidedCheck, summariseCaveats, summariseFaults, verdictOfChecks } from '@netreel/views';
import { warn } from './options.js';

/** Recordings without a failure that a process leaves. */
const KEPT_MOST = 20;

/** The installation, which has the scripts of pages. */
const ROOT = bundle === undefined ? resolve(__dirname, '../../../..') : resolve(bundle.folder, '..');

const SUBJECTS_SHOWN = 3;

/** Those of this process, oldest first. */
const kept: { readonly paths: Paths; readonly run: string }[] = [];

/** Where commands that are called in this folder look for runs, too. */
export const nearestPlaces = (): Paths => ({ ...pathsOf(process.cwd(), process.env, process.cwd()), root: ROOT });

export class Recording {
  /** What failed in the lab, and was not expected to. */
  private readonly failures = new Set<unknown>();
  /** By the error that was thrown for it. */
  readonly undecided = new Map<unknown, UndecidedCheck>();
  readonly measured: MeasuredHistory;

  private constructor(
    private readonly paths: Paths | undefined,
    readonly journal: Journal,
    private readonly manifest: RunManifest,
  ) {
    this.measured = new MeasuredHistory(journal, manifest.run);
  }

  /** One that is not kept stays in memory, as those of a search's trials do. */
  static async begin(lab: LabSpec, isKept = true): Promise<Recording> {
    const paths = nearestPlaces();
    const journal = isKept ? fileJournal(paths.runs) : memoryJournal();
    const manifest = await createRun(journal, { name: lab.name, lab }, '', 'embedded', new Date());
    if (isKept) {
      keepBuild(paths);
      markOwnRun(paths, manifest.run);
    }
    return new Recording(isKept ? paths : undefined, journal, manifest);
  }

  get run(): string {
    return this.manifest.run;
  }

  /** What is recorded so far; undefined for a recording that is not kept. */
  async open(): Promise<OpenedRun | undefined> {
    return this.paths && openRun(this.paths, this.journal, this.run);
  }

  get hasFailures(): boolean {
    return this.failures.size > 0;
  }

  note(failure: Error): void {
    this.failures.add(failure);
  }

  /** `check` is masked already. `thrown` is the error by which it fails the test. */
  noteUndecided(check: UndecidedCheck, thrown: Error): void {
    this.undecided.set(thrown, check);
  }

  /** It was one of several attempts. */
  forgive(failure: unknown): void {
    this.failures.delete(failure);
    this.undecided.delete(failure);
  }

  /** Keeps how the lab ended. */
  async close({ until, records, frames, history, caveats, faults }: Closed): Promise<void> {
    const { run, seed, createdAt } = this.manifest;
    const failed = [...this.failures]
      .filter((failure) => !this.undecided.has(failure))
      .map((failure) => {
        const [name = '', ...detail] = (failure as Error).message.split('\n');
        return { name, held: false, detail: detail[0]?.trim() ?? '' };
      });
    const checks = [...failed, ...this.undecided.values().map(jsonOfCheck)];
    const outcome: Outcome = {
      run,
      seed,
      mode: 'embedded',
      verdict: verdictOfChecks(checks),
      virtualNs: until,
      wallMs: Date.now() - Date.parse(createdAt),
      events: records,
      frames,
      history,
      checks,
      caveats,
      ...summariseFaults(faults),
    };
    await this.journal.finish(run, outcome as never);
    await this.journal.close();
    if (this.paths === undefined) return;
    // A test has no report.
    for (const line of summariseCaveats(caveats ?? [], SUBJECTS_SHOWN)) warn(`${run}: ${line}`);
    if (outcome.verdict === 'held') keepNewest(this.paths, run);
  }
}

/** Keeps a run in which nothing failed, and removes the oldest of these where there are many. */
export function keepNewest(paths: Paths, run: string): void {
  kept.push({ paths, run });
  for (const old of kept.splice(0, kept.length - KEPT_MOST)) {
    rmSync(join(old.paths.runs, `${old.run}.reel`), { force: true });
    unmarkOwnRun(old.paths, old.run);
    rmSync(join(old.paths.seek, old.run), { recursive: true, force: true });
  }
}
