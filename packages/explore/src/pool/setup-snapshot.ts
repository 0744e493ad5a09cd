// Runs the set-up that trials share only once, up to their first fault, and continues each trial in a forked copy of
// this process. The verdict equals that of a trial run from the start. Which way is faster depends on the scenario and
// the machine, so both are timed.

import { canFork } from '@netreel/guests';
import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import type { SimTime } from '@netreel/sim';
import type { ForkCalls } from '@netreel/native';
import { type Scenario, type WrittenStep, momentOf } from '@netreel/world';
import { type Job, type Report, runJob } from '../job.js';
import { TrialRun } from '../trial.js';
import { ProcessCopy } from './process-copy.js';

/** The number of trials that are timed each way. */
const TIMED = 2;
/** After a trial with this much CPU time for each schedule, copies are tried at once. */
const SLOW_MS = 2000;

/** CPU time for each schedule of a run, in this process and in a copy. */
interface Timings {
  readonly aloneMs: number[];
  readonly copiedMs: number[];
}

interface Answer {
  readonly report: Report;
  readonly cpuTimeMs: number;
}

/**
 * A trial that this process has run up to `at`, and a copy of it that advances to the first fault of each later trial.
 */
interface Snapshot {
  readonly trial: TrialRun;
  readonly at: SimTime;
  ahead: { readonly copy: ProcessCopy; at: SimTime } | undefined;
}

/** The time at which the job's own steps begin; undefined if the job cannot start from a snapshot. */
export function firstFaultAt({ scenario, branch, sharedSetup }: Job): SimTime | undefined {
  const { meanwhile = [] } = scenario as { meanwhile?: readonly WrittenStep[] };
  const at = Math.min(sharedSetup?.until ?? Infinity, ...meanwhile.map(momentOf));
  return branch !== undefined || at === Infinity ? undefined : at;
}

/** Jobs with the same key are identical up to that time. */
export function setupKeyOf({ scenario, sharedSetup }: Job): string {
  const steps = (scenario as { steps?: readonly WrittenStep[] }).steps?.slice(0, sharedSetup?.steps);
  return JSON.stringify({ ...scenario as object, steps, meanwhile: undefined, explore: undefined });
}

export class SetupSnapshot {
  private key = '';
  private snapshot: Snapshot | undefined;
  /** The number of jobs with the current key so far. */
  private runs = 0;
  /** Timed apart: the start is most of a run with one schedule, and little of a run with many. */
  private readonly single: Timings = { aloneMs: [], copiedMs: [] };
  private readonly series: Timings = { aloneMs: [], copiedMs: [] };

  constructor(private readonly system: ForkCalls | undefined) {}

  run(job: Job): Report {
    const at = firstFaultAt(job);
    // The first trial runs without a copy and shows whether programs start threads, which a copy would lack.
    if (at === undefined || this.system === undefined || !canFork()) return runJob(job);
    const key = setupKeyOf(job);
    if (key !== this.key) this.switchTo(key);
    this.runs++;
    const timings = (job.phases?.length ?? 1) > 1 ? this.series : this.single;
    const { aloneMs, copiedMs } = timings;
    // One more trial is timed here, because the first one also compiles the code.
    if (aloneMs.length <= TIMED && !aloneMs.some((ms) => ms > SLOW_MS)) return alone(job, timings);
    if (copiedMs.length >= TIMED && least(copiedMs) > least(aloneMs)) return runJob(job);
    return (this.runs > 1 ? this.copied(this.system, job, at, timings) : undefined) ?? runJob(job);
  }

  /** Returns undefined if the copy died, or its report cannot be trusted. */
  private copied(system: ForkCalls, job: Job, at: SimTime, timings: Timings): Report | undefined {
    const read = readOf(job);
    if ('refused' in read) return read;
    if (this.snapshot !== undefined && at < this.snapshot.at) this.dropSnapshot();
    const snapshot = this.snapshot ??= snapshotOf(read, at);
    if (snapshot.ahead !== undefined && at < snapshot.ahead.at) this.rewind(snapshot);
    snapshot.ahead ??= { at,
      copy: ProcessCopy.of(system, (request) => advanceAndFork(system, snapshot.trial, request)) };
    snapshot.ahead.at = at;
    const answer = snapshot.ahead.copy.ask(JSON.stringify(job));
    if (answer === undefined || answer === '') {
      // The advancing copy is replaced even if only its child died, since the next child could inherit the cause.
      this.rewind(snapshot);
      return undefined;
    }
    const { report, cpuTimeMs } = JSON.parse(answer) as Answer;
    timings.copiedMs.push(cpuTimeMs / schedulesOf(report));
    // In a copy, real processes no longer share the pages that they inherited, so a memory limit may strike too early.
    return 'refused' in report || report.caveats?.some(({ kind }) => kind === 'limit') !== true ? report : undefined;
  }

  private switchTo(key: string): void {
    this.dropSnapshot();
    this.key = key;
    this.runs = 0;
  }

  private dropSnapshot(): void {
    if (this.snapshot === undefined) return;
    this.rewind(this.snapshot);
    this.snapshot.trial.close();
    this.snapshot = undefined;
  }

  private rewind(snapshot: Snapshot): void {
    snapshot.ahead?.copy.end();
    snapshot.ahead = undefined;
  }
}

function alone(job: Job, { aloneMs }: Timings): Report {
  const since = cpuMs();
  const report = runJob(job);
  aloneMs.push((cpuMs() - since) / schedulesOf(report));
  return report;
}

const schedulesOf = (report: Report): number => ('refused' in report ? undefined : report.series?.schedules) ?? 1;

/** Runs in the advancing copy: executes up to the job's first fault, and forks again for the rest. */
function advanceAndFork(system: ForkCalls, trial: TrialRun, request: string): string {
  const since = cpuMs();
  const job = JSON.parse(request) as Job;
  const { steps, meanwhile = [] } = readOf(job) as Scenario;
  trial.runUntil(firstFaultAt(job)!);
  const copy = ProcessCopy.of(system, () => {
    trial.replaceSteps(steps);
    trial.addSteps(meanwhile);
    const report = trial.finish(job);
    return JSON.stringify({ report, cpuTimeMs: cpuMs() } satisfies Answer);
  });
  const answer = copy.ask('');
  copy.end();
  if (answer === undefined) return '';
  const { report, cpuTimeMs } = JSON.parse(answer) as Answer;
  return JSON.stringify({ report, cpuTimeMs: cpuTimeMs + cpuMs() - since } satisfies Answer);
}

function snapshotOf(scenario: Scenario, at: SimTime): Snapshot {
  const trial = new TrialRun({ ...scenario, meanwhile: [] });
  trial.runUntil(at);
  return { trial, at, ahead: undefined };
}

function readOf({ scenario, files }: Job): Scenario | { readonly refused: string } {
  try {
    return scenarioOf(new ScenarioData(scenario, files));
  } catch (error) {
    if (error instanceof UserError) return { refused: error.message };
    throw error;
  }
}

const least = (values: readonly number[]): number => Math.min(...values);

/** The CPU time of this process. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
