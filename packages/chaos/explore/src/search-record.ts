// A search and its findings as data in the home folder: one JSON file, replaced atomically while the search runs.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type FileLock, isLocked, tryLock, writeWhole, makeFolder } from '@netreel/errors';
import type { ThreadStack } from '@netreel/lab';
import type { WrittenStep } from '@netreel/schedules';
import type { FailureJson } from '@netreel/trials';
import type { CaveatGroup } from '@netreel/views';
import type { CoverageSummary } from './coverage.js';
import type { FindingCause } from './finding.js';
import type { PropertySummary } from './properties.js';
import type { TriedSummary } from './tried.js';
import type { UndecidedSummary } from './undecided-runs.js';

/** Fields are only ever added. */
export interface SearchRecord {
  readonly format: 1;
  /** Lower-case letters, digits and hyphens. */
  readonly id: string;
  /** The scenario's name and absolute path. */
  readonly name: string;
  readonly file: string;
  /** `aborted`: an error or a kill ended the process. */
  readonly state: 'running' | 'finished' | 'interrupted' | 'aborted';
  readonly pid: number;
  /** ISO 8601. */
  readonly startedAt: string;
  readonly updatedAt: string;
  readonly seed: number;
  readonly runs: number;
  readonly runsWanted: number;
  readonly runsPerSecond: number;
  readonly coverage: CoverageSummary;
  /** Absent in the searches of releases up to 0.9.0. */
  readonly tried?: TriedSummary;
  /** Absent in the searches of releases up to 0.9.0. */
  readonly properties?: readonly PropertySummary[];
  /** In the order of discovery. */
  readonly findings: readonly FindingRecord[];
  /** Absent if no run was undecided. */
  readonly undecided?: UndecidedSummary | undefined;
  /** What the verdicts of its runs do not cover. */
  readonly caveats?: readonly CaveatGroup[];
}

export interface FindingRecord extends FailureJson {
  /** Unique within the search. */
  readonly name: string;
  /** The known bugs that the failure needs; empty if it happens with all of them fixed. */
  readonly bugs: readonly { readonly name: string; readonly source: string; readonly description: string }[];
  readonly cause?: FindingCause;
  /** The minimal faults and commands, as steps of `meanwhile` and as one line of text each. */
  readonly schedule: readonly WrittenStep[];
  readonly scheduleLines: readonly string[];
  /** The crashes and the suspects in real programs, as data and as text. */
  readonly stacks?: readonly ThreadStack[];
  readonly stackLines?: readonly string[];
  /** The scenario that reproduces it: absolute path, and text, as a later search may overwrite the file. */
  readonly file: string;
  readonly scenario: string;
  /** That text with its paths counted from the searched file's folder; absent if it is the same. */
  readonly movedScenario?: string;
  /** Whether that text has a secret. Absent in the searches of releases up to 0.11.0, which are not masked. */
  readonly hasSecrets?: boolean;
  /** A recorded run of that scenario. Absent with `--no-record`; the run may have been removed since. */
  readonly recordedRun?: string;
  /** The same schedule lacks the failure without the setting `strict-disk`. */
  readonly needsStrictDisk?: true;
  /** It is the crash of a script, which is not tried without Docker's known bugs. */
  readonly isOfScript?: true;
  readonly foundAfterRuns: number;
  readonly shrinkRuns: number;
  /** The step that time did not suffice for, or why it was left out. Without attribution, `bugs` says nothing. */
  readonly unfinished?: 'attribution' | 'shrinking' | 'repetition' | 'storm' | 'timing';
}

const folderOf = (home: string): string => join(home, 'explore', 'searches');

const lockFileOf = (home: string, id: string): string => join(folderOf(home), `${id}.lock`);

/** A search that is recorded as running, and does not hold this lock, was aborted. */
export function lockSearch(home: string, id: string): FileLock | undefined {
  makeFolder(folderOf(home), 0o700);
  return tryLock(lockFileOf(home, id));
}

export function writeSearch(home: string, record: SearchRecord): void {
  const file = join(folderOf(home), `${record.id}.json`);
  makeFolder(folderOf(home), 0o700);
  writeWhole(file, `${JSON.stringify(record)}\n`);
}

/** The readable searches of a home folder, newest first. */
export function listSearches(home: string): SearchRecord[] {
  let files: readonly string[];
  try {
    files = readdirSync(folderOf(home));
  } catch {
    return [];
  }
  return files
    .flatMap((file) => (file.endsWith('.json') ? (readSearch(home, file.slice(0, -5)) ?? []) : []))
    .sort((a, b) => Date.parse(b.startedAt) - Date.parse(a.startedAt));
}

/** Undefined if there is no readable search of that id. `id` may be any text. */
export function readSearch(home: string, id: string): SearchRecord | undefined {
  if (!/^[a-z0-9-]+$/.test(id)) return undefined;
  try {
    const record = JSON.parse(readFileSync(join(folderOf(home), `${id}.json`), 'utf8')) as SearchRecord;
    if (record.format !== 1 || !Array.isArray(record.findings) || !Array.isArray(record.coverage.growth)) {
      return undefined;
    }
    return record.state === 'running' && !isLocked(lockFileOf(home, id)) ? { ...record, state: 'aborted' } : record;
  } catch {
    return undefined;
  }
}
