// An operation as an HTTP request.

import { DATA_TYPES } from '@netreel/checkers';
import type { Sys } from '@netreel/process';
import type { Operation, SimTime } from '@netreel/sim';
import { Deadline } from '../deadline.js';
import { filledRequest } from '../http/fill.js';
import type { RequestTemplate } from '../http/plan.js';
import type { Sessions } from '../http/sessions.js';
import { ANSWER_LENGTH_MAX, type Reply, TOO_LONG } from './answer.js';
import { type ClientsPlan, type HttpOperation, fillPlaceholders } from './plan.js';
import { type Call, isEncoded, placeholdersOf } from './runtime.js';

/** 419 is Laravel's status for a session that has expired. */
export const LOGGED_OUT = [401, 403, 419];

export function* byHttp(
  sys: Sys,
  sessions: Sessions,
  plan: ClientsPlan,
  operation: HttpOperation,
  call: Call,
  until: SimTime,
): Operation<Reply> {
  const deadline = new Deadline(until);
  const values = placeholdersOf(call, plan);
  const user = `${call.client} ${call.target ?? ''}`;
  const reply = yield* sessions.use(sys, user, values, deadline, function* (session): Operation<Reply> {
    const failure = yield* session.sendAll(sys, operation.before ?? [], deadline);
    // One of those requests may have been a part of the change.
    if (failure !== undefined) return { reason: failure, wasSent: true };
    const request = plan.session ? filledRequest(operation, session.values) : plainlyFilled(operation, values, plan);
    // A write that arrived twice would be blamed on the server.
    const answer = yield* session.send(sys, request, deadline, {
      isIdempotent: call.type === 'read',
      textLengthMax: ANSWER_LENGTH_MAX,
    });
    if ('reason' in answer) return answer;
    const {
      head: { status },
      text,
      textProblem,
    } = answer;
    if (LOGGED_OUT.includes(status)) session.isLoggedIn = false;
    if (textProblem !== undefined && (call.type === 'read' || DATA_TYPES[plan.data].changes[call.type]?.takes))
      return { reason: textProblem, wasSent: true };
    return text.length > ANSWER_LENGTH_MAX ? TOO_LONG : { status, text, errorText: '' };
  });
  return typeof reply === 'string' ? { reason: reply, wasSent: false } : reply;
}

/** Without sessions, `$$` has no meaning, and only base64 and positions are encoded. */
function plainlyFilled(
  template: RequestTemplate,
  values: Readonly<Record<string, string>>,
  plan: ClientsPlan,
): RequestTemplate {
  const filled = (text: string): string => fillPlaceholders(text, (name) => values[name]);
  const inUrl = (name: string): string | undefined =>
    values[name] && (isEncoded(name, plan) || name === 'position' ? encodeURIComponent(values[name]) : values[name]);
  return {
    ...template,
    url: fillPlaceholders(template.url, inUrl),
    headers: Object.fromEntries(Object.entries(template.headers).map(([name, text]) => [name, filled(text)])),
    ...(template.body !== undefined && { body: filled(template.body) }),
  };
}
