import { DATA_TYPES } from './data-types/all.js';
import { findWrongDeliveries } from './deliveries.js';
import type { ClientOperation, Json } from './history.js';

type Step = Partial<ClientOperation>;

const put = (value: number, more: Step = {}): Step => ({ type: 'enqueue', value, ...more });
const take = (result: Json, more: Step = {}): Step => ({ type: 'dequeue', result, ...more });
const UNKNOWN = { outcome: 'unknown', reason: 'No answer in time' } as const;
const FIRST = { phase: 'first' } as const;
const BLIND: Step = { type: 'dequeue', ...UNKNOWN };
const EMPTY = take(null, { phase: 'final' });

/** Operations follow each other, unless they have times. */
const historyOf = (steps: readonly Step[]): ClientOperation[] =>
  steps.map((step, at) => ({ client: 1, type: '', start: 10 * at, end: 10 * at + 5, outcome: 'ok', ...step }));

it.each<[string, Step[], string?]>([
  ['messages may come in any order', [put(1), put(2), take(2), take(1), EMPTY]],
  ['an acknowledged message must come out', [put(1), put(2), take(2), EMPTY], 'lost message'],
  ['but only if the queue was drained', [put(1), take(null), take(null, { phase: 'repeated' })]],
  ['an unknown enqueue may or may not count', [put(1, UNKNOWN), put(2, UNKNOWN), take(2), EMPTY]],
  ['a blind dequeue may have taken one message', [put(1), BLIND, EMPTY]],
  ['but not two', [put(1), put(2), BLIND, EMPTY], 'lost message'],
  ['and none of another queue', [put(1), { ...BLIND, key: 'b' }, EMPTY], 'lost message'],
  ['a failed dequeue took nothing', [put(1), { ...BLIND, outcome: 'failed' }, EMPTY], 'lost message'],
  ['an unknown dequeue that saw its message accounts for it', [put(1), take(1, UNKNOWN), EMPTY]],
  ['and for no other', [put(1), put(2), take(1, UNKNOWN), take(1), EMPTY], 'lost message'],
  ['nobody sent it', [put(1), take(1), take(7), EMPTY], 'invented message'],
  ['its enqueue failed', [put(1, { outcome: 'failed' }), take(1), EMPTY], 'invented message'],
  ['it came out before it was sent', [take(1), put(1), EMPTY], 'invented message'],
  ['it came out before its acknowledgement', [take(1, { start: 1, end: 2 }), put(1, { start: 0 }), EMPTY]],
  ['old messages may come back', [take('a', FIRST), put(1), take('a'), take('a'), take(1), EMPTY]],
  ['also one that a blind dequeue hid', [take(5, FIRST), { ...BLIND, ...FIRST }, put(7), take(6), take(7), EMPTY]],
  ['answers that are no values are a slip', [put(1), take('job-1'), EMPTY], 'unreadable answer'],
  ['a message comes out twice', [put(1), take(1), take(1), EMPTY], 'duplicated message'],
  ['also to a dequeue that then breaks off', [put(1), take(1), take(1, UNKNOWN), EMPTY], 'duplicated message'],
  ['a redelivery after an unknown dequeue is no duplicate', [put(1), take(1, UNKNOWN), take(1), EMPTY]],
])('%s', (...[, steps, kind]) => {
  expect(findWrongDeliveries(historyOf(steps), false)?.kind).toBe(kind);
  expect(findWrongDeliveries(historyOf(steps), true)?.kind).toBe(kind === 'duplicated message' ? undefined : kind);
});

it('a loss shows the last lost messages beside the empty queue', () => {
  const anomaly = findWrongDeliveries(historyOf([...[1, 2, 3, 4, 5].map((each) => put(each)), take(1), EMPTY]), true);
  expect(anomaly?.detail).toBe('4 of 5 acknowledged messages never came out: …, 3, 4, 5');
  expect(anomaly?.operations.at(-1)).toMatchObject({ text: 'final dequeue → nothing', isWrong: true });
});

it('counts duplicates, and is undecided about messages that a blind dequeue may have taken', () => {
  const operations = historyOf([put(1), put(2), take(1), take(1), BLIND, EMPTY]);
  const history = { data: 'queue', name: 'jobs', keys: ['1'], roundNs: 1, timeoutNs: 1, operations } as const;
  expect(DATA_TYPES.queue.summary!(history)).toBe('1 came out, 1 of them twice');
  expect(DATA_TYPES.queue.weigh!(history, () => ({ verdict: 'passed' }), [])).toMatchObject({
    verdict: 'undecided',
    anomaly: { detail: '1 of 2 acknowledged messages never came out: 2' },
  });
});
