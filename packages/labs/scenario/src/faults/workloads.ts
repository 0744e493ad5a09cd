// The rows of the fault kinds that add load to a checked workload. They join the table of faults/kinds.ts.

import { MILLISECOND } from '@netreel/sim';
import { row } from './row.js';
import { habitsShape, trimEveryShape } from '../workloads/subscriptions-shape.js';
import { share, whole, word } from '../values.js';

const DEFAULTS = { clients: 5, operations: 1000, everyNs: 10 * MILLISECOND } as const;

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
      keys: whole(1, 1000).describe(
        "With surge: use only so many of the workload's keys; transactions use so many new lists at a time",
      ),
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
        'With subscribe: the habits of added readers (default: resume, if no rate is given)',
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
