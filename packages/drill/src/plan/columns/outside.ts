// The columns of outside services.

import { SECOND } from '@netreel/sim';
import { PATIENCE_NS, callsUnderFault } from '../../facts/calls.js';
import type { Column, Fault } from '../column.js';
import type { Subject, Written } from '../subject.js';
import { type Variant, lasting } from '../variant.js';

const SLOWER = '2s';

export const hang: Column = {
  outside: faultOnCalls(
    'leaves calls unanswered',
    { outside: 'hang' },
    { effect: 'unanswered-calls', tailNs: PATIENCE_NS + SECOND },
  ),
};

export const refuse: Column = {
  outside: faultOnCalls('refuses connections', { outside: 'refuse' }, { effect: 'rejected-calls' }),
};

export const slow: Column = {
  outside: faultOnCalls(
    `answers ${SLOWER} late`,
    { outside: 'slow', by: SLOWER },
    { effect: 'unconfirmed-calls' },
  ),
};

export const answerStatus = (status: number): Column => ({
  outside: {
    ...faultOnCalls(`answers ${status}`, { outside: status }, { effect: 'rejected-calls' }),
    skipReason: withoutHttp,
  },
});

export const loseAnswer: Column = {
  outside: {
    ...faultOnCalls(
      'acts and loses its answers',
      { outside: 'lose-answer' },
      { effect: 'unconfirmed-calls' },
    ),
    skipReason: withoutHttp,
  },
};

function faultOnCalls(words: string, fault: Written, traits: Partial<Variant>): Fault {
  return {
    plain(subject) {
      const { name } = subject.target;
      return { ...lasting(subject, `${name} ${words}`, { ...fault, about: name }), ...traits };
    },
    obstacle: withoutCalls,
  };
}

function withoutCalls(subject: Subject): string | undefined {
  if (callsUnderFault(subject, subject.control).length > 0) return undefined;
  return `nothing calls ${subject.target.name} under these requests`;
}

function withoutHttp(subject: Subject): string | undefined {
  const hasRequests = callsUnderFault(subject, subject.control).some(({ method }) => method !== '');
  return hasRequests ? undefined : `${subject.target.name} gets no HTTP requests`;
}
