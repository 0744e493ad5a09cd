// The samples of a recording as the paths of a history.

import { ALWAYS_PPM, type HistoryPath, type TimeSpan, outagesOf, valueAt } from '@netreel/host';
import { MILLISECOND, type StepSeries } from '@netreel/sim';
import { RECORDER } from '../record/paths/path-log.js';
import type { PathSample } from '../record/paths/read-paths.js';
import { SeriesBuilder } from './series.js';

/** In a lab, clients outside of the hosts run there. */
export const OUTSIDE = 'router';
/** A time without a measurement takes the loss of the nearest sample within this, half of TCP's longest back-off. */
const REACH_MS = 60_000;

type Clock = (ms: number) => number;

/** `samples` come in the order of their times. */
export function recordedPaths(samples: Iterable<PathSample>, nsOf: Clock, lengthNs: number): HistoryPath[] {
  const ways = new Map<string, PathSample[]>();
  const urls = new Map<string, string | undefined>();
  for (const sample of samples) {
    const key = `${sample.from} ${sample.to}`;
    if (!ways.has(key)) urls.set(key, sample.url);
    // All URLs of one server have one path.
    if (sample.url === urls.get(key)) (ways.get(key) ?? ways.set(key, []).get(key)!).push(sample);
  }
  return [...ways.values()].map((own): HistoryPath => {
    const { from, to, url } = own[0]!;
    const back = ways.get(`${to} ${from}`);
    const delayNs = back ? delaysOf([...own, ...back], 0.5, nsOf, lengthNs) : delaysOf(own, 1, nsOf, lengthNs);
    const ownLosses = lossesOf(own, nsOf, lengthNs);
    // No acknowledgement returns during an outage, so neither end knows its direction.
    const outages = back ? outagesOf({ lossPpm: lossesOf(back, nsOf, lengthNs) }) : [];
    return {
      from: from === RECORDER && url !== undefined ? OUTSIDE : from,
      to,
      isRoundTrip: back === undefined,
      ...(delayNs && { delayNs }),
      lossPpm: withOutages(ownLosses, outages),
    };
  });
}

/** Each holds until the next. `share` is that of the round trip. */
function delaysOf(samples: PathSample[], share: number, nsOf: Clock, lengthNs: number): StepSeries | undefined {
  const series = new SeriesBuilder();
  for (const { atMs, roundTripMs } of samples.sort((a, b) => a.atMs - b.atMs))
    if (roundTripMs !== undefined) series.add(nsOf(atMs), share * roundTripMs * MILLISECOND);
  return series.until(lengthNs);
}

function lossesOf(samples: readonly PathSample[], nsOf: Clock, lengthNs: number): StepSeries {
  const series = new SeriesBuilder();
  series.add(0, 0);
  const endOf = ({ atMs, durationMs }: PathSample): number => atMs + durationMs;
  const reachOf = (earlier?: PathSample, later?: PathSample): number =>
    earlier && later ? Math.min(REACH_MS, (later.atMs - endOf(earlier)) / 2) : 0;
  for (const [place, sample] of samples.entries()) {
    series.add(nsOf(sample.atMs - reachOf(samples[place - 1], sample)), (ALWAYS_PPM * sample.lost) / sample.sent);
    series.add(nsOf(endOf(sample) + reachOf(sample, samples[place + 1])), 0);
  }
  return series.until(lengthNs)!;
}

function withOutages(losses: StepSeries, outages: readonly TimeSpan[]): StepSeries {
  const series = new SeriesBuilder();
  const times = [...losses.timesNs, ...outages.flatMap(({ fromNs, untilNs }) => [fromNs, untilNs])];
  let next = 0;
  for (const ns of times.sort((a, b) => a - b)) {
    while ((outages[next]?.untilNs ?? Infinity) <= ns) next++;
    series.add(ns, (outages[next]?.fromNs ?? Infinity) <= ns ? ALWAYS_PPM : valueAt(losses, ns));
  }
  return series.until(losses.periodNs)!;
}
