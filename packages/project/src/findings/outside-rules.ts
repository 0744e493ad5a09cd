// Rules for the clients of outside services.

import type { OutsideCall } from '@netreel/explore';
import { SECOND } from '@netreel/sim';
import { roughly } from '../drill/table.js';
import { PATIENCE_NS, loadsOf, longestWaitsOf, repeatedWritesOf } from '../outside/calls.js';
import { errorLinesOf } from './evidence.js';
import type { Rule } from './finding.js';

/** A process that ends sooner may have done so because of its timeout. */
const LONG_WAIT_NS = 20 * SECOND;
/** One retry doubles the load, and is no finding. */
const STORM = { factor: 2.5, callsMin: 10 } as const;

const callWords = ({ method, path }: OutsideCall): string => (method === '' ? 'a connection' : `${method} ${path}`);

export const noTimeout: Rule = (facts) => longestWaitsOf(facts, facts.seen).flatMap((call) => {
  const { client, service, waitedNs, ending, endedWithProcess } = call;
  const isLong = waitedNs >= LONG_WAIT_NS;
  const hasNone = ending === 'open' ? waitedNs >= PATIENCE_NS : isLong && endedWithProcess;
  if (!hasNone && !(isLong && facts.cell.isStillFailing)) return [];
  const end = endedWithProcess ? 'until its process ended' : 'and then gave up';
  return [{
    service: client, peer: service,
    title: `${client} calls ${service} ${hasNone ? 'without a timeout' : 'with too long a timeout'}`,
    evidence: [`it waited ${roughly(waitedNs)} for ${callWords(call)}, `
      + (ending === 'open' ? 'and still did when the run ended' : end), ...errorLinesOf(facts, client)],
    remedy: 'limit the whole call to a few seconds, as with `timeout=` in Python, `http.Client{Timeout}` in Go '
      + 'or `AbortSignal.timeout()` in Node.js',
  }];
});

export const retryStorm: Rule = (facts) => loadsOf(facts, facts.seen)
  .filter(({ count, usual }) => count >= Math.max(STORM.factor * usual, STORM.callsMin))
  .map(({ client, count, usual }) => ({
    service: client, peer: facts.target.name,
    title: `retries multiply the calls of ${client} to ${facts.target.name} while it fails`,
    evidence: [`${count} calls came in ${roughly(facts.plan.lastingNs)} instead of ${usual}: `
      + `${Number((count / usual).toFixed(1))} times the load`],
    remedy: 'retry in one layer only, and limit retries by a budget or a circuit breaker; heed Retry-After',
  }));

export const duplicateWrite: Rule = (facts) => repeatedWritesOf(facts, facts.seen).map(({ call, surplus }) => ({
  service: call.client, peer: call.service,
  title: `a write of ${call.client} arrives twice at ${call.service}, `
    + (call.idempotencyKey === '' ? 'without an idempotency key' : 'each time with a new idempotency key'),
  evidence: [`${callWords(call)} was carried out, got no answer, and came again: ${surplus} too many in all`],
  remedy: 'send the same Idempotency-Key with every attempt, or do not retry; if the repetition does no harm, '
    + 'list the request under the service\'s `idempotent` in the scenario',
}));
