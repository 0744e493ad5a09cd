// The recorded errors of logs, as `trace` would have read them at one moment.

import type { Directory, Log } from '@netreel/clone';
import type { LogEntry, Seen } from './seen.js';

export const LOG_MEMORY_MS = 15 * 60_000;

/** `directory` must have been made for `atMs`. Undefined if no logs were recorded then. */
export function logsAt({ logs, logSpans }: Seen, directory: Directory, atMs: number): Log[] | undefined {
  const span = logSpans.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
  if (span === undefined) return undefined;
  return directory.parties.map((party): Log => {
    const offsetMs = directory.nowMs(party) - atMs;
    const entries = (logs.get(party.id) ?? []).filter((each) => each.atMs <= atMs && each.atMs > atMs - LOG_MEMORY_MS);
    const served = entries.filter(({ isServed }) => isServed);
    const servedMs = new Map(served.map((each) => [each.request, each.atMs]));
    const isMended = (each: LogEntry): boolean =>
      each.request !== undefined && (servedMs.get(each.request) ?? 0) >= each.atMs;
    const errors = entries.flatMap((each) =>
      each.error ? { ...each.error, atMs: each.atMs + offsetMs, isMended: isMended(each) } : [],
    );
    return {
      owner: party.id,
      startedMs: party.startedMs ?? party.createdMs,
      errors: span.unread.includes(party.id) ? undefined : errors,
      complaints: entries.flatMap((each) =>
        each.complaint && !isMended(each)
          ? { ...each.complaint, atMs: each.atMs + offsetMs, isFollowed: (served.at(-1)?.atMs ?? 0) >= each.atMs }
          : [],
      ),
      check: party.health === 'unhealthy' ? entries.filter(({ check }) => check).at(-1)?.check : undefined,
    };
  });
}
