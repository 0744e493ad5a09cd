// The data types, by the names that histories have for them.

import type { ClientOperation, DataTypeName } from '../history.js';
import { accounts } from './accounts.js';
import { list, set } from './collections.js';
import { counter } from './counter.js';
import { custom } from './custom.js';
import { type ChangeType, type DataType, leavesChange } from './data-type.js';
import { lock } from './lock.js';
import { queue } from './queue.js';
import { register } from './register.js';
import { subscriptions } from './subscriptions.js';
import { transactions } from './transactions.js';

const ALL = { register, set, list, counter, accounts, queue, lock, transactions, subscriptions, custom };

export type ChangeName = { [Name in DataTypeName]: keyof (typeof ALL)[Name]['changes'] }[DataTypeName];
export type CheckName = { [Name in DataTypeName]: keyof (typeof ALL)[Name]['checks'] }[DataTypeName];

export const DATA_TYPES: Readonly<Record<DataTypeName, DataType>> = ALL;

/** The changes of single keys that an operation makes if it takes effect. */
export const changesOf = (data: DataTypeName, operation: ClientOperation): ClientOperation[] =>
  DATA_TYPES[data].changesOf?.(operation) ?? (leavesChange(DATA_TYPES[data], operation.type) ? [operation] : []);

/** The changes of all types. */
export const CHANGES = Object.fromEntries(
  Object.entries(DATA_TYPES).flatMap(([data, { changes }]) =>
    Object.entries(changes).map(([name, change]) => [name, { ...change, data }]),
  ),
) as Readonly<Record<ChangeName, ChangeType & { readonly data: DataTypeName }>>;

/** The checks of all types. */
export const WORKLOAD_CHECKS = [
  ...new Set(Object.values(DATA_TYPES).flatMap(({ checks }) => Object.keys(checks))),
] as readonly CheckName[];
