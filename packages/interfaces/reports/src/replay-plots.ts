// The histories that a run has replayed, as plots on the time axis of its requests.

import type { Surroundings } from '@netreel/explore';
import {
  type Downtime,
  type FaultRule,
  type PathSeries,
  type Replayed,
  countBelow,
  outagesOf,
  packedSeriesOf,
  rateSteps,
  unpackSeries,
} from '@netreel/host';
import { endOfFault } from '@netreel/lab';
import { writeDate, writeLength } from '@netreel/network-history';
import { type LabSpec, MILLISECOND, SECOND, type SimTime, type StepSeries } from '@netreel/sim';
import { counted } from '@netreel/text';
import { downtimeName, pathName } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import { type Axis, type Band, type Plot, type Point, TIME_AXIS, thinnedSteps } from './plot/plot.js';

const PATHS_MAX = 6;
/** The longest are shaded. The line of the loss has the others. */
const SHADED_MAX = 100;
const NAMED_MAX = 3;
const RATE_BINS = 200;

/** A rule that replays, as far as the run has played it. */
interface Played {
  readonly rule: FaultRule;
  readonly replayed: Replayed;
  readonly at: SimTime;
  readonly playedNs: number;
}

interface PlottedPath extends Pick<Played, 'at' | 'playedNs'> {
  readonly name: string;
  readonly series: PathSeries;
}

interface PlayedPath extends PlottedPath {
  readonly outages: readonly Gap[];
}

/** An outage or a downtime. */
interface Gap extends Band {
  readonly lengthNs: number;
}

const isReplay = ({ step }: StepResult): boolean =>
  step.kind === 'fault' && step.rules.some(({ effect }) => effect.kind.startsWith('replay'));

/** The plots of the histories and then `below`, all with one time axis and the same shades. Empty without a replay. */
export function stackedUnderReplays(
  below: readonly Plot[],
  results: readonly StepResult[],
  lab: LabSpec,
  endedAt: SimTime,
  surroundings: readonly Surroundings[] = [],
): Plot[] {
  const all = results
    .filter((result) => isReplay(result) && !result.skipped)
    .flatMap((result) => playedBy(result, results, endedAt));
  if (all.length === 0) return [];
  const paths = all
    .flatMap((played) => pathOf(played, lab))
    .sort((a, b) => downNsOf(b) - downNsOf(a) || mostDelayOf(b) - mostDelayOf(a));
  const downtimes = all.flatMap(downtimesOf);
  const gaps = [...paths.flatMap(({ outages }) => outages), ...downtimes].sort((a, b) => b.lengthNs - a.lengthNs);
  const around = surroundings
    .flatMap(recordedPaths)
    .sort((a, b) => mostDelayOf(b) - mostDelayOf(a))
    .slice(0, PATHS_MAX);
  const edges = [
    ...[...all, ...around].flatMap(({ at, playedNs }) => [at / SECOND, (at + playedNs) / SECOND]),
    ...below.flatMap(({ x }) => x.range!),
  ];
  const x: Axis = { ...TIME_AXIS, range: [Math.floor(Math.min(...edges)), Math.ceil(Math.max(...edges))] };
  const [{ at, playedNs }] = all as [Played];
  const label = 'the harmful window; the run has not played what lies around it';
  const faults = around.length === 0 ? [] : [{ from: at / SECOND, until: (at + playedNs) / SECOND, label }];
  const plots = [
    ...pathPlots([...around, ...paths.slice(0, PATHS_MAX)]).map((plot) => ({ ...plot, faults })),
    ...downtimePlots(downtimes, x),
  ];
  const notes = [
    ...gaps.slice(0, NAMED_MAX).map(({ label }) => `Shaded red: ${label}`),
    ...(gaps.length > NAMED_MAX
      ? [`The run has ${gaps.length - NAMED_MAX} more outages or downtimes, none longer.`]
      : []),
    ...(paths.length > PATHS_MAX
      ? [`Of ${paths.length} paths, the ${PATHS_MAX} with the most outage and delay have lines.`]
      : []),
  ];
  const subtitle = [...new Set(all.map(originOf))].join('; ');
  return [...plots.map((plot, place) => ({ ...plot, ...(place === 0 && { subtitle, notes }) })), ...below].map(
    (plot) => ({
      ...plot,
      x, // A fault that lasts throughout, as most replays do, would only tint the plot.
      faults: (plot.faults ?? []).filter(({ from, until }) => until - from < x.range![1] - x.range![0] - 2),
      outages: gaps.slice(0, SHADED_MAX),
      isStacked: true,
    }),
  );
}

function playedBy(result: StepResult, results: readonly StepResult[], endedAt: SimTime): Played[] {
  const { step, startedAt: at } = result;
  const playedNs = Math.min(endOfFault(result, results), endedAt) - at;
  return (step.kind === 'fault' && playedNs > 0 ? step.rules : []).flatMap((rule) => {
    const { effect } = rule;
    const isShown = effect.kind === 'replay-downtimes' || (effect.kind === 'replay' && !effect.isReturn);
    return isShown ? [{ rule, replayed: effect, at, playedNs }] : [];
  });
}

