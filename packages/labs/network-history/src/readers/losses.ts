// The losses of single probes as outages and as rates. A probe that chance has dropped says nothing about the packets
// beside it, so only a run of losses that chance does not explain is an outage.

import { ALWAYS_PPM } from '@netreel/host';
import { Steps } from './samples.js';

/** In place of a round trip. */
export const LOST = -1;
/** Lost for a known reason, such as an error of ICMP. */
export const REFUSED = -2;

/** A rate is estimated from so many answers on each side, and spread over at most so many. */
const WINDOW = 30;
/** A run or a gap is put down to chance if a window has at least this many like it on average. */
const CHANCE = 0.05;
/** A rate rests on at most so many runs, so that it follows a change. */
const RUNS_MAX = 20;
/** A step that is so many times the one before it is a gap in the recording. */
const GAP_STEPS = 10;

export interface Probes {
  /** When each was sent. */
  readonly timesMs: readonly number[];
  /** LOST, REFUSED, or 0 and more for an answer. */
  readonly outcomes: readonly number[];
  readonly untilMs: number;
  /** Set for packets that come in bursts: a run is no outage unless it lasts so long. */
  readonly outageMsMin?: number;
}

/** The probes from `first` to before `end` were lost. */
interface Run {
  readonly first: number;
  readonly end: number;
  readonly answersBefore: number;
  isOutage: boolean;
}

export function lossesOf(probes: Probes): Steps {
  const { timesMs, outcomes, outageMsMin = 0 } = probes;
  const { runs, answers } = runsOf(outcomes);
  markOutages(runs, answers, ({ first, end }) => timesMs[end - 1]! - timesMs[first]! >= outageMsMin);
  const steps = new Steps();
  let next = 0;
  for (const spell of spellsOf(runs)) {
    const [head, tail] = [spell[0]!, spell.at(-1)!];
    const [before, after] = [runs[next - 1], runs[(next += spell.length)]];
    const meanGap = spell.length === 1 ? WINDOW : (tail.answersBefore - head.answersBefore) / (spell.length - 1);
    const margin = head.isOutage ? 0 : Math.ceil(meanGap / 2);
    const first = head.first - Math.min(margin, before ? Math.floor((head.first - before.end) / 2) : head.first);
    const end =
      tail.end + Math.min(margin, after ? Math.ceil((after.first - tail.end) / 2) : outcomes.length - tail.end);
    steps.add(timesMs[first]!, Math.round((ALWAYS_PPM * lostIn(spell)) / (end - first)));
    steps.add(endOf(probes, end, head.isOutage), 0);
  }
  return steps;
}

function runsOf(outcomes: readonly number[]): { runs: Run[]; answers: number } {
  const runs: Run[] = [];
  let answers = 0;
  for (let probe = 0; probe < outcomes.length; probe++) {
    const first = probe;
    let isOutage = false;
    for (; probe < outcomes.length && outcomes[probe]! < 0; probe++) isOutage ||= outcomes[probe] === REFUSED;
    if (probe > first) runs.push({ first, end: probe, answersBefore: answers, isOutage });
    if (probe < outcomes.length) answers++;
  }
  return { runs, answers };
}

/** The rate is the share of answers that a loss follows. The lengths of neighbouring outages do not raise that. */
function markOutages(runs: readonly Run[], answers: number, isLongEnough: (run: Run) => boolean): void {
  let [from, until] = [0, 0];
  for (const run of runs) {
    const [least, most] = [Math.max(0, run.answersBefore - WINDOW), Math.min(answers, run.answersBefore + WINDOW)];
    while (runs[from]!.answersBefore < least) from++;
    while (until < runs.length && runs[until]!.answersBefore <= most) until++;
    const rate = (until - from) / (most - least + 1);
    const isUnexplained = (until - from) * rate ** (run.end - run.first - 1) < CHANCE;
    run.isOutage ||= answers === 0 || (isUnexplained && isLongEnough(run));
  }
}

/** Each outage by itself, and the other runs in groups that share a rate. */
function* spellsOf(runs: readonly Run[]): Generator<readonly Run[]> {
  let first = 0;
  for (const [place, run] of runs.entries()) {
    const next = runs[place + 1];
    if (next !== undefined && !run.isOutage && !next.isOutage && next.first - run.end <= WINDOW) continue;
    yield* evenSpells(runs.slice(first, place + 1));
    first = place + 1;
  }
}

function* evenSpells(runs: readonly Run[]): Generator<readonly Run[]> {
  const cut = runs.length > RUNS_MAX ? runs.length >> 1 : unexplainedGap(runs);
  if (cut === undefined) yield runs;
  else for (const part of [runs.slice(0, cut), runs.slice(cut)]) yield* evenSpells(part);
}

/** The place of the run after the widest gap, if the rate of the other gaps does not explain it. */
function unexplainedGap(runs: readonly Run[]): number | undefined {
  const gaps = runs.slice(1).map(({ first }, place) => first - runs[place]!.end);
  const [widest, all] = [Math.max(...gaps), gaps.reduce((sum, gap) => sum + gap, 0)];
  // The chance that the widest of random parts of a whole has this share of it (Fisher's g-test).
  const isUnexplained = gaps.length * (1 - widest / all) ** (gaps.length - 1) < CHANCE;
  return gaps.length > 1 && isUnexplained ? gaps.indexOf(widest) + 1 : undefined;
}

const lostIn = (runs: readonly Run[]): number => runs.reduce((sum, { first, end }) => sum + end - first, 0);

/** Until when the probe before `end` holds. */
function endOf({ timesMs, untilMs, outageMsMin }: Probes, end: number, isOutage: boolean): number {
  const [lastMs, nextMs] = [timesMs[end - 1]!, timesMs[end] ?? untilMs];
  // Retransmissions back off, so the path has returned at some time between two of them.
  const endMs = isOutage && outageMsMin !== undefined && end < timesMs.length ? (lastMs + nextMs) / 2 : nextMs;
  const stepMs = Math.max(lastMs - (timesMs[end - 2] ?? -Infinity), outageMsMin ?? 0);
  return endMs - lastMs > GAP_STEPS * stepMs ? lastMs + stepMs : endMs;
}
