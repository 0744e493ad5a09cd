// Whether a swarm's managers have a leader.

import { isFrom } from '@netreel/host';
import type { LabFold } from '@netreel/views';
import { type Scene, listOf } from './scene.js';

type FoldedHost = ReturnType<LabFold['hosts']>[number];

/** The tables of a host without power are those of its last moment. */
export const hasPower = ({ name, tables }: FoldedHost): boolean =>
  ![...tables.faults.values()].some((rule) => rule.effect.kind === 'power-loss' && isFrom(rule, name));

export const raftMembersOf = (fold: LabFold): FoldedHost[] =>
  fold.hosts().filter(({ tables }) => tables.swarm.member.role === 'manager');

/** The manager that more than half of its swarm's managers follow. */
export function leaderOf(fold: LabFold): FoldedHost | undefined {
  const managers = raftMembersOf(fold);
  return managers.find((each) => {
    const peers = managers.filter(({ tables }) => tables.swarm.raft.cluster === each.tables.swarm.raft.cluster);
    const followers = peers.filter((peer) => hasPower(peer) && peer.tables.swarm.raft.leader === each.node);
    return hasPower(each) && followers.length > peers.length / 2;
  });
}

/** Undefined if there is no swarm, or it has a leader. */
export function withoutLeader({ fold }: Scene): string | undefined {
  const managers = raftMembersOf(fold);
  if (managers.length === 0 || leaderOf(fold) !== undefined) return undefined;
  const off = managers.filter((each) => !hasPower(each)).map(({ name }) => name);
  const need = `it needs ${Math.floor(managers.length / 2) + 1} of its ${managers.length} managers`;
  const lack = off.length === 0 ? '' : `, and ${listOf(off)} ${off.length === 1 ? 'has' : 'have'} no power`;
  return `the swarm has no leader${managers.length === 1 && lack === '' ? '' : `: ${need}${lack}`}`;
}
