import { meanOf, outagesOf, valueAt } from '@netreel/host';
import { RandomStream, SECOND } from '@netreel/sim';
import { describeHistory } from '../describe.js';
import { readHistoryText } from '../read.js';

const BEGIN_MS = Date.parse('2026-12-31T23:59:50Z');
/** One probe a second: 20 ms, then 80 ms from second 5, and an outage from second 8 to 13. */
const ROUND_TRIPS: number[] = Array.from({ length: 30 }, (_, probe) =>
  probe >= 8 && probe < 13 ? 0 : probe < 5 ? 20 : 80,
);

const lines = (line: (probe: number, ms: number, at: Date) => string, roundTrips = ROUND_TRIPS): string =>
  roundTrips.map((ms, probe) => line(probe, ms, new Date(BEGIN_MS + probe * 1000 + ms))).join('\n');
const reply = (probe: number, ms: number): string =>
  ms === 0 ? '' : `64 bytes from 192.0.2.1: icmp_seq=${(probe + 1) % 65_536} ttl=60 time=${ms} ms`;
const epoch = (at: Date): string => `[${(at.getTime() / 1000).toFixed(6)}]`;
const stamped = (probe: number, ms: number, at: Date): string => (ms === 0 ? '' : `${epoch(at)} ${reply(probe, ms)}`);
const time = (at: Date): string => at.toISOString().slice(11, 23);
const fping = (probe: number, ms: number): string =>
  `db : [${probe}], ${ms ? `64 bytes, ${ms}.0 ms` : 'timed out'} (1 avg)`;
const HEADER = 'PING db (192.0.2.1) 56(84) bytes of data.\n';
const HEADER_6 = 'PING6(56=40+8+8 bytes) ::2 --> db\n';
const BSD_HEADER = 'PING db (192.0.2.1): 56 data bytes\n';

const inSeconds = (text: string): number[][] =>
  outagesOf(readHistoryText(text).paths[0]!).map(({ fromNs, untilNs }) => [fromNs / SECOND, untilNs / SECOND]);
const logOf = (pattern: string): string =>
  lines(
    stamped,
    [...pattern].map((sign) => (sign === '.' ? 20 : 0)),
  );

