// `GROUP:leader` in place of a container or a host: whichever member of a workload's group leads when the fault begins.

import type { TargetGroup, WrittenFault } from '@netreel/schedules';
import { choices } from '@netreel/text';
import { groupOfLeader, leaderName } from '@netreel/world';
import type { FaultError, KnownNodes, ProgramPatternRow } from './row.js';

/** The leaders that a parsed fault names, each with its key. */
export function leadersIn(fault: object): { readonly key: string; readonly group: string }[] {
  return Object.entries(fault).flatMap(([key, value]: [string, unknown]) =>
    (Array.isArray(value) ? value.flat() : []).flatMap((name: unknown) => {
      const group = typeof name === 'string' ? groupOfLeader(name) : undefined;
      return group === undefined ? [] : [{ key, group }];
    }),
  );
}

export function leaderError(fault: object, { groups }: KnownNodes): FaultError | undefined {
  const named = leadersIn(fault);
  for (const { key, group } of named) {
    const error = (problem: string): FaultError => ({ path: [key], problem });
    if (groups === undefined) return error('only a step of a scenario can hit a leader; name its container or host');
    if (!groups.some(({ name }) => name === group)) {
      const others =
        groups.length === 0
          ? 'the key group of a workload adds one'
          : `there are ${choices(groups.map(({ name }) => name))}`;
      return error(`no group ${JSON.stringify(group)} before this step; ${others}`);
    }
    if (group !== named[0]!.group) return error('a fault hits the leader of one group; write two faults');
  }
  return undefined;
}

/** A way in which `explore` hits a leader. `isHostWide`: it reaches all containers of the leader's host. */
export function leaderPattern(
  pattern: Pick<ProgramPatternRow, 'name' | 'rank' | 'description'>,
  draw: (leader: string, targets: readonly string[]) => WrittenFault,
  isHostWide = false,
): ProgramPatternRow {
  const fitting = (groups: readonly TargetGroup[]): readonly TargetGroup[] =>
    groups.filter(({ hasOwnHosts }) => hasOwnHosts || !isHostWide);
  return {
    ...pattern,
    weight: 3,
    needs: [
      `a group of targets${isHostWide ? ' on hosts with only targets' : ''}`,
      ({ groups = [] }) => fitting(groups).length > 0,
    ],
    drawFor: ({ groups, target, peers, pick }) =>
      draw(leaderName(pick(fitting(groups)).name), [target.name, ...peers].sort()),
  };
}
