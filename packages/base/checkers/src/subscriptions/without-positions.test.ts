import type { ClientOperation } from '../history.js';
import { findWrongEvents } from './check.js';

const END = 99;
const KILLED = { wasKilled: true };

/** The value `n` is published from the time 10n to 10n + 1. */
const publish = (n, more = {}): ClientOperation => ({
  type: 'publish',
  client: 1,
  start: 10 * n,
  end: 10 * n + 1,
  outcome: 'ok',
  value: n,
  ...more,
});

/** A connection that gets each value as soon as it can. The last one lasts beyond all publishes. */
const read = (start, end, values, more = {}): ClientOperation => ({
  type: 'subscribe',
  client: 9,
  start,
  end,
  outcome: 'ok',
  ...(end === END && { phase: 'final' }),
  subscription: {
    habit: 'resume',
    after: '',
    events: values.map((n, index) => [Math.max(start, 10 * Math.max(...values.slice(0, index + 1))) + 2, '', n]),
    ...more,
  },
});

function kindsOf(cursor, operations: ClientOperation[], allowsRepeats = false) {
  const usual = [1, 2, 3, 4, 5, 6].filter((n) => !operations.some(({ value }) => value === n));
  const traits = { isOpaque: false, announcesTrims: false, cursor };
  const found = findWrongEvents([...usual.map((n) => publish(n)), ...operations], traits, allowsRepeats);
  return found === undefined ? [] : [found, ...(found.others ?? [])].map(({ kind }) => kind);
}

it.each([
  ['what precedes the first event', [read(0, END, [3, 4, 5, 6])], [], []],
  ['a skipped event', [read(0, END, [1, 2, 4, 5, 6])], ['gap'], ['gap']],
  ['a skipped event of unknown outcome', [publish(3, { outcome: 'unknown' }), read(0, END, [1, 2, 4, 5, 6])], [], []],
  [
    'a failed event',
    [publish(3, { outcome: 'failed' }), read(0, END, [3, 4, 5, 6])],
    ['invented event'],
    ['invented event'],
  ],
  ['another order', [read(0, END, [1, 3, 2, 4, 5, 6])], ['step back'], ['step back']],
  ['another order of two targets', [publish(2, { target: 'b' }), read(0, END, [1, 3, 2, 4, 5, 6])], [], []],
  ['another order of concurrent events', [publish(2, { end: 35 }), read(0, END, [1, 3, 2, 4, 5, 6])], [], []],
  ['a missing end', [read(0, END, [1, 2, 3])], ['lost tail'], ['lost tail']],
  ['a deaf last connection', [read(0, 25, [1, 2]), read(35, END, [])], ['lost tail'], ['lost tail']],
  ['a broken last connection', [read(0, END, [1, 2, 3], { ending: 'reset' })], ['lost tail'], []],
  ['a connection that died unnoticed', [read(0, 44, [1]), read(45, END, [5, 6])], ['gap'], []],
  ['a loss during an absence', [read(0, 25, [1, 2], KILLED), read(35, END, [4, 5, 6])], ['gap'], []],
  ['one loss at a kill of the command', [read(0, 32, [1, 2], KILLED), read(45, END, [4, 5, 6])], [], []],
  ['two losses at a kill of the command', [read(0, 42, [1, 2], KILLED), read(45, END, [5, 6])], ['gap'], []],
  ['a loss before a kill of the command', [read(0, 45, [1, 2, 4], KILLED), read(46, END, [5, 6])], ['gap'], ['gap']],
  ['a repeat on the next connection', [read(0, 25, [1, 2]), read(26, END, [2, 3, 4, 5, 6])], ['duplicated event'], []],
])('judges %s', (_, operations, withServer, withNone) => {
  expect([kindsOf('server', operations), kindsOf('none', operations)]).toEqual([withServer, withNone]);
});

it.each(['server', 'none'])('allows a redelivery only under at-least-once, with cursor: %s', (cursor) => {
  const operations = [read(0, END, [1, 2, 3, 2, 3, 4, 5, 6])];
  expect([kindsOf(cursor, operations), kindsOf(cursor, operations, true)]).toEqual([['duplicated event'], []]);
});
