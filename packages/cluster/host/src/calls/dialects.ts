// The protocols whose calls can be told apart, recognised by a client's first bytes.

import { type Framer, HttpAnswerFramer, HttpRequestFramer, latin1Of } from '@netreel/wire';
import type { Call, CallProtocol, Outcome } from './call.js';
import { PostgresAnswerFramer, PostgresRequestFramer, beginsPostgres } from './postgres-framer.js';
import { RedisFramer } from './redis-framer.js';
import type { RequestName } from './route.js';

export interface Dialect {
  readonly protocol: CallProtocol;
  readonly requests: Framer;
  readonly answers: Framer;
  /** What is known of the present request. */
  request(): Pick<Call, keyof RequestName | 'traceparent'>;
  /** Of the message that has just ended; undefined if that is no answer. */
  outcome(): Outcome | undefined;
  /** Of an answer that the end of the stream completes. */
  outcomeAtEnd?(): Outcome | undefined;
}

const FIRST_ERROR_STATUS = 400;
const [OK, ERROR]: readonly [Outcome, Outcome] = [
  { result: 'ok', isError: false },
  { result: 'error', isError: true },
];
/** After one of these a server sends what nobody has asked for. */
const STARTS_STREAM = /^([PS]?SUBSCRIBE|MONITOR|P?SYNC)$/;

/** `oldest` gives the method of the oldest request without an answer. */
export function dialectOf(first: Uint8Array, oldest: () => string | undefined): Dialect | undefined {
  const text = latin1Of(first.subarray(0, 32));
  if (/^[A-Z][A-Z-]* (\/|https?:|\* HTTP\/1|[\w.-]+:\d|$)/.test(text)) return http(oldest);
  if (/^\*\d+(\r|$)/.test(text)) return redis(oldest);
  return beginsPostgres(first) ? postgres() : undefined;
}

function http(oldest: () => string | undefined): Dialect {
  const [requests, answers] = [new HttpRequestFramer(), new HttpAnswerFramer(oldest)];
  const outcome = (): Outcome => ({ result: String(answers.status), isError: answers.status >= FIRST_ERROR_STATUS });
  return {
    protocol: 'http',
    requests,
    answers,
    request: () => ({ method: '', path: '', ...requests.request, traceparent: requests.fields.traceparent }),
    outcome,
    outcomeAtEnd: () => (answers.lastsUntilClose ? outcome() : undefined),
  };
}

function redis(oldest: () => string | undefined): Dialect {
  const [requests, answers] = [new RedisFramer(true), new RedisFramer(false)];
  return {
    protocol: 'redis',
    requests,
    answers,
    request: () => ({ method: requests.name, path: '' }),
    outcome() {
      if (answers.type === '-' || answers.type === '!') return ERROR;
      answers.isOpaque = STARTS_STREAM.test(oldest() ?? '');
      return answers.type === '>' && !answers.isOpaque ? undefined : OK;
    },
  };
}

function postgres(): Dialect {
  const requests = new PostgresRequestFramer();
  const answers = new PostgresAnswerFramer(requests);
  return {
    protocol: 'postgres',
    requests,
    answers,
    request() {
      const [, method = '', path = ''] = /^(\w*) ?(.*)$/.exec(requests.statement)!;
      return { method: method.toUpperCase() || 'EXECUTE', path };
    },
    outcome: () => ({ ...(answers.isError ? ERROR : OK), isInTransaction: answers.isInTransaction }),
  };
}
