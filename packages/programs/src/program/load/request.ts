// One request of a steady workload: from the question for the name to the last byte of the answer.

import { type Sys, bytesOf } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { receiveSome } from '../stream/stream.js';
import type { Deadline } from './deadline.js';
import { type Dialer, discard } from './dialer.js';
import type { HttpTransport } from './http/transport.js';
import type { LoadPlan } from './plan.js';
import { inWords } from './reasons.js';

/** Why it failed; undefined when it was answered. */
export function* request(sys: Sys, transport: HttpTransport, plan: LoadPlan, deadline: Deadline):
  Operation<string | undefined> {
  if (plan.target.scheme === 'tcp') return yield* overTcp(sys, transport.dialer, plan, deadline);
  const reply = yield* transport.send(sys,
    { method: 'GET', address: plan.target, headers: {}, body: undefined, isIdempotent: true, textLengthMax: 0 },
    deadline);
  if ('reason' in reply) return reply.reason;
  return reply.head.status < 400 ? undefined : `HTTP ${reply.head.status}`;
}

function* overTcp(sys: Sys, dialer: Dialer, { target, line }: LoadPlan, deadline: Deadline):
  Operation<string | undefined> {
  const socket = yield* dialer.connect(sys, target, deadline.at);
  if (typeof socket === 'string') return socket;
  try {
    if (line === undefined) return undefined;
    const piece = (yield* deadline.send(sys, socket, bytesOf(`${line}\n`)))
      ?? (yield* receiveSome(sys, socket, deadline.at));
    if (typeof piece === 'string') return inWords(piece);
    return piece.length === 0 ? inWords('cut') : undefined;
  } finally {
    discard(sys, socket);
  }
}
