import { readHistoryText, traceOf } from '@netreel/network-history';
import { readScenario } from '../read.js';
import { readRoundTrips } from './round-trips.js';

const readTrace = (text) => traceOf(readHistoryText(text));

it.each([
  'time,rate,delay,loss\n0,1.5Mbit,20ms,0\n2s,0,30ms,0.5%',
  'Ship, day 3;;;\r\n\r\nTime (s);Rate [Mbit/s];RTT (ms);Packet loss %\r\n0;1,5;40;0\r\n2;0;60;0,9975\r\n;;;\r\n',
  ',time_ms,bw_kbps,latency_ms,loss_pct,note\n0,1000,1.5e3,20,0,"calm, dry"\n1,3000,0,30,.5,',
  'time (s);rate (bit/s);delay (us);loss (%)\n0;1.500.000;20.000,0;0\n2;0;30 000;0,5',
  'time (s);rate (Mbit/s);delay (ms);loss (%)\n0;1.500;20;0\n2;0;30;0.5',
  '# time rate delay loss\n0s  1500kbit 20ms 0%\n2s  0 30ms 0.5%\n',
])('reads the trace %j', (text) => {
  const series = (...values: number[]) => ({ timesNs: [0, 2e9], periodNs: 4e9, values });
  expect(readTrace(text)).toEqual({ bandwidth: series(1.5e6, 0), latency: series(20e6, 30e6), loss: series(0, 5000) });
});

it.each([
  ',us-1,eu-1,asia\nus-1,0,70.5,200\neu-1,70.5,0,150\nasia,200,150,0',
  'Round trips\nfrom/to;US 1;EU (Ireland) eu-1\nUS 1;-;70,5 ms\nEU (Ireland) eu-1;;-',
  'RTT (s)\teu-1\nus-1\t0.0705',
  'source,destination,rtt_us\nus-1,eu-1,70500',
])('reads the round trips %j', (text) => {
  expect(readRoundTrips(text, ['us-1', 'eu-1'])).toEqual([
    { from: 'eu-1', to: 'us-1', latencyNs: 35_250_000 },
    { from: 'us-1', to: 'eu-1', latencyNs: 35_250_000 },
  ]);
});

const TRACE = 'links: [{ from: a, trace: f }]';
const STAR = '{ between: [a, s] }, { between: [b, s] }, { between: [c, s] }';

