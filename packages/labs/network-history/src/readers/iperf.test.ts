import { traceOf } from '../trace.js';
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

  it('may have figures that are no numbers', () => {
    const text = write([{ ...TEST, end: { lost_percent: 77 } }]).join('\n');
    expect(readHistoryText(text.replace('77', '-nan'))).toEqual(readHistoryText(text));
  });

  it('is refused with several tests, or with none', () => {
    expect(() => read(TEST, TEST, INTERRUPT)).toThrow('has 2 tests');
    expect(() => read(INTERRUPT)).toThrow('measured nothing: interrupt');
  });

  it.each([
    ['number 2', [{ sum: { ...sum, seconds: null } }]],
    ['after 1 s', []],
  ])('counts an interval that is wrong or missing, and keeps the times of the others: %s', (place, second) => {
    const intervals = [{ sum: { ...sum, start: 0 } }, ...second, { sum: { ...sum, start: 2 } }];
    const { paths, caveats } = readHistoryText(write([{ ...TEST, intervals }]).join('\n'));
    expect(paths[0]!.bitsPerSecond).toMatchObject({ timesNs: [0, 2e9], periodNs: 3e9 });
    expect(caveats).toEqual([expect.stringContaining(`1 of 3 intervals that was not understood (${place}`)]);
  });

  it.each([
    { start: { test_start: { bidir: 1 } } },
    { intervals: [{ sum, sum_bidir_reverse: sum }] },
    { intervals: [{ sum, streams: [{ sender: true }, { sender: false }] }] },
  ])('is refused for a test in both directions: %j', (change) => {
    expect(() => read({ ...TEST, ...change })).toThrow('--bidir');
  });
});

it('counts the last line of a stream if it is cut off', () => {
  const text = eventsOf(TEST).map((event) => JSON.stringify(event));
  expect(readHistoryText(text.join('\n').slice(0, -5)).caveats).toEqual([expect.stringContaining('(line 4: ')]);
});
