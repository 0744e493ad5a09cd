// Compares a run on the engine with the one without a fault.

import { STEADY_NS, acknowledgedOf, contentChange, misreadingsOf } from '@netreel/drill';
import { EXIT, UserError } from '@netreel/errors';
import { evaluateAvailability, evaluateWorkloads } from '@netreel/lab';
import { type LoadRecord, describeFailures, loadWithin, summarise } from '@netreel/programs';
import type { CellFailure } from '@netreel/scenario';
import { type SimTime, writeDuration } from '@netreel/sim';
import { readClientHistory, readLoad } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import type { Cell } from './cell.js';
import { type Container, serviceOf } from './engine/api.js';
import { type Failure, withText } from './report.js';

export interface TrialFacts {
  /**
   * The containers before the fault, shortly before the last request, and at the end of the wait.
   */
  readonly before: readonly Container[];
  readonly lately: readonly Container[];
  readonly after: readonly Container[];
  readonly results: readonly StepResult[];
  readonly faultAt: SimTime;
  /** The lab's silences and lost folders that showed here too. */
  readonly probed: readonly CellFailure[];
  readonly notes: readonly string[];
}

/** A real machine may miss one timeout, so an outage has failures in so many periods in a row. */
const LASTING_PERIODS = 3;

/** Refuses a control run in which anything failed. */
export function mustBeHealthy(cell: Cell, control: TrialFacts): void {
  const [failure] = [
    ...downServicesOf(cell, control, control),
    ...outagesOf(cell, control, LASTING_PERIODS),
    ...failedChecksOf(cell, control),
    ...control.probed.map(withText),
  ];
  if (failure) throw unhealthy(cell, failure.text);
}

export function unhealthy({ scenario }: Cell, cause: string): UserError {
  const outside = scenario.lab.outside ? '\nThe copy has no outside services, which may be the cause' : '';
  return new UserError(EXIT.unreachable, `no verdict: the copy fails even without the fault: ${cause}${outside}`);
}

/** Why the copy was not healthy when its fault came. */
export function troubleBefore(run: TrialFacts, control: TrialFacts): string | undefined {
  const down = control.after
    .filter(isWell)
    .find(({ Name }) => !run.before.some((each) => each.Name === Name && isWell(each)));
  if (down) return `${serviceOf(down)} was not up`;
  for (const [name, load] of loadsOf(run)) {
    const until = run.faultAt - load.timeoutNs;
    const summary = summarise(loadWithin(load, until - STEADY_NS, until));
    if (summary.sent > 0 && summary.answered === 0) {
      return `requests of ${name} failed: ${describeFailures(summary)}`;
    }
  }
  return run.results
    .filter(({ complaints, endedAt }) => complaints.length > 0 && endedAt < run.faultAt)
    .map(describeResult)[0];
}

export function failuresOf(cell: Cell, run: TrialFacts, control: TrialFacts): Failure[] {
  const outages = [...downServicesOf(cell, run, control), ...outagesOf(cell, run)];
  const probed = run.probed.map(withText);
  if (outages.length > 0) return [...outages, ...probed.filter(({ kind }) => kind === 'folder')];
  const usual = loadsOf(control);
  const pairs = [...loadsOf(run)].flatMap(([name, load]) =>
    usual.has(name) ? [{ name, load, usual: usual.get(name)! }] : [],
  );
  const harms = [
    ...stallsOf(cell, run),
    ...failedChecksOf(cell, run),
    ...probed,
    ...pairs.flatMap((pair) => harmedWritesOf(pair, run.faultAt)),
  ];
  // One control cannot tell what varies by chance. The lab has compared several.
  const comparesAnswers = cell.labFailures?.some(({ kind }) => kind === 'answer') ?? true;
  return harms.length > 0 || !comparesAnswers ? harms : pairs.flatMap(wrongAnswersOf);
}

/** In a cell that ends before the time to recover, one late failure is reason for a longer run. */
export function outagesOf(
  cell: Cell,
  run: TrialFacts,
  periods = cell.afterNs < cell.withinNs ? 1 : Math.min(LASTING_PERIODS, Math.ceil(cell.afterNs / STEADY_NS)),
): Failure[] {
  return [...loadsOf(run)].flatMap(([name, load]): Failure[] => {
    const size = Math.ceil(STEADY_NS / load.intervalNs);
    const newest = [...load.requests].reverse();
    const parts = Array.from({ length: periods }, (_, place) => newest.slice(place * size, (place + 1) * size)).filter(
      (part) => part.length > 0,
    );
    const isLasting = parts.every((part) => part.some((each) => each < 0));
    const isTotal = newest.slice(0, Math.max(size, LASTING_PERIODS)).every((each) => each < 0);
    if (!isLasting && !isTotal) return [];
    const reasons = describeFailures(summarise({ ...load, requests: parts[0] ?? [] }));
    return [{ kind: 'requests', text: `requests of ${name} still fail at the end: ${reasons}` }];
  });
}

