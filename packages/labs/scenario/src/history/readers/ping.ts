// The output of `ping -D` as a trace. Each probe holds from when it was sent until the next one: with half of its
// round trip, or as an outage if it got no answer.

import type { NetworkHistory } from '@netreel/host';
import { MICROSECOND, MILLISECOND, SECOND } from '@netreel/sim';
import { ROWS_MAX, TableError } from '../../links/table.js';
import { onePath, timingOf } from './timing.js';

interface Reply {
  readonly probe: number;
  readonly sentNs: number;
  readonly roundTripNs: number;
  readonly line: number;
}

const REPLY = /\b(?:icmp_)?[sr]eq=(\d+) .{0,40}?=(\d+(?:[.,]\d+)?) ?ms/;
const STAMP = /^\s*\[(\d+)[.,](\d+)\]/;
const HEADER = /^\s*PING /;
const SEQUENCES = 65_536;
/** A sequence number that falls by more has wrapped. */
const REORDERED_MAX = 4_096;
/** ping rounds a long round trip to milliseconds, so a probe can seem to precede the one before it. */
const ROUNDING_NS = 2 * MILLISECOND;
const ALWAYS_PPM = 1_000_000;

export const isPingOutput = (text: string): boolean => REPLY.test(text) || /^PING \S+ ?\(.*bytes/m.test(text);

/** Throws a TableError. */
export function readPing(text: string): NetworkHistory {
  const lines = text.split(/\r\n?|\n/);
  const { replies, least, most } = readProbes(lines);
  if (replies.length < 2) throw new TableError('a trace needs at least two answers to ping');
  const first = lines.some((line) => HEADER.test(line)) ? Math.min(1, least) : least;
  const last = Math.max(most, Number(/^(\d+) packets transmitted/m.exec(text)?.[1] ?? 0) - (first === 0 ? 1 : 0));
  if (last - first >= ROWS_MAX) throw new TableError(`a trace has at most ${ROWS_MAX} probes`);
  const [times, delays, losses]: [number[], number[], number[]] = [[], [], []];
  for (let probe = first, next = 1; probe <= last; probe++) {
    if (probe > replies[next]!.probe && next < replies.length - 1) next++;
    const [before, after] = [replies[next - 1]!, replies[next]!];
    const intervalNs = (after.sentNs - before.sentNs) / (after.probe - before.probe);
    if (intervalNs < -ROUNDING_NS) throw new TableError('the time falls while icmp_seq rises', after.line);
    const sentNs = before.sentNs + (probe - before.probe) * intervalNs;
    const latest = probe >= after.probe ? after : before;
    times.push(Math.max(sentNs, (times.at(-1) ?? -Infinity) + MICROSECOND));
    delays.push(Math.round(latest.roundTripNs));
    losses.push(latest.probe === probe ? 0 : ALWAYS_PPM);
  }
  const timing = timingOf(times);
  return onePath('ping', timing.periodNs, {
    isRoundTrip: true,
    delayNs: { ...timing, values: delays },
    ...(losses.includes(ALWAYS_PPM) && { lossPpm: { ...timing, values: losses } }),
  });
}

/** The replies in the order of their probes, and the range of probes that any line names. */
function readProbes(lines: readonly string[]): { replies: Reply[]; least: number; most: number } {
  const replies = new Map<number, Reply>();
  let [least, most] = [Infinity, -1];
  let firstSecond: number | undefined;
  for (const [place, text] of lines.entries()) {
    const line = place + 1;
    if (HEADER.test(text) && most >= 0) throw new TableError('a second run of ping begins; keep one', line);
    const sequence = Number(/\b(?:icmp_)?[sr]eq=(\d+)/.exec(text)?.[1]);
    const [, , ms] = REPLY.exec(text) ?? [];
    const isCutOff = ms === undefined && text.includes('bytes from');
    if (Number.isNaN(sequence) || isCutOff) continue;
    const probe = sequence + SEQUENCES * Math.max(0, Math.ceil((most - REORDERED_MAX - sequence) / SEQUENCES));
    [least, most] = [Math.min(least, probe), Math.max(most, probe)];
    if (ms === undefined || text.includes('DUP!')) continue;
    if (replies.has(probe)) throw new TableError(`icmp_seq=${sequence} comes again; keep one run of ping`, line);
    const [, second, fraction] = STAMP.exec(text) ?? [];
    if (second === undefined) throw new TableError('this answer has no timestamp; record with ping -D', line);
    firstSecond ??= Number(second);
    const roundTripNs = Number(ms.replace(',', '.')) * MILLISECOND;
    const sentNs = (Number(second) - firstSecond + Number(`0.${fraction!}`)) * SECOND - roundTripNs;
    replies.set(probe, { probe, sentNs, roundTripNs, line });
  }
  return { replies: [...replies.values()].sort((one, other) => one.probe - other.probe), least, most };
}
