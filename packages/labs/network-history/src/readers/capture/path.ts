// The two legs of a pair of addresses as one path.

import { countBelow } from '@netreel/host';
import { type Gap, gapsIn } from '../gaps.js';
import { type Probes, lossesOf } from '../losses.js';
import { type SampledPath, Steps, medianOf } from '../samples.js';
import { type Leg, type RoundTrips, roundedNs } from './leg.js';

export const ROUND_TRIPS_MIN = 3;
/** A prompt answer outweighs the delayed ones for so long before and after it. */
const PROMPT_REACH_MS = 2_000;
/** An end that can answer so soon is next to the capture. */
const NEAR_MS = 1;
/** TCP's least timeout. Losses that are over sooner are a queue's overflow. */
const OUTAGE_MS_MIN = 200;
/** The near leg's packets show the losses if it has so many times as many, as in a download. */
const DOWNLOAD_RATIO = 4;
/** A packet stands for the path at least so long. */
const PACKET_MS_MIN = 1_000;
/** A sender doubles its waits, so the next is at most so many times the sum of those before it. */
const BACKOFF_RATIO = 3;

export interface End {
  readonly address: string;
  /** From the capture to this address and back. */
  readonly leg: Leg;
}

export interface CapturedPath extends SampledPath {
  /** No answer was prompt. */
  readonly isUpperBound: boolean;
  /** Only one end has answered, and so soon that it may be the capturing machine. */
  readonly mayBeLocal: boolean;
}

type Sample = readonly [ms: number, roundTripMs: number];

/** Undefined if the capture shows too few round trips. The path begins at the end that is nearer to the capture. */
export function pathOf(ends: readonly [End, End], fromMs: number, untilMs: number): CapturedPath | undefined {
  const [near, far] = [...ends].sort(byDistance) as [End, End];
  const samples = roundTripsOf(far.leg);
  if (samples.length < ROUND_TRIPS_MIN || !isKnownAsNear(near.leg, far.leg)) return undefined;
  const { timesMs: nearTimes, valuesMs: nearValues } = near.leg.prompt;
  const nearMs = withoutSpikes(nearValues);
  const roundTripsNs = new Steps();
  for (const [ms, farMs] of samples)
    roundTripsNs.add(ms, roundedNs(farMs + (nearMs[Math.max(0, countBelow(nearTimes, ms) - 1)] ?? 0)));
  const busier = near.leg.count > DOWNLOAD_RATIO * far.leg.count ? near : far;
  const probes = busier.leg.probes();
  return {
    from: near.address,
    to: far.address,
    fromMs,
    untilMs,
    intervalMs: 100,
    roundTripsNs,
    lossesPpm: lossesOf({ ...probes, untilMs, outageMsMin: OUTAGE_MS_MIN }),
    gaps: idleTimes([far.leg.probes(), near.leg.probes()], samples, fromMs, untilMs),
    mayBeLocal:
      near.address !== far.address
      && near.leg.hops === far.leg.hops
      && near.leg.count === 0
      && samples.every(([, ms]) => ms < NEAR_MS),
    isUpperBound: far.leg.prompt.timesMs.length === 0,
  };
}

/** The times without a packet that asks for an answer. After a lost one, its sender only waits to try again. */
function idleTimes(
  legs: readonly Pick<Probes, 'timesMs' | 'outcomes'>[],
  samples: readonly Sample[],
  fromMs: number,
  untilMs: number,
): Gap[] {
  /** By the time of a lost packet: how long its sender may then wait. */
  const waitsMs = new Map<number, number>();
  for (const { timesMs: sentMs, outcomes } of legs) {
    let firstMs = 0;
    sentMs.forEach((ms, place) => {
      if (!(outcomes[place - 1]! < 0)) firstMs = ms;
      if (outcomes[place]! < 0) waitsMs.set(ms, BACKOFF_RATIO * (ms - firstMs));
    });
  }
  const timesMs = [fromMs, ...legs.flatMap((leg) => leg.timesMs), ...samples.map(([ms]) => ms), untilMs];
  timesMs.sort((one, other) => one - other);
  const usualMs = medianOf(samples.slice(1).map(([ms], place) => ms - samples[place]![0]))!;
  return gapsIn(timesMs, Math.max(PACKET_MS_MIN, usualMs)).filter((gap) => {
    const lastMs = timesMs[countBelow(timesMs, gap.fromMs) - 1]!;
    return gap.untilMs - lastMs > (waitsMs.get(lastMs) ?? 0);
  });
}

/** By the routers on the way, and within one network by the quickest answers. An end that answers nothing asks. */
function byDistance({ leg: one }: End, { leg: other }: End): number {
  // A leg that is pinged is the far one, however long the other's acknowledgments wait.
  const isPinged = one.answering.has(0) || other.answering.has(0);
  const usualMs = ({ prompt, delayed: { valuesMs } }: Leg): number => {
    const leastMs = valuesMs.reduce((least, ms) => Math.min(least, ms), valuesMs[0] ?? -1);
    return medianOf(prompt.valuesMs) ?? (isPinged ? -1 : leastMs);
  };
  return one.hops - other.hops || usualMs(one) - usualMs(other);
}

/** Two ends that both wait before they acknowledge do not show which part of that time the network has taken. */
const isKnownAsNear = ({ hops, prompt, delayed }: Leg, far: Leg): boolean =>
  hops < far.hops
  || prompt.valuesMs.length + far.prompt.valuesMs.length > 0
  || delayed.valuesMs.length === 0
  || delayed.valuesMs.some((ms) => ms < NEAR_MS);

/** The prompt ones, and between them the delayed ones, less the wait that those have next to prompt ones. */
function roundTripsOf({ prompt, delayed }: Leg): Sample[] {
  const values = withoutSpikes(delayed.valuesMs);
  const waits: number[] = [];
  const apart: Sample[] = [];
  delayed.timesMs.forEach((ms, place) => {
    const beside = promptBeside(prompt, ms);
    if (beside === undefined) apart.push([ms, values[place]!]);
    else waits.push(values[place]! - beside);
  });
  const waitMs = Math.max(0, medianOf(waits) ?? 0);
  const leastMs = [...prompt.valuesMs, ...values].reduce((least, ms) => Math.min(least, ms), Infinity);
  return [
    ...prompt.timesMs.map((ms, place): Sample => [ms, prompt.valuesMs[place]!]),
    ...apart.map(([ms, value]): Sample => [ms, Math.max(leastMs, value - waitMs)]),
  ].sort(([one], [other]) => one - other);
}

function promptBeside({ timesMs, valuesMs }: RoundTrips, ms: number): number | undefined {
  const next = countBelow(timesMs, ms);
  return valuesMs[[next - 1, next].find((place) => Math.abs(timesMs[place]! - ms) < PROMPT_REACH_MS) ?? -1];
}

/** A single high value is an answer that waited, or that was lost and sent again beyond the capture. */
const withoutSpikes = (values: readonly number[]): number[] =>
  values.map((value, place) => Math.min(value, Math.max(values[place - 1] ?? 0, values[place + 1] ?? 0) || value));
