// Every written fault needs evidence of its own: it began, and it met work that a check judges.

import { describeFault, describeLink, meetsOutage, tracedOutages } from '@netreel/host';
import { type LinkSpec, NEVER, type SimTime, formatTime } from '@netreel/sim';
import {
  CRASH_CHECK,
  type Check,
  type FaultPart,
  type FaultTally,
  MISSES,
  STORM_CHECK,
  type Subject,
  describeMissedOutage,
  faultIdOf,
  stepIdOf,
} from '@netreel/views';
import { type FaultStep, type Scenario, type StepResult, hasDrawnSteps, isWorkload } from '@netreel/world';
import { endOfEffect, endOfFault } from '../fault-span.js';
import { stepNameOf } from '../outcome.js';
import type { Reason } from './doubted-checks.js';

export interface FaultedRun {
  readonly scenario: Scenario;
  readonly results: readonly StepResult[];
  /** Absent where no history has counted them, as on a real engine. */
  readonly faults?: readonly FaultTally[] | undefined;
  /** Of a test, whose own code judges what it has asked for. */
  readonly test?: TestLooks | undefined;
}

export interface TestLooks {
  /** When it last looked at the lab otherwise than by a command or a workload. */
  readonly lookedAt: SimTime;
  /** The rules of faults that its traces have met, in copies of the lab. */
  readonly probedRules: readonly string[];
  /** Set until it ends. A fault that is in force then may still meet something. */
  readonly now?: SimTime;
}

export interface UnprovenFault {
  readonly subject: Subject;
  /** Absent for a link's trace, and for a fault that never began. */
  readonly id?: string | undefined;
  /** The checks from this moment on prove nothing about it. Absent if there are none. */
  readonly at?: SimTime;
  readonly doubt: Reason;
}

/** Until when checks have looked at the lab, at commands, and at the requests of workloads; -1 for never. */
interface Judged {
  readonly labUntil: SimTime;
  readonly commandsUntil: SimTime;
  readonly workUntil: SimTime;
}

const orOptional = (remedy: string): string => `${remedy}; if it is meant to meet nothing, give it optional: true`;
const AIM = orOptional('aim it at the work: compare its time, hosts and port with those of the traffic');
const EXIST = orOptional('name something that exists while the fault lasts');
const REPLAY = orOptional(
  'begin the replay with work that is frequent enough to meet an outage, and choose its part with offset and for; '
    + 'explore plays the roughest parts',
);

export function unprovenFaults(checks: readonly Check[], run: FaultedRun): UnprovenFault[] {
  const { results, faults, test } = run;
  if (faults === undefined) return [];
  const drawnAt = results.reduce(
    (first, { step, startedAt }) => (step.isDrawn ? Math.min(first, startedAt) : first),
    NEVER,
  );
  const probed = new Set(
    [...checks, test ?? {}].flatMap(({ probedRules = [] }: Pick<Check, 'probedRules'>) => probedRules),
  );
  const isProbed = ({ rules }: FaultPart): boolean => rules.some((id) => probed.has(id));
  // A failure may have ended the run before its later checks.
  const isOver = test?.now === undefined && !checks.some(({ state }) => state === 'failed');
  const judged = isOver ? judgedBy(checks, run) : { labUntil: NEVER, commandsUntil: NEVER, workUntil: NEVER };
  const begun = results.flatMap((result): UnprovenFault[] => {
    const { step, startedAt: at } = result;
    if (step.kind !== 'fault' || step.isOptional || step.isDrawn) return [];
    if (drawnAt < NEVER && drawnAt <= endOfFault(result, results)) return [];
    if (endOfEffect(result, results) > (test?.now ?? NEVER)) return [];
    const tally = faults.find(({ id, at: began }) => began === at && id === faultIdOf(step.rules[0]?.id ?? ''));
    const doubt = lackOfHits(step, tally, isProbed);
    const named = { subject: subjectOf(result), id: tally?.id };
    if (doubt !== undefined) return [{ ...named, at, doubt }];
    const unjudged = tally!.parts.find((part) => !isProbed(part) && !isSeen(part, judged));
    return unjudged ? [{ ...named, ...lackOfCheck(nameOfPart(step, unjudged), unjudged, judged) }] : [];
  });
  if (!isOver || hasDrawnSteps(run.scenario)) return begun;
  return [...begun, ...neverBegun(run), ...unmetTraces(run, judged, probed)];
}