it.each([
  ['-D', HEADER + lines(stamped), true],
  ['no times', HEADER + lines(reply), false],
  ['doubled lines', HEADER + lines((n, ms) => `${reply(n, ms)}\n${reply(n, ms)}`), false],
  ['-O', HEADER + lines((n, ms, at) => stamped(n, ms, at) || `${epoch(at)} no answer yet for icmp_seq=${n + 1}`), true],
  ['BusyBox', BSD_HEADER + lines((n, ms) => reply(n - 1, ms).replace('icmp_', '')), false],
  [
    'macOS',
    BSD_HEADER + lines((n, ms, at) => `${time(at)} ${reply(n - 1, ms) || `Request timeout for icmp_seq ${n}`}`),
    false,
  ],
  ['ping6', HEADER_6 + lines((n, ms) => (ms ? `16 bytes from ::1, icmp_seq=${n} hlim=9 time=${ms} ms` : '')), false],
  [
    'German',
    HEADER
      + lines((n, ms) =>
        reply(n, ms)
          .replace('bytes from', 'Bytes von')
          .replace(/time=\d+/, `Zeit=${ms},0`),
      ),
    false,
  ],
  [
    'journald',
    HEADER + lines((n, ms, at) => `${at.toISOString().replace('Z', '+0000')} web ping[2031]: ${reply(n, ms)}`),
    true,
  ],
  ['ts', HEADER + lines((n, ms, at) => `${n < 10 ? 'Dec 31' : 'Jan 01'} ${time(at)} ${reply(n, ms)}`), false],
  [
    'French',
    HEADER
      + lines((n, ms) => (ms ? `64\u00a0octets de 192.0.2.1\u00a0: icmp_seq=${n + 1} ttl=60 temps=${ms}\u00a0ms` : '')),
    false,
  ],
  [
    'Czech, with -O',
    'PING db (192.0.2.1) 56 (84) datových bajtů.\n'
      + lines((n, ms) =>
        ms ? `64 bajtů z 192.0.2.1: pořadí=${n + 1} TTL=60 čas=${ms} ms` : `žádná odpověď pro pořadí=${n + 1}`,
      ),
    false,
  ],
  [
    'fping -J',
    lines((seq, rtt, at) => {
      const probe = { timestamp: epoch(at).slice(1, -1), host: 'db', seq };
      return JSON.stringify(rtt ? { resp: { ...probe, rtt } } : { timeout: probe }).concat(' ');
    }),
    true,
  ],
  ['colours and NULs', lines((n, ms) => (n % 2 ? `\0\u001b[32m${fping(n, ms)}\u001b[0m` : fping(n, ms))), false],
  ['fping -D', lines((n, ms, at) => `${epoch(at)} ${fping(n, ms)}`), true],
  ['fping -C', `${lines(fping)}\n\ndb : ${ROUND_TRIPS.map((ms) => (ms ? `${ms}.0` : '-')).join(' ')}`, false],
  ['fping -C -q', `db : ${ROUND_TRIPS.map((ms) => (ms ? `${ms}.0` : '-')).join(' ')}`, false],
])('reads the same incident from %s', (_, text, isDated) => {
  const { paths, beganAtMs } = readHistoryText(text);
  const periodNs = 30 * SECOND;
  expect(beganAtMs).toBe(isDated ? BEGIN_MS : undefined);
  expect(paths).toEqual([
    {
      from: '',
      to: 'db',
      sampling: { sampledNs: periodNs, lossPpm: 166_667, probes: { sent: 30, lost: 5 } },
      isRoundTrip: true,
      delayNs: { timesNs: [0, 5e9], values: [20e6, 80e6], periodNs },
      lossPpm: { timesNs: [0, 8e9, 13e9], values: [0, 1e6, 0], periodNs },
    },
  ]);
});

it('takes whole seconds from date, also for faster probes', () => {
  const text = lines((n, ms) => `${new Date(BEGIN_MS + n * 200).toUTCString()}: ${reply(n, ms)}`);
  expect(inSeconds(text)).toHaveLength(1);
  expect(readHistoryText(text).lengthNs / SECOND).toBeCloseTo(6, 0);
  expect(readHistoryText(text)).toMatchObject({ beganAtMs: BEGIN_MS - 20, caveats: [] });
});

it('without times, the summary gives the pace and the losses at the end', () => {
  const text = `${HEADER}${lines(reply)}\n41 packets transmitted, 25 received, 39% packet loss, time 20000ms`;
  expect(inSeconds(text)).toEqual([
    [4, 6.5],
    [15, 20.5],
  ]);
  expect(readHistoryText(HEADER + lines(reply)).caveats).toContainEqual(expect.stringContaining('1 s apart'));
});

it('a late or second answer is no loss, and a loss that ICMP explains is an outage', () => {
  const text = `${HEADER}[100.020] ${reply(0, 20)}
[102.000] no answer yet for icmp_seq=2
[102.020] ${reply(2, 20)}
[102.030] ${reply(2, 30)} (DUP!)
[102.500] ${reply(1, 1500)}
[103.001] From g (192.0.2.9) icmp_seq=4 Destination Host Unreachable
[104.040] ${reply(4, 40)}
[105.040] 64 bytes from 192.0.2.1: icmp_seq=6 tt`;
  expect(readHistoryText(text).paths[0]).toMatchObject({
    delayNs: { timesNs: [0, 1e9, 2e9, 4e9], values: [20e6, 1500e6, 20e6, 40e6] },
    lossPpm: { timesNs: [0, 3e9, 4e9], values: [0, 1e6, 0], periodNs: 5e9 },
  });
});

