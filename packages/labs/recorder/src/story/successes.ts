// A watched success overrules what the clone concludes about the connections on its way.

import { SAME_TIME_MS } from '../record/stretch.js';
import { type Period, START_MS, endMsOf } from './periods.js';
import { NEAR_MS } from './reasons.js';
import type { Watch } from './url-outages.js';

/** A failure that was seen during a URL's outage, and not after it, has ended with that outage. */
export function endedByRecovery(period: Period, watches: readonly Watch[]): Period {
  const { seenMs, start } = period;
  if (
    seenMs === undefined
    || period.label === ''
    || period.end?.sight === 'success'
    || period.end?.sight === 'handshake'
  )
    return period;
  const down = watches
    .flatMap(({ way, downtimes }) => (way.passes(period) ? downtimes : []))
    .find(({ fromMs, toMs, recovery }) => recovery && start.atMs > fromMs - START_MS && seenMs < toMs + NEAR_MS);
  const atMs = Math.max(seenMs, down?.toMs ?? Infinity);
  return atMs < endMsOf(period) - NEAR_MS ? { ...period, end: { atMs, ends: start.ends, sight: 'lost' } } : period;
}

/** What remains to be told of a period that no outage of a URL includes. */
export function afterSuccesses(period: Period, watches: readonly Watch[], endMs: number): Period[] {
  const { kind, start, seenMs, isDoubt, causes } = period;
  if (kind === 'exposed' || seenMs !== undefined) return [period];
  const untilMs = Math.min(endMsOf(period), endMs);
  for (const { url, way, uptimes, downtimes } of watches) {
    if (!way.vouchesFor(period)) continue;
    const isCovered = url.spans.some(({ fromMs, toMs }) => fromMs < start.atMs + NEAR_MS && untilMs < toMs + NEAR_MS);
    if (isCovered && isDoubt) return [];
    // A URL may go on working for a while, on the connections that were open.
    const down = downtimes.find(({ fromMs, toMs }) => fromMs < untilMs && start.atMs < toMs - SAME_TIME_MS);
    const sinceMs = down && down.fromMs < start.atMs + START_MS ? down.toMs : start.atMs;
    const upMs = uptimes.reduce(
      (sum, { fromMs, toMs }) => sum + Math.max(0, Math.min(toMs, untilMs) - Math.max(fromMs, sinceMs)),
      0,
    );
    if (upMs >= NEAR_MS && !isDoubt) {
      const current = causes.filter((_, place) => (causes[place + 1]?.atMs ?? Infinity) > sinceMs);
      const told = current.map(({ atMs, text }) => ({
        atMs: Math.max(atMs, sinceMs),
        text: `${text}, yet ${url.name} works`,
      }));
      return [{ ...period, kind: 'unknown', start: { ...start, atMs: sinceMs }, causes: told }];
    }
    if (isCovered) return [];
  }
  return [period];
}