it.each([
  ['links: [{ between: [a, b], queue: 5 }]', '', 'a queue needs a bandwidth'],
  ['links: [{ between: [a, b], ecn-threshold: 5 }]', '', 'ecn-threshold needs a bandwidth'],
  ['links: [{ between: [a, b], bandwidth: 1Mbit, ecn-threshold: 5ms }]', '', "is not a queue's length"],
  ['links: [{ between: [a, b], bandwidth: 1Mbit, queue: 30kB, ecn-threshold: 20 }]', '', 'the queue is full before'],
  ['links: [{ between: [a, b], bandwidth: 1Mbit, queue: red }]', '', '"red" is not a queue'],
  ['links: [{ between: [a, b], to: a, loss: 1% }]', '', 'either between'],
  ['links: [{ between: [a, a], loss: 1% }]', '', 'the same host'],
  ['links: [{ to: d, loss: 1% }]', '', 'no host "d"'],
  ['links: [{ to: a, bandwidth: 1Mbit, trace: f }]', '1', 'f gives the bandwidth too'],
  [TRACE, 'time,rate\n0,5', 'f:2: column "rate": 5 has no unit'],
  [TRACE, 'time,rate (kbit/s)\n0,"1,500"', 'is ambiguous'],
  [TRACE, 'time;rate (kbit/s)\n0;8.000', '"8.000" is ambiguous; write 8000 or 8'],
  [TRACE, 'time;rate (kbit/s)\n0;1.234', 'write 1234 or 1.2340'],
  [TRACE, 'time\trate (kbit/s)\n0\t2.500', 'write 2500 or 2.5'],
  [TRACE, 'time,rate (MB/s)\n0,1', 'counts bytes'],
  [TRACE, 'time,rate,dealy\n0,1Mbit,5ms', '"dealy" would have no effect'],
  [TRACE, 'time,loss\n2s,0\n1s,0', 'f:3: the time must be later'],
  [TRACE, 'time,loss\n#REF!,0\n1s,0', 'not "#REF!"'],
  [TRACE, 'time,loss\n01/02/2026,0\n02/02/2026,0', 'may begin with the day or the month'],
  [
    TRACE,
    'time,loss\n2026-02-28,0\n2026-02-30,0\n2026-02-31,0',
    'f:3: 2 of 3 rows were not understood (first line 3: expected a date',
  ],
  [TRACE, '64 bytes from h: icmp_seq=1 ttl=5 time=2 ms', 'record with LC_ALL=C ping -D'],
  [TRACE, '{"intervals":[],"error":"unable to connect"}', 'measured nothing: unable to connect'],
  ['links: [{ to: a, rate: 1Mbit }]', '', 'did you mean bandwidth?'],
  ['links: [{ to: a, max_queue_size: 5 }]', '', 'did you mean queue?'],
  ['links: [{ to: a, rtt: 5ms }]', '', 'half of it as latency'],
  [`switches: [s], links: [${STAR}, { from: router, loss: 1% }]`, '', 'router has no link'],
  [TRACE, '5\n3\n2', 'f:2: 2 of 3 lines were not understood'],
  ['links: [{ between: [a, b] }]', '', 'a link needs latency'],
  ['reroute-after: 1s', '', 'no effect without switches'],
  ['switches: [a]', '', 'the name a is taken'],
  [`switches: [s, t], links: [${STAR}]`, '', 't has no link'],
  ['switches: [s], links: [{ between: [a, s] }, { between: [b, s] }]', '', 'c has no link'],
  ['switches: [s], links: [{ between: [a, s] }, { between: [b, s] }, { from: c, to: s }]', '', 'from a to c'],
  [`switches: [s], links: [${STAR}, { between: [a, b], jitter: 1ms }]`, '', 'past the switches'],
  [`switches: [s], links: [${STAR}, { from: s, loss: 1% }]`, '', 'needs both ends'],
  [`switches: [s], links: [${STAR}], round-trips: f`, '', 'latencies follow from the links'],
  ['round-trips: f', ',a,b\na,0,9', 'f has no round trips of c'],
  ['round-trips: f', ',a,b,c\na,0,9,9', 'no round trip between b and c'],
])('refuses { %s } with %j', (keys, text, problem) => {
  const scenario = `hosts: [a, b, c]\nunderlay: { ${keys} }`;
  expect(() => readScenario('lab.yaml', scenario, 1, (name) => ({ name, text }))).toThrow(problem);
});

it.each([
  ['steps: [{ fault: { partition: [[s], [u]] } }]', 'no link joins these ends; s is linked to a, b, c, t'],
  ['steps: [{ fault: { loss: 1%, from: s, interface: eth0 } }]', 'no effect on the links of s'],
  ['measure: { m: { link: [s, u], take: rate } }', 'no link leads from s to u'],
])('among switches, refuses %s', (keys, problem) => {
  const underlay = `{ switches: [s, t, u], links: [${STAR}, { between: [s, t] }, { between: [t, u] }] }`;
  expect(() => readScenario('lab.yaml', `hosts: [a, b, c]\nunderlay: ${underlay}\n${keys}`)).toThrow(problem);
});

