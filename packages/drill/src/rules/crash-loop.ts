import { crashedAtStart, exitLines } from '../judge/evidence.js';
import type { Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';

export const rule: Rule = {
  id: 'crash-loop',
  explains: OUTAGE,
  supersedes: ['start-race'],
  docs: {
    summary: 'A service exits at every start.',
    why:
      "The first start of a container finds the image's files. A later one finds what the "
      + 'last run left, such as a folder that a start script creates or a file that was half '
      + 'written.',
    remedy:
      'Read the log line in the finding. Make the start script safe to repeat, and write '
      + 'files under another name before you rename them.',
  },
  match: (facts) => {
    const looping = crashedAtStart(facts).filter(
      ({ status, owner }) => status === 'restarting' || owner === 'swarm',
    );
    // Services that exit for want of the one that was hit loop with it.
    const hit = looping.filter(({ service }) => service === facts.target.name);
    return (hit.length > 0 ? hit : looping).map((container) => ({
      service: container.service,
      title: `${container.service} exits at every start`,
      evidence: exitLines(container),
    }));
  },
};
