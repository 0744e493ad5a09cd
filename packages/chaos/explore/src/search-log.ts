// Keeps the record of a running search up to date, and records a run of each finding.

import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import type { FileLock } from '@netreel/errors';
import { type Outcome, type Paths, runAndRecord } from '@netreel/lab';
import { type ReportRedaction, sharing } from '@netreel/share';
import { readScenarioFile } from '@netreel/scenario';
import type { LabSpec } from '@netreel/sim';
import { TIMED_OUT, unnumberedNameOf } from '@netreel/trials';
import type { StepResult } from '@netreel/world';
import { type FindingRecord, type SearchRecord, lockSearch, writeSearch } from './search-record.js';
import { storedFinding } from './stored-finding.js';

/** Progress is written at most this often. */
const INTERVAL_MS = 1000;

type Progress = Pick<
  SearchRecord,
  'runs' | 'runsPerSecond' | 'coverage' | 'tried' | 'properties' | 'caveats' | 'undecided'
>;

export class SearchLog {
  readonly id = randomBytes(6).toString('hex');
  readonly findings: FindingRecord[] = [];
  private readonly startedAt = new Date().toISOString();
  private writtenMs = 0;
  private lock: FileLock | undefined;

  constructor(
    private readonly home: string,
    private readonly subject: Pick<SearchRecord, 'name' | 'file' | 'seed' | 'runsWanted'>,
    private readonly redaction: ReportRedaction,
    private readonly progress: () => Progress,
  ) {}

  add(finding: FindingRecord): void {
    this.findings.push(storedFinding(finding, this.redaction));
    this.write('running');
  }

  advanced(): void {
    if (Date.now() - this.writtenMs >= INTERVAL_MS) this.write('running');
  }

  write(state: SearchRecord['state']): void {
    const { id, subject, startedAt, findings } = this;
    this.writtenMs = Date.now();
    if (state === 'running') this.lock ??= lockSearch(this.home, id);
    writeSearch(this.home, {
      format: 1,
      id,
      ...subject,
      file: resolve(subject.file),
      state,
      pid: process.pid,
      startedAt,
      updatedAt: new Date().toISOString(),
      ...this.redaction.mask(this.progress()),
      findings,
    });
    if (state !== 'running') this.lock?.release();
  }
}

export type RecordedRunObserver = (lab: LabSpec, results: readonly StepResult[], outcome: Outcome) => void;

/** Records a run of the finding's file, unless that may never end. One that is not recorded is still a finding. */
export async function withRecordedRun(
  context: { readonly paths: Paths; readonly notice: (text: string) => void },
  finding: FindingRecord,
  recorded: RecordedRunObserver,
): Promise<FindingRecord> {
  if (finding.check === unnumberedNameOf(TIMED_OUT.subject)) return finding;
  try {
    const { scenario, text } = readScenarioFile(finding.file, undefined, sharing({ ...context, notice: () => {} }));
    const results: StepResult[] = [];
    const outcome = await runAndRecord(context, scenario, text, {
      result: (result) => void results.push(result),
      notice: () => {},
    });
    const { run, verdict } = outcome;
    recorded(scenario.lab, results, outcome);
    if (verdict === 'held') context.notice(`${finding.name} did not fail in its recorded run ${run}`);
    return { ...finding, recordedRun: run };
  } catch (error) {
    context.notice(`${finding.name} was not recorded: ${(error as Error).message}`);
    return finding;
  }
}
