// What the replay of a recorded path makes of a message: loss, then the queue, then the delay.

import { type Draws, type LabSpec, MILLISECOND, type SimTime, writeDuration } from '@netreel/sim';
import { type PathSeries, type TimeSpan, oneWayOf, outagesOf } from '../history/history.js';
import { type PackedSeries, unpackSeries } from '../history/packed.js';
import { meanOf, serialiserOf, valueAt } from '../links/rate.js';
import { type PathReplay, reportHistoryCaveats } from './effects/replays.js';
import { ALWAYS_PPM } from './effects/spelling.js';
import { type Fate, type Strike, bottleneck } from './fate.js';
import type { Traffic } from './traffic.js';

/** A lab that is slower than its history by less is not worth a warning. */
const NOTICEABLE_NS = MILLISECOND;

export interface ReplayPlace {
  readonly lab: LabSpec;
  /** The lab's own delay between two nodes, which the history replaces; 0 at other places. */
  readonly latencyNs: number;
  readonly draws: Draws;
  /** By the lab's clock, since a host's wrong one does not change its network. */
  now(): SimTime;
  /** Set in a copy of the lab that is probed: the values stay those of this moment, and nothing waits in a queue. */
  frozenAt(): SimTime | undefined;
  lose(fate: Fate): void;
  isWork(traffic: Traffic): boolean;
  /** An outage that ends at `until` has met work on the path. */
  noteOutage(until: SimTime): void;
}

type OneWay = PathSeries & { readonly outages: readonly TimeSpan[] };

const unpacked = new WeakMap<PackedSeries, OneWay>();

export const packedSeriesOf = ({ series }: PathReplay, lab: Pick<LabSpec, 'histories'>): PackedSeries =>
  typeof series === 'string' ? (lab.histories![series] as PackedSeries) : series;

function oneWayIn(packed: PackedSeries): OneWay {
  if (!unpacked.has(packed)) {
    const series = oneWayOf(unpackSeries(packed));
    unpacked.set(packed, { ...series, outages: outagesOf(series) });
  }
  return unpacked.get(packed)!;
}

export function isInOutage(effect: PathReplay, lab: LabSpec, at: SimTime): boolean {
  const playedNs = at - effect.beganAt!;
  return oneWayIn(packedSeriesOf(effect, lab)).outages.some(
    ({ fromNs, untilNs }) => fromNs <= playedNs && playedNs < untilNs,
  );
}

export function replayStrike(effect: PathReplay, place: ReplayPlace): Strike {
  const { beganAt = 0, lengthNs, onlyWithin } = effect;
  const { delayNs, lossPpm, bitsPerSecond: rate, outages } = oneWayIn(packedSeriesOf(effect, place.lab));
  const serialise = rate && serialiserOf(rate);
  const queue =
    serialise && bottleneck((bytes, at) => beganAt + serialise(bytes, at - beganAt), effect.queue, [], place.lose);
  const watch = outageWatch(outages, place, beganAt);
  let latestAt = 0;
  reportCaveats(effect, delayNs && meanOf(delayNs), place.latencyNs);
  return (traffic, fate) => {
    const [now, frozenAt] = [place.now(), place.frozenAt()];
    const playedNs = Math.min((frozenAt ?? now) - beganAt, lengthNs - 1);
    if (onlyWithin && (playedNs < onlyWithin.fromNs || playedNs >= onlyWithin.untilNs)) return;
    if (frozenAt === undefined) watch(traffic, playedNs);
    const ppm = effect.isInOutage ? ALWAYS_PPM : valueAt(lossPpm, playedNs);
    if (ppm > 0 && place.draws.chance(ppm, ALWAYS_PPM)) return place.lose(fate);
    if (frozenAt === undefined) queue?.(traffic, fate, now);
    if (fate.lostTo !== '') return;
    // No message overtakes another when the delay falls.
    latestAt = Math.max(latestAt, now + fate.delayNs + Math.max(0, valueAt(delayNs, playedNs) - place.latencyNs));
    fate.delayNs = latestAt - now;
  };
}

/** Notes each outage that a frame of work falls into, once. */
function outageWatch(outages: readonly TimeSpan[], place: ReplayPlace, beganAt: SimTime) {
  let next = 0;
  return (traffic: Traffic, playedNs: number): void => {
    while (next < outages.length && outages[next]!.untilNs <= playedNs) next++;
    if (next < outages.length && outages[next]!.fromNs <= playedNs && place.isWork(traffic))
      place.noteOutage(beganAt + outages[next++]!.untilNs);
  };
}

function reportCaveats({ file, caveats }: PathReplay, meanDelayNs: number | undefined, latencyNs: number): void {
  const isSlower = meanDelayNs !== undefined && meanDelayNs > 0 && latencyNs - meanDelayNs >= NOTICEABLE_NS;
  const slower = `has shorter delays than the lab's ${writeDuration(latencyNs)}, which a replay cannot lower`;
  reportHistoryCaveats(file, isSlower ? [...caveats, slower] : caveats);
}
