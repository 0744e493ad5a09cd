// The probes that ping or fping has sent to one target, in one run or in several, and the time of each.

import { EMPTY, USED, type Verdict } from './account.js';
import { type Gap, gapsIn } from './gaps.js';
import { LOST, REFUSED, lossesOf } from './losses.js';
import type { RunSummary } from './ping-lines.js';
import { SAMPLES_MAX, type SampledPath, Steps, medianOf, tooManySamples } from './samples.js';

/** In place of a round trip: the probe's line is damaged or missing, so it counts as neither lost nor answered. */
const UNKNOWN = -3;
const SEQUENCES = 65_536;
/** An answer comes at most so many probes late. */
const LATE_MAX = 4_096;
const DEFAULT_INTERVAL_MS = 1_000;
/** A time that falls by more was set back. By less, it was rounded to seconds. */
const ROUNDING_MS = 2_000;
/** The interval is the median of the first so many. */
const INTERVALS_MAX = 10_000;
/** In a run of fewer steps, a gap would pass for its pace. */
const PACE_STEPS_MIN = 3;

interface Run {
  /** The place of its first probe in the log, and that probe's number. */
  readonly start: number;
  first: number | undefined;
  /** The log has the run from its beginning. */
  readonly isWhole: boolean;
  answers: number;
  /** The place after its latest answer. */
  answeredUntil: number;
}

export class ProbeLog {
  /** NaN where no line gives the time at which the probe was sent. */
  readonly timesMs: number[] = [];
  /** Round trips in nanoseconds, LOST, REFUSED or UNKNOWN. */
  readonly outcomes: number[] = [];
  /** Its round trips are the means of summaries. */
  hasMeans = false;
  /** Where the time between two probes comes from, once the log has ended. */
  pace: 'lines' | 'summary' | 'assumed' = 'lines';
  /** The clock was set back. */
  wasSetBack = false;
  /** A line has given the time of a probe. */
  isTimed = false;
  private readonly starts: number[] = [];
  private run: Run | undefined;
  private beganMs: number | undefined;
  private latestStampMs = NaN;
  /** Several answers had one time. */
  private isRounded = false;
  /** Those of the summaries, by the starts of their runs. */
  private readonly statedIntervalsMs = new Map<number, number>();
  /** So many errors without a probe's number have come since the last answer. */
  private errors = 0;
  /** The numbers of the lines that were cut off since the last probe; NaN where that is cut off too. */
  private missed: number[] = [];

  /** `budget` counts the probes of all targets. */
  constructor(
    public target: string,
    private readonly budget: { count: number },
  ) {}

  get isRunning(): boolean {
    return this.run !== undefined && this.outcomes.length > this.run.start;
  }

  get runs(): number {
    return this.starts.length;
  }

  get untimedRuns(): number {
    const { starts, timesMs } = this;
    return starts.filter((start, run) => timesMs.slice(start, starts[run + 1]).every(Number.isNaN)).length;
  }

  get hasProbes(): boolean {
    return this.outcomes.some((outcome) => outcome !== UNKNOWN);
  }

  hasAnswer(sequence: number): boolean {
    return this.isRunning && this.outcomes[this.placeOf(sequence, undefined) ?? -1]! >= 0;
  }

  /** `first` is the number that such a run begins with, if the log has its beginning. */
  begin(first: number | undefined, stampMs: number | undefined): void {
    this.end();
    const start = this.outcomes.length;
    this.run = { start, first, isWhole: first !== undefined, answers: 0, answeredUntil: start };
    this.beganMs = stampMs;
  }

  end(): void {
    // Each error is a probe, also if no later line counts it.
    if (this.run !== undefined) this.extend(this.run.answeredUntil + this.errors);
    this.explain(this.outcomes.length - 1);
    this.run = undefined;
    this.missed = [];
  }

  /** Of an error that does not give its probe's number. False outside a run. */
  refuse(): boolean {
    if (this.run !== undefined) this.errors++;
    return this.run !== undefined;
  }

  /** Of a line that is cut off, and may have been an answer. */
  missLine(sequence: number): void {
    this.missed.push(sequence);
  }

  /** `stampMs` is the time of the line. */
  note(sequence: number, outcome: number, stampMs: number | undefined): Verdict {
    let place = this.placeOf(sequence, stampMs);
    // The same line again.
    const isLatest = place === this.outcomes.length - 1 && (stampMs === undefined || stampMs === this.latestStampMs);
    if (isLatest && this.outcomes[place!] === outcome && outcome >= 0) return EMPTY;
    if (place === undefined || (outcome >= 0 && this.outcomes[place]! >= 0)) {
      this.begin(undefined, undefined);
      place = this.placeOf(sequence, stampMs)!;
    }
    if (this.missed.length > 0) this.passOver(place);
    this.extend(place + 1);
    const run = this.run!;
    if (outcome < 0) {
      if ([LOST, UNKNOWN].includes(this.outcomes[place]!)) this.outcomes[place] = outcome;
      if (run.answers === 0 && stampMs !== undefined && !(this.timesMs[place]! >= 0)) this.setTime(place, stampMs);
      return USED;
    }
    // A loss is reported some time after its probe, so answers give better times.
    if (run.answers++ === 0 && stampMs !== undefined) this.timesMs.fill(NaN, run.start);
    this.outcomes[place] = outcome;
    run.answeredUntil = Math.max(run.answeredUntil, place + 1);
    this.explain(place - 1);
    this.isRounded ||= stampMs === this.latestStampMs;
    if (stampMs === undefined || stampMs === this.latestStampMs) return USED;
    this.setTime(place, stampMs - outcome / 1e6);
    this.latestStampMs = stampMs;
    return USED;
  }

