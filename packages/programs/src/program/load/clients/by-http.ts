// An operation as an HTTP request, over a connection of its own.

import type { TcpSocket } from '@netreel/kernel';
import { type Sys, TextReader, bytesOf } from '@netreel/process';
import type { Operation, SimTime } from '@netreel/sim';
import { toBase64 } from '../../bytes/base64.js';
import { type HttpAddress, followed, parseAddress } from '../../http/address.js';
import { AnswerReader } from '../../http/answer.js';
import { sendAll } from '../../stream/stream.js';
import { connection, inWords } from '../request.js';
import { ANSWER_LENGTH_MAX, type Reply, TOO_LONG } from './answer.js';

export interface HttpCall {
  readonly method: string;
  readonly url: string;
  readonly body: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
}

const REDIRECTS_MAX = 5;

/** Follows 307 and 308, and for GET all redirections: after another method, 301 to 303 may mean that it was done. */
export function* byHttp(sys: Sys, call: HttpCall, until: SimTime): Operation<Reply> {
  let address = parseAddress(call.url);
  for (let redirects = 0; ; redirects++) {
    if (address?.scheme !== 'http') return { reason: 'Not an http:// address', wasSent: redirects > 0 };
    const socket = yield* connection(sys, address, until);
    if (typeof socket === 'string') return { reason: socket, wasSent: false };
    let reply: Reply & { readonly location?: string | undefined };
    try {
      reply = yield* exchange(sys, socket, requestOf(call, address), until);
    } finally {
      socket.close();
    }
    const isFollowed = 'status' in reply && (call.method === 'GET' ? [301, 302, 303, 307, 308] : [307, 308])
      .includes(reply.status);
    if (!isFollowed || reply.location === undefined || redirects === REDIRECTS_MAX) return reply;
    address = followed(address, reply.location);
  }
}

function requestOf({ method, body, headers }: HttpCall, address: HttpAddress): string {
  const usual: Record<string, string | undefined> = {
    'Host': address.named, 'User-Agent': 'load', 'Connection': 'close',
    'Authorization': address.user === undefined ? undefined : `Basic ${toBase64(bytesOf(address.user))}`,
    'Content-Type': body === undefined ? undefined : contentTypeOf(body),
    'Content-Length': body === undefined && method === 'GET' ? undefined : String(bytesOf(body ?? '').length),
  };
  const given = new Set(Object.keys(headers).map((name) => name.toLowerCase()));
  const fields = [...Object.entries(usual).filter(([name, value]) => value !== undefined
    && !given.has(name.toLowerCase())), ...Object.entries(headers)];
  return `${method} ${address.path} HTTP/1.1\r\n${fields.map(([name, value]) => `${name}: ${value!}\r\n`).join('')}` +
    `\r\n${body ?? ''}`;
}

function contentTypeOf(body: string): string {
  if (/^\s*[[{]/.test(body)) return 'application/json';
  return /^[\w.-]+=/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain';
}

function* exchange(sys: Sys, socket: TcpSocket, request: string, until: SimTime):
  Operation<Reply & { readonly location?: string | undefined }> {
  const refused = yield* sendAll(sys, socket, bytesOf(request));
  if (refused !== undefined) return { reason: inWords(refused), wasSent: true };
  const reader = new AnswerReader(sys, socket, () => until);
  const head = yield* reader.head(false);
  if (typeof head === 'string') return { reason: inWords(head), wasSent: true };
  const decoder = new TextReader();
  for (let text = ''; text.length <= ANSWER_LENGTH_MAX;) {
    const piece = yield* reader.piece();
    if (typeof piece === 'string') return { reason: inWords(piece), wasSent: true };
    if (piece.length === 0) return { status: head.status, text, errorText: '', location: head.field('location') };
    text += decoder.read(piece);
  }
  return TOO_LONG;
}
