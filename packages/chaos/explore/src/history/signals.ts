// How rough a history is in each bin of time, in several respects. 0 is its usual state, and 1 is as bad as an outage.

import { ALWAYS_PPM, type HistoryPath, type NetworkHistory, outagesOf, rateSteps } from '@netreel/host';
import { MILLISECOND, type StepSeries } from '@netreel/sim';

/** A delay or a rate that is 2^6 times worse than usual counts as much as an outage. */
const DOUBLINGS = 6;
/** Delays far below this one differ by factors that no program notices. */
const LEAST_DELAY_NS = MILLISECOND;
/** Further paths and containers share the signals of the first, which bounds time and memory. */
const LANES = 16;
const SAMPLES = 1_001;

export const laneCountOf = ({ paths, downtimes }: Pick<NetworkHistory, 'paths' | 'downtimes'>): number =>
  Math.min(paths.length, LANES) + Math.min(new Set(downtimes.map(subjectOf)).size, LANES);

const subjectOf = ({ host, container }: NetworkHistory['downtimes'][number]): string => `${host}\n${container}`;

/** A signal that would be 0 throughout is left out. */
export function signalsOf(history: Pick<NetworkHistory, 'paths' | 'downtimes' | 'lengthNs'>, binNs: number) {
  const signals = new Map<string, Float32Array>();
  const bins = Math.ceil(history.lengthNs / binNs);
  const adderFor = (kind: string, lane: number): Add => {
    const key = `${kind} ${lane % LANES}`;
    let signal = signals.get(key);
    return (fromNs, untilNs, value) => {
      if (!(value > 0)) return;
      if (signal === undefined) signals.set(key, (signal = new Float32Array(bins)));
      spread(signal, fromNs / binNs, untilNs / binNs, value);
    };
  };
  history.paths.forEach((path, lane) => addPath(path, binNs, (kind) => adderFor(kind, lane)));
  const subjects = new Map<string, number>();
  for (const downtime of history.downtimes) {
    const { fromNs, untilNs, state } = downtime;
    const lane = subjects.get(subjectOf(downtime)) ?? subjects.size;
    subjects.set(subjectOf(downtime), lane);
    // A program loses its memory in the shortest downtime too.
    adderFor(state, lane)(fromNs, Math.max(untilNs, fromNs + binNs), 1);
  }
  return [...signals.values()];
}

type Add = (fromNs: number, untilNs: number, value: number) => void;

function addPath(path: HistoryPath, binNs: number, adderFor: (kind: string) => Add): void {
  const [outage, flap] = [adderFor('outage'), adderFor('flap')];
  for (const { fromNs, untilNs } of outagesOf(path)) {
    outage(fromNs, untilNs, 1);
    // Ping shows a spell of loss as many short outages.
    flap(fromNs, fromNs + binNs, 1);
  }
  const { delayNs, lossPpm } = path;
  const rate = path.bitsPerSecond && rateSteps(path.bitsPerSecond, binNs);
  const [usualNs, usualPpm, usualRate] = [usualOf(delayNs), usualOf(lossPpm) % ALWAYS_PPM, usualOf(rate)];
  const doublings = (ratio: number): number => Math.min(Math.log2(ratio) / DOUBLINGS, 2);
  addSeries(delayNs, adderFor('delay'), (ns) => doublings((ns + LEAST_DELAY_NS) / (usualNs + LEAST_DELAY_NS)));
  addSeries(lossPpm, adderFor('loss'), (ppm) => (ppm === ALWAYS_PPM ? 0 : Math.sqrt((ppm - usualPpm) / ALWAYS_PPM)));
  addSeries(rate, adderFor('rate'), (bits) => Math.min(doublings(usualRate / bits), 1));
}

function addSeries(series: StepSeries | undefined, add: Add, roughnessOf: (value: number) => number): void {
  const { timesNs = [], values = [], periodNs = 0 } = series ?? {};
  for (let step = 0; step < values.length; step++) {
    add(timesNs[step]!, timesNs[step + 1] ?? periodNs, roughnessOf(values[step]!));
  }
}

/** `from` and `until` count in bins. */
export function spread(signal: Float32Array, from: number, until: number, value: number): void {
  for (let bin = Math.floor(from); bin < until && bin < signal.length; bin++) {
    signal[bin]! += value * (Math.min(until, bin + 1) - Math.max(from, bin));
  }
}

/** The median over time. */
function usualOf(series: StepSeries | undefined): number {
  if (series === undefined) return 0;
  const { timesNs, values, periodNs } = series;
  let step = 0;
  const samples = Float64Array.from({ length: SAMPLES }, (_, sample) => {
    while ((timesNs[step + 1] ?? Infinity) <= ((sample + 0.5) * periodNs) / SAMPLES) step++;
    return values[step]!;
  });
  return samples.sort()[SAMPLES >> 1]!;
}
