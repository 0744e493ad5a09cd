// Whether the histories of workloads with operations pass their checks.

import { SECOND } from '@netreel/sim';
import { type Anomaly, describeToleratedLoss, evidenceOf, judgeReadBack } from '@netreel/checkers';
import { type Cause, type CaveatGroup, type Check, readLoad } from '@netreel/views';
import type { Scenario, Step, StepResult, WorkloadCheck } from '@netreel/world';
import { endOfEffect, endOfFault } from '../fault-span.js';
import { commandCaveats } from './evaluate-commands.js';
import { caveatOf, describeEvidence, faultSpansOf, faultText, gapsOf, idleFaultsOf } from './workload-evidence.js';
import { sideEffectsOf, workloadVerdictOf } from './workload-verdict.js';

/** An anomaly is shown with so many faults at most, of those that ended no longer than this before it. */
const FAULTS_MAX = 6;
const LOOK_BACK_NS = 5 * SECOND;

/** Undefined unless it has failed, or is undecided with an anomaly that no step explains. */
export const failureCauseOf = (check: Check): Cause | undefined =>
  check.state === 'failed' ? check.cause : check.state === 'undecided' ? check.suspected : undefined;

/** One check for each such workload, or for `only`. It fails if the workload left no history. */
export function evaluateWorkloads(scenario: Scenario, results: readonly StepResult[], only?: Step): Check[] {
  const judgedSteps = only ? { steps: [only] } : scenario;
  return checkedWorkloadsOf(judgedSteps, results).map(({ workload, check, result, judged }): Check => {
    const subject = { kind: 'workload', workload: workload.name, rule: check.name } as const;
    const anomaly = judged === undefined ? anomalyWithoutHistory(result) : judged.anomaly;
    if (anomaly === undefined) {
      if (judged === undefined) return { subject, state: 'passed' };
      const evidence = evidenceOf(judged.history, faultSpansOf(judged.history, results));
      const { toleratedLoss } = judged;
      const clauses = [describeEvidence(evidence, judged.history, check.name !== 'liveness')];
      const text = clauses.concat(describeToleratedLoss(toleratedLoss) ?? []).join('; ');
      return { subject, state: 'passed', evidence: { ...evidence, ...(toleratedLoss && { toleratedLoss }), text } };
    }
    const closedAt = anomaly.cycle?.reduce((latest, { end }) => Math.max(latest, end), 0);
    const at = anomaly.operations.find(({ isWrong }) => isWrong)?.end ?? closedAt ?? result?.endedAt;
    const doubt = judged?.verdict === 'undecided' ? judged : undefined;
    const observed = {
      subject,
      detail: `${anomaly.kind}: ${anomaly.detail}`,
      ...(at === undefined ? {} : { at }),
      ...(anomaly.operations.length > 0 && {
        anomaly: {
          ...withConcurrentFaults(anomaly, suspectsOf(result!, results, doubt !== undefined), scenario, results),
          ...(judged && { operationCount: judged.history.operations.length }),
        },
      }),
    };
    const cause = { id: 'anomaly', signature: anomaly.kind } as const;
    if (doubt === undefined) return { ...observed, state: 'failed', cause };
    const { reason, remedy, isTolerated } = doubt;
    return { ...observed, state: 'undecided', doubt: { reason, remedy }, ...(!isTolerated && { suspected: cause }) };
  });
}

/** What the checks of workloads leave open. With `namesIdleFaults`, also the faults that met no operation. */
export function workloadCaveats(
  scenario: Scenario,
  results: readonly StepResult[],
  namesIdleFaults: boolean,
): CaveatGroup[] {
  const all = checkedWorkloadsOf(scenario, results).flatMap(({ judged }) => judged ?? []);
  const histories = all.map(({ history }) => history);
  const names = histories.map(({ name }) => name);
  return [
    ...all.flatMap((judged) =>
      gapsOf(judged, faultSpansOf(judged.history, results)).map((gap) => caveatOf(gap, [judged.history.name])),
    ),
    ...commandCaveats(results),
    ...(namesIdleFaults ? idleFaultsOf(histories, results).map((gap) => caveatOf(gap, names)) : []),
  ];
}

function checkedWorkloadsOf(
  { steps, meanwhile = [] }: Pick<Scenario, 'steps' | 'meanwhile'>,
  results: readonly StepResult[],
) {
  return [...steps, ...meanwhile].flatMap((step) => {
    const workload = step.kind === 'command' ? step.workload : undefined;
    const check: WorkloadCheck | undefined = workload?.checksReadBack ? { name: 'no-lost-writes' } : workload?.check;
    if (workload === undefined || check === undefined) return [];
    const result = results.find(({ step: each }) => each.kind === 'command' && each.workload?.name === workload.name);
    return [{ workload, check, result, judged: result && workloadVerdictOf(result, results) }];
  });
}

/** A steady workload has the pages that it read back in place of a history. */
function anomalyWithoutHistory(result: StepResult | undefined): Anomaly | undefined {
  const load = readLoad(result?.stdout ?? '');
  const readBacks = (load?.checkpoints ?? [load]).flatMap((each) => each?.readBack ?? []);
  if (readBacks.length > 0) return readBacks.map(judgeReadBack).find((each) => each !== undefined);
  const why =
    result === undefined || result.exit < 0
      ? 'did not come to their end'
      : `ended with exit status ${result.exit}; their container and its host must outlast their work`;
  return { kind: 'no history', detail: `the workload's clients ${why}`, operations: [] };
}

/** The indexes of the steps that disturbed the servers. An undecided check also shows those that only reached them. */
const suspectsOf = (workload: StepResult, results: readonly StepResult[], isUndecided: boolean): Set<number> =>
  new Set(
    sideEffectsOf(workload, results).flatMap(({ kind, index }) =>
      kind === 'reached' && !isUndecided ? [] : (index ?? []),
    ),
  );

/** Adds what happened at the time of its operations. Only repetitions show which of that is a cause. */
function withConcurrentFaults(
  anomaly: Anomaly,
  suspects: ReadonlySet<number>,
  scenario: Scenario,
  results: readonly StepResult[],
): Anomaly {
  const first = anomaly.operations[0]!.start;
  const last = Math.max(...anomaly.operations.map(({ end }) => end));
  const faults = results
    .flatMap((result) => {
      const { step, index, startedAt: from, endedAt } = result;
      if (step.kind === 'fault' && step.rules.length > 0) {
        // A kill long before may still be the cause.
        const isNear = endOfFault(result, results) >= first - LOOK_BACK_NS;
        return isNear ? [{ text: faultText(step), from, until: endOfEffect(result, results) }] : [];
      }
      const isFault =
        step.kind === 'command'
        && step.workload === undefined
        && !step.command.startsWith('docker run ')
        && (index >= scenario.steps.length || suspects.has(index));
      return isFault && endedAt >= first - LOOK_BACK_NS
        ? [{ text: `${step.host} $ ${step.command}`, from, until: endedAt }]
        : [];
    })
    .filter(({ from }) => from <= last)
    .sort((a, b) => a.from - b.from);
  // The earliest ones within the anomaly's time matter most: a final read may come long after the loss.
  const surplus = Math.max(0, faults.length - FAULTS_MAX);
  const skipped = Math.min(surplus, faults.filter(({ until }) => until < first).length);
  const others = anomaly.others?.map((each) => withConcurrentFaults(each, suspects, scenario, results));
  return { ...anomaly, faults: faults.slice(skipped, skipped + FAULTS_MAX), ...(others && { others }) };
}
