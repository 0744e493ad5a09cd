import { historyTable } from '@netreel/host';
import { RandomStream, SECOND } from '@netreel/sim';
import { carriedText } from './carried.js';
import { describeHistory } from './describe.js';
import { readHistoryText } from './read.js';
import { windowOf } from './window.js';

const TABLE = `time,from,to,rtt (ms),loss (%),host,container,state
2026-03-03 14:00:00,a,b,20,0
2026-03-03 14:00:00,a,c,5
2026-03-03 14:01:00,a,b,,100
2026-03-03 14:01:30,a,b,300,0
2026-03-03 14:02:00,a,b,22
2026-03-03 14:02:00,,,,,b,web,killed
2026-03-03 14:02:05,,,,,b,web,up
2026-03-03 14:10:00,,,,,,,end
`;

it('says what a history holds', () => {
  expect(describeHistory(readHistoryText(TABLE))).toEqual([
    'table, 10m from 2026-03-03 14:00:00 UTC, 2 paths, 1 downtime',
    'from a to b: round trip 22 ms (20 ms to 300 ms); 5% lost; 1 outage of 30s at 1m (2026-03-03 14:01:00 UTC)',
    'from a to c: round trip 5 ms (5 ms to 5 ms); no outage',
    'web on b: 1 downtime of 5s at 2m (2026-03-03 14:02:00 UTC)',
  ]);
});

it('a window begins with the values of its moment, and with what is down then', () => {
  const { beganAtMs, lengthNs, paths, downtimes } = windowOf(readHistoryText(TABLE), 122 * SECOND, 900 * SECOND);
  expect([beganAtMs, lengthNs]).toEqual([Date.parse('2026-03-03T14:02:02Z'), 478 * SECOND]);
  expect(paths.map(({ delayNs }) => delayNs!.values)).toEqual([[22e6], [5e6]]);
  expect(downtimes).toMatchObject([{ container: 'web', fromNs: 0, untilNs: 3 * SECOND }]);
});

it.each([1, 2, 3, 4, 5, 6, 7, 8])('history %d is the same as a table and as a run carries it', (seed) => {
  const random = new RandomStream(seed, 'history');
  const lengthNs = 100 * SECOND;
  const series = (value: () => number) => {
    const timesNs = [...new Set([0, ...Array.from({ length: 20 }, () => random.below(1e8) * 1000)])].sort(
      (a, b) => a - b,
    );
    return { timesNs, values: timesNs.map(value), periodNs: lengthNs };
  };
  const paths = ['b', 'c, d'].map((to) => ({
    from: 'a',
    to,
    isRoundTrip: random.chance(1, 2),
    delayNs: series(() => random.below(1e9)),
    ...(random.chance(1, 2) && { lossPpm: series(() => random.below(1e6 + 1)) }),
    ...(random.chance(1, 2) && { bitsPerSecond: series(() => 1 + random.below(1e9)) }),
  }));
  const downtimes = [{ host: 'b', container: 'web', state: 'paused' as const, fromNs: 5e9, untilNs: lengthNs }];
  const history = { format: 'table', lengthNs, paths, downtimes, notes: [], caveats: [] };
  expect(readHistoryText(historyTable(history))).toEqual(history);
  expect(readHistoryText(carriedText(history))).toEqual(history);
});

it('reads a history as format 1 has stored it', () => {
  const stored =
    '{"netreel-history":1,"format":"ping","lengthNs":90,"downtimes":[],"notes":[],"caveats":[],"paths":['
    + '{"from":"","to":"db","isRoundTrip":true,"delayNs":{"timesNs":"a,0,3,2","values":"a,1,10,-z","periodNs":90}}]}';
  expect(readHistoryText(stored).paths).toEqual([
    { from: '', to: 'db', isRoundTrip: true, delayNs: { timesNs: [0, 30, 50], values: [10, 370, 20], periodNs: 90 } },
  ]);
});

it.each([
  ['{"netreel-history":1,"paths":[', 'this stored history is damaged'],
  ['{"netreel-history":1}', 'this stored history is damaged'],
  ['{"netreel-history":2}', 'a later release of Netreel'],
])('refuses the stored history %s', (text, problem) => {
  expect(() => readHistoryText(text)).toThrow(problem);
});
