// What a scenario says of two operations that belong together: acquire and release, or enqueue and dequeue.

import { DATA_TYPES, type DataTypeName } from '@netreel/checkers';
import { type ClientsPlan, type OperationPlan, usesPlaceholder } from '@netreel/load';
import { MILLISECOND } from '@netreel/sim';
import type { z } from 'zod';
import type { Mistake } from './session-plan.js';
import { duration } from '../values.js';

const HOLD_NS = 200 * MILLISECOND;

const positive = duration.refine((ns) => ns > 0, 'expected a positive time, such as 500ms').optional();

export const holdKeys = {
  hold: positive.describe('How long a client keeps a lock (default: 200ms)'),
  lease: positive.describe(
    'How long a client trusts a lock, from the start of its acquire (default: until its release)',
  ),
};

type Written = z.output<z.ZodObject<typeof holdKeys>> & { readonly settle?: number | undefined };

export function holdOf(
  written: Written,
  data: DataTypeName,
  mistake: Mistake,
): Pick<ClientsPlan, 'holdNs' | 'leaseNs'> {
  const { hold = HOLD_NS, lease, settle } = written;
  if (Object.values(DATA_TYPES[data].changes).some(({ undoes }) => undoes !== undefined)) {
    if (settle !== undefined) throw mistake(['settle'], `a ${data} has no final reads that could settle`);
    return { holdNs: hold, ...(lease !== undefined && { leaseNs: lease }) };
  }
  const stray = (['hold', 'lease'] as const).find((key) => written[key] !== undefined);
  if (stray !== undefined) throw mistake([stray], `${stray} belongs to acquire and release`);
  return {};
}

/** Refuses a pair that would make a correct system look broken, or could never show a fault. */
export function checkPair({ data, operations, clients }: ClientsPlan, mistake: Mistake): void {
  const { hasNoRead, changes } = DATA_TYPES[data];
  const [first, second] = operations;
  if (!hasNoRead || first === undefined || second === undefined) return;
  const refuse = (problem: string) => mistake([second.type], problem);
  if (queueOf(first) !== queueOf(second) && ![first, second].some(namesItsQueue)) {
    throw refuse(`a built-in client makes a queue of its own, so ${first.type} and ${second.type} need the same one`);
  }
  if (changes[second.type]?.undoes === undefined) return;
  if (clients < 2) throw mistake(['clients'], `a ${data} needs two or more clients that contend for it`);
  if (second.transport.kind === 'function') return;
  if (usesPlaceholder(second, 'value') && !usesPlaceholder(first, 'value')) {
    throw refuse(`${second.type} uses the token $value, which ${first.type} does not set`);
  }
  if ([first, second].every((each) => usesPlaceholder(each, 'id') && !usesPlaceholder(each, 'value'))) {
    throw refuse(`$id is new in each operation; the token that ${first.type} and ${second.type} share is $value`);
  }
}

/** Empty unless the operation is a built-in client's. */
const queueOf = ({ transport }: OperationPlan): string =>
  transport.kind === 'protocol' ? JSON.stringify([transport.scheme, transport.options?.['type'] ?? 'quorum']) : '';

const namesItsQueue = ({ transport }: OperationPlan): boolean =>
  transport.kind === 'protocol' && transport.options?.['queue'] !== undefined;
