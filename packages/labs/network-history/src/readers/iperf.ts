// The output of `iperf3 --json` or `--json-stream` as the history of a path's rate.

import type { NetworkHistory } from '@netreel/host';
import { SECOND } from '@netreel/sim';
import { z } from 'zod';
import { ROWS_MAX, TableError, textOf } from '../table.js';
import { Account, EMPTY, USED, unread } from './account.js';
import { onePath, timingOf } from './timing.js';

const ADVICE = 'record with iperf3 -c HOST -R -J > iperf.json';
/** What iperf3 prints on standard error. */
const MESSAGE = /^(?:warning|iperf3):.*/i;
/** Some versions print these where they have divided by 0. */
const NO_NUMBER = /(?<=":\s?)-?(?:nan|inf(?:inity)?)\b/gi;
/** iperf3 counts payload, and a link counts Ethernet frames. */
const TCP_FRAME_RATIO = 1514 / 1448;
const UDP_HEADERS_BYTES = 42;
/** An interval that reaches this share of the offered rate was limited by the sender. */
const OFFER_REACHED = 0.9;
/** So much of the data may come in such intervals, as it does in the burst after an outage. */
const LIMITED_SHARE_MAX = 0.1;

const sumShape = z.object({
  start: z.number().optional(),
  seconds: z.number().min(0),
  bits_per_second: z.number().min(0),
  omitted: z.boolean().optional(),
  sender: z.boolean().optional(),
  retransmits: z.number().nullish(),
  lost_percent: z.number().nullish(),
});
const testShape = z
  .object({
    protocol: z.string(),
    blksize: z.number().positive(),
    bidir: z.number(),
    num_streams: z.number(),
    target_bitrate: z.number(),
    fqrate: z.number(),
  })
  .partial();
const startShape = z.object({ test_start: testShape, target_bitrate: z.number() }).partial();
const intervalShape = z.object({
  sum: sumShape,
  sum_bidir_reverse: z.object({}).optional(),
  streams: z.array(sumShape.pick({ sender: true })).optional(),
});
const sideShape = z.object({
  start: startShape.optional(),
  intervals: z.array(intervalShape.optional().catch(undefined)),
  error: z.string().optional(),
});
const reportShape = sideShape.extend({ server_output_json: sideShape.optional() });
const eventShape = z.object({ event: z.string(), data: z.unknown() });

type Sum = z.output<typeof sumShape>;
type Report = z.output<typeof reportShape>;
type Start = z.output<typeof startShape>;

export const isIperf = (head: string): boolean => /^\s{0,9}\{\s*"/m.test(head);

/** Throws a TableError. */
export function readIperf(text: string): NetworkHistory {
  const account = new Account(ADVICE);
  const report = onlyTestIn(text, account);
  const own = report.intervals.filter((each) => each !== undefined);
  if (report.start?.test_start?.bidir || own.some(hasBothDirections)) {
    throw new TableError('a test with --bidir has two rates; record each direction by itself');
  }
  // A sender counts what enters its buffer, so the receiver's figures are nearer to the link's.
  const { intervals } = own[0]?.sum.sender === false ? report : (report.server_output_json ?? report);
  const sums = sumsOf(intervals, account);
  return account.close(() => historyOf(sums, report));
}

/** The sum before an interval that is missing lasts through it. */
function sumsOf(intervals: Report['intervals'], account: Account): Sum[] {
  const sums: Sum[] = [];
  let damaged = 0;
  account.each(
    'interval',
    intervals.entries(),
    ([place]) => `number ${place + 1}`,
    ([, { sum } = { sum: undefined }]) => {
      if (sum === undefined) {
        damaged++;
        return unread('it lacks a sum with seconds and bits_per_second');
      }
      if (sum.omitted || sum.seconds * SECOND < 1) return EMPTY;
      const before = sums.at(-1) ?? sum;
      const gap = (sum.start ?? NaN) - (before.start ?? NaN) - before.seconds;
      if (gap > before.seconds / 2) {
        const missing = Math.max(0, Math.round(gap / before.seconds) - damaged);
        account.count('interval', unread('it is missing'), `after ${Math.round(sum.start! - gap)} s`, missing);
        sums[sums.length - 1] = { ...before, seconds: before.seconds + gap };
      }
      damaged = 0;
      sums.push(sum);
      return USED;
    },
  );
  return sums;
}

function historyOf(sums: readonly Sum[], report: Report): NetworkHistory {
  const { protocol, blksize = 1448 } = report.start?.test_start ?? {};
  if (sums.length === 0) throw new TableError(`iperf3 measured nothing${report.error ? `: ${report.error}` : ''}`);
  if (sums.length > ROWS_MAX) throw new TableError(`a trace has at most ${ROWS_MAX} intervals`);
  if (protocol === 'UDP' && sums[0]!.lost_percent === undefined) {
    throw new TableError("a sender of UDP reports what it offered; record with -R, or take the server's JSON");
  }
  const ratio = protocol === 'UDP' ? 1 + UDP_HEADERS_BYTES / blksize : TCP_FRAME_RATIO;
  const values = sums.map((sum) => Math.round(sum.bits_per_second * ratio));
  if (values.every((value) => value === 0)) throw new TableError('the rate is always 0');
  const bounds = [0];
  for (const { seconds } of sums) bounds.push(bounds.at(-1)! + seconds * SECOND);
  const { timesNs } = timingOf(bounds);
  const caveats = [...senderCaveats(sums), ...offerCaveats(sums, report.start ?? {})];
  const bitsPerSecond = { timesNs: timesNs.slice(0, -1), periodNs: timesNs.at(-1)!, values };
  return { ...onePath('iperf3', bitsPerSecond.periodNs, { isRoundTrip: false, bitsPerSecond }), caveats };
}

/** Version 3.12 writes no `bidir`, so the intervals have to show it. */
const hasBothDirections = ({ sum_bidir_reverse: reverse, streams = [] }: z.output<typeof intervalShape>): boolean =>
  reverse !== undefined || streams.some(({ sender }) => sender !== streams[0]!.sender);

/** Early versions of iperf3 write no `sender`, but only a sender counts retransmissions. */
function senderCaveats([first]: readonly Sum[]): string[] {
  if (!(first!.sender ?? typeof first!.retransmits === 'number')) return [];
  return [
    "has a sender's rates, which count what entered its buffer and not what the link carried; "
      + "record with -R, or take the server's JSON",
  ];
}

function offerCaveats(sums: readonly Sum[], start: Start): string[] {
  const offered = offeredRate(start);
  // Without a stated rate, the losses of UDP show how much more was offered.
  const isLimited = ({ bits_per_second: rate, lost_percent: lost }: Sum): boolean =>
    offered === undefined ? 1 - (lost ?? 100) / 100 >= OFFER_REACHED : rate >= OFFER_REACHED * offered;
  const bitsIn = (some: readonly Sum[]): number =>
    some.reduce((bits, { bits_per_second: rate, seconds }) => bits + rate * seconds, 0);
  if (bitsIn(sums.filter(isLimited)) <= LIMITED_SHARE_MAX * bitsIn(sums)) return [];
  const rate = offered === undefined ? 'rate' : `${Number((offered / 1e6).toPrecision(3))} Mbit/s`;
  return [`shows the ${rate} that iperf3 offered, and the link may be faster; record with -b above the link's rate`];
}

/** Of all streams together: Infinity without a limit, and undefined if the file does not state it. */
function offeredRate({ test_start: test = {}, target_bitrate: target }: Start): number | undefined {
  const limits = [test.target_bitrate ?? target, test.fqrate].filter((limit) => limit !== undefined);
  if (limits.length === 0) return undefined;
  return Math.min(...limits.filter((limit) => limit > 0)) * (test.num_streams ?? 1);
}

/** A server writes a report for each test, and one without intervals for each error and for its own end. */
function onlyTestIn(text: string, account: Account): Report {
  const reports = documentsIn(text, account).map((document) => {
    const { data, error } = reportShape.safeParse(document);
    if (data) return data;
    const { path, message } = error.issues[0]!;
    throw account.refusal(`expected the JSON of iperf3: ${[path.join('.'), message].filter(Boolean).join(': ')}`);
  });
  const tests = reports.filter(({ intervals }) => intervals.length > 0);
  if (tests.length > 1) {
    throw new TableError(`the file has ${tests.length} tests of iperf3; keep one, as iperf3 -s -1 does`);
  }
  return tests[0] ?? reports[0] ?? { intervals: [] };
}

/** The reports in the form of `--json`. In a stream, each begins with the event `start`. */
function documentsIn(text: string, account: Account): unknown[] {
  if (!/^\s*\{\s*"event":.*\}\s*$/m.test(text)) return valuesIn(text.replace(NO_NUMBER, 'null'), account);
  const reports: { intervals: unknown[] }[] = [];
  account.lines(textOf(text), (line) => {
    if (MESSAGE.test(line)) return EMPTY;
    const { event, data } = eventIn(line) ?? {};
    if (event === undefined) return unread('it is no whole event');
    if (event === 'start' || reports.length === 0) reports.push({ intervals: [] });
    if (event === 'interval') reports.at(-1)!.intervals.push(data);
    else Object.assign(reports.at(-1)!, { [event]: data });
    return USED;
  });
  return reports;
}

function eventIn(line: string): z.output<typeof eventShape> | undefined {
  try {
    return eventShape.parse(JSON.parse(line.replace(NO_NUMBER, 'null')));
  } catch {
    return undefined;
  }
}

/** Of objects that follow each other. Inside one, a comma would stand between } and {. */
function valuesIn(text: string, account: Account): unknown[] {
  const objects = text.replace(new RegExp(MESSAGE, 'gim'), '').split(/(?<=\})[ \t]*[\r\n]\s*(?=\{)/);
  try {
    return objects.map((json): unknown => JSON.parse(json.trim()));
  } catch (error) {
    throw account.refusal(`expected the JSON of one run of iperf3: ${(error as Error).message}`);
  }
}
