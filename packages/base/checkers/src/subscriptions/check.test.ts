// Each mutation of a sound history must get its own name, and no other, with every form of position.

import type { ClientOperation } from '../history.js';
import { findWrongEvents } from './check.js';

type ReadOptions = Partial<Pick<ClientOperation, 'client' | 'phase'> & ClientOperation['subscription']>;

const FORMS = {
  sparse: (n) => String(n * 7),
  compound: (n) => `${98 + Math.floor(n / 4)}-${8 + (n % 4)}`,
  huge: (n) => String(2n ** 62n + BigInt(n)),
  opaque: (n) => `id${(n * 37) % 101}`,
};
const ALL = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const but = (...left) => ALL.filter((n) => !left.includes(n));

describe.each(Object.entries(FORMS).flatMap(([name, at]) => [true, false].map((isTold) => ({ name, at, isTold }))))(
  '$name positions, told to the publisher: $isTold',
  ({ at, isTold }) => {
    const publish = (n): ClientOperation => ({
      type: 'publish',
      client: 1,
      start: 2 * n,
      end: 2 * n + 1,
      outcome: 'ok',
      value: 100 + n,
      ...(isTold && { position: at(n) }),
      ...(n === 0 && { phase: 'first' }),
    });
    const trim = (n, more = {}) => ({
      type: 'trim',
      client: 2,
      start: 30,
      end: 31,
      outcome: 'ok',
      position: at(n),
      ...more,
    });
    /** An event is its number, or a position's number with a value. */
    const read = (after, got, { client = 9, phase = 'final', ...more }: ReadOptions = {}): ClientOperation => ({
      type: 'subscribe',
      client,
      start: 40,
      end: 60,
      outcome: 'ok',
      phase,
      subscription: {
        habit: 'resume',
        after: at(after),
        events: got.map((each, index) => {
          const [n, value = 100 + n] = [each].flat();
          return [41 + index, at(n), value];
        }),
        ...more,
      },
    });
    const expired = (oldest?) => read(0, [1, 2], { phase: 'repeated', hasExpired: true, oldest: oldest && at(oldest) });
    const kindsOf = (operations, { allowsRepeats = false, announcesTrims = false, others = ALL as unknown[] } = {}) => {
      const history = [0, ...ALL].map(publish).concat(
        [7, 8].map((client) => read(0, others, { client })),
        operations,
      );
      const found = findWrongEvents(history, { isOpaque: false, announcesTrims }, allowsRepeats);
      return found === undefined ? [] : [found, ...(found.others ?? [])].map(({ kind }) => kind);
    };

    it.each([
      [[], [read(0, [1, 2], { phase: 'repeated' }), read(2, but(1, 2))]],
      [['gap'], [read(0, but(4))]],
      [['gap'], [read(0, [1, 2, [3, null], ...but(1, 2, 3)])]],
      [['gap at the start'], [read(0, but(1))]],
      [['lost tail'], [read(0, but(9))]],
      [['gap', 'gap at the start', 'lost tail'], [read(0, but(1, 4, 9))]],
      [['step back'], [read(0, [1, 3, 2, ...but(1, 2, 3)])]],
      [['event before the start'], [read(5, [3, 6, 7, 8, 9])]],
      [
        ['two values at one position'],
        [{ ...publish(9), value: 7, outcome: 'unknown', position: undefined }, read(8, [[9, 7]])],
      ],
      [[], [trim(5), read(0, but(3, 4))]],
      [[], [trim(5, { outcome: 'unknown' }), read(0, but(3, 4))]],
      [['gap'], [trim(5), read(0, but(3, 4, 5))]],
      [['gap'], [trim(5, { outcome: 'failed' }), read(0, but(3, 4))]],
      [['gap'], [trim(5, { start: 70 }), read(0, but(3, 4))]],
      [[], [trim(5), expired(5), expired()]],
      [['early expiry'], [trim(5), expired(6)]],
      [['early expiry'], [trim(2), expired()]],
    ])('case %# finds %j under both checks', (kinds, operations) => {
      expect(kindsOf(operations, { allowsRepeats: true })).toEqual(kinds);
      expect(kindsOf(operations)).toEqual(kinds);
    });

    it.each([
      ['duplicated event', [read(0, [1, 2, ...but(1)])]],
      ['step back', [read(0, [1, 2, 3, ...ALL.slice(1, 2), ...but(1, 2, 3)])]],
      ['event before the start', [read(0, [1, 2], { phase: 'repeated' }), read(2, ALL)]],
    ])('only exactly-once finds a repeat as %s', (kind, operations) => {
      expect([false, true].map((allowsRepeats) => kindsOf(operations, { allowsRepeats }))).toEqual([[kind], []]);
    });

    it('judges what all readers got alike', () => {
      expect(kindsOf([], { others: but(4) })).toEqual(['gap']);
      expect(kindsOf([], { others: but(9) })).toEqual(['lost tail']);
      expect(kindsOf([], { others: [...ALL, [10, 109]] })).toEqual(['duplicated event']);
      const refused = { ...publish(10), outcome: 'failed', position: undefined };
      expect(kindsOf([refused], { others: [...ALL, 10] })).toEqual(['invented event']);
      expect(kindsOf([trim(5)], { others: but(4) })).toEqual([]);
    });

    it('lets no server that announces trims skip in silence', () => {
      expect(kindsOf([trim(5), read(0, but(3, 4))], { announcesTrims: true })).toEqual(['gap']);
    });
  },
);