function downServicesOf({ scenario }: Cell, { before, lately, after }: TrialFacts, control: TrialFacts): Failure[] {
  const jobs = control.after
    .filter(({ State }) => State.Status === 'exited' && State.ExitCode === 0)
    .map(({ Name }) => Name);
  const isLostForGood = (name: string): boolean =>
    (scenario.meanwhile ?? []).some((step) => step.kind === 'command' && step.command === `docker kill ${name}`);
  return before
    .filter(({ Name, State }) => State.Status !== 'exited' && !jobs.includes(Name) && !isLostForGood(Name.slice(1)))
    .flatMap((container): Failure[] => {
      const [earlier, now] = [lately, after].map((all) => all.find(({ Name }) => Name === container.Name));
      const service = serviceOf(container);
      const down = (words: string, isFinal = false): Failure[] => [
        { kind: 'down', service, text: `${service} ${words}`, ...(isFinal && { isFinal }) },
      ];
      if (now === undefined || now.State.Status === 'created') {
        return down('was not started again', true);
      }
      if (now.State.Status === 'exited') {
        return down(`has exited with status ${now.State.ExitCode}, and stays down`, true);
      }
      if (now.State.Status !== 'running' || now.State.StartedAt !== earlier?.State.StartedAt) {
        return down('keeps restarting');
      }
      return isWell(now) ? [] : down('is unhealthy');
    });
}

/** A group has to take writes again while its member is still away. */
function stallsOf({ withinNs }: Cell, { results, faultAt }: TrialFacts): Failure[] {
  return results.flatMap(({ stdout }): Failure[] => {
    const history = readClientHistory(stdout);
    if (!history?.group) return [];
    const { sent, answered } = summarise(loadWithin(readLoad(stdout)!, faultAt + STEADY_NS, faultAt + withinNs));
    return sent > 0 && answered === 0
      ? [
          {
            kind: 'requests',
            text: `${history.group.name} takes no write for ${writeDuration(withinNs)}`,
            isFinal: true,
          },
        ]
      : [];
  });
}

function failedChecksOf({ scenario }: Cell, { results }: TrialFacts): Failure[] {
  const checks = [...evaluateWorkloads(scenario, results), ...evaluateAvailability(scenario, results)];
  return [
    ...checks
      .filter(({ held }) => !held)
      .map(({ name, detail }): Failure => ({
        kind: detail.startsWith('lost write') ? 'lost' : 'check',
        text: `${name}: ${detail}`,
      })),
    ...results
      .filter(({ complaints }) => complaints.length > 0)
      .map((result): Failure => ({ kind: 'check', text: describeResult(result) })),
  ];
}

interface Pair {
  readonly name: string;
  readonly load: LoadRecord;
  readonly usual: LoadRecord;
}

function harmedWritesOf({ name, load, usual }: Pair, faultAt: SimTime): Failure[] {
  if (!load.readBack || !usual.readBack) return [];
  const acknowledged = acknowledgedOf(usual.readBack, load.readBack);
  const all = misreadingsOf(usual.readBack, load.readBack, faultAt).filter(
    ({ kind, write }) => kind === 'doubled' || acknowledged.has(write),
  );
  return [...new Set(all.map(({ kind }) => kind))].map((harm) => {
    const own = all.filter(({ kind }) => kind === harm);
    const { size } = new Set(own.map(({ write }) => write));
    const share = `${size} of ${acknowledged.size} acknowledged writes of ${name}`;
    return {
      kind: harm === 'missing' ? 'lost' : harm,
      text: `${share} ${size === 1 ? 'is' : 'are'} ${harm}: ${own[0]!.words}`,
    };
  });
}

function wrongAnswersOf({ load, usual }: Pair): Failure[] {
  return (load.answers ?? []).flatMap(({ request, lately }, place): Failure[] => {
    const known = usual.answers?.[place];
    const change = known && contentChange(known.always, known.lately, lately);
    return change?.isLoss ? [{ kind: 'answer', text: `the answer to ${request} ${change.words}` }] : [];
  });
}

export function loadsOf({ results }: TrialFacts): Map<string, LoadRecord> {
  return new Map(
    results.flatMap(({ step, stdout }) => {
      if (step.kind !== 'command' || step.workload === undefined) return [];
      const load = readLoad(stdout);
      return load ? [[step.workload.name, load] as const] : [];
    }),
  );
}

export function describeResult({ step, complaints }: StepResult): string {
  const name =
    step.kind !== 'command'
      ? step.title
      : step.workload
        ? `workload ${step.workload.name}`
        : (step.label ?? step.command);
  return `${name}: ${complaints.join('; ')}`;
}

const isWell = ({ State }: Container): boolean =>
  State.Status === 'running' && State.Health?.Status !== 'unhealthy' && (State.Health?.FailingStreak ?? 0) < 2;
