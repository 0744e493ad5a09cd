// What the sweep of one file does beyond its listed runs: it searches for a limit, and compares points.

import type { RequestContext } from '../context.js';
import { type BatchRun, type Entry, runsOf } from './batch.js';
import type { FileRuns } from './file-runs.js';
import { type Limit, LimitSearch } from './limit-search.js';
import { withRelativeMeasures } from './relative-measures.js';
import type { RunRequest } from './request.js';

/** The methods take the entries of a whole batch. */
export class FileSweep {
  private readonly search: LimitSearch;

  constructor(
    private readonly context: RequestContext,
    private readonly opened: FileRuns,
    private readonly request: RunRequest,
  ) {
    this.search = new LimitSearch(opened.sweep);
  }

  furtherRuns(entries: readonly Entry[]): BatchRun[] {
    const combinations = this.search.next(this.own(entries));
    // The first runs have given the file's notices.
    const quiet = { ...this.context, notice: () => undefined };
    return combinations.length === 0 ? [] : runsOf(quiet, this.opened, this.request, combinations);
  }

  limits(entries: readonly Entry[]): Limit[] {
    return this.search.limits(this.own(entries));
  }

  /** This file's entries as reports show them. */
  reported(entries: readonly Entry[]): readonly Entry[] {
    return withRelativeMeasures(this.opened, this.search.settled(this.own(entries)));
  }

  private own(entries: readonly Entry[]): Entry[] {
    return entries.filter(({ file }) => file === this.opened.file);
  }
}
