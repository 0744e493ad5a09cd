// Queues, whose dequeue takes one message or finds none.

import { deliveriesOf, endsDrain, findWrongDeliveries, lostMessagesOf, repeatsOf } from '../deliveries.js';
import { canonical } from '../models.js';
import { undecided } from '../verdict.js';
import { type DataType, counted } from './data-type.js';

export const queue: DataType<'enqueue' | 'dequeue', 'at-least-once' | 'exactly-once'> = {
  changes: {
    // The queue grows, so that a fault finds messages in it.
    enqueue: { description: 'Puts the message $value into the queue $key', needs: ['value'], weight: 2 },
    dequeue: { description: 'Takes one message out of the queue $key, and returns it', needs: [], takes: true },
  },
  checks: {
    'at-least-once': (operations) => findWrongDeliveries(operations, true),
    'exactly-once': (operations) => findWrongDeliveries(operations, false),
  },
  noun: 'message',
  hasNoRead: true,
  draw: (type, { key, newValue }) => ({ type, key, ...(type === 'enqueue' && newValue()) }),
  // Many servers answer with a list of messages, even if one was asked for.
  resultOf: (value) => (Array.isArray(value) && value.length <= 1 ? (value[0] ?? null) : value),
  contentOf: () => '',
  summary({ operations }) {
    const queues = deliveriesOf(operations.filter(({ phase }) => phase !== 'calibration'));
    const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);
    const delivered = sum(queues.map((each) => each.delivered.size));
    const repeated = sum(queues.map((each) => repeatsOf(each.delivered).length));
    const unacknowledged = sum(
      queues.map(
        (each) =>
          each.enqueues.filter((one) => one.outcome !== 'ok' && each.delivered.has(canonical(one.value))).length,
      ),
    );
    const surplus = unacknowledged === 0 ? '' : ` and ${unacknowledged} after an unknown enqueue`;
    return `${delivered} came out, ${repeated} of them twice${surplus}`;
  },
  weigh(history, judge) {
    const result = judge(history);
    const open = deliveriesOf(history.operations).find(({ missing }) => missing.length > 0);
    if (result.verdict !== 'passed' || open === undefined) return result;
    const { blind } = open;
    const dequeues = `${counted(blind.length, 'dequeue')} with an unknown outcome`;
    return undecided(lostMessagesOf({ ...open, excused: 0 })!, {
      reason: `${dequeues} may have taken them; the last: ${blind.at(-1)!.reason!}`,
      remedy:
        'acknowledge a message only after its delivery, or say by `failed` which answers mean that nothing was taken',
      isTolerated: true,
    });
  },
  finalSummary: (targets, time) =>
    `after the final drain, none came${targets.length === 0 ? '' : ` on ${targets.join(', ')}`} for ${time}`,
  isFinal: endsDrain,
  elle: () => 'elle-cli has no model of a queue',
};