it.each([
  'timestamp (s),rtt (ms)\n1700000000,20\n1700000002,80',
  '"Time","ping"\n1700000002000,80 ms\n1700000000000,20 ms',
  '_time,rtt_ms\n2026-03-01T23:59:59.5Z,20\n2026-03-02T01:00:01.5+01:00,80',
  'Date;Time;RTT (ms)\n01.03.2026;23:59:59;20\n02.03.2026;00:00:01;80',
  'datetime,rtt_ms\n3/1/26 11:59:59 AM,20\n3/1/26 12:00:01 PM,80',
  '@timestamp,rtt_ms\n"Mar 1, 2026 @ 10:00:00.000",20\n"Mar 1, 2026 @ 10:00:02.000",80',
  '[1700000000.02] 64 bytes from h: icmp_seq=65535 ttl=5 time=20 ms\n[1700000002.08] icmp_seq=0 ttl=5 time=80 ms',
])('reads the clock times of %j', (text) => {
  expect(readTrace(text)).toEqual({ latency: { timesNs: [0, 2e9], periodNs: 4e9, values: [10e6, 40e6] } });
});

it("iperf3's payload becomes a rate of frames, as the receiver saw it", () => {
  const intervals = [1448, 0].map((rate) => ({ sum: { seconds: 0.5, bits_per_second: rate } }));
  const sent = [{ sum: { seconds: 1, bits_per_second: 9000, sender: true } }];
  const expected = { bandwidth: { timesNs: [0, 5e8], periodNs: 1e9, values: [1514, 0] } };
  expect(readTrace(JSON.stringify({ intervals: sent, server_output_json: { intervals } }, null, 1))).toEqual(expected);
  expect(readTrace(intervals.map((data) => JSON.stringify({ event: 'interval', data })).join('\n'))).toEqual(expected);
});

it.each([
  ['between: [b, a], latency: 1ms, bandwidth: 1Mbit', 1],
  ['between: [a, b], bandwidth: 2Mbit', 0],
  ['from: a, to: b, latency: 1ms, bandwidth: 2Mbit', 0],
])('a second entry { %s } gets %d warnings', (keys, count) => {
  const links = `[{ between: [a, b], latency: 1ms, bandwidth: 1Mbit }, { ${keys} }]`;
  const { lab } = readScenario('lab.yaml', `hosts: [a, b]\nunderlay: { links: ${links} }`);
  expect(lab.underlay.caveats ?? []).toHaveLength(count);
});

const RECEIVED = { seconds: 1, bits_per_second: 4e6, sender: false };

it.each([
  ['a receiver', { target_bitrate: 0 }, RECEIVED, undefined],
  ['a sender', {}, { ...RECEIVED, sender: true }, "f has a sender's rates"],
  ['an early sender', {}, { ...RECEIVED, sender: undefined, retransmits: 0 }, "f has a sender's rates"],
  ['streams at their rate', { target_bitrate: 1e6, num_streams: 4 }, RECEIVED, 'f shows the 4 Mbit/s that'],
  ['a paced stream', { target_bitrate: 0, fqrate: 4.1e6 }, RECEIVED, 'f shows the 4.1 Mbit/s that'],
  ['streams below their rate', { target_bitrate: 2e6, num_streams: 4 }, RECEIVED, undefined],
  ['UDP without losses', { protocol: 'UDP' }, { ...RECEIVED, lost_percent: 0 }, 'f shows the rate that'],
  ['UDP that fills the link', { protocol: 'UDP' }, { ...RECEIVED, lost_percent: 60 }, undefined],
  ['UDP without a limit', { protocol: 'UDP', target_bitrate: 0 }, { ...RECEIVED, lost_percent: 0 }, undefined],
])("says whether iperf3's file of %s shows a capacity", (_, test, sum, warning) => {
  const text = JSON.stringify({ start: { test_start: test }, intervals: [{ sum }] });
  const { lab } = readScenario('lab.yaml', `hosts: [a, b]\nunderlay: { ${TRACE} }`, 1, (name) => ({ name, text }));
  expect(lab.underlay.caveats).toEqual(warning && [expect.stringContaining(warning)]);
});