  /** Of the line that ends a run. Gives the number of answers that it counts and that no line accounts for. */
  summarize({ sent, received, lengthMs }: RunSummary): number {
    if (this.run === undefined && received > 0) return received;
    if (this.run === undefined) this.begin(0, undefined);
    const { outcomes } = this;
    const { start, isWhole, first = 0, answers } = this.run!;
    // Without its beginning, a run may have counted from 0 or from 1, and its numbers may have wrapped.
    const unseen = sent - (isWhole ? 0 : first) - (outcomes.length - start);
    const length = outcomes.length + (isWhole ? unseen : unseen % SEQUENCES);
    this.passOver(length);
    this.extend(length);
    if (lengthMs && sent > 1) this.statedIntervalsMs.set(start, lengthMs / (sent - 1));
    this.errors = Math.min(this.errors, 1);
    this.run!.answeredUntil = start;
    this.end();
    if (!isWhole || received <= answers) return Math.min(0, received - answers);
    const lacking = Math.max(0, received - answers - outcomes.slice(start).filter((each) => each === UNKNOWN).length);
    // The lines that are missing are more likely single ones than parts of an outage.
    let left = lacking;
    for (const isAny of [false, true])
      for (let place = start; place < outcomes.length && left > 0; place++) {
        if (outcomes[place] !== LOST || (!isAny && (outcomes[place - 1] === LOST || outcomes[place + 1] === LOST)))
          continue;
        outcomes[place] = UNKNOWN;
        left--;
      }
    return lacking;
  }

  /** Adds probes that have no numbers to the current run. `stampMs` is the time of the first. */
  append(outcomes: readonly number[], stampMs: number | undefined): void {
    if (this.run === undefined) this.begin(undefined, undefined);
    const start = this.outcomes.length;
    this.extend(start + outcomes.length);
    outcomes.forEach((outcome, place) => (this.outcomes[start + place] = outcome));
    if (stampMs !== undefined && outcomes.length > 0) this.setTime(start, stampMs);
  }

  private setTime(place: number, ms: number): void {
    this.timesMs[place] = ms;
    this.isTimed = true;
  }

  private explain(place: number): void {
    if (this.errors > 0 && this.outcomes[place] === LOST) this.outcomes[place] = REFUSED;
    this.errors = 0;
  }

  /** Of the probes that have no line before `end`, one is unknown for each line that was cut off. */
  private passOver(end: number): void {
    const { outcomes, missed } = this;
    const { start, first = 0 } = this.run!;
    const from = outcomes.length;
    this.extend(end);
    for (const sequence of missed.splice(0)) {
      const named = start + sequence - first;
      const place = named >= from && named < end ? named : outcomes.indexOf(LOST, from);
      if (place >= 0) outcomes[place] = UNKNOWN;
    }
  }

  /** Undefined if the number belongs to a later run. */
  private placeOf(sequence: number, stampMs: number | undefined): number | undefined {
    if (this.run === undefined) this.begin(undefined, undefined);
    const run = this.run!;
    const count = this.outcomes.length - run.start;
    if (count === 0) {
      run.first = Math.min(run.first ?? sequence, sequence);
      return run.start + sequence - run.first;
    }
    const expected = run.first! + count;
    const ahead = ((((sequence - expected + LATE_MAX) % SEQUENCES) + SEQUENCES) % SEQUENCES) - LATE_MAX;
    if (count + ahead < 0) return undefined;
    if (ahead > LATE_MAX && sequence < expected % SEQUENCES) {
      // The numbers have wrapped during an outage only if there was time for it.
      const paceMs = (this.latestStampMs - this.timesMs.find((ms, place) => place >= run.start && ms >= 0)!) / count;
      if (!(stampMs! - this.latestStampMs > (ahead * paceMs) / 2)) return undefined;
    }
    return this.outcomes.length + ahead;
  }

  private extend(length: number): void {
    const { outcomes, timesMs } = this;
    if (length <= outcomes.length) return;
    if ((this.budget.count += length - outcomes.length) > SAMPLES_MAX) throw tooManySamples();
    const isFirst = outcomes.length === this.run!.start;
    while (outcomes.length < length) {
      outcomes.push(LOST);
      timesMs.push(NaN);
    }
    if (!isFirst) return;
    this.starts.push(this.run!.start);
    if (this.beganMs !== undefined) this.setTime(this.run!.start, this.beganMs);
  }