const subjectOf = (result: Pick<StepResult, 'step' | 'index' | 'fork'>): Subject => ({
  kind: 'step',
  step: stepIdOf(result),
  rule: stepNameOf(result),
});

function lackOfHits(
  step: FaultStep,
  tally: FaultTally | undefined,
  isProbed: (part: FaultPart) => boolean,
): Reason | undefined {
  if (step.isSkipped) {
    const reason = 'a quiet period has covered the whole time of a fault';
    return { reason, remedy: orOptional('let the fault last longer, or give it another time') };
  }
  if (tally === undefined && step.leader !== undefined) {
    const reason = `fault ${step.leader.fault} found no leader of ${step.leader.group}`;
    return { reason, remedy: orOptional('begin it when the clients know their leader') };
  }
  if (tally === undefined)
    return { reason: `${stepNameOf({ step })} never began`, remedy: orOptional('let a step follow it') };
  const { id, parts, missedTargets, missedOutage } = tally;
  const unprobed = parts.filter((part) => !isProbed(part));
  const idle = unprobed.find(({ hitAt }) => hitAt === NEVER);
  const missed = missedTargets.find(({ state }) => state === 'absent') ?? (idle && missedTargets[0]);
  if (missed !== undefined)
    return { reason: `fault ${id} had no effect, as ${MISSES[missed.state]} (${missed.target})`, remedy: EXIST };
  if (missedOutage !== undefined && unprobed.length > 0)
    return { reason: `${describeMissedOutage(missedOutage)} (${id})`, remedy: REPLAY };
  return idle && { reason: `${nameOfPart(step, idle)} met nothing`, remedy: AIM };
}

function nameOfPart(step: FaultStep, { rules }: FaultPart): string {
  const rule = step.rules.find(({ id }) => rules.includes(id))!;
  return `fault ${faultIdOf(rule.id)} (${describeFault(rule)})`;
}

const isSeen = ({ hitAt, controlAt, workAt }: FaultPart, { labUntil, commandsUntil, workUntil }: Judged): boolean =>
  hitAt <= labUntil || controlAt <= commandsUntil || (workAt < NEVER && workAt <= workUntil);

function lackOfCheck(
  name: string,
  { hitAt }: FaultPart,
  { commandsUntil, workUntil }: Judged,
): Omit<UnprovenFault, 'subject'> {
  if (hitAt <= Math.max(commandsUntil, workUntil)) {
    const reason = `${name} met only messages of the control plane, and no check of the lab follows it`;
    return {
      at: hitAt,
      doubt: { reason, remedy: orOptional('aim it at the work, or add a step such as check: tables-agree after it') },
    };
  }
  const reason = `no check follows the first hit of ${name} at ${formatTime(hitAt)}`;
  return { doubt: { reason, remedy: orOptional('move it into the work, or add a check after it') } };
}

function judgedBy(checks: readonly Check[], { scenario, results, test }: FaultedRun): Judged {
  const { always, eventually = [], never = [], sometimes = [], measures = [] } = scenario;
  const judging = results.filter((result) => isJudged(result, scenario));
  const lastEndOf = (some: readonly StepResult[]): SimTime =>
    some.reduce((last, { endedAt }) => Math.max(last, endedAt), -1);
  const workloads = judging.filter(({ step }) => isWorkload(step));
  // A search adds these two to every scenario. They do not stand in for a workload that a fault has missed.
  const isBystander = ({ name }: { readonly name: string }): boolean =>
    workloads.length > 0 && (name === CRASH_CHECK || name === STORM_CHECK);
  const watchesToEnd =
    !always.every(isBystander)
    || eventually.length + never.length + sometimes.length > 0
    || measures.some(({ source }) => !('workload' in source))
    || checks.some(({ subject }) => subject.kind === 'assertion');
  const checksUntil = lastEndOf(judging.filter(({ step }) => step.kind === 'check'));
  return {
    labUntil: watchesToEnd ? NEVER : Math.max(checksUntil, test?.lookedAt ?? -1),
    commandsUntil: lastEndOf(judging.filter(({ step }) => !isWorkload(step))),
    workUntil: lastEndOf(workloads),
  };
}

