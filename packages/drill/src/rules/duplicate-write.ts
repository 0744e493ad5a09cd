import { callWords } from '../facts/calls.js';
import type { Rule } from '../judge/rule.js';
import { ofKind } from '../judge/symptom.js';

export const rule: Rule = {
  id: 'duplicate-write',
  explains: ['repeated-write'],
  docs: {
    summary: 'A write reaches an outside service twice.',
    why:
      'A client that gets no answer cannot know whether the service has acted. If it sends '
      + 'the request again with no idempotency key, or with a new one, the service charges or '
      + 'mails twice.',
    remedy:
      'Make one `Idempotency-Key` for each operation and send it with every attempt, or do '
      + 'not retry. If a repetition does no harm, list the request under the outside '
      + "service's `idempotent` in the scenario.",
  },
  match: ({ symptoms }) =>
    ofKind(symptoms, 'repeated-write').map(({ call, surplus }) => ({
      service: call.client,
      peer: call.service,
      title:
        `a write of ${call.client} arrives twice at ${call.service}, `
        + (call.idempotencyKey === ''
          ? 'without an idempotency key'
          : 'each time with a new idempotency key'),
      evidence: [
        `${callWords(call)} was carried out, got no answer, and came again: ${surplus} too many in all`,
      ],
      remedy:
        'send the same Idempotency-Key with every attempt, or do not retry; if the repetition does no harm, '
        + "list the request under the service's `idempotent` in the scenario",
    })),
};
