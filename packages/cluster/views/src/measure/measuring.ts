// Takes a scenario's measures from the history of a run and the results of its steps.

import { NEVER, SECOND, type SimTime } from '@netreel/sim';
import { type Measure, type Scenario, type StepResult, endOfSteps } from '@netreel/world';
import { spanOfPhase } from './availability-checks.js';
import { watchDisturbances } from './disturbances.js';
import type { FreeWork } from './free-work.js';
import { HistoryTap } from './history-tap.js';
import { watchMarker } from './markers.js';
import type { Measurement, Sample, Way, WorkloadFigures } from './measurement.js';
import { type EndedRun, type Missing, type Reading, type Readout, type Span, overlapOf } from './meter.js';
import { meterKindOf } from './meters.js';
import { NetworkTap } from './network.js';
import { Requests } from './requests.js';
import { sharesOf, tailSharesOf } from './statistics.js';
import { type Taken, type Trust, TrustWatch } from './trust.js';
import { rounded } from './units.js';

/** Empty lists are absent. */
export interface Figures {
  readonly measures?: readonly Measurement[];
  readonly workloads?: readonly WorkloadFigures[];
  /** Of a run with measures and links, the busiest first. */
  readonly ways?: readonly Way[];
}

export interface Measured extends Trust {
  readonly figures: Figures;
  /** For upper bounds: the measures by name, if each request that timed out counts as infinitely slow. */
  readonly withTimeouts: ReadonlyMap<string, Measurement>;
}

const DISTRIBUTION_STEPS = 100;
const SAMPLES_MAX = 10_000;
const TOO_MANY: Missing = { missing: `a series has at most ${SAMPLES_MAX} values; choose a longer interval by every` };

export class Measuring {
  /** If it is needed, it must see every commit before `end`. */
  readonly tap: HistoryTap;
  readonly network = new NetworkTap();
  /** Set by whoever has watched the run. */
  freeWork: FreeWork | undefined = undefined;
  private readonly watched: readonly ((run: EndedRun) => Taken)[];
  private readonly trust: TrustWatch;

  /** `listsWays` is false for measures that are taken later, since the run's own result has its ways. */
  constructor(
    private readonly scenario: Pick<Scenario, 'lab' | 'measures' | 'availability'>,
    listsWays = true,
  ) {
    const { lab, measures = [], availability = [] } = scenario;
    const hasLinks = lab.underlay.links !== undefined || lab.underlay.pairs.length > 0;
    if (listsWays && hasLinks && measures.length > 0) this.network.logWays(lab);
    this.tap = new HistoryTap(lab);
    this.watched = measures.map((measure) => watchMeasure(measure, this.tap, this.network));
    const latencyChecks = availability.filter(({ mostNs }) => Object.keys(mostNs).length > 0);
    const maySkipLinks = lab.underlay.links !== undefined && !lab.underlay.isRouterLinked;
    if (maySkipLinks && measures.length === 0 && latencyChecks.length > 0) this.network.logWays(lab);
    this.trust = new TrustWatch(this.tap, measures, latencyChecks);
  }

  /** Whether a figure may rest on work that takes no time, and `freeWork` is not set. */
  get lacksFreeWork(): boolean {
    return this.trust.hasTimes && this.freeWork === undefined;
  }

  end(results: readonly StepResult[], endsAt: SimTime, mask: EndedRun['mask']): Measured {
    this.tap.end();
    this.network.end(endsAt);
    const outputs = new Map(
      results.flatMap(({ step, stdout }) =>
        step.kind === 'command' && step.workload ? [[step.workload.name, stdout]] : [],
      ),
    );
    const read = new Map<string, Requests | Missing>();
    const requestsOf: EndedRun['requestsOf'] = (name, operation) => {
      const key = JSON.stringify([name, operation]);
      if (!read.has(key)) read.set(key, Requests.read(outputs.get(name) ?? '', operation));
      return read.get(key)!;
    };
    const measured = new Map<string, Taken>();
    const run = { results, endsAt: Math.min(endsAt, endOfSteps(this.scenario, results)), mask, measured, requestsOf };
    for (const take of this.watched) {
      const found = take(run);
      measured.set(found.name, found);
    }
    const taken = [...measured.values()];
    const measures = taken.map(
      ({ exposure: _exposure, periods: _periods, isSteady: _isSteady, ...measurement }) => measurement,
    );
    const ended = [...outputs.keys()].flatMap((name) => {
      const requests = requestsOf(name);
      return 'missing' in requests ? [] : [{ name, requests }];
    });
    const workloads = ended.map(({ name, requests }) => requests.figures(name));
    // A check of a workload says whether its answers were meant to be missing.
    const unchecked = ended.filter(({ name }) => !this.scenario.availability?.some(({ of }) => of === name));
    const unanswered = unchecked.flatMap(({ name, requests }) => requests.caveats(name));
    const { wayLog } = this.network;
    const ways = wayLog && taken.length > 0 ? wayLog.ways() : [];
    const figures = {
      ...(measures.length > 0 && { measures }),
      ...(workloads.length > 0 && { workloads }),
      ...(ways.length > 0 && { ways }),
    };
    const skipping = this.network.skippingNodes();
    const trust = this.trust.end({ run, taken, wayLog, ways, skipping, freeWork: this.freeWork });
    return { ...trust, figures, withTimeouts: this.takeWithTimeouts(run), caveats: [...unanswered, ...trust.caveats] };
  }

