import { traceOf } from '../../links/trace.js';
import { readHistoryText } from '../read.js';

const sum = { seconds: 1, bits_per_second: 1448, sender: false };
const start = { test_start: { protocol: 'TCP' } };
const TEST = { start, intervals: [{ sum }, { sum }], end: {} };
const INTERRUPT = { start: {}, intervals: [], end: {}, error: 'interrupt - the server has terminated' };

const eventsOf = ({ start: data, intervals, ...rest }) => [
  { event: 'start', data },
  ...intervals.map((each) => ({ event: 'interval', data: each })),
  ...Object.entries(rest).map(([event, each]) => ({ event, data: each })),
];

describe.each([
  ['--json', (reports) => reports.map((report) => JSON.stringify(report, null, '\t'))],
  ['--json-stream', (reports) => reports.flatMap(eventsOf).map((event) => JSON.stringify(event))],
])('the output of iperf3 %s', (_, write) => {
  const read = (...reports) => traceOf(readHistoryText(`${write(reports).join('\n')}\n`));

  it('is that of its one test, whatever errors the server has reported around it', () => {
    const expected = { bandwidth: { timesNs: [0, 1e9], periodNs: 2e9, values: [1514, 1514] } };
    expect([read(TEST, INTERRUPT), read(INTERRUPT, TEST, INTERRUPT)]).toEqual([expected, expected]);
  });

  it('is refused with several tests, or with none', () => {
    expect(() => read(TEST, TEST, INTERRUPT)).toThrow('has 2 tests');
    expect(() => read(INTERRUPT)).toThrow('measured nothing: interrupt');
  });

  it('is refused with the place of a wrong value', () => {
    expect(() => read({ ...TEST, intervals: [{ sum }, { sum: { ...sum, seconds: null } }] })).toThrow(
      'intervals.1.sum.seconds',
    );
  });

  it.each([
    { start: { test_start: { bidir: 1 } } },
    { intervals: [{ sum, sum_bidir_reverse: sum }] },
    { intervals: [{ sum, streams: [{ sender: true }, { sender: false }] }] },
  ])('is refused for a test in both directions: %j', (change) => {
    expect(() => read({ ...TEST, ...change })).toThrow('--bidir');
  });
});
