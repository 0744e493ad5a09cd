// What one link or one rule adds to a path.

import { ALWAYS_PPM, meanOf, oneWayOf, packedSeriesOf, rateSteps, unpackSeries } from '@netreel/host';
import { type LabSpec, type LinkSpec, SECOND, type StepSeries, hasTrace } from '@netreel/sim';
import type { RuleSpan } from './run-paths.js';

/** Its series count from `fromNs`. */
export interface Stage {
  readonly fromNs: number;
  readonly untilNs: number;
  readonly delayNs?: number | StepSeries | undefined;
  /** The latency that its delay takes the place of. */
  readonly replacedNs?: number;
  readonly lossPpm?: number | StepSeries | undefined;
  readonly bitsPerSecond?: number | StepSeries | undefined;
}

export function linkStage(link: LinkSpec, tracesBeganNs: number | undefined): Stage {
  const { delayNs, lossPpm, bitsPerSecond } = link;
  const always = { fromNs: 0, untilNs: Infinity };
  if (!hasTrace(link)) return { ...always, delayNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
  if (tracesBeganNs === undefined) return { ...always, bitsPerSecond: bitsPerSecond && meanOf(bitsPerSecond) };
  return { ...always, fromNs: tracesBeganNs, delayNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
}

export function ruleStage(lab: LabSpec, { rule: { effect, chancePpm }, ...span }: RuleSpan, latencyNs: number): Stage {
  const chance = chancePpm / ALWAYS_PPM;
  if (effect.kind === 'delay') return { ...span, delayNs: chance * effect.delayNs };
  if (effect.kind === 'bandwidth') return { ...span, bitsPerSecond: effect.bitsPerSecond };
  if (effect.kind === 'burst-loss') {
    const bad = effect.beginPpm / (effect.beginPpm + effect.endPpm || 1);
    return { ...span, lossPpm: chance * (bad * effect.badLossPpm + (1 - bad) * effect.goodLossPpm) };
  }
  if (effect.kind !== 'replay') return { ...span, lossPpm: chancePpm };
  const { delayNs, lossPpm, bitsPerSecond } = oneWayOf(unpackSeries(packedSeriesOf(effect, lab)));
  return { ...span, delayNs, replacedNs: latencyNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
}

const ratesOf = (rate: LinkSpec['bitsPerSecond']): Stage['bitsPerSecond'] =>
  typeof rate === 'object' ? rateSteps(rate, SECOND) : rate;
