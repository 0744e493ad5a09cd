// Proves what failed checks need: first the faults, then Docker's bugs, and commands only if neither is needed.
// It runs nothing itself. All checks share its repetitions.

import { type Replayed, describeFaults } from '@netreel/host';
import { type CheckOutcome, stepNameOf } from '@netreel/lab';
import { shortestSpan } from '@netreel/schedules';
import { MILLISECOND, type Quirk, type QuirkName, SECOND, Underlay, quirks } from '@netreel/sim';
import type { FailedCheck, ProvedCause, Repeated, Suspect } from '@netreel/views';
import type { FaultStep, Scenario, Step, StepResult } from '@netreel/world';
import { type Reading, type Repetition, outcomeIn } from './repetition.js';
import { type Repeating, follow, smallestSets } from './smallest-sets.js';
import { type Variant, bugsOf, idOf } from './variant.js';

/** A check that has failed in the run. */
export type Failed = Pick<CheckOutcome, 'name' | 'at' | 'detail'>;

export interface Tested {
  /** By the place of the check. Undefined if the run's repetition does not fail it, or the budget did not suffice. */
  readonly causes: readonly (ProvedCause | undefined)[];
  /** The budget has ended the experiment. */
  readonly isCutShort: boolean;
  /** By the same places: the checks as the control has failed them. */
  readonly reproduced: readonly (FailedCheck | undefined)[];
  readonly results: readonly StepResult[];
}

/** Fixing a bug also changes timing. This many other seeds tell that from a cause. */
export const OTHER_SEEDS = 4;
export const SEED_STEP = 1_000_003;
/** Only the last commands before a failure are suspected. */
const COMMANDS_MAX = 6;
/** A replay that has played for less is cut in tenths of a second. */
const COARSE_FROM_NS = 10 * SECOND;

class BudgetSpent extends Error {}

export function* experiment(scenario: Scenario, failed: readonly Failed[]): Repeating<Tested> {
  const known = new Map<string, Repetition>();
  function* repeat(variant: Variant): Repeating<Repetition> {
    const key = JSON.stringify(variant, (name, value: unknown) =>
      name === 'off' && String(value) === '' ? undefined : value,
    );
    const repetition = known.get(key) ?? (yield variant);
    if (repetition === undefined) throw new BudgetSpent();
    known.set(key, repetition);
    return repetition;
  }
  const inquiries: (Inquiry | undefined)[] = [];
  const reproduced: (FailedCheck | undefined)[] = [];
  let results: readonly StepResult[] = [];
  let isCutShort = false;
  try {
    const control = yield* repeat({});
    results = control.whole!.results;
    const unmatched = control.checks.filter(({ state }) => state === 'failed');
    const wholeOf = (reading: Reading): FailedCheck =>
      control.whole!.checks[control.checks.indexOf(reading)] as FailedCheck;
    for (const { name, at, detail } of failed) {
      // A test orders its final reads sooner than a scenario, and a history can add to a message.
      const isAlike = (each: Reading): boolean => each.at === at || String(wholeOf(each).detail) === detail;
      const place = unmatched.findIndex((each) => each.name === name && isAlike(each));
      const [own] = place < 0 ? [] : unmatched.splice(place, 1);
      inquiries.push(own && new Inquiry(scenario, own, control, repeat));
      reproduced.push(own && wholeOf(own));
    }
    for (const inquiry of inquiries) if (inquiry) yield* inquiry.prove();
    for (const inquiry of inquiries) if (inquiry) yield* inquiry.refine();
  } catch (error) {
    if (!(error instanceof BudgetSpent)) throw error;
    isCutShort = true;
  }
  return { causes: failed.map((_, place) => inquiries[place]?.cause), isCutShort, reproduced, results };
}

type Taken = Repetition['steps'][number];