  /** Ends the log. */
  path(): SampledPath {
    this.end();
    const { timesMs, outcomes } = this;
    const intervalMs = this.intervalMs();
    if (this.isTimed) this.fillTimes(intervalMs);
    else this.lineUp(intervalMs);
    const [fromMs, untilMs] = [timesMs[0]!, timesMs.at(-1)! + intervalMs];
    const isOwnPace = this.ownPaces(intervalMs);
    const sent = this.keep(UNKNOWN + 1);
    const gaps = gapsIn(timesMs, intervalMs).filter((gap) => !isOwnPace(gap));
    const lossesPpm = lossesOf({ timesMs, outcomes, untilMs });
    const answers = this.keep(0);
    const roundTripsNs = new Steps(timesMs, outcomes);
    const probes = { sent, lost: sent - answers };
    return { from: '', to: this.target, fromMs, untilMs, intervalMs, roundTripsNs, lossesPpm, gaps, probes };
  }

  /** Keeps the probes from this outcome on, and counts them. A month of probes is too large to copy. */
  private keep(least: number): number {
    const { timesMs, outcomes } = this;
    let kept = 0;
    for (let place = 0; place < outcomes.length; place++) {
      if (outcomes[place]! < least) continue;
      timesMs[kept] = timesMs[place]!;
      outcomes[kept++] = outcomes[place]!;
    }
    return (timesMs.length = outcomes.length = kept);
  }

  /** Tells, of gaps in the order of time, those that are only the pace of a slower run, or a rounding. */
  private ownPaces(intervalMs: number): (gap: Gap) => boolean {
    const { timesMs, starts } = this;
    const runs = starts.map((start, run) => {
      const last = (starts[run + 1] ?? timesMs.length) - 1;
      const paceMs = last - start < PACE_STEPS_MIN ? 0 : (timesMs[last]! - timesMs[start]!) / (last - start);
      return { untilMs: timesMs[last + 1] ?? Infinity, paceMs };
    });
    let run = 0;
    return ({ fromMs, untilMs }) => {
      while (runs[run]!.untilMs < untilMs) run++;
      if (this.isRounded && untilMs - fromMs < ROUNDING_MS) return true;
      return gapsIn([fromMs - intervalMs, untilMs], runs[run]!.paceMs).length === 0;
    };
  }

  /** Runs without times follow each other. */
  private lineUp(intervalMs: number): void {
    const { timesMs, starts } = this;
    let fromMs = 0;
    starts.forEach((start, run) => {
      const [end, stepMs] = [starts[run + 1] ?? timesMs.length, this.statedIntervalsMs.get(start) ?? intervalMs];
      for (let place = start; place < end; place++) timesMs[place] = fromMs + (place - start) * stepMs;
      fromMs += (end - start) * stepMs;
    });
  }

  /** Within a run, or else from run to run where each has one probe. */
  private intervalMs(): number {
    const starts = new Set(this.runs < this.timesMs.length ? this.starts : []);
    const intervals: number[] = [];
    for (let place = 0, known = -1; place < this.timesMs.length && intervals.length < INTERVALS_MAX; place++) {
      if (starts.has(place)) known = -1;
      if (Number.isNaN(this.timesMs[place])) continue;
      const ms = (this.timesMs[place]! - this.timesMs[known]!) / (place - known);
      if (ms > 0) intervals.push(ms);
      known = place;
    }
    const [seenMs, statedMs] = [medianOf(intervals), medianOf([...this.statedIntervalsMs.values()])];
    this.pace = seenMs !== undefined ? 'lines' : statedMs !== undefined ? 'summary' : 'assumed';
    return seenMs ?? statedMs ?? DEFAULT_INTERVAL_MS;
  }

  /** Probes without a time lie evenly between those that have one, but stay with their runs. */
  private fillTimes(intervalMs: number): void {
    const { timesMs, starts } = this;
    let [known, addedMs, run] = [-1, 0, 0];
    for (let place = 0; place < timesMs.length; place++) {
      if (Number.isNaN(timesMs[place])) continue;
      const knownMs = timesMs[known] ?? -Infinity;
      if (timesMs[place]! + addedMs < knownMs - ROUNDING_MS) {
        addedMs = knownMs + (place - known) * intervalMs - timesMs[place]!;
        this.wasSetBack = true;
      }
      const ms = timesMs[place]! + addedMs;
      if (ms <= knownMs) continue;
      const nextStart = starts[run] ?? Infinity;
      while (starts[run]! <= place) run++;
      for (let each = known + 1; each < place; each++) {
        const evenMs = known < 0 ? -Infinity : knownMs + ((ms - knownMs) * (each - known)) / (place - known);
        if (known < 0 || (nextStart <= place && each >= starts[run - 1]!))
          timesMs[each] = Math.max(evenMs, ms - (place - each) * intervalMs);
        else if (nextStart <= place && each < nextStart)
          timesMs[each] = Math.min(evenMs, knownMs + (each - known) * intervalMs);
        else timesMs[each] = evenMs;
      }
      timesMs[place] = ms;
      known = place;
    }
    for (let each = known + 1; each < timesMs.length; each++) timesMs[each] = timesMs[each - 1]! + intervalMs;
  }
}
