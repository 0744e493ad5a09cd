// The lines that fping prints, as text or with -J as JSON. It has no translations.

import { MILLISECOND } from '@netreel/sim';
import { z } from 'zod';
import { LOST } from './losses.js';
import { decimalOf, nanosecondsOf } from './ping-lines.js';

/** `before` may hold a time, and `column` is that of a probe's number. */
export type FpingLine = { readonly target: string; readonly before: string } & (
  | { readonly kind: 'probe'; readonly column: number; readonly sequence: number; readonly outcome: number }
  | {
      readonly kind: 'summary';
      readonly sent: number;
      readonly received: number;
      readonly meanNs: number;
      readonly endsInterval?: boolean;
    }
  | { readonly kind: 'list'; readonly outcomes: readonly number[] }
  | { readonly kind: 'error' }
);

const PROBE = / : \[(\d+)\], (?:\d+ bytes, (\d+\.?\d*) ms|timed out)(?!.* : \[)/;
const SUMMARY = /(?<!\S)(\S+) +: xmt\/rcv\/%loss = (\d+)\/(\d+)\/\d+%(?:.*? min\/avg\/max = [\d.]+\/([\d.]+)\/)?/;
const LIST = /(?<!\S)(\S+) +:((?: (?:\d+\.\d+|\d{3,}|-))+) *$/;
const ERROR = /^.*ICMP (?!Redirect).* for ICMP Echo sent to (\S+)|(?<!\S)(\S+): error while sending ping/;
const JSON_START = /\{"(?:resp|timeout|summary|intSum|vSum)": *\{"(?:host|time|timestamp)"(?!.*\{")/;
/** A second answer, a redirect, and the totals of -s. */
const FILLER = / : duplicate for \[|ICMP Redirect|^ +[\d.]+ [a-zA-Z ()]+$|^\{"stats":.*\}\} *$/;

const host = z.string();
const probeShape = z.object({ host, seq: z.int().min(0), timestamp: z.string().default('') });
const summaryShape = z.object({
  host,
  xmt: z.int().min(0),
  rcv: z.int().min(0),
  rttAvg: z.number().optional(),
  time: z.number().optional(),
});
const jsonShape = z
  .object({
    resp: probeShape.extend({ rtt: z.number().min(0) }),
    timeout: probeShape,
    summary: summaryShape,
    intSum: summaryShape,
    vSum: z.object({ host, values: z.array(z.number().min(0).nullable()) }),
  })
  .partial();

export const isFpingOutput = (head: string): boolean =>
  [PROBE, SUMMARY, JSON_START, /^\S+ +:(?: (?:\d+\.\d+|\d{3,}|-)){2,}\s*$/m].some((line) => line.test(head));

export const isFpingFiller = (line: string): boolean => FILLER.test(line);

export function fpingLineIn(line: string): FpingLine | undefined {
  const probe = PROBE.exec(line);
  if (probe !== null) {
    // Shorter names are padded.
    const words = line.slice(0, probe.index).trimEnd();
    const before = words.slice(0, words.lastIndexOf(' ') + 1);
    const target = words.slice(before.length);
    return {
      kind: 'probe',
      target,
      before,
      column: probe.index,
      sequence: decimalOf(probe[1]!),
      outcome: probe[2] === undefined ? LOST : nanosecondsOf(probe[2]),
    };
  }
  const start = line.includes('}}') ? line.search(JSON_START) : -1;
  if (start >= 0) return jsonLineIn(line, start);
  const summary = SUMMARY.exec(line);
  if (summary !== null)
    return summaryOf(summary[1]!, line.slice(0, summary.index), Number(summary[2]), Number(summary[3]), summary[4]);
  const list = LIST.exec(line);
  if (list !== null)
    return {
      kind: 'list',
      target: list[1]!,
      before: line.slice(0, list.index),
      outcomes: list[2]!.trim().split(' ').map(outcomeOf),
    };
  const error = ERROR.exec(line);
  return error === null ? undefined : { kind: 'error', target: error[1] ?? error[2]!, before: '' };
}

function jsonLineIn(line: string, start: number): FpingLine | undefined {
  let json: unknown;
  try {
    json = JSON.parse(line.slice(start));
  } catch {
    return undefined;
  }
  const { resp, timeout, summary, intSum, vSum } = jsonShape.safeParse(json).data ?? {};
  const [probe, counts] = [resp ?? timeout, summary ?? intSum];
  if (probe !== undefined)
    return {
      kind: 'probe',
      target: probe.host,
      before: `${line.slice(0, start)}[${probe.timestamp}]`,
      column: line.lastIndexOf('"seq"'),
      sequence: probe.seq,
      outcome: outcomeOf(resp?.rtt),
    };
  if (counts === undefined)
    return vSum && { kind: 'list', target: vSum.host, before: '', outcomes: vSum.values.map(outcomeOf) };
  const read = summaryOf(counts.host, `${counts.time ?? ''}`, counts.xmt, counts.rcv, counts.rttAvg);
  return read && { ...read, endsInterval: intSum !== undefined };
}

/** Undefined if it has answers and no mean, as when it is cut off. */
const summaryOf = (target: string, before: string, sent: number, received: number, meanMs?: string | number) =>
  received > 0 && meanMs === undefined
    ? undefined
    : { kind: 'summary' as const, target, before, sent, received, meanNs: outcomeOf(meanMs) };

const outcomeOf = (ms: string | number | null | undefined): number =>
  ms === undefined || ms === null || ms === '-' ? LOST : Math.round(Number(ms) * MILLISECOND);
