import { posix } from 'node:path';
import { growthLines, plotOf, riseWords } from '../judge/growth-words.js';
import { growthsOf } from '../judge/growth.js';
import type { Rule } from '../judge/rule.js';

const OTHERS_MAX = 3;

export const rule: Rule = {
  id: 'growing-files',
  explains: [],
  needsSoak: true,
  docs: {
    summary: 'Files outside the volumes grow for as long as the container exists.',
    why:
      'Temporary files are never deleted, or a log goes to a file that nothing rotates. They fill the disk of the '
      + 'host, or its memory if they are in a tmpfs. [A soak](docs/drills/soak.md) finds it.',
    remedy:
      'Delete each temporary file after its use, and write logs to standard output, where Docker can rotate them. '
      + 'If the service cleans up at an age or a size that the soak did not reach, accept the finding.',
  },
  match(facts) {
    const [worst, ...others] = growthsOf(facts).growths.filter(({ series }) => series.resource === 'files');
    if (worst === undefined) return [];
    const { service, subject, detail } = worst.series;
    const isFolder = detail !== undefined;
    return [
      {
        service,
        title: isFolder ? `files pile up in ${subject} of ${service}` : `${subject} of ${service} keeps growing`,
        evidence: [
          ...growthLines(facts.run, worst, facts.loaded),
          ...(isFolder ? [`the newest is ${posix.join(subject, detail)}`] : []),
          ...others.slice(0, OTHERS_MAX).map((each) => `${each.series.subject} grows too: ${riseWords(each)}`),
        ],
        plot: plotOf(facts.run, worst.series),
        remedy: isFolder
          ? 'delete each of these files after its use, or at a certain age'
          : 'if it is a log, write it to standard output or rotate it',
      },
    ];
  },
};