const dateOf = ({ recordedAtMs, offsetNs }: Replayed, ns: number): string =>
  recordedAtMs === undefined
    ? `${writeLength(offsetNs + ns)} into the history`
    : writeDate(recordedAtMs + ns / MILLISECOND);

const originOf = ({ replayed, at }: Played): string =>
  `${replayed.file && `${replayed.file}: `}${Number((at / SECOND).toFixed(3))} s is ${dateOf(replayed, 0)}`;

function gapOf(
  { replayed, at, playedNs }: Played,
  { fromNs, untilNs }: Pick<Downtime, 'fromNs' | 'untilNs'>,
  what: string,
): Gap[] {
  const lengthNs = Math.min(untilNs, playedNs) - fromNs;
  const label = `${what} for ${writeLength(lengthNs)}, from ${dateOf(replayed, fromNs)}`;
  return fromNs < playedNs
    ? [{ from: (at + fromNs) / SECOND, until: (at + fromNs + lengthNs) / SECOND, label, lengthNs }]
    : [];
}

function pathOf(played: Played, lab: LabSpec): PlayedPath[] {
  const { effect } = played.rule;
  if (effect.kind !== 'replay') return [];
  const series = unpackSeries(packedSeriesOf(effect, lab));
  const name = pathName(played.rule);
  const within = outagesOf(series).filter(({ fromNs }) => fromNs < played.playedNs);
  return [{ ...played, name, series, outages: within.flatMap((span) => gapOf(played, span, `an outage of ${name}`)) }];
}

const recordedPaths = ({ at, lengthNs, paths }: Surroundings): PlottedPath[] =>
  paths.map((series) => {
    const ends = [series.from, series.to].filter(Boolean).join(' to ');
    return { at, playedNs: lengthNs, series, name: `around it${ends && `: ${ends}`}` };
  });

const downNsOf = ({ outages }: PlayedPath): number => outages.reduce((ns, { lengthNs }) => ns + lengthNs, 0);

const mostDelayOf = ({ series: { delayNs }, playedNs }: PlottedPath): number =>
  delayNs?.values.slice(0, countBelow(delayNs.timesNs, playedNs)).reduce((a, b) => Math.max(a, b), 0) ?? 0;

function downtimesOf(played: Played): Gap[] {
  const { effect } = played.rule;
  if (effect.kind !== 'replay-downtimes') return [];
  return effect.downtimes.flatMap((each) => gapOf(played, each, downtimeName(played.rule, each)));
}

function pathPlots(paths: readonly PlottedPath[]): Omit<Plot, 'x'>[] {
  const plotOf = (y: Axis, unit: number, seriesOf: (path: PlottedPath) => StepSeries | undefined | false) => {
    const lines = paths.flatMap((path) => {
      const series = seriesOf(path);
      return series ? [{ name: path.name, shape: 'steps' as const, points: pointsOf(series, path, unit) }] : [];
    });
    return lines.length === 0 ? [] : [{ title: `history: ${y.label}`, y, lines }];
  };
  const plots = [
    ...plotOf({ label: 'round trip', unit: 's' }, SECOND, ({ series }) => series.isRoundTrip && series.delayNs),
    ...plotOf({ label: 'delay', unit: 's' }, SECOND, ({ series }) => !series.isRoundTrip && series.delayNs),
    ...plotOf({ label: 'loss', unit: '%' }, 10_000, ({ series }) => series.lossPpm),
    ...plotOf(
      { label: 'rate', unit: 'bit/s' },
      1,
      ({ series: { bitsPerSecond }, playedNs }) =>
        bitsPerSecond && rateSteps(bitsPerSecond, Math.max(playedNs / RATE_BINS, 100 * MILLISECOND)),
    ),
  ];
  const telling = plots.filter(({ lines }) => lines.some(({ points }) => points.some(([, value]) => value !== 0)));
  return telling.length > 0 ? telling : plots.slice(0, 1);
}

function pointsOf({ timesNs, values }: StepSeries, { at, playedNs }: PlottedPath, unit: number): readonly Point[] {
  const points = timesNs
    .slice(0, countBelow(timesNs, playedNs))
    .map((ns, step): Point => [(at + ns) / SECOND, values[step]! / unit]);
  return thinnedSteps([...points, [(at + playedNs) / SECOND, points.at(-1)![1]]]);
}

function downtimePlots(downtimes: readonly Gap[], { range }: Axis): Omit<Plot, 'x'>[] {
  if (downtimes.length === 0) return [];
  const changes = downtimes.flatMap(({ from, until }) => [[from, 1] as const, [until, -1] as const]);
  let down = 0;
  const counts = changes.sort(([a], [b]) => a - b).map(([at, change]): Point => [at, (down += change)]);
  const points = thinnedSteps([[range![0], 0], ...counts, [range![1], 0]]);
  const title = `history: ${counted(downtimes.length, 'downtime')}`;
  return [{ title, y: { label: 'down', unit: '' }, lines: [{ name: '', shape: 'steps', points }] }];
}
