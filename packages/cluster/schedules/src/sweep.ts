// The simplest schedules of a search: each kind of fault on each target, alone and as long as a fault may last.
// Random schedules seldom leave a system under one fault until its time-outs and fail-overs are over.

import { RandomStream, type SimTime, writeDuration } from '@netreel/sim';
import type { Target } from './application.js';
import { GRAIN_NS, inGrains } from './choice.js';
import { clippedLength } from './draw.js';
import { type Pattern, drawFault, mayHit } from './patterns.js';
import { type Budget, type Plan, planOf } from './plan.js';
import { surplusOf } from './services.js';
import { type FaultStep, type WrittenFault, faultStep } from './step.js';

/** The fault begins in this first part of `between`. */
const EARLY_SHARE = 1 / 3;

/** Plan number `place`; undefined behind the last. Kinds of greater weight come first, and surplus replicas last. */
export function sweepPlan(budget: Budget, place: number, seed: number): Plan | undefined {
  const {
    application,
    count: [least, most],
    between: [from, to],
    hosts,
  } = budget;
  if (application === undefined || least > 1 || most < 1) return undefined;
  const targetsOf = (kind: Pattern): readonly Target[] =>
    'hitsOutside' in kind
      ? (application.outside ?? [])
      : application.targets.filter((each) => ('drawFor' in kind ? mayHit(kind, each) : hosts.includes(each.host)));
  const surplus = surplusOf(application.targets);
  const pair = [...budget.kinds]
    .sort((a, b) => (b.weight ?? 1) - (a.weight ?? 1))
    .flatMap((kind) => targetsOf(kind).map((target) => ({ kind, target })))
    .sort((a, b) => Number(surplus.includes(a.target)) - Number(surplus.includes(b.target)))[place];
  if (pair === undefined) return undefined;
  const { kind, target } = pair;
  const stream = new RandomStream(seed, 'explore/sweep');
  const longest = (keys: WrittenFault, at: SimTime): FaultStep =>
    faultStep(budget.faultKinds, at, keys, clippedLength(budget.lastingNs[1], at, budget));
  const at = inGrains(stream, [from, from + (to - from) * EARLY_SHARE]);
  const step = longest(drawFault(kind, stream, budget, { victims: [target.host], targets: [target] }), at);
  const setBack = most > 1 && step.kinds.some(({ silences }) => silences) ? dateSetBack(budget, target) : undefined;
  return planOf([step, ...(setBack === undefined ? [] : [longest(setBack, Math.min(at + GRAIN_NS, to))])]);
}

/** A wrong date does harm while a program hears nobody: one whose date has gone back thinks that its lease holds. */
function dateSetBack({ application, kinds }: Budget, { host }: Target): WrittenFault | undefined {
  const { ownHosts, clocks } = application!;
  return kinds.some(({ name }) => name === 'date') && ownHosts.includes(host)
    ? { from: [host], date: `-${writeDuration(clocks.stepNs)}` }
    : undefined;
}