it.each([1, 5, 20, 50])('%d%% of random loss stays a rate, and an outage within it stays one', (percent) => {
  const random = new RandomStream(1, 'ping');
  const isLost = (probe: number): boolean => (probe >= 2000 && probe < 2020) || random.chance(percent, 100);
  const pattern = `.${Array.from({ length: 4000 }, (_, probe) => (isLost(probe + 1) ? 'x' : '.')).join('')}.`;
  const lost = pattern.replaceAll('.', '').length;
  const outages = inSeconds(logOf(pattern));
  expect(meanOf(readHistoryText(logOf(pattern)).paths[0]!.lossPpm!) / 1e6).toBeCloseTo(lost / pattern.length, 4);
  expect(outages.filter(([from, until]) => from! <= 2000 && until! >= 2020)).toHaveLength(1);
  expect(outages.reduce((sum, [from, until]) => sum + until! - from!, -20)).toBeLessThan(0.1 * lost);
});

it('a flapping link has outages, and a single loss is none', () => {
  expect(inSeconds(logOf(`${'......xxxxxx'.repeat(10)}.`))).toHaveLength(10);
  const { lossPpm } = readHistoryText(logOf(`${'.'.repeat(50)}x${'.'.repeat(50)}`)).paths[0]!;
  expect(lossPpm).toMatchObject({ timesNs: [0, 35e9, 66e9], values: [0, Math.round(1e6 / 31), 0] });
});

it('numbers wrap, and a run that follows without a header is no outage', () => {
  const run = (count: number, afterMs: number): string =>
    lines(
      (n, ms, at) => stamped(n, ms, new Date(at.getTime() + afterMs)),
      Array.from({ length: count }, () => 20),
    );
  const { lengthNs, paths } = readHistoryText(`${run(75_000, 0)}\n${run(10, 75_100_000)}`);
  expect([lengthNs, paths[0]!.lossPpm]).toEqual([75_110 * SECOND, undefined]);
});

it('runs of one probe each take their times from their neighbours', () => {
  const summary = (ms: number): string =>
    `1 packets transmitted, ${ms ? '1 received, 0' : '0 received, 100'}% packet loss`;
  expect(inSeconds(lines((_, ms, at) => `${HEADER}${stamped(0, ms, at)}\n${summary(ms)}`))).toEqual([[8, 13]]);
});

it('an outage at the end of a run does not last until the next run', () => {
  const first = `${HEADER}${lines(stamped)}\n40 packets transmitted, 25 received, 37% packet loss`;
  const second = HEADER + lines((n, ms, at) => stamped(n, ms, new Date(at.getTime() + 3_600_000)));
  expect(inSeconds(`${first}\n${second}`)).toEqual([
    [8, 13],
    [30, 40],
    [3608, 3613],
  ]);
});

it('goes on where the clock was set back', () => {
  const text = lines((n, ms, at) => stamped(n, ms, new Date(at.getTime() - (n > 3 ? 3_600_000 : 0))));
  expect(inSeconds(text)).toEqual([[8, 13]]);
});

it("fping's summaries give a path for each target, and the losses beside an outage belong to it", () => {
  const block = (received: number, place: number): string => `[10:00:${15 + 5 * place}]
a  : xmt/rcv/%loss = 5/${received}/0%${received ? ', min/avg/max = 1.0/20.0/30.0' : ''}
bb : xmt/rcv/%loss = 5/5/0%, min/avg/max = 1.0/7.0/30.0\n`;
  const text = `${[5, 5, 3, 0, 4, 5].map(block).join('')}\na  : xmt/rcv/%loss = 30/22/26%, min/avg/max = 1.0/20.0/30.0`;
  expect(inSeconds(text)).toEqual([[13, 21]]);
  expect(readHistoryText(text).paths.map(({ to, delayNs }) => [to, delayNs!.values])).toEqual([
    ['a', [20e6]],
    ['bb', [7e6]],
  ]);
});

