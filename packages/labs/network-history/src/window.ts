// A part of a history as a history of its own.

import { ALWAYS_PPM, type HistoryPath, type NetworkHistory, countBelow } from '@netreel/host';
import { type DeliverySlots, MILLISECOND, type StepSeries } from '@netreel/sim';

/** `fromNs` lies within the history. The part ends with it, if `untilNs` lies beyond. */
export function windowOf(history: NetworkHistory, fromNs: number, untilNs: number): NetworkHistory {
  const endNs = Math.min(untilNs, history.lengthNs);
  if (fromNs === 0 && endNs === history.lengthNs) return history;
  return {
    ...history,
    ...(history.beganAtMs !== undefined && { beganAtMs: history.beganAtMs + fromNs / MILLISECOND }),
    lengthNs: endNs - fromNs,
    paths: history.paths.map((path) => pathWindow(path, fromNs, endNs)),
    downtimes: history.downtimes
      .filter((each) => each.fromNs < endNs && (each.fromNs >= fromNs || each.untilNs > fromNs))
      .map((each) => ({
        ...each,
        fromNs: Math.max(0, each.fromNs - fromNs),
        untilNs: Math.min(each.untilNs, endNs) - fromNs,
      })),
  };
}

function pathWindow(whole: HistoryPath, fromNs: number, untilNs: number) {
  const { delayNs, lossPpm, bitsPerSecond, sampling: _ofWhole, ...path } = whole;
  const cut = (series: StepSeries): StepSeries => stepsWindow(series, fromNs, untilNs);
  const rate =
    bitsPerSecond && ('values' in bitsPerSecond ? cut(bitsPerSecond) : slotsWindow(bitsPerSecond, fromNs, untilNs));
  // A queue that nothing ever leaves has lost all of it.
  const isStalled = rate !== undefined && ('values' in rate ? rate.values : rate.slotsMs).every((value) => value === 0);
  const losses = isStalled
    ? { timesNs: [0], values: [ALWAYS_PPM], periodNs: untilNs - fromNs }
    : lossPpm && cut(lossPpm);
  return {
    ...path,
    ...(delayNs && { delayNs: cut(delayNs) }),
    ...(losses && { lossPpm: losses }),
    ...(rate && !isStalled && { bitsPerSecond: rate }),
  };
}

function stepsWindow({ timesNs, values }: StepSeries, fromNs: number, untilNs: number): StepSeries {
  const [first, end] = [countBelow(timesNs, fromNs + 1) - 1, countBelow(timesNs, untilNs)];
  return {
    timesNs: timesNs.slice(first, end).map((ns) => Math.max(0, ns - fromNs)),
    values: values.slice(first, end),
    periodNs: untilNs - fromNs,
  };
}

function slotsWindow({ slotsMs }: DeliverySlots, fromNs: number, untilNs: number): DeliverySlots {
  const [fromMs, untilMs] = [Math.floor(fromNs / MILLISECOND), Math.ceil(untilNs / MILLISECOND)];
  const within = slotsMs.slice(countBelow(slotsMs, fromMs), countBelow(slotsMs, untilMs + 1));
  const slots = within.map((ms) => ms - fromMs);
  // The last slot gives a trace its length.
  return { slotsMs: slots.length === 0 || slots.at(-1) === untilMs - fromMs ? slots : [...slots, untilMs - fromMs] };
}
