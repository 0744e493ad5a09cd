import { textOf } from '../table.js';
import { Account, EMPTY, USED, unread } from './account.js';
import { bridged, gapsIn } from './gaps.js';
import { onePath } from './timing.js';

/** A line for each letter: used, empty, or not understood. */
function caveatsOf(letters: string) {
  const account = new Account('record anew');
  account.lines(
    textOf([...letters].join('\n')),
    (line) => ({ u: USED, e: EMPTY } as const)[line] ?? unread('it is odd'),
  );
  return account.close(() => onePath('test', 1, { isRoundTrip: false })).caveats;
}

test.each([
  ['uu e', []],
  ['uxu', ['has 1 of 3 lines that was not understood (line 2: it is odd)']],
  ['uuuuuxxxxx', ['has 5 of 10 lines that were not understood (first line 6: it is odd)']],
  [`${'u'.repeat(54)}xxxxxx`, ['has 6 of 60 lines that were not understood (first line 55: it is odd)']],
])('a little that is not understood gives one caveat: %s', (letters, caveats) => {
  expect(caveatsOf(letters)).toEqual(caveats);
});

test.each(['uxx', 'eeeeeex', `${'u'.repeat(53)}xxxxxx`])('much of it refuses the file: %s', (letters) => {
  expect(() => caveatsOf(letters)).toThrow(/not understood \(.*line \d+: it is odd\); record anew$/);
});

test('one missing sample is no gap, and two are', () => {
  expect(gapsIn([0, 10, 30, 60], 10)).toEqual([{ fromMs: 40, untilMs: 60 }]);
});

test('a gap plays the loss beside it, and counts in no mean', () => {
  const losses = { timesNs: [0, 10, 20, 22, 30], values: [0, 1000, 0, 1000, 0], periodNs: 100 };
  const gaps = [
    { fromNs: 20, untilNs: 22 },
    { fromNs: 32, untilNs: 90 },
  ];
  expect(bridged(losses, gaps)).toEqual({
    lossPpm: { timesNs: [0, 10, 30, 32, 90], values: [0, 1000, 0, 400, 0], periodNs: 100 },
    sampledPpm: 450,
  });
});
