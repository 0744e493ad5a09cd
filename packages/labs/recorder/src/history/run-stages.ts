// What one link or one rule adds to a path.

import { type PackedSeries, countBelow, meanOf, oneWayOf, unpackSeries } from '@netreel/host';
import { type LabSpec, type LinkSpec, MILLISECOND, type StepSeries } from '@netreel/sim';
import type { RuleSpan } from './run-paths.js';
import { ALL_PPM, SeriesBuilder } from './series.js';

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

/** The slots of Mahimahi become one rate for each such time. */
const RATE_STEP_MS = 1_000;

export function linkStage({ delayNs, lossPpm, bitsPerSecond }: LinkSpec, tracesBeganNs: number | undefined): Stage {
  const always = { fromNs: 0, untilNs: Infinity };
  if (![delayNs, lossPpm, bitsPerSecond].some((value) => typeof value === 'object'))
    return { ...always, delayNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
  if (tracesBeganNs === undefined) return { ...always, bitsPerSecond: bitsPerSecond && meanOf(bitsPerSecond) };
  return { ...always, fromNs: tracesBeganNs, delayNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
}

export function ruleStage(lab: LabSpec, { rule: { effect, chancePpm }, ...span }: RuleSpan, latencyNs: number): Stage {
  const chance = chancePpm / ALL_PPM;
  if (effect.kind === 'delay') return { ...span, delayNs: chance * effect.delayNs };
  if (effect.kind === 'bandwidth') return { ...span, bitsPerSecond: effect.bitsPerSecond };
  if (effect.kind === 'burst-loss') {
    const bad = effect.beginPpm / (effect.beginPpm + effect.endPpm || 1);
    return { ...span, lossPpm: chance * (bad * effect.badLossPpm + (1 - bad) * effect.goodLossPpm) };
  }
  if (effect.kind !== 'replay') return { ...span, lossPpm: chancePpm };
  const packed = typeof effect.series === 'string' ? (lab.histories![effect.series] as PackedSeries) : effect.series;
  const { delayNs, lossPpm, bitsPerSecond } = oneWayOf(unpackSeries(packed));
  return { ...span, delayNs, replacedNs: latencyNs, lossPpm, bitsPerSecond: ratesOf(bitsPerSecond) };
}

function ratesOf(rate: LinkSpec['bitsPerSecond']): Stage['bitsPerSecond'] {
  if (typeof rate !== 'object' || 'values' in rate) return rate;
  const { slotsMs } = rate;
  const [series, periodMs] = [new SeriesBuilder(), slotsMs.at(-1)!];
  const meanPerSlot = (meanOf(rate) * periodMs) / slotsMs.length;
  for (let fromMs = 0; fromMs < periodMs; fromMs += RATE_STEP_MS) {
    const untilMs = Math.min(periodMs, fromMs + RATE_STEP_MS);
    const slots = countBelow(slotsMs, untilMs + 1) - countBelow(slotsMs, fromMs && fromMs + 1);
    series.add(fromMs * MILLISECOND, (slots * meanPerSlot) / (untilMs - fromMs));
  }
  return series.until(periodMs * MILLISECOND);
}
