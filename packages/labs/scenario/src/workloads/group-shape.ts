// The key `group` of a workload: its targets are the members of one replicated server.

import { z } from 'zod';
import { type ClientsPlan, usesPlaceholder } from '@netreel/load';
import type { Mistake } from './session-plan.js';
import { names, oneOf } from '../values.js';

const SERVERS = ['redis', 'postgresql', 'mysql', 'mongodb', 'etcd', 'zookeeper', 'rabbitmq', 'nats'] as const;
export type GroupServer = (typeof SERVERS)[number];

export const groupShape = z.strictObject({
  name: z
    .string()
    .regex(/^\w[\w-]*$/, 'expected letters, digits and dashes')
    .describe('The name of its rows in a drill'),
  members: names.describe('The service, replica or container behind each value of to'),
  server: oneOf(SERVERS).optional().describe('The kind of server, whose settings a finding names'),
});

/** Refuses what the clients of a group cannot do. */
export function checkGroup(
  { group, data, keys, targets, operations }: ClientsPlan,
  clients: number | undefined,
  mistake: Mistake,
): void {
  if (group === undefined) {
    const hasLeader = data !== 'custom' && operations.some(({ type }) => type === 'leader');
    if (hasLeader) throw mistake(['leader'], 'leader needs the key group');
    return;
  }
  if (data !== 'set' || keys.length > 1) throw mistake(['group'], 'a group needs add and read, on one key');
  if (clients !== undefined) throw mistake(['clients'], 'a group always has two clients');
  const counts = [group.members, targets].flatMap((list) => [list.length, new Set(list).size]);
  if (counts.some((count) => count < 2 || count !== counts[0])) {
    throw mistake(['group', 'members'], 'expected two or more members, each with its own value of to');
  }
  const fixed = operations.find((each) => !usesPlaceholder(each, 'target'));
  if (fixed !== undefined) throw mistake([fixed.type], `in a group, ${fixed.type} must use $target`);
}
