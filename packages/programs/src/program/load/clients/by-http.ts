// An operation as an HTTP request.

import type { Sys } from '@netreel/process';
import type { Operation, SimTime } from '@netreel/sim';
import { followed, parseAddress } from '../../http/address.js';
import { Deadline } from '../deadline.js';
import type { HttpRequest, HttpTransport } from '../http/transport.js';
import { ANSWER_LENGTH_MAX, type Reply, TOO_LONG } from './answer.js';

export type HttpCall = Omit<HttpRequest, 'address' | 'textLengthMax'> & { readonly url: string };

const REDIRECTS_MAX = 5;

/** Follows 307 and 308, and for GET all redirections: after another method, 301 to 303 may mean that it was done. */
export function* byHttp(sys: Sys, transport: HttpTransport, call: HttpCall, until: SimTime): Operation<Reply> {
  let address = parseAddress(call.url);
  for (let redirects = 0; ; redirects++) {
    if (address?.scheme !== 'http') return { reason: 'Not an http:// address', wasSent: redirects > 0 };
    const request: HttpRequest = { ...call, address, textLengthMax: ANSWER_LENGTH_MAX };
    const reply = yield* transport.send(sys, request, new Deadline(until));
    if ('reason' in reply) return reply;
    const { head: { status, field }, text } = reply;
    if (text.length > ANSWER_LENGTH_MAX) return TOO_LONG;
    const location = field('location');
    const isFollowed = (call.method === 'GET' ? [301, 302, 303, 307, 308] : [307, 308]).includes(status);
    if (!isFollowed || location === undefined || redirects === REDIRECTS_MAX) return { status, text, errorText: '' };
    address = followed(address, location);
  }
}
