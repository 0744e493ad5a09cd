// The key `maintenance` of a workload: operations that must leave its data as it is, such as a vacuum.

import { MAINTENANCE, type OperationPlan, type SessionSource, usesPlaceholder } from '@netreel/load';
import { z } from 'zod';
import { databaseLoginOf } from './client-url.js';
import { type GivenOperation, type WrittenOperation, operationShape } from './operation-shape.js';
import type { Mistake } from './session-plan.js';

const OPERATIONS_MAX = 20;
const OF_CLIENTS = ['key', 'value', 'old', 'from', 'to', 'amount'];

export const maintenanceShape = z
  .array(operationShape)
  .min(1)
  .max(OPERATIONS_MAX)
  .or(operationShape.transform((one) => [one]));

/** `session` takes the lines that name no client. */
export function maintenanceOf(
  written: readonly WrittenOperation[],
  session: SessionSource | undefined,
  planOf: (operation: GivenOperation, session: SessionSource | undefined) => OperationPlan,
  mistake: Mistake,
): OperationPlan[] {
  return written.map((given, index) => {
    const [path, type] = [[MAINTENANCE, String(index)], MAINTENANCE];
    const { client, ...rest } = given;
    const idle = (['weight', 'value', 'absent'] as const).find((key) => given[key] !== undefined);
    if (idle !== undefined) throw mistake([...path, idle], `maintenance has no ${idle}`);
    if (client !== undefined && rest.run === undefined) throw mistake(path, 'client needs a command under run');
    const login = client === undefined || /^\s*(redis|valkey)s?:/.test(client) ? undefined : databaseLoginOf(client);
    if (typeof login === 'string') throw mistake([...path, 'client'], login);
    const plan = planOf({ path, type, given: login ? rest : given }, login ?? session);
    const stray = OF_CLIENTS.find((name) => plan.transport.kind !== 'function' && usesPlaceholder(plan, name));
    if (stray !== undefined) throw mistake(path, `maintenance has no $${stray}; it can use $target and $id`);
    return plan;
  });
}