/** The experiment for one check. Whatever `cause` holds is proved, also if the budget ends it. */
class Inquiry {
  cause: ProvedCause | undefined;
  private readonly steps: readonly Step[];
  /** The steps that can have led to the failure, in the order of their beginnings. */
  private readonly earlier: readonly Taken[];
  private readonly faults: readonly Taken[];

  constructor(
    private readonly scenario: Scenario,
    private readonly failed: Reading,
    private readonly control: Repetition,
    private readonly repeat: (variant: Variant) => Repeating<Repetition>,
  ) {
    this.steps = [...scenario.steps, ...(scenario.meanwhile ?? [])];
    // Other checks have the time at which their trouble began, and a later fault can prolong that.
    const decidedAt = (failed.subject.kind === 'step' ? failed.at : undefined) ?? Infinity;
    this.earlier = control.steps
      .filter(({ startedAt }) => startedAt <= decidedAt)
      .sort((one, other) => one.startedAt - other.startedAt || one.index - other.index);
    this.faults = this.earlier.filter(({ index }) => this.steps[index]!.kind === 'fault');
  }

  *prove(): Repeating<void> {
    const { sets, suspects, isUndecided } = yield* this.proveFaults();
    const bugs = yield* this.proveBugs();
    const [faults = [], ...or] = sets.map((set) => set.map((index) => idOf(this.steps[index] as FaultStep)));
    this.cause = {
      faults,
      or,
      bugs: bugs.map(({ id }) => id),
      ...(isUndecided && { isUndecided }),
      suspects: [...suspects, ...bugs],
    };
  }

  *refine(): Repeating<void> {
    const { faults, or, bugs, suspects } = this.cause!;
    if (faults.length + bugs.length === 0) return yield* this.proveCommands();
    // Beside another sufficient set, any part of a replay would do.
    if (or.length > 0) return;
    for (const [place, taken] of this.faults.entries())
      if (suspects[place]!.sets.length > 0) yield* this.narrow(taken, place);
  }

  private *outcomeOf(variant: Variant): Repeating<Repeated> {
    return outcomeIn(yield* this.repeat(variant), this.failed, this.control);
  }

  private *fails(variant: Variant): Repeating<boolean> {
    return (yield* this.outcomeOf(variant)).state === 'failed';
  }

  private *proveFaults(): Repeating<{ sets: (readonly number[])[]; suspects: Suspect[]; isUndecided: boolean }> {
    const all = this.faults.map(({ index }) => index);
    const having = (some: readonly number[]): Variant => ({ off: all.filter((each) => !some.includes(each)) });
    const withoutEach: Repeated[] = [];
    for (const index of all) withoutEach.push(yield* this.outcomeOf({ off: [index] }));
    const likely = all.filter((_, place) => withoutEach[place]!.state !== 'failed');
    const sets = (yield* this.fails(having([])))
      ? [[]]
      : yield* smallestSets(all, (some) => this.fails(having(some)), likely);
    let isUndecided = false;
    for (const set of sets) {
      for (const member of set) {
        const hasPassed = withoutEach[all.indexOf(member)]!.state === 'passed';
        const rest = set.filter((each) => each !== member);
        isUndecided ||= !hasPassed && (yield* this.outcomeOf(having(rest))).state !== 'passed';
      }
    }
    const suspects = this.faults.map(({ index, startedAt: at }, place): Suspect => {
      const step = this.steps[index] as FaultStep;
      const places = sets.flatMap((set, number) => (set.includes(index) ? number : []));
      return { kind: 'fault', id: idOf(step), name: nameOfFault(step), at, sets: places, without: withoutEach[place]! };
    });
    return { sets, suspects, isUndecided };
  }

