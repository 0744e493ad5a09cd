import { groupsOf, lostWritesOf, splitBrainOf } from '../facts/groups.js';
import { CAUTIONS } from '../judge/migration.js';
import type { Rule } from '../judge/rule.js';
import { untracedLossesOf } from '../judge/untraced-loss.js';
import { adviceFor, lossLine } from './evidence/group-advice.js';

export const rule: Rule = {
  id: 'group-loses-writes',
  explains: ['group-loss', 'harmed-write'],
  supersedes: ['lost-write'],
  docs: {
    summary: 'A group of replicated servers loses writes that it has acknowledged.',
    why:
      'Many servers acknowledge a write before a follower or the disk has it, as their manuals say. If a leader '
      + 'restarts without its data before another is elected, its followers copy the empty state and lose their '
      + 'data too.',
    remedy:
      'Use synchronous replication, and sync to a named volume. The finding names the setting that '
      + 'ends or bounds the loss. Redis can only bound it, and `drill.tolerated-loss` accepts such a bound.',
    caution: `${CAUTIONS.members} ${CAUTIONS.appendOnly}`,
  },
  match: (facts) =>
    groupsOf(facts.run).flatMap((group) => {
      const [first] = lostWritesOf(group);
      if (first === undefined || splitBrainOf(group)) return [];
      // Before the fault, the followers got every write.
      const wasReplicated = first.end < facts.cell.faultAt;
      const lack = wasReplicated ? 'were on no lasting disk' : 'no follower had';
      const stores = wasReplicated ? untracedLossesOf(facts, group.workload) : [];
      return {
        service: group.name,
        peer: wasReplicated ? 'disk' : 'followers',
        title: `${group.name} loses acknowledged writes that ${lack}`,
        evidence: [lossLine(facts, group), ...stores.slice(0, 1).map(({ seen }) => seen)],
        ...adviceFor(group, wasReplicated ? 'durability' : 'replication'),
      };
    }),
};
