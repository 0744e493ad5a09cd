// Runs the variants of one cell. Each has a short run first, and a long one only if the system has
// not recovered by then and still could.

import {
  type CellFacts,
  type JudgedVariant,
  STEADY_NS,
  type Subject,
  type Timing,
  UNEXPLAINED,
  type Variant,
  type Written,
  describeCheck,
  failsUnaccepted,
  faultMoment,
  faultOf,
  hasFailed,
  isOpenFailure,
  isRunning,
  judgeRun,
  judgeVariant,
  longestReplacementNs,
  ofKind,
  ruleOf,
  skippedVariant,
  supersedes,
  unfinishedVariant,
  withOwnBlame,
} from '@netreel/drill';
import { type QuirkName, SECOND } from '@netreel/sim';
import { type Repeat, SOON_NS, readBackTimeOf, withComparisons } from './confirm-harm.js';
import { bugBehind } from './known-bugs.js';
import { DrillRuns, type Run } from './runs.js';
import { withCheckedReadBack } from './script.js';

export interface VariantRun extends JudgedVariant {
  /** Absent for a skipped cell. */
  readonly scenario?: Written;
  /** Absent without a verdict. */
  readonly facts?: CellFacts;
}

/** The plain variant comes first. `onJudged` hears of each at once. */
export async function runVariants(
  runs: DrillRuns,
  subject: Subject,
  onJudged: (each: VariantRun) => void,
): Promise<VariantRun[]> {
  const skipped = skippedVariant(subject);
  if (skipped !== undefined) return [skipped];
  let plan = { ...subject.plan, withinNs: subject.plan.withinNs + longestReplacementNs(subject) };
  const run = async (variant: Variant): Promise<VariantRun> => {
    const result = await runAndAttribute(runs, { ...subject, plan }, variant);
    onJudged(result);
    return result;
  };
  const fault = faultOf(subject);
  const first = await run(fault.plain(subject));
  const isConclusive = first.causes.some(
    (cause) => isOpenFailure(cause) && ruleOf(cause.rule)?.isConclusive,
  );
  const varies = plan.preset.triesVariants || fault.alwaysVaries;
  if (first.facts === undefined || isConclusive || !varies) return [first];
  // A cell that has lost a job for good need not wait as long again.
  if (first.cell.writeHarm && failsUnaccepted(first.cell))
    plan = { ...plan, redeliveryNs: Math.min(plan.redeliveryNs, SOON_NS) };
  const variants = (fault.variants?.(subject, first.variant, first.facts.run) ?? []).filter(
    ({ isHard }) => !isHard || first.cell.state !== 'not-recovered',
  );
  const results = await Promise.all(
    variants.map(async (each) =>
      (await isFeasible(runs, subject, each)) ? [await run(each)] : [],
    ),
  );
  const notes = variants
    .filter((_, index) => results[index]!.length === 0)
    .map(
      ({ name }) =>
        `the variant ${name} is left out: the workloads do not run that way even without a fault`,
    );
  const followUps = results
    .flat()
    .flatMap(({ facts }) => (facts && fault.followUps?.(facts)) ?? []);
  const all = [first, ...results.flat(), ...(await Promise.all(followUps.map(run)))];
  for (const variant of fault.inWrite?.(subject) ?? []) {
    const isHarmed = all.some(
      ({ cell, variant: { at } }) =>
        failsUnaccepted(cell) && (at !== undefined || cell.state === 'check-failed'),
    );
    if (first.cell.state !== 'not-recovered' && !isHarmed) all.push(await run(variant));
  }
  return withOwnBlame(all).map((each) => ({
    ...each,
    cell: { ...each.cell, notes: [...each.cell.notes, ...notes] },
  }));
}

/**
 * Some servers and workloads cannot do with slow requests or kept connections even without a fault.
 */
async function isFeasible(
  runs: DrillRuns,
  { control }: Subject,
  { conditions }: Variant,
): Promise<boolean> {
  if (conditions?.slowNs === undefined && conditions?.keepsAlive === undefined) return true;
  if (!runs.script.hasSteadyWorkload) return false;
  const { facts } = await runs.run(control.timing, [], conditions);
  return facts !== undefined && runs.controlOf(facts).problems.length === 0;
}

/** Where a known bug of Docker would be the better explanation, further runs look for one. */
async function runAndAttribute(
  runs: DrillRuns,
  subject: Subject,
  variant: Variant,
): Promise<VariantRun> {
  const result = await runVariant(runs, subject, variant);
  const { facts, causes } = result;
  const mayBeBug = causes.some(
    ({ rule }) => rule === UNEXPLAINED || supersedes('docker-bug', rule),
  );
  if (!subject.plan.preset.judgesSwarm || facts?.run.swarm === undefined || !mayBeBug) {
    return result;
  }
  const present = runs.script.written.trial.bugs as readonly QuirkName[];
  const bug = await bugBehind(present, async (bugs) => {
    const mended = { ...variant, conditions: { ...variant.conditions, bugs } };
    return !hasFailed((await runVariant(runs, subject, mended)).cell);
  });
  const attributed = { ...facts, bug };
  return { ...result, ...judgeVariant(attributed), facts: attributed };
}

