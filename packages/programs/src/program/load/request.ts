// One request of a steady workload: from the question for the name to the last byte of the answer.

import { type Sys, bytesOf } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { receiveSome } from '../stream/stream.js';
import type { Deadline } from './deadline.js';
import { type Dialer, discard } from './dialer.js';
import { fetchAnswer } from './http/fetch.js';
import { Sessions } from './http/sessions.js';
import { HttpTransport } from './http/transport.js';
import type { LoadPlan } from './plan.js';
import { inWords } from './reasons.js';
import { hasStream } from './stream/plan.js';
import { StreamClient } from './stream/stream-client.js';
import { CommandClient } from './tcp/command.js';
import { exchange } from './tcp/exchange.js';

export class Requester {
  /** Where the last plain request was redirected to. */
  redirect: string | undefined;
  private readonly transport: HttpTransport;
  private readonly sessions: Sessions;
  private readonly command: CommandClient | undefined;
  private readonly stream: StreamClient | undefined;

  constructor(owner: Sys, private readonly plan: LoadPlan) {
    this.transport = new HttpTransport(owner, plan);
    this.sessions = new Sessions(owner, this.transport, plan.visit, plan.target);
    const { question } = plan;
    if (question && 'run' in question) this.command = new CommandClient(owner, this.transport.dialer, plan, question);
    if (hasStream(plan.visit)) this.stream = new StreamClient(owner, this.sessions, plan.visit, plan.timeoutNs);
  }

  /** Why no request can be sent. */
  *setUp(): Operation<string | undefined> {
    return this.command?.open() ?? (yield* this.sessions.setUp(this.valuesOf(0)));
  }

  close(): void {
    this.command?.close();
    this.stream?.close();
  }

  /** Why the request of this number failed; undefined when it was answered. */
  *send(sys: Sys, number: number, deadline: Deadline): Operation<string | undefined> {
    const { transport, plan } = this;
    const { target, visit } = plan;
    if (this.command) return yield* this.command.ask(sys, deadline.at);
    if (target.scheme === 'tcp') return yield* overTcp(sys, transport.dialer, plan, deadline);
    if (this.stream) return yield* this.stream.ask(sys, this.valuesOf(number), deadline);
    if (visit !== undefined) {
      return yield* this.sessions.use(sys, visit.name, this.valuesOf(number), deadline,
        (session) => session.sendAll(sys, visit.requests, deadline));
    }
    const reply = yield* fetchAnswer(sys,
      { method: 'GET', address: target, headers: {}, body: undefined, isIdempotent: true, textLengthMax: 0 },
      { transport, deadline, cookies: undefined, follows: () => false });
    if ('reason' in reply) return reply.reason;
    this.redirect = reply.redirect?.text;
    return reply.head.status < 400 ? undefined : `HTTP ${reply.head.status}`;
  }

  private valuesOf(number: number): Record<string, string> {
    return { id: `${this.plan.visit?.name ?? ''}-${number}` };
  }
}

function* overTcp(sys: Sys, dialer: Dialer, { target, line, question }: LoadPlan, deadline: Deadline):
  Operation<string | undefined> {
  const socket = yield* dialer.connect(sys, target, deadline.at);
  if (typeof socket === 'string') return socket;
  try {
    if (question && !('run' in question)) return yield* exchange(sys, socket, question, deadline);
    if (line === undefined) return undefined;
    const piece = (yield* deadline.send(sys, socket, bytesOf(`${line}\n`)))
      ?? (yield* receiveSome(sys, socket, deadline.at));
    if (typeof piece === 'string') return inWords(piece);
    return piece.length === 0 ? inWords('cut') : undefined;
  } finally {
    discard(sys, socket);
  }
}