/** A command under `meanwhile` disturbs the lab, and so does one that was still running at the end. */
function isJudged({ step, index, fork, exit }: StepResult, { steps, meanwhile = [] }: Scenario): boolean {
  if (step.kind !== 'command') return step.kind === 'check';
  const isBeside = fork === undefined && meanwhile[index - steps.length] !== undefined;
  return step.expect !== undefined || isWorkload(step) || (!isBeside && exit !== -1);
}

function neverBegun({ scenario: { steps, meanwhile = [] }, results }: FaultedRun): UnprovenFault[] {
  const begun = new Set(results.flatMap(({ index, fork }) => (fork === undefined ? index : [])));
  return meanwhile.flatMap((step, place): UnprovenFault[] => {
    const index = steps.length + place;
    const isNeeded = step.kind === 'command' || (step.kind === 'fault' && !step.isOptional);
    if (!isNeeded || begun.has(index)) return [];
    const remedy = 'give it an earlier time, or let the steps last longer';
    const doubt = {
      reason: `the run was over before its time, ${formatTime(step.at!)}`,
      remedy: step.kind === 'fault' ? orOptional(remedy) : remedy,
    };
    return [{ subject: subjectOf({ step, index }), doubt }];
  });
}

/** The outages in the trace of a link are faults too. Traffic in one direction proves both, which are named once. */
function unmetTraces(run: FaultedRun, judged: Judged, probed: ReadonlySet<string>): UnprovenFault[] {
  const { scenario, results, faults = [] } = run;
  const { links = [] } = scenario.lab.underlay;
  const judging = results.filter((result) => isJudged(result, scenario));
  const workloads = judging.filter(({ step }) => isWorkload(step));
  const at = workloads.length > 0 ? Math.min(...workloads.map(({ startedAt }) => startedAt)) : 0;
  const endsAt = results.reduce((last, { endedAt }) => Math.max(last, endedAt), 0);
  const spans = (judged.labUntil === NEVER ? [{ startedAt: at, endedAt: endsAt }] : judging)
    .filter(({ endedAt }) => endedAt >= at)
    .map(({ startedAt, endedAt }) => ({ from: Math.max(0, startedAt - at), until: endedAt - at + 1 }));
  const seen = faults.flatMap(({ id, isOfLink, parts }) => (isOfLink && isSeen(parts[0]!, judged) ? id : []));
  const crossed = probed.union(new Set(seen));
  const traced = links.filter((link) => !link.isTraceOptional && tracedOutages(link) !== undefined);
  return [...Map.groupBy(traced, endsOf).values()].flatMap((directions): UnprovenFault[] => {
    const isInWork = (link: LinkSpec): boolean =>
      spans.some(({ from, until }) => meetsOutage(tracedOutages(link)!, from, until));
    const untimely = directions.find((link) => !isInWork(link));
    if (untimely === undefined && directions.some((link) => crossed.has(describeLink(link)))) return [];
    const link = untimely ?? directions[0]!;
    const rule = `the trace of ${describeLink(link)}`;
    const firstNs = tracedOutages(link)!.outages[0]!.fromNs;
    const reason = `no work met an outage in ${rule}, whose first is at ${formatTime(firstNs)}`;
    const advice = untimely
      ? 'let the work last until an outage'
      : 'send the work over this link, often enough to meet an outage';
    const remedy = `${advice}; if it need not, give the link optional: true`;
    return [{ subject: { kind: 'run', rule }, at, doubt: { reason, remedy } }];
  });
}

const endsOf = ({ from, to }: LinkSpec): string => [from?.name ?? '', to?.name ?? ''].sort().join();