async function runVariant(
  runs: DrillRuns,
  subject: Subject,
  variant: Variant,
  mayBeShort = true,
): Promise<VariantRun> {
  const at = faultMoment(subject, variant);
  const injections = variant.steps.map(({ afterNs, step }) => ({ at: at + afterNs, step }));
  const execute = (timing: Timing): Promise<Run> =>
    runs.run(timing, injections, variant.conditions);
  const result = await runUntilRecovery(runs, subject, variant, execute, mayBeShort);
  if (result.facts?.run.harm === undefined) return result;
  const facts = await withComparisons(runs, subject, result.facts, execute);
  // Only a long run shows whether a change lasts.
  if (mayBeShort && hasChanged(facts)) return runVariant(runs, subject, variant, false);
  const misread = ofKind(judgeRun(facts).harms, 'harmed-write')
    .filter(({ harm }) => harm === 'missing' || harm === 'doubled')
    .map(({ writes }) => writes[0]!.workload);
  return {
    ...judgeVariant(facts),
    facts,
    scenario: withCheckedReadBack(result.scenario!, misread),
  };
}

async function runUntilRecovery(
  runs: DrillRuns,
  subject: Subject,
  variant: Variant,
  execute: Repeat,
  mayBeShort: boolean,
): Promise<VariantRun> {
  const { control, plan } = subject;
  const { isIdle, graceNs = 0, conditions, reactionNs = { usual: 0, longest: 0 } } = variant;
  const endNs =
    variant.at === undefined
      ? 0
      : Math.ceil((variant.at + variant.lastingNs - control.faultAt) / SECOND) * SECOND;
  const lastingNs = isIdle
    ? variant.lastingNs
    : Math.max(plan.lastingNs, variant.lastingNs, graceNs, reactionNs.usual, endNs);
  const tailNs = Math.max(control.timing.tailNs, variant.tailNs ?? 0);
  const idling = isIdle ? { isIdle } : variant.pause && { pause: variant.pause };
  const shortTiming: Timing = {
    ...control.timing,
    lastingNs,
    tailNs,
    ...idling,
    ...readBackTimeOf(subject, variant),
  };
  const short = judged(subject, variant, await execute(shortTiming));
  if (mayBeShort && isFinal(short)) return short;
  const afterNs = plan.withinNs + STEADY_NS;
  const timing = { ...shortTiming, lastingNs: Math.max(lastingNs, reactionNs.longest), afterNs };
  const run = await execute(timing);
  // A swarm's cells differ in length, so each would need its own run without a fault.
  const long = control.swarm && judged(subject, variant, run);
  if (long !== undefined && !hasFailed(long.cell)) return long;
  // Idling is itself a fault, so the run that it is compared with has steady requests.
  const usualTiming = idling ? { ...control.timing, afterNs } : timing;
  const usual = await runs.run(usualTiming, [], conditions);
  const longControl = usual.facts && runs.controlOf(usual.facts);
  if (longControl?.problems.length === 0) {
    return judged({ ...subject, control: longControl }, variant, run);
  }
  const problems = (longControl?.problems ?? usual.failures.map(describeCheck)).map(
    (each) => `a longer run fails even without a fault: ${each}`,
  );
  return { ...unfinishedVariant(subject, variant, problems), scenario: run.content };
}

const hasChanged = (facts: CellFacts): boolean =>
  ofKind(judgeRun(facts).harms, 'change').length > 0;

function judged(subject: Subject, variant: Variant, run: Run): VariantRun {
  const scenario = run.content;
  if (run.facts === undefined) {
    return { ...unfinishedVariant(subject, variant, run.failures.map(describeCheck)), scenario };
  }
  const facts = { ...subject, variant, run: run.facts };
  return { ...judgeVariant(facts), facts, scenario };
}

/** Whether a longer run could not end better. */
function isFinal({ cell, causes, facts, variant }: VariantRun): boolean {
  if (facts === undefined || cell.state === 'check-failed') return true;
  const { isSettled, commands, containers } = facts.run;
  if (cell.problems.length === 0) {
    return isSettled && !hasChanged(facts);
  }
  const isStopping = variant.graceNs !== undefined && commands.length === 0;
  const mayBeStarted = containers.some((each) => each.reachesEngine && isRunning(each));
  // Beside a service that may stay down, the others get their whole time to recover.
  const isPartlyAccepted =
    !cell.isAccepted && causes.some(({ accepted }) => accepted !== undefined);
  return (
    cell.troubled.some((each) => each.staysDown)
    && !isStopping
    && !mayBeStarted
    && !isPartlyAccepted
  );
}
