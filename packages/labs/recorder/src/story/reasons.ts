// Finds the recorded cause of a watched URL's downtime among the periods on its way.

import { GATEWAY_STATUSES, type Outcome, outcomeText } from '../record/seen/outcome.js';
import { SAME_TIME_MS } from '../record/stretch.js';
import type { Downtime } from './downtimes.js';
import { type Cause, type Period, START_MS, endMsOf, lengthMs } from './periods.js';
import type { Way } from './way.js';

/** A request may wait this long for its answer, and a proxy or a task takes as long to follow a change. */
export const NEAR_MS = 5_000;
/** A cause may be dated this long after the downtime's end. */
const LATE_START_MS = 1_000;

export const beginsWith = ({ fromMs }: Downtime, { start }: Period): boolean =>
  start.atMs > fromMs - NEAR_MS && start.atMs < fromMs + SAME_TIME_MS;

export const endsWith = ({ toMs }: Downtime, period: Period): boolean =>
  endMsOf(period) === toMs || Math.abs(endMsOf(period) - toMs) < NEAR_MS;

/** A program has answered, so the path to it works. */
export const isOfProgram = ({ kind, status }: Outcome): boolean =>
  kind === 'untrusted' || (status !== undefined && kind !== 'stalled' && !GATEWAY_STATUSES.includes(status));

/** The less sure it is that requests need a connection, the better its times must agree. The deepest comes first. */
export function reasonsFor(down: Downtime, way: Way, periods: readonly Period[]): Period[] {
  const isBehind = (each: Period): boolean =>
    way.passes(each)
    || (each.label === '' ? each.start.ends.some((end) => way.ends.includes(end)) : way.has(each.server));
  const isReason = (each: Period): boolean => {
    if (isHarmless(each, way) || isApart(down, each)) return false;
    if (outlasts(down, each)) return beginsWith(down, each) && way.passes(each) && !isSeenAfter(down, each);
    if (wasSurvived(down, each)) return false;
    if (way.needs(each)) return true;
    if (isBehind(each)) return beginsWith(down, each) || endsWith(down, each);
    const mayBeOnWay = !way.isKnown || way.has(each.client);
    return beginsWith(down, each) && (recoversWith(down, each) || (endsWith(down, each) && mayBeOnWay));
  };
  const depthOf = (each: Period): number => (each.isGuess ? -2 : isBehind(each) ? way.depthOf(each) : -1);
  return periods
    .filter(isReason)
    .sort(
      (a, b) =>
        depthOf(b) - depthOf(a)
        || Number(a.kind !== 'broken') - Number(b.kind !== 'broken')
        || Number(way.needs(b)) - Number(way.needs(a))
        || lengthMs(b) - lengthMs(a)
        || 0,
    );
}

/** It keeps no request on this way from its answer. */
const isHarmless = (period: Period, way: Way): boolean =>
  period.kind === 'exposed' || period.isDoubt === true || way.avoids(period);

/** It began after the downtime, or was over before it. */
const isApart = ({ fromMs, toMs }: Downtime, period: Period): boolean =>
  period.start.atMs > toMs + LATE_START_MS || endMsOf(period) < fromMs - SAME_TIME_MS;

/** Requests succeeded again long before it ended. */
const outlasts = ({ recovery, toMs }: Downtime, period: Period): boolean =>
  recovery !== undefined && endMsOf(period) > toMs + 2 * NEAR_MS;

/** It was still observed when requests succeeded again. */
const isSeenAfter = ({ toMs }: Downtime, { seenMs = 0 }: Period): boolean => seenMs >= toMs + NEAR_MS;

/** Requests succeeded long after it began, and its end did not bring them back. */
const wasSurvived = (down: Downtime, period: Period): boolean =>
  down.wasUp && period.start.atMs < down.fromMs - START_MS && !recoversWith(down, period);

const recoversWith = (down: Downtime, period: Period): boolean => down.recovery !== undefined && endsWith(down, period);

/** One for each change of the failure or of its reason. Without a reason, the `periods` may show a gap on the way. */
export function causesFor(down: Downtime, way: Way, all: readonly Period[], periods: readonly Period[]): Cause[] {
  const reasons = all.filter(({ isEcho }) => !isEcho);
  const doubted = periods.filter(
    (each) => each.kind === 'unknown' && way.passes(each) && each.start.atMs < down.toMs && down.fromMs < endMsOf(each),
  );
  const failures = down.outcomes.filter(({ isUp }) => !isUp);
  const turns = [...failures, ...reasons.flatMap(({ causes, end }) => [...causes, ...(end ? [end] : [])])]
    .map(({ atMs }) => atMs)
    .filter((atMs) => atMs >= down.fromMs && atMs < down.toMs)
    .sort((a, b) => a - b);
  let place = 0;
  return turns.map((atMs) => {
    while ((failures[place + 1]?.atMs ?? Infinity) <= atMs) place++;
    const failure = failures[place]!;
    const holding = (slackMs: number): Period[] =>
      reasons.filter(
        (each) =>
          !isGap(causeAt(each, atMs))
          && each.start.atMs - slackMs <= atMs
          && (atMs < endMsOf(each) || (slackMs > 0 && endsWith(down, each))),
      );
    const exact = holding(0);
    const current = exact.length > 0 ? exact : holding(SAME_TIME_MS);
    // A request ends at the first obstacle on its way, whatever fails behind that.
    const obstacles = isOfProgram(failure)
      ? []
      : current.filter((each) => way.passes(each) && causeAt(each, atMs).isOnPath);
    const reason = obstacles.find((each) => way.depthOf(each) === way.depthOf(obstacles.at(-1)!)) ?? current[0];
    const cause = reason && causeAt(reason, atMs);
    const why = reason ? `; ${reasonText(reason, cause!)}` : ', and nothing recorded shows why';
    const gap = cause ? cause.gap : doubted.flatMap(({ causes }) => causes).find(isGap)?.gap;
    return { atMs, text: `it ${outcomeText(failure)}${why}`, gap, isReproduced: cause?.isReproduced ?? false };
  });
}

const isGap = ({ text, gap }: Cause): boolean => text === gap;

const causeAt = ({ causes }: Period, atMs: number): Cause =>
  causes.filter((each) => each.atMs <= atMs).at(-1) ?? causes[0]!;

const reasonText = ({ label, client }: Period, { text, isRecorded }: Cause): string =>
  client === undefined || isRecorded || label === '' ? text : `${label} fails: ${text}`;
