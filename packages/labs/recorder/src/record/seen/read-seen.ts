// Reads the outcomes of URLs and the errors of logs in a stretch of a recording.

import { type Frame, SILENCE_MS } from '../segments.js';
import type { Anonymizer } from '@netreel/clone';
import { WallTimeView } from '../wall-time.js';
import { LOG_MEMORY_MS } from './logs-at.js';
import { type Outcome, isSameOutcome } from './outcome.js';
import type { LogEntry, Seen, Span, StoredUrl, WatchedUrl } from './seen.js';

/** A time in which one recorder wrote without a gap. */
interface Shift {
  readonly fromMs: number;
  toMs: number;
  readonly frames: Frame[];
}

/** What happens is written within this time. */
const DELAY_MS = 120_000;

/** `anonymizer` must have renamed the stretch's states already. */
export function readSeen(folder: string, fromMs: number, toMs: number, anonymizer?: Anonymizer): Seen {
  const shifts = shiftsIn(new WallTimeView(folder, toMs), fromMs - LOG_MEMORY_MS, toMs + DELAY_MS);
  const urls = new Map<string, WatchedUrl>();
  const logSpans = shifts.flatMap((shift) => {
    const changes = shift.frames.flatMap(({ atMs, unreadLogs: unread }) => (unread ? { atMs, unread } : []));
    return lasting(changes, overlap(shift, { fromMs, toMs })).map(([{ unread }, span]) => ({ ...span, unread }));
  });
  for (const shift of shifts) {
    const within = overlap(shift, { fromMs, toMs });
    const stored = within.fromMs > within.toMs ? [] : shift.frames.flatMap(({ watched = [] }) => watched);
    for (const [name, { scheme, host, port }] of new Map(stored.map((each) => [each.name, each]))) {
      const outcomes = counted(
        stored.filter((each) => each.name === name),
        within,
        shift,
      );
      const spans = [...(urls.get(name)?.spans ?? []), ...spansOf(outcomes, within)];
      const unjudged = outcomes.find((each) => each.unjudged)?.unjudged ?? urls.get(name)?.unjudged;
      urls.set(name, { name, scheme, host, port, spans, unjudged });
    }
  }
  const seen = { urls: [...urls.values()], logs: logsIn(shifts, fromMs - LOG_MEMORY_MS, toMs), logSpans };
  return anonymizer ? anonymous(seen, anonymizer) : seen;
}

function shiftsIn(view: WallTimeView, fromMs: number, toMs: number): Shift[] {
  const shifts: Shift[] = [];
  const segments = view.segments.filter(
    ({ startMs }, place, all) => startMs <= toMs && (all[place + 1]?.startMs ?? Infinity) > fromMs,
  );
  for (const { put: _put, edit: _edit, ...frame } of view.framesIn(segments)) {
    const { atMs } = frame;
    const isAfterGap = frame.isResumed === true || atMs - (shifts.at(-1)?.toMs ?? -Infinity) > SILENCE_MS;
    if (isAfterGap) shifts.push({ fromMs: atMs, toMs: atMs, frames: [] });
    const shift = shifts.at(-1)!;
    shift.toMs = atMs;
    if (frame.watched ?? frame.logged ?? frame.unreadLogs) shift.frames.push(frame);
  }
  return shifts;
}

const overlap = (one: Span, other: Span): Span => ({
  fromMs: Math.max(one.fromMs, other.fromMs),
  toMs: Math.min(one.toMs, other.toMs),
});

/** Each change with the part of `within` in which it held. */
function lasting<T extends { readonly atMs: number }>(changes: readonly T[], within: Span): [T, Span][] {
  return changes
    .map((each, place): [T, Span] => [
      each,
      overlap(within, { fromMs: each.atMs, toMs: changes[place + 1]?.atMs ?? Infinity }),
    ])
    .filter(([, { fromMs, toMs }]) => fromMs < toMs);
}

/** The changes of a URL's outcome. Those that lie wholly `within` have the number of their requests. */
function counted(stored: readonly StoredUrl[], within: Span, shift: Span): Outcome[] {
  const all = stored.flatMap(({ outcomes }) => outcomes);
  const changes = all.filter((each, place) => !isSameOutcome(each, all[place - 1]));
  const end = { atMs: Infinity, number: stored.at(-1)!.requests };
  return changes.map((outcome, place) => {
    const next = changes[place + 1] ?? end;
    const isWhole = outcome.atMs >= within.fromMs && Math.min(next.atMs, shift.toMs) <= within.toMs;
    const requests = (next.number ?? NaN) - (outcome.number ?? NaN);
    return isWhole && requests > 0 ? { ...outcome, requests } : outcome;
  });
}

function spansOf(changes: readonly Outcome[], within: Span): WatchedUrl['spans'] {
  const spans: { fromMs: number; toMs: number; outcomes: Outcome[] }[] = [];
  for (const [outcome, { fromMs, toMs }] of lasting(changes, within)) {
    if (outcome.kind === 'unwatched') continue;
    if (spans.at(-1)?.toMs !== fromMs) spans.push({ fromMs, toMs, outcomes: [] });
    const span = spans.at(-1)!;
    span.toMs = toMs;
    span.outcomes.push({ ...outcome, atMs: fromMs });
  }
  return spans;
}

function logsIn(shifts: readonly Shift[], fromMs: number, toMs: number): Seen['logs'] {
  const logs = new Map<string, LogEntry[]>();
  for (const { logged = {} } of shifts.flatMap(({ frames }) => frames)) {
    for (const [owner, entries] of Object.entries(logged)) {
      if (!logs.has(owner)) logs.set(owner, []);
      logs.get(owner)!.push(...entries.filter(({ atMs }) => fromMs <= atMs && atMs <= toMs));
    }
  }
  for (const entries of logs.values()) entries.sort((a, b) => a.atMs - b.atMs);
  return logs;
}

function anonymous({ urls, logs, logSpans }: Seen, anonymizer: Anonymizer): Seen {
  const moved = (text: string): string => anonymizer.addresses(text);
  const renamed = <T extends { readonly host?: string | undefined }>(each: T): T =>
    each.host === undefined ? each : { ...each, host: anonymizer.party(each.host) };
  const renamedUrl = (text: string): string =>
    text.replace(/(?<=^(?:https?|tcp):).*|^(?!https?:|tcp:).*/, (rest) => anonymizer.party(rest));
  const outcome = (each: Outcome): Outcome => ({
    ...each,
    address: each.address && moved(each.address),
    location: each.location && renamedUrl(each.location),
  });
  const entry = ({ error, check, complaint, ...rest }: LogEntry): LogEntry => ({
    ...rest,
    error: error && renamed(error),
    check: check && renamed(check),
    complaint: complaint && { ...renamed(complaint), callers: complaint.callers?.map(moved) ?? [] },
  });
  return {
    urls: urls.map((url) => ({
      ...renamed(url),
      name: renamedUrl(url.name),
      spans: url.spans.map((span) => ({ ...span, outcomes: span.outcomes.map(outcome) })),
    })),
    logs: new Map([...logs].map(([owner, entries]) => [moved(owner), entries.map(entry)])),
    logSpans: logSpans.map((span) => ({ ...span, unread: span.unread.map(moved) })),
  };
}