it.each([
  '30 packets transmitted, 20 packets received, 2 duplicates, 33% packet loss',
  '30\u00a0paquets transmis, 20 reçus, +1 erreurs, 33,3333\u00a0% paquets perdus, temps 29000\u00a0ms',
  '30 paket iletildi, 20 alındı, %33,3333 paket kaybı, zaman 29000ms',
  '已发送 30 个包， 已接收 20 个包, 33.3333% 包丢失, 耗时 29000 毫秒',
  '2026-03-03 14:00:59, 30 packets transmitted, 20 received, 33% packet loss, time 29000ms',
])('the summary %s gives the losses at the end', (summary) => {
  expect(inSeconds(`${HEADER}${lines(reply, ROUND_TRIPS.slice(0, 25))}\n${summary}`)).toEqual([
    [8, 13],
    [25, 30],
  ]);
});

it.each(['noch keine Antwort für icmp_seq=N', 'icmp_seq=N が未応答です', 'ping: sendmsg: Network is down'])(
  'a log that ends with "%s" ends with an outage',
  (line) => {
    const last = [31, 32, 33].map((number) => line.replace(/(?<==)N/, `${number}`));
    expect(inSeconds([HEADER + lines(reply), ...last].join('\n')).at(-1)).toEqual([30, 33]);
  },
);

it('an error of ICMP after a time of day is understood', () => {
  const error = (probe: number): string => `From 192.0.2.9 icmp_seq=${probe + 1} Destination Host Unreachable`;
  const text = lines((n, ms, at) => `${time(at)} ${reply(n, ms) || error(n)}`);
  expect(readHistoryText(text).caveats).toEqual([]);
});

it('a second answer is none in any language', () => {
  const text = lines((n, ms) => (ms ? `${reply(n, ms)}\n${reply(n, ms + 1)} (重複!)` : ''));
  expect(readHistoryText(HEADER + text)).toEqual(readHistoryText(HEADER + lines(reply)));
});

/** A run of two probes after each date. */
const runsAt = (...dates: string[]): string =>
  dates
    .map(
      (date) =>
        `${date}\n${HEADER}${lines(reply, [20, 20])}\n2 packets transmitted, 2 received, 0% packet loss, time 1000ms\n`,
    )
    .join('');

it.each([
  [['13/03/2026 02:00:00', '14/03/2026 03:00:00'], 25, '2026-03-13', undefined],
  [['03/12/26 2:00:00 PM', '03/13/26 3:00:00 PM'], 25, '2026-03-12', undefined],
  [['01.03.2026 02:00:00', '02.03.2026 03:00:00'], 25, '2026-03-01', undefined],
  [['2026年 3月 1日 日曜日 02:00:00 JST', '2026年 3月 2日 月曜日 03:00:00 JST'], 25, '2026-03-01', undefined],
  [['03/01/2026 23:30:00', '03/02/2026 00:30:00'], 1, '2026-03-01', 'are read with the month first'],
  [['Sa 28. Feb 02:00:00 CET 2026', 'Mo 2. Mär 03:00:00 CET 2026'], 121, undefined, 'taken to be 31 days'],
  [['lun. 02 févr. 2026 02:00:00 CET', 'mar. 03 févr. 2026 03:00:00 CET'], 25, undefined, 'only the days count'],
  [['2026-10-25 02:10:00', '2026-10-25 02:50:00', '2026-10-25 02:10:00'], 1, '2026-10-25', 'an hour twice'],
])('reads the dates %j', (dates, hours, day, caveat) => {
  const { lengthNs, beganAtMs, caveats } = readHistoryText(runsAt(...dates));
  expect([lengthNs / SECOND, beganAtMs && new Date(beganAtMs).toISOString().slice(0, 10)]).toEqual([
    hours * 3600 + 2,
    day,
  ]);
  const ofDates = caveats.filter((text) => !text.includes('without samples'));
  expect(ofDates.at(-1)).toEqual(caveat && expect.stringContaining(caveat));
});

