// The fault kind `outside`. Its row joins the table of faults/kinds.ts.

import { choices } from '@netreel/text';
import { z } from 'zod';
import { SLOW_ANSWER_NS } from '../faults/programs.js';
import { row } from '../faults/row.js';
import { oneOf, whole } from '../values.js';

export const OUTSIDE_FAULT = row({
  scope: 'host',
  family: 'network',
  example: 'hang',
  parameters: ['by'],
  selectors: ['about', 'chance', 'times'],
  description: 'Break the external API in about, or all: hang, refuse, slow, lose-answer, or a status such as 503',
  value: z.union(
    [oneOf(['hang', 'refuse', 'slow', 'lose-answer']), whole(400, 599)],
    'expected hang, refuse, slow, lose-answer, or a status from 400 to 599',
  ),
  problem(_, { about }, { outside, place }) {
    if (outside.length === 0) return `${place} has no outside service; the key outside adds them`;
    if (about === undefined || outside.includes(about.toLowerCase())) return undefined;
    return {
      path: ['about'],
      problem: `no outside service ${JSON.stringify(about)} in ${place}; there are ${choices(outside)}`,
    };
  },
  rules: (failure, { about = '', by = SLOW_ANSWER_NS }) => [
    {
      from: ['router'],
      effect: { kind: 'outside', service: about.toLowerCase(), failure, delayNs: failure === 'slow' ? by : 0 },
    },
  ],
});
