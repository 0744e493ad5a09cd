import type { ClientHistory, ClientOperation, Json } from './history.js';
import { decodeHistory, encodeHistory, withWholeReads } from './history-text.js';
import { type HistoryPart, joinHistoryParts } from './partial-history.js';

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);
const VALUES = upTo(100);

const historyOf = (reads: readonly Partial<ClientOperation>[]): ClientHistory => ({
  data: 'set',
  name: 'orders',
  keys: ['1'],
  roundNs: 1,
  timeoutNs: 1,
  operations: reads.map((read, at) => ({ client: 1, type: 'read', outcome: 'ok', ...read, start: at, end: at })),
});

const RESULTS: readonly Json[] = [
  VALUES,
  upTo(200),
  VALUES.slice(1, -1),
  VALUES.filter((value) => value !== 50),
  [...VALUES.slice(0, 51), ...VALUES.slice(50)],
  [...VALUES, ...VALUES],
  [...VALUES.slice(50), ...VALUES.slice(0, 50)],
  [...VALUES].reverse().concat(VALUES),
  VALUES.map((value) => value % 2),
  VALUES.map(String),
  [null, true, '"difference":[', ...VALUES],
  [...VALUES, [0, 20]],
  { difference: [[0, 20]] },
  [],
  null,
];

it('gives back every result after every other, with its order and duplicates', () => {
  const history = historyOf(RESULTS.flatMap((first) => RESULTS.flatMap((result) => [{ result: first }, { result }])));
  const whole = `${JSON.stringify(history)}\n`;
  expect(encodeHistory(history).length).toBeLessThan(whole.length);
  expect(withWholeReads(encodeHistory(history))).toBe(whole);
  // Releases up to 0.8.0 wrote this form.
  expect(withWholeReads(whole)).toBe(whole);
});

it('grows in proportion to the reads, if each key and target has a hash order of its own', () => {
  const lengthOf = (count: number): number => {
    const reads = upTo(count).map((at) => {
      const hash = (value: number): number => Math.imul(value, 0x9e3779b1 * (1 + (at % 4)));
      return { key: `${at & 1}`, target: `${at & 2}`, result: upTo(100 + at).sort((a, b) => hash(a) - hash(b)) };
    });
    const text = encodeHistory(historyOf(reads));
    expect(JSON.stringify(decodeHistory(text))).toBe(JSON.stringify(historyOf(reads)));
    return text.length;
  };
  expect(lengthOf(400) / lengthOf(100)).toBeLessThan(4.4);
});

it('joins parts of which a later one replaces a read', () => {
  const history = historyOf([40, 50, 60, 70, 80].map((length) => ({ result: upTo(length) })));
  const { operations } = history;
  const parts: HistoryPart[] = [
    { ...history, operations: operations.slice(0, 3) },
    { ...history, kept: 2, operations: operations.slice(3) },
  ];
  const joined = decodeHistory(joinHistoryParts(parts.map(encodeHistory), false));
  expect(joined.operations).toEqual(operations.filter((_, at) => at !== 2));
});