  private *proveBugs(): Repeating<Suspect[]> {
    const { lab } = this.scenario;
    const all = bugsOf(lab);
    if (all.length === 0 || (yield* this.outcomeOf({ bugs: [] })).state !== 'passed') return [];
    for (let turn = 1; turn <= OTHER_SEEDS; turn++)
      if (yield* this.fails({ bugs: [], seed: lab.seed + turn * SEED_STEP })) return [];
    const having = (bugs: readonly QuirkName[]): Variant => (bugs.length === all.length ? {} : { bugs });
    const sets = yield* smallestSets(all, (some) => this.fails(having(some)));
    const suspects: Suspect[] = [];
    for (const name of new Set(sets.flat())) {
      const { source, fixedIn }: Quirk = quirks[name];
      const without = yield* this.outcomeOf(having(all.filter((each) => each !== name)));
      suspects.push({ kind: 'bug', id: name, name, sets: [0], without, source, ...(fixedIn && { fixedIn }) });
    }
    return suspects;
  }

  /** Without most commands a check fails for want of what they make, so only a pass says something. */
  private *proveCommands(): Repeating<void> {
    const { subject } = this.failed;
    const { lab, compose } = this.scenario;
    const own = subject.kind === 'step' ? subject.step.index : undefined;
    const commands = this.earlier.filter(({ index }) => {
      const step = this.steps[index]!;
      const isPlain = step.kind === 'command' && (step.workload ?? step.save ?? step.awaitsSetupNs) === undefined;
      return isPlain && !step.brief && index !== own && index >= (compose?.stepCount ?? 0);
    });
    const before = commands.filter(({ startedAt }) => startedAt <= (this.failed.at ?? Infinity) + SECOND);
    for (const { index, startedAt: at, endedAt } of before.slice(-COMMANDS_MAX).reverse()) {
      const step = this.steps[index]!;
      const ns = step.kind === 'command' && step.background ? 0 : endedAt - at + Underlay.of(lab).lookaheadNs;
      const without = yield* this.outcomeOf({ skipped: { index, ns } });
      if (without.state !== 'passed') continue;
      const id = `step ${index + 1}`;
      const needed: Suspect = { kind: 'command', id, name: `${id}: ${stepNameOf({ step })}`, at, sets: [0], without };
      this.cause = { ...this.cause!, suspects: [...this.cause!.suspects, needed] };
      return;
    }
  }

  /** Each shorter window that fails is kept at once. */
  private *narrow({ index, startedAt }: Taken, place: number): Repeating<void> {
    const { rules, forNs = Infinity } = this.steps[index] as FaultStep;
    const replayed = rules.map(({ effect }) => effect).find((effect) => 'offsetNs' in effect && 'lengthNs' in effect);
    if (replayed === undefined) return;
    const { lengthNs, recordedAtMs } = replayed as Replayed;
    const playedNs = Math.min(lengthNs, forNs, this.control.until - startedAt);
    const grainNs = playedNs < COARSE_FROM_NS ? SECOND / 10 : SECOND;
    const keep = ({ fromNs, untilNs }: typeof whole): void => {
      const date = recordedAtMs !== undefined && new Date(recordedAtMs + fromNs / MILLISECOND).toISOString();
      const until = startedAt + Math.min(untilNs, playedNs);
      const window = { from: startedAt + fromNs, until, ...(date && { recordedAt: date.replace('.000Z', 'Z') }) };
      const { suspects } = this.cause!;
      this.cause = { ...this.cause!, suspects: suspects.with(place, { ...suspects[place]!, window }) };
    };
    const whole = { fromNs: 0, untilNs: Math.ceil(playedNs / grainNs) * grainNs };
    const fails = (span: typeof whole) => this.fails({ narrowed: { ...span, index } });
    keep(whole);
    yield* follow(
      shortestSpan(whole, grainNs, (span) => span, 1),
      function* keepsIfFailing(span) {
        const hasFailed = yield* fails(span);
        if (hasFailed) keep(span);
        return hasFailed;
      },
    );
  }
}

/** An id that Netreel has made up says nothing. */
function nameOfFault(step: FaultStep): string {
  if (step.title !== '') return String(step.title);
  return /^fault-\d+$/.test(idOf(step)) ? describeFaults(step.rules) : idOf(step);
}