it('the time between runs is a gap, which counts in no figure', () => {
  const dead = `${HEADER}2 packets transmitted, 0 received, 100% packet loss`;
  const text = `${runsAt('2026-03-03 14:00:00')}2026-03-03 14:01:38\n${dead}`;
  expect(describeHistory(readHistoryText(text))).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/2 of 4 probes or 50% lost; .*; 4% of the time probed$/),
      expect.stringContaining('It has a gap without samples of 1m36s at 2s'),
    ]),
  );
  expect(valueAt(readHistoryText(text).paths[0]!.lossPpm, 50 * SECOND)).toBe(500_000);
});

it('a ping that finds no route at its start has lost a probe', () => {
  const text = `${runsAt('2026-03-03 14:00:00')}2026-03-03 14:00:02\nping: connect: Network is unreachable\n`;
  expect(inSeconds(text + runsAt('2026-03-03 14:00:03'))).toEqual([[2, 3]]);
});

it('runs without times follow each other, each at its own pace', () => {
  const run = (ms: number): string =>
    `${HEADER}${lines(reply)}\n30 packets transmitted, 25 received, 16% packet loss, time ${ms}ms\n`;
  const text = run(29_000) + run(290_000);
  expect(inSeconds(text)).toEqual([
    [8, 13],
    [110, 160],
  ]);
  expect(readHistoryText(text).caveats).toEqual(['has 2 runs without a time, taken to follow each other at once']);
});

it('each of two pings in one file has its own summary', () => {
  const both = lines((n, ms) => `${reply(n, ms)}\n${reply(n, ms).replace('.2.1', '.2.2')}`);
  const text = `${HEADER}${HEADER.replace('db (192.0.2.1', 'web (192.0.2.2')}${both}
--- db ping statistics ---
40 packets transmitted, 25 received, 37% packet loss`;
  expect(readHistoryText(text).paths.map(({ sampling }) => sampling!.probes!.sent)).toEqual([40, 30]);
});

it("an error before fping's first time-out is no further probe", () => {
  const text = `ICMP Host Unreachable from 192.0.2.9 for ICMP Echo sent to db\n${lines(fping, [0, 20, 20])}`;
  expect(readHistoryText(text).paths[0]!.sampling!.probes).toEqual({ sent: 3, lost: 1 });
});

it('an answer that the summary counts and the file lacks is no loss', () => {
  const summary = '30 packets transmitted, 25 received, 16% packet loss, time 29000ms';
  const text = `${HEADER}${lines((n, ms) => (n === 20 ? '' : reply(n, ms)))}\n${summary}`;
  const { paths, caveats } = readHistoryText(text);
  expect(paths[0]!.sampling!.probes).toEqual({ sent: 29, lost: 5 });
  expect(caveats).toEqual([expect.stringContaining('(line 32: it counts 25 answers, and the file has 24 of them)')]);
});

it.each([
  [runsAt('01/03/2026 02:00:00', '02/03/2026 02:00:00'), 'the dates may begin with the day or the month'],
  [HEADER + lines((n) => `16 bytes from 192.0.2.1: icmp_seq=${n + 1} ttl=60`), 'lines were not understood'],
  [`${HEADER}\n9 packets transmitted, 9 received, 0% packet loss`, 'counts 9 answers, and the file has 0'],
  ['Ответ от 192.0.2.1: число байт=32 время=20мс TTL=60\n'.repeat(3), 'the ping of Windows'],
  ['db : xmt/rcv/%loss = 5/5/0%', 'record with fping -D'],
  [`${HEADER}\n99999999999 packets transmitted, 0 received, 100% packet loss`, 'at most 10,000,000'],
])('refuses output %#', (text, problem) => {
  expect(() => readHistoryText(text)).toThrow(problem);
});
