// Reads the outcomes of URLs and the errors of logs in a stretch of a recording.

import type { Anonymizer } from '../../privacy/anonymize.js';
import { framesOf } from '../frames.js';
import { type Frame, SILENCE_MS, segmentsIn } from '../segments.js';
import { LOG_MEMORY_MS } from './logs-at.js';
import { type Outcome, type WatchedAddress, isSameOutcome } from './outcome.js';
import type { LogEntry, Seen, Span, WatchedUrl } from './seen.js';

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
  const shifts = shiftsIn(folder, fromMs - LOG_MEMORY_MS, toMs + DELAY_MS);
  const urls = new Map<string, WatchedUrl>();
  const logSpans = shifts.flatMap((shift) => {
    const changes = shift.frames.flatMap(({ atMs, unreadLogs: unread }) => (unread ? { atMs, unread } : []));
    return lasting(changes, overlap(shift, { fromMs, toMs })).map(([{ unread }, span]) => ({ ...span, unread }));
  });
  for (const shift of shifts) {
    const within = overlap(shift, { fromMs, toMs });
    const stored = within.fromMs > within.toMs ? [] : shift.frames.flatMap(({ watched = [] }) => watched);
    for (const [name, { scheme, host, port }] of new Map(stored.map((each) => [each.name, each]))) {
      const outcomes = stored.flatMap((each) => (each.name === name ? each.outcomes : []));
      const spans = [...(urls.get(name)?.spans ?? []), ...spansOf(outcomes, within)];
      urls.set(name, { name, scheme, host, port, spans });
    }
  }
  const seen = { urls: [...urls.values()], logs: logsIn(shifts, fromMs - LOG_MEMORY_MS, toMs), logSpans };
  return anonymizer ? anonymous(seen, anonymizer) : seen;
}

function shiftsIn(folder: string, fromMs: number, toMs: number): Shift[] {
  const shifts: Shift[] = [];
  const segments = segmentsIn(folder).filter(
    ({ startMs }, place, all) => startMs <= toMs && (all[place + 1]?.startMs ?? Infinity) > fromMs,
  );
  for (const { file } of segments) {
    for (const { put: _put, edit: _edit, ...frame } of framesOf(file)) {
      const { atMs } = frame;
      const isAfterGap = frame.isResumed === true || atMs - (shifts.at(-1)?.toMs ?? -Infinity) > SILENCE_MS;
      if (isAfterGap) shifts.push({ fromMs: atMs, toMs: atMs, frames: [] });
      const shift = shifts.at(-1)!;
      shift.toMs = atMs;
      if (frame.watched ?? frame.logged ?? frame.unreadLogs) shift.frames.push(frame);
    }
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

function spansOf(outcomes: readonly Outcome[], within: Span): WatchedUrl['spans'] {
  const spans: { fromMs: number; toMs: number; outcomes: Outcome[] }[] = [];
  const changes = outcomes.filter((each, place) => !isSameOutcome(each, outcomes[place - 1]));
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
  const nameOf = ({ name, scheme }: WatchedAddress): string => scheme + anonymizer.party(name.slice(scheme.length));
  const outcome = (each: Outcome): Outcome => ({ ...each, address: each.address && moved(each.address) });
  const entry = ({ error, check, complaint, ...rest }: LogEntry): LogEntry => ({
    ...rest,
    error: error && renamed(error),
    check: check && renamed(check),
    complaint: complaint && { ...renamed(complaint), callers: complaint.callers?.map(moved) ?? [] },
  });
  return {
    urls: urls.map((url) => ({
      ...renamed(url),
      name: nameOf(url),
      spans: url.spans.map((span) => ({ ...span, outcomes: span.outcomes.map(outcome) })),
    })),
    logs: new Map([...logs].map(([owner, entries]) => [moved(owner), entries.map(entry)])),
    logSpans: logSpans.map((span) => ({ ...span, unread: span.unread.map(moved) })),
  };
}
