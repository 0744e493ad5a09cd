// One request of a load: from the question for the name to the last byte of the answer.

import type { TcpSocket } from '@netreel/kernel';
import { type Sys, bytesOf } from '@netreel/process';
import type { Operation, SimTime } from '@netreel/sim';
import { resolve } from '../../dns/resolver.js';
import { errorText } from '../../usage.js';
import type { HttpAddress } from '../http/address.js';
import { AnswerReader, type ReadFailure } from '../http/answer.js';
import { connectTo, receiveSome, sendAll } from '../stream/stream.js';
import type { LoadPlan } from './plan.js';

export const LATE = 'No answer in time';

/** getaddrinfo(3)'s words. */
const NAME_FAILURES = { 'not-found': 'Name or service not known', 'no-address': 'No address associated with hostname',
  'try-again': 'Temporary failure in name resolution' } as const;

/** Why it failed; undefined when it was answered. */
export function* request(sys: Sys, plan: LoadPlan, until: SimTime): Operation<string | undefined> {
  const socket = yield* connection(sys, plan.target, until);
  if (typeof socket === 'string') return socket;
  try {
    return plan.target.scheme === 'http' ? yield* page(sys, socket, plan, until)
      : yield* line(sys, socket, plan.line, until);
  } finally {
    socket.close();
  }
}

/** A connection to the address, or why there is none. */
export function* connection(sys: Sys, { host, port }: HttpAddress, until: SimTime): Operation<TcpSocket | string> {
  const found = yield* resolve(sys, host);
  if (!found.ok) return NAME_FAILURES[found.failure];
  if (sys.now() >= until) return LATE;
  const socket = yield* connectTo(sys, found.addresses[0]!, port, until);
  return typeof socket === 'string' ? inWords(socket) : socket;
}

function* page(sys: Sys, socket: TcpSocket, { target }: LoadPlan, until: SimTime): Operation<string | undefined> {
  const refused = yield* sendAll(sys, socket, bytesOf(`GET ${target.path} HTTP/1.1\r\nHost: ${target.named}\r\n` +
    'User-Agent: load\r\nConnection: close\r\n\r\n'));
  if (refused !== undefined) return errorText(refused);
  const reader = new AnswerReader(sys, socket, () => until);
  const head = yield* reader.head(false);
  if (typeof head === 'string') return inWords(head);
  for (;;) {
    const piece = yield* reader.piece();
    if (typeof piece === 'string') return inWords(piece);
    if (piece.length === 0) return head.status < 400 ? undefined : `HTTP ${head.status}`;
  }
}

function* line(sys: Sys, socket: TcpSocket, text: string | undefined, until: SimTime): Operation<string | undefined> {
  if (text === undefined) return undefined;
  const refused = yield* sendAll(sys, socket, bytesOf(`${text}\n`));
  if (refused !== undefined) return errorText(refused);
  const piece = yield* receiveSome(sys, socket, until);
  if (typeof piece === 'string') return inWords(piece);
  return piece.length === 0 ? inWords('cut') : undefined;
}

/** A failure as the reason in a record. */
export function inWords(failure: ReadFailure): string {
  switch (failure) {
    case 'timeout': return LATE;
    case 'empty': case 'cut': return 'Connection closed without an answer';
    case 'malformed': return 'Not HTTP';
    default: return errorText(failure);
  }
}
