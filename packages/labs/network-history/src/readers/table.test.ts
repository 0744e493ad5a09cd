import { outagesOf } from '@netreel/host';
import { readHistoryText } from '../read.js';

const MINUTE_NS = 60e9;
const dateOf = (minute: number): string =>
  new Date(Date.parse('2026-10-25T01:50:00Z') + minute * 60_000).toISOString().slice(0, 19).replace('T', ' ');
const range = (count: number): number[] => Array.from({ length: count }, (_, place) => place);

describe.each(['Time,db loss', 'time,loss'])('the hour that comes twice under %s', (header) => {
  /** The clock falls from 03:00 to 02:00 in minute 70. */
  const rows = range(30).map((n) => `${dateOf(5 * n - (n < 14 ? 0 : 60))},${n >= 5 && n < 9 ? 100 : 0}%`);

  it.each([rows, rows.toReversed()].map((all) => [all]))('keeps the order of its rows: %#', (all) => {
    const { lengthNs, paths, notes } = readHistoryText([header, ...all].join('\n'));
    expect([lengthNs, outagesOf(paths[0]!)]).toEqual([
      150 * MINUTE_NS,
      [{ fromNs: 25 * MINUTE_NS, untilNs: 45 * MINUTE_NS }],
    ]);
    expect(notes).toContainEqual(expect.stringContaining('comes twice'));
  });
});

it('blocks of one hour at night are no change of the clock', () => {
  const rows = ['a', 'b'].flatMap((to) => range(12).map((n) => `${dateOf(10 + 5 * n)},${to},20ms`));
  expect(readHistoryText(['time,to,rtt', ...rows].join('\n')).lengthNs).toBe(60 * MINUTE_NS);
});

it.each(['', 'timeout'])('%j in place of the delays of a log is a lost probe', (word) => {
  const rows = range(60).map((n) => `${dateOf(n)},${n === 5 || (n >= 40 && n < 44) ? word : 20}`);
  const { paths, caveats } = readHistoryText(['time,rtt (ms)', ...rows].join('\n'));
  expect(paths[0]!.sampling!.probes).toEqual({ sent: 60, lost: 5 });
  expect(outagesOf(paths[0]!)).toEqual([{ fromNs: 40 * MINUTE_NS, untilNs: 44 * MINUTE_NS }]);
  expect(caveats).toEqual([expect.stringContaining('5 cells with no delay (first line 7)')]);
});

it('a word among the times of a column is a lost probe', () => {
  const rows = range(60).map((n) => `${dateOf(n)},${n < 4 ? 'Timeout/Error' : '20ms'}`);
  const { paths, caveats } = readHistoryText(['time,db', ...rows].join('\n'));
  expect(outagesOf(paths[0]!)).toEqual([{ fromNs: 0, untilNs: 4 * MINUTE_NS }]);
  expect(caveats).toEqual([expect.stringContaining('4 cells with no delay (first line 2)')]);
});

it('names the gap of a log, unless the table states its end', () => {
  const rows = range(40).map((n) => `${dateOf(n < 20 ? n : n + 10)},20`);
  const caveatsOf = (...more: string[]) =>
    readHistoryText(['time,rtt (ms),state', ...rows, ...more].join('\n')).caveats;
  expect(caveatsOf()).toEqual([expect.stringContaining('a gap without samples of 10m at 20m')]);
  expect(caveatsOf(`${dateOf(60)},,end`)).toEqual([]);
});

it('the hosts of a log are its targets', () => {
  const rows = range(4).map((n) => `${dateOf(n)},${n % 2 ? 'db' : 'web'},20`);
  expect(readHistoryText(['time,host,rtt (ms)', ...rows].join('\n')).paths.map(({ to }) => to)).toEqual(['web', 'db']);
});

it('counts the columns and rows of a log that it does not use', () => {
  const rows = ['20,0,,eth0,ok,a', '20,0,3,eth0,bad,b', '2O,0,3,eth0,ok,c', ',,3,eth0,ok,d', '20,0,3,eth0,ok,e'];
  const text = ['time,rtt (ms),loss (%),jitter,device,status,note', ...rows.map((row, n) => `${dateOf(n)},${row}`)];
  expect(readHistoryText(text.join('\n')).caveats).toEqual([
    expect.stringMatching(/2 of 5 columns .*first "jitter"/),
    expect.stringMatching(/2 of 5 rows .*first line 4/),
  ]);
});
