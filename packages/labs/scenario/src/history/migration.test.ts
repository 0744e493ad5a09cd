import { readHistoryText, traceOf } from '@netreel/network-history';
import { readScenario } from '../read.js';

const interval = (more = {}) => ({ sum: { seconds: 1, bits_per_second: 1448e3, sender: false }, ...more });
const stream = (...events) => events.map(([event, data]) => JSON.stringify({ event, data })).join('\n');
const TEST = [
  ['start', {}],
  ['interval', interval()],
];
const RATE = { bitsPerSecond: { values: [1514e3, 1514e3] } };

it.each([
  [
    'ping that lacks answers',
    `PING h (10.0.0.1) 56(84) bytes of data.
[1700000000.02] 64 bytes from h: icmp_seq=1 ttl=5 time=20 ms
[1700000001.04] 64 bytes from h: icmp_seq=2 ttl=5 time=40 ms
${'a remark\n'.repeat(6)}5 packets transmitted, 5 received, 0% packet loss, time 4000ms`,
    { delayNs: { values: [0, 10e6] }, lossPpm: { values: [367_544] } },
  ],
  ['a table with notes on places', 'time,rate,From,to_town\n0,1514kbit,Kiel,Oslo\n1s,1514kbit,Oslo,Kiel', RATE],
  [
    'a log with many notes and empty rows',
    `time,rate,cell,band,town\n${[0, 1, 2, 3, 4]
      .map((n) => `2026-03-03 14:00:0${n},${n % 4 ? '' : '1514kbit'},c${n},b${n},t${n}`)
      .join('\n')}`,
    RATE,
  ],
  ['two tests of iperf3', stream(...TEST, ...TEST), RATE],
  [
    'both directions of iperf3',
    JSON.stringify({ intervals: [interval({ sum_bidir_reverse: {} }), interval({ sum_bidir_reverse: {} })] }),
    RATE,
  ],
])('a run of 0.10.0 keeps its trace of %s', (_, text, link) => {
  expect(() => traceOf(readHistoryText(text))).toThrow();
  const scenario = 'hosts: [a, b]\nunderlay: { links: [{ from: a, to: b, trace: f }] }';
  const stored = `${scenario}\n---\nincluded: { f: ${JSON.stringify(text)} }`;
  expect(readScenario('lab.yaml', stored).lab.underlay.links).toMatchObject([link]);
});
