// The rows and columns of outside services.

import { SECOND } from '@netreel/sim';
import type { Control } from '../drill/control.js';
import { type DrillFault, type DrillFaults, type Subject, type Target, type Written, lasting }
  from '../drill/subject.js';
import type { TargetChoice } from '../drill/targets.js';
import { PATIENCE_NS, callsUnderFault } from './calls.js';

const SLOWER = '2s';

export function outsideTargetsOf({ seen }: Control, { services, excluded = [] }: TargetChoice): Target[] {
  return seen.outside.services.filter((name) => services?.includes(name) !== false && !excluded.includes(name))
    .map((name) => ({ name, kind: 'outside', containers: [] }));
}

export function withoutCalls(subject: Subject): string | undefined {
  if (callsUnderFault(subject, subject.control.seen).length > 0) return undefined;
  return `nothing calls ${subject.target.name} under these requests`;
}

function withoutHttp(subject: Subject): string | undefined {
  const hasRequests = callsUnderFault(subject, subject.control.seen).some(({ method }) => method !== '');
  return hasRequests ? undefined : `${subject.target.name} gets no HTTP requests`;
}

const column = (words: string, fault: Written, more: { readonly tailNs?: number } = {}): DrillFault => ({
  hits: 'processes',
  plain: (subject) => {
    const { name } = subject.target;
    return { ...lasting(subject, `${name} ${words}`, { ...fault, about: name }), ...more };
  },
});

export const OUTSIDE_FAULTS: DrillFaults = {
  'hang': column('leaves calls unanswered', { outside: 'hang' }, { tailNs: PATIENCE_NS + SECOND }),
  'refuse': column('refuses connections', { outside: 'refuse' }),
  'slow': column(`answers ${SLOWER} late`, { outside: 'slow', by: SLOWER }),
  '503': { ...column('answers 503', { outside: 503 }), needless: withoutHttp },
  '429': { ...column('answers 429', { outside: 429 }), needless: withoutHttp },
  'lose-answer': { ...column('acts and loses its answers', { outside: 'lose-answer' }), needless: withoutHttp },
};