  private takeWithTimeouts(run: EndedRun): ReadonlyMap<string, Measurement> {
    const { measures = [] } = this.scenario;
    if (!measures.some(({ name, atMost }) => atMost && run.measured.get(name)!.leftOut)) return run.measured;
    const measured = new Map(run.measured);
    for (const [place, measure] of measures.entries()) {
      if (!meterKindOf(measure).mayHaveTimeouts) continue;
      measured.set(measure.name, this.watched[place]!({ ...run, measured, countsTimeouts: true }));
    }
    return measured;
  }
}

function watchMeasure(measure: Measure, tap: HistoryTap, network: NetworkTap): (run: EndedRun) => Taken {
  const { name, label, plot, unit, everyNs } = measure;
  const names = { name, ...(label !== undefined && { label }), ...(plot !== undefined && { plot }) };
  const meter = meterKindOf(measure).meterOf(measure.source, { history: tap, network }, everyNs);
  const spanIn = watchSpan(measure, tap);
  const isDisturbed = watchDisturbances(tap);
  return (run) => {
    const readout = meter(run);
    if ('missing' in readout) return { ...names, unit, ...readout };
    const span = spanIn(run);
    const reading =
      'missing' in span
        ? { missing: span.missing }
        : everyNs === undefined
          ? readout.read(span)
          : seriesOf(readout, span, everyNs);
    const isRead = !('missing' in span || 'missing' in reading);
    // Free work can shrink the time between two events to nothing.
    const exposed = isRead ? span : 'missing' in span ? span.instant : undefined;
    const exposure = exposed && readout.exposure?.(exposed);
    const periods = isRead ? periodsOf(measure, readout, span) : [];
    const head = { ...names, unit: readout.unit ?? unit, exposure, periods };
    if (isRead && 'value' in reading) {
      const value = rounded(reading.value);
      if (run.countsTimeouts) return { ...head, ...reading, value };
      const [sampled = span] = overlapOf([readout.extent ?? span], span);
      const certainty = readout.certainty?.(span, isDisturbed(run, sampled) ? 'disturbed' : 'level');
      return { ...head, ...reading, value, ...certainty, ...distributionOf(readout.numbers?.(span)) };
    }
    return { ...head, ...('series' in reading && reading.series.length > SAMPLES_MAX ? TOO_MANY : reading) };
  };
}

function distributionOf(numbers: readonly number[] = []): Pick<Measurement, 'distribution'> {
  if (numbers.length < 2) return {};
  const shares = sharesOf(numbers, DISTRIBUTION_STEPS);
  const tail = tailSharesOf(numbers, DISTRIBUTION_STEPS);
  return { distribution: { count: numbers.length, shares, ...(tail.length > 0 && { tail }) } };
}

/** The time on which a figure depends. A count of a whole run's traffic depends on none. */
function periodsOf(measure: Measure, readout: Readout, span: Span): readonly Span[] {
  const { source, during, from, until } = measure;
  if ((during ?? from ?? until) === undefined && meterKindOf(measure).isTimeless?.(source) === true) return [];
  return readout.periods?.(span) ?? overlapOf([readout.extent ?? span], span);
}

function watchSpan(
  measure: Measure,
  tap: HistoryTap,
): (run: EndedRun) => Span | (Missing & { readonly instant?: Span }) {
  const { during, from, until } = measure;
  const [findFrom, findUntil] = [from, until].map((marker) => marker && watchMarker(marker, tap));
  return (run) => {
    const phase = during === undefined ? { from: 0, until: NEVER } : spanOfPhase(during, run.results);
    if (phase.from === NEVER) return { missing: `the phase ${during!} did not begin` };
    const whole = { ...phase, until: Math.min(phase.until, run.endsAt) };
    const first = findFrom?.(run, whole) ?? { at: whole.from };
    if ('missing' in first) return first;
    const end = meterKindOf(measure).outlastsRun ? phase.until : whole.until;
    const last = findUntil?.(run, { ...whole, from: first.at }) ?? { at: end };
    if ('missing' in last) return last;
    const span = { from: first.at, until: last.at };
    if (last.at > first.at) return span;
    return {
      missing: 'no time lies between from and until',
      ...(measure.source.kind === 'duration' && { instant: span }),
    };
  };
}

/** A value has the time at which its interval begins. An interval without a value is left out. */
function seriesOf(readout: Readout, asked: Span, everyNs: number): Reading {
  const { extent = asked } = readout;
  const span = { from: Math.max(asked.from, extent.from), until: Math.min(asked.until, extent.until) };
  if ((span.until - span.from) / everyNs > SAMPLES_MAX) return TOO_MANY;
  const whole = readout.read(span);
  if (!('value' in whole)) return whole;
  const series: Sample[] = [];
  for (let { from } = span; from < span.until; from += everyNs) {
    const reading = readout.read({ from, until: Math.min(from + everyNs, span.until) });
    if ('value' in reading) series.push([from / SECOND, rounded(reading.value)]);
  }
  const { value: _value, isLowerBound: _isLowerBound, ...counts } = whole;
  return { series, ...counts };
}
