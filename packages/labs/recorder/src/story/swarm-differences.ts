// What has changed in the members of a swarm.

import { isDeepStrictEqual } from 'node:util';
import { changesOf } from '../record/changes.js';
import type { Cluster, SwarmNode } from '@netreel/clone';
import { hasLeft, isLeaderless } from '../record/membership.js';
import type { Sentence } from './table-differences.js';

export function swarmChanges(before: Cluster, after: Cluster): Sentence[] {
  const { added, removed, kept } = changesOf(before.nodes, after.nodes);
  const left = before.nodes.filter(({ name }) => hasLeft(after, name) && !hasLeft(before, name));
  const gone = removed.filter(({ name }) => !added.some((node) => node.name === name));
  const locks = changesOf(before.hosts, after.hosts).kept.filter(
    ([old, now]) => (old.swarmState === 'locked') !== (now.swarmState === 'locked'),
  );
  const wasLeaderless = isLeaderless(before);
  return [
    ...left.map(({ name }) => ({ text: `${name} left the swarm`, endsTasksOf: name })),
    ...gone.map(({ name }) => ({
      text: hasLeft(before, name) ? `the old node of ${name} was removed` : `${name} is no longer in the swarm`,
      endsTasksOf: name,
    })),
    ...added.map(({ name, role }) => ({ text: `${name} joined the swarm as a ${role}` })),
    ...kept.flatMap(([old, now]) => nodeChanges(old, now)),
    ...locks.map(([, { name, swarmState }]) => ({
      text: `the swarm on ${name} ${swarmState === 'locked' ? 'is locked' : 'was unlocked'}`,
    })),
    ...(!wasLeaderless && isLeaderless(after) ? [{ text: 'the managers report no leader' }] : []),
    ...(wasLeaderless && after.hosts.some(({ seesSwarm }) => seesSwarm)
      ? [{ text: 'the swarm has a leader again' }]
      : []),
  ];
}

function nodeChanges(old: SwarmNode, { name, role, isDown, isLeader, availability, options }: SwarmNode): Sentence[] {
  const harmless = [
    role !== old.role && `${name} was ${role === 'manager' ? 'promoted to a manager' : 'demoted to a worker'}`,
    isLeader && !old.isLeader && `${name} was elected leader`,
    !isDown && old.isDown && `the swarm calls ${name} ready`,
  ];
  const evicting = [
    isDown && !old.isDown && `the swarm calls ${name} down`,
    availability !== old.availability && `${name} was set to ${availability}`,
    !isDeepStrictEqual(old.options, options) && `the labels of ${name} changed`,
  ];
  return [
    ...harmless.flatMap((text) => (text ? { text } : [])),
    ...evicting.flatMap((text) => (text ? { text, endsTasksOf: name } : [])),
  ];
}
