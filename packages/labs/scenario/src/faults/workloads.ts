// The rows of the fault kinds that change the load of a checked workload. They join the table of faults/kinds.ts.

import { MILLISECOND } from '@netreel/sim';
import { z } from 'zod';
import { faultDuration } from './keys.js';
import { row } from './row.js';
import { habitsShape, paddingShape, trimEveryShape } from '../workloads/subscriptions-shape.js';
import { flag, share, whole, word } from '../values.js';

const DEFAULTS = { clients: 5, operations: 1000, everyNs: 10 * MILLISECOND } as const;

const fewerKeys = whole(1, 1000).describe(
  "With surge or reshape: use only so many of the workload's keys; a surge's transactions use so many new lists",
);

/** By their keys. */
export const WORKLOAD_FAULTS = {
  surge: row({
    scope: 'host',
    family: 'load',
    description: 'Add clients to this checked workload, whose operations follow each other closely',
    value: word,
    example: 'orders',
    parameters: ['every', 'operations'],
    ownParameters: {
      clients: whole(1, 100).describe('With surge: number of added clients (default: 5)'),
      keys: fewerKeys,
    },
    selectors: [],
    rules: (workload, { clients = DEFAULTS.clients, operations = DEFAULTS.operations, every, keys }) => [
      {
        effect: {
          kind: 'surge',
          workload,
          clients,
          operations,
          everyNs: every ?? DEFAULTS.everyNs,
          ...(keys !== undefined && { keys }),
        },
      },
    ],
  }),
  subscribe: row({
    scope: 'host',
    family: 'load',
    description: 'Add readers to this workload with subscriptions, or change how often it deletes and trims',
    value: word,
    example: 'feed',
    ownParameters: {
      'readers': habitsShape.describe(
        'With subscribe: how the added readers behave (default: resume, if no rate is given)',
      ),
      'deletes': share.describe('With subscribe: the share of the changes that are deletes'),
      'trim-every': trimEveryShape.describe('With subscribe: the mean time between two trims, or never'),
    },
    selectors: [],
    rules: (workload, { readers, deletes, 'trim-every': trimEveryNs }) => [
      {
        effect: {
          kind: 'subscribe',
          workload,
          readers: readers ?? ((deletes ?? trimEveryNs) === undefined ? ['resume'] : []),
          ...(deletes !== undefined && { deletesPpm: deletes }),
          ...(trimEveryNs !== undefined && { trimEveryNs }),
        },
      },
    ],
  }),
  reshape: row({
    scope: 'host',
    family: 'load',
    description: 'Change how the clients of this checked workload draw their operations',
    value: word,
    example: 'orders, keys: 1',
    ownParameters: {
      'weights': z
        .record(z.string(), whole(0, 10_000))
        .refine((weights) => Object.keys(weights).length > 0, 'expected weights by operation, such as { read: 0 }')
        .describe('With reshape: other weights by operation, such as { read: 0 }; transactions have read and append'),
      'keys': fewerKeys,
      'size': paddingShape.describe('With reshape: the bytes of padding in each value of a built-in client'),
      'statement-pause': faultDuration.describe(
        'With reshape: the longest pause between two statements of a transaction, up to a tenth of the timeout, or '
          + 'half of it before the commit of a single line',
      ),
      'trim-all': flag.describe("With reshape: each trim removes the feed's newest event too"),
    },
    selectors: [],
    problem: (_, { weights, keys, size, 'statement-pause': pause, 'trim-all': trimsAll }) =>
      (weights ?? keys ?? size ?? pause) === undefined && !trimsAll
        ? 'reshape needs weights, keys, size, statement-pause or trim-all'
        : undefined,
    rules: (workload, { weights, keys, size, 'statement-pause': statementPauseNs, 'trim-all': trimsAll }) => [
      {
        effect: {
          kind: 'reshape',
          workload,
          ...(weights && { weights }),
          ...(keys !== undefined && { keys }),
          ...(size !== undefined && { sizeBytes: size }),
          ...(statementPauseNs !== undefined && { statementPauseNs }),
          ...(trimsAll && { trimsAll }),
        },
      },
    ],
  }),
  maintain: row({
    scope: 'host',
    family: 'load',
    description: 'Run the maintenance of this checked workload more often',
    value: word,
    example: 'orders',
    parameters: ['every', 'operations'],
    selectors: [],
    rules: (workload, { operations = DEFAULTS.operations, every = DEFAULTS.everyNs }) => [
      { effect: { kind: 'maintain', workload, operations, everyNs: every } },
    ],
  }),
};
