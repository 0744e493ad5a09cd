// What many runs have in common, lived once: the hosts, their containers and services as they are before the first
// thing goes wrong. From there each run goes on in a copy of this process. The verdict is the same either way; which is
// faster depends on the scenario and on the machine, so both are timed.

import { setFlagsFromString } from 'node:v8';
import { hasThreads } from '@netreel/nodejs';
import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import type { SimTime } from '@netreel/sim';
import type { SystemCalls } from '@netreel/native';
import { type Scenario, type WrittenStep, momentOf } from '@netreel/world';
import { type Job, type Report, runJob } from '../job.js';
import { Life } from '../trial.js';
import { ProcessCopy } from './process-copy.js';

/** So many runs are timed either way. */
const TIMED = 2;
/** Optimised code ends with the copy that compiled it. In a shorter run it costs more than it saves. */
const SHORT_RUN_MS = 500;

/** CPU time for each schedule of a run, in this process and in a copy. */
interface Timings {
  readonly aloneMs: number[];
  readonly copiedMs: number[];
  /** Of the last run in a copy. */
  isShort: boolean;
}

interface Answer {
  readonly report: Report;
  readonly workMs: number;
}

/** Lived until the first of its runs' troubles, in this process; and a copy that goes ahead from one to the next. */
interface Past {
  readonly life: Life;
  readonly at: SimTime;
  ahead: { readonly copy: ProcessCopy; at: SimTime } | undefined;
}

/** When the first thing befalls the run; undefined for one that has no past to share. */
export function firstMomentOf({ scenario, branch }: Job): SimTime | undefined {
  const { meanwhile = [] } = scenario as { meanwhile?: readonly WrittenStep[] };
  return branch !== undefined || meanwhile.length === 0 ? undefined : Math.min(...meanwhile.map(momentOf));
}

/** Runs of one name share all that comes before the first thing befalls them. */
export function pastNameOf({ scenario }: Job): string {
  return JSON.stringify({ ...scenario as object, meanwhile: undefined, explore: undefined });
}

export class SharedPast {
  private name = '';
  private past: Past | undefined;
  /** Runs with this past so far. */
  private runs = 0;
  /** Timed apart: the start is most of a run with one schedule, and little of a run with many. */
  private readonly single: Timings = { aloneMs: [], copiedMs: [], isShort: false };
  private readonly series: Timings = { aloneMs: [], copiedMs: [], isShort: false };

  constructor(private readonly system: SystemCalls | undefined) {}

  run(job: Job): Report {
    const at = firstMomentOf(job);
    // The first run, which is lived alone, tells whether programs have threads: a copy would be without them.
    if (at === undefined || this.system === undefined || hasThreads()) return runJob(job);
    const name = pastNameOf(job);
    if (name !== this.name) this.leave(name);
    this.runs++;
    const timings = (job.stretches?.length ?? 1) > 1 ? this.series : this.single;
    const { aloneMs, copiedMs } = timings;
    // The first run of all has code to compile.
    if (aloneMs.length <= TIMED) return alone(job, timings);
    if (copiedMs.length >= TIMED && least(copiedMs) > least(aloneMs)) return runJob(job);
    return (this.runs > 1 ? this.copied(this.system, job, at, timings) : undefined) ?? runJob(job);
  }

  /** Undefined where the copy died of it. */
  private copied(system: SystemCalls, job: Job, at: SimTime, timings: Timings): Report | undefined {
    const read = readOf(job);
    if ('refused' in read) return read;
    if (this.past !== undefined && at < this.past.at) this.dropPast();
    const past = this.past ??= pastOf(read, at);
    if (past.ahead !== undefined && at < past.ahead.at) this.turnBack(past);
    past.ahead ??= { at, copy: ProcessCopy.of(system, (question) => answered(system, past.life, question)) };
    past.ahead.at = at;
    const answer = past.ahead.copy.ask(JSON.stringify({ job, isShort: timings.isShort }));
    if (answer === undefined || answer === '') {
      // Also where only its copy died: the next one might inherit the cause.
      this.turnBack(past);
      return undefined;
    }
    const { report, workMs } = JSON.parse(answer) as Answer;
    timings.copiedMs.push(workMs / schedulesOf(report));
    timings.isShort = workMs < SHORT_RUN_MS;
    return report;
  }

  private leave(name: string): void {
    this.dropPast();
    this.name = name;
    this.runs = 0;
  }

  private dropPast(): void {
    if (this.past === undefined) return;
    this.turnBack(this.past);
    this.past.life.close();
    this.past = undefined;
  }

  private turnBack(past: Past): void {
    past.ahead?.copy.end();
    past.ahead = undefined;
  }
}

function alone(job: Job, { aloneMs }: Timings): Report {
  const since = workedMs();
  const report = runJob(job);
  aloneMs.push((workedMs() - since) / schedulesOf(report));
  return report;
}

const schedulesOf = (report: Report): number => ('refused' in report ? undefined : report.lived?.schedules) ?? 1;

/** In the copy that goes ahead: lives until the run's first trouble, and has another copy live the rest. */
function answered(system: SystemCalls, life: Life, question: string): string {
  const since = workedMs();
  const { job, isShort } = JSON.parse(question) as { job: Job; isShort: boolean };
  const { meanwhile = [] } = readOf(job) as Scenario;
  life.liveUntil(firstMomentOf(job)!);
  const copy = ProcessCopy.of(system, () => {
    if (isShort) setFlagsFromString('--no-turbofan');
    life.befall(meanwhile);
    const report = life.finish(job.until, job.stretches);
    return JSON.stringify({ report, workMs: workedMs() } satisfies Answer);
  });
  const answer = copy.ask('');
  copy.end();
  if (answer === undefined) return '';
  const { report, workMs } = JSON.parse(answer) as Answer;
  return JSON.stringify({ report, workMs: workMs + workedMs() - since } satisfies Answer);
}

function pastOf(scenario: Scenario, at: SimTime): Past {
  const life = new Life({ ...scenario, meanwhile: [] });
  life.liveUntil(at);
  return { life, at, ahead: undefined };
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

/** Time of a processor that this process has taken. */
function workedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
