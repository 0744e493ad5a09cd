// What the rules of a fault play of a network's history, on the time of the run.

import {
  type Downtime,
  type FaultRule,
  type PathReplay,
  type Replayed,
  countBelow,
  outagesOf,
  packedSeriesOf,
  rateSteps,
  unpackSeries,
} from '@netreel/host';
import { type LabSpec, MILLISECOND, SECOND, type SimTime, type StepSeries } from '@netreel/sim';

interface Span {
  readonly from: SimTime;
  readonly until: SimTime;
}

export interface PlayedSeries {
  /** Each value holds until the next. */
  readonly steps: readonly (readonly [at: SimTime, value: number])[];
  /** There were too many, so each step has the worst of several values. */
  readonly isThinned: boolean;
}

export interface PlayedPath {
  readonly name: string;
  /** Empty for all hosts. Absent if it plays only for a container, or for a part of the traffic. */
  readonly hosts?: Pick<FaultRule, 'from' | 'to'>;
  readonly isRoundTrip: boolean;
  /** In seconds, percent and bits a second. */
  readonly delay: PlayedSeries | undefined;
  readonly loss: PlayedSeries | undefined;
  readonly rate: PlayedSeries | undefined;
  readonly outages: readonly Span[];
}

export interface PlayedHistory extends Span, Pick<Replayed, 'file' | 'offsetNs'> {
  /** The real time of `from`. */
  readonly recordedAtMs: number | undefined;
  readonly paths: readonly PlayedPath[];
  readonly downtimes: readonly (Span & { readonly name: string })[];
}

/** Of one quantity, shared by the paths. */
const STEPS_MAX = 100_000;
const RATE_BIN_NS = 100 * MILLISECOND;

/** Undefined for a fault that is no replay. `until` is when it was lifted, or when the run has ended. */
export function playedHistory(rules: readonly FaultRule[], lab: LabSpec, span: Span): PlayedHistory | undefined {
  const [replayed] = rules.flatMap(({ effect }) =>
    effect.kind === 'replay' || effect.kind === 'replay-downtimes' ? effect : [],
  );
  if (replayed === undefined) return undefined;
  const { file, offsetNs, recordedAtMs, lengthNs } = replayed;
  const played = { from: span.from, until: Math.min(span.until, span.from + lengthNs) };
  const paths = rules.flatMap(({ effect, ...rule }) =>
    effect.kind === 'replay' && !effect.isReturn ? { ...rule, effect } : [],
  );
  return {
    ...played,
    file,
    offsetNs,
    recordedAtMs,
    paths: paths.map((rule) => playedPath(rule, lab, played, STEPS_MAX / paths.length)),
    downtimes: rules.flatMap((rule) =>
      (rule.effect.kind === 'replay-downtimes' ? rule.effect.downtimes : []).flatMap((each) =>
        within(played, each).map((part) => ({ ...part, name: downtimeName(rule, each) })),
      ),
    ),
  };
}

export function pathName({ from, to, inside }: FaultRule): string {
  const ends = inside === undefined ? [from, to] : [[inside.container], inside.peers ?? []];
  return (inside?.direction === 'in' ? ends.reverse() : ends).map((end) => end.join(', ') || 'all').join(' to ');
}

export const downtimeName = ({ from }: FaultRule, { container, state }: Downtime): string =>
  `${container || from.join(', ')} ${state}`;

const within = ({ from, until }: Span, { fromNs, untilNs }: Pick<Downtime, 'fromNs' | 'untilNs'>): Span[] =>
  from + fromNs < until ? [{ from: from + fromNs, until: Math.min(from + untilNs, until) }] : [];

function playedPath(rule: FaultRule & { effect: PathReplay }, lab: LabSpec, span: Span, stepsMax: number): PlayedPath {
  const { from, to, inside, traffic, effect } = rule;
  const series = unpackSeries(packedSeriesOf(effect, lab));
  const { isRoundTrip, delayNs, lossPpm, bitsPerSecond } = series;
  const played = ({ timesNs, values }: StepSeries, unit: number, worse = Math.max): PlayedSeries => {
    const count = countBelow(timesNs, span.until - span.from);
    const size = Math.ceil(count / stepsMax) || 1;
    const steps = Array.from({ length: Math.ceil(count / size) }, (_, place) => {
      const group = values.slice(place * size, Math.min(count, (place + 1) * size));
      return [span.from + timesNs[place * size]!, group.reduce((a, b) => worse(a, b)) / unit] as const;
    });
    return { steps, isThinned: size > 1 };
  };
  const isForAll = inside === undefined && Object.values(traffic).every((value) => value === undefined);
  return {
    name: pathName(rule),
    ...(isForAll && { hosts: { from, to } }),
    isRoundTrip,
    delay: delayNs && played(delayNs, SECOND),
    loss: lossPpm && played(lossPpm, 10_000),
    rate: bitsPerSecond && played(rateSteps(bitsPerSecond, RATE_BIN_NS), 1, Math.min),
    outages: outagesOf(series).flatMap((each) => within(span, each)),
  };
}
