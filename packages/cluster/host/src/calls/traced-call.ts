// One connection of a client: its calls, and for timelines what has led to each and what its server did.

import type { Errno } from '@netreel/kernel';
import type { SimTime } from '@netreel/sim';
import type { Call, Outcome, Party } from './call.js';
import { type CallListener, Cutter, type OpenCall } from './cutter.js';
import { CHAIN_MAX, type Step, type Steps } from './steps.js';
import { type Piece, Transit } from './transit.js';

export interface TracedCall {
  readonly id: number;
  readonly cut: OpenCall;
  readonly client: Client;
  cause: Step | undefined;
  readonly actor: object | undefined;
  request?: Piece | undefined;
  /** The server's read of the request. */
  served?: Step;
  /** The first that the server wrote after that. */
  reply?: Piece;
  outcome?: Outcome;
  endedAt?: SimTime;
}

/** What the clients of all nodes share. */
export interface CallContext {
  /** Absent unless timelines are wanted. */
  readonly steps: Steps | undefined;
  nextId(): number;
  report(call: Call): void;
}

export class Client implements CallListener {
  /** Set once the server's kernel has the connection. */
  server: Party | undefined;
  /** The call that an imitated proxy passes on. */
  parent: number | undefined;
  readonly up = new Transit();
  readonly down = new Transit();
  /** Those of the cutter. */
  readonly open: TracedCall[] = [];
  readonly cutter: Cutter;
  /** The step before the program connected. */
  private readonly connectedAfter: Step | undefined;
  private servedBytes = 0;

  /** `meant` names the peer, if the connection has not reached it. */
  constructor(
    private readonly context: CallContext,
    readonly from: Party,
    private readonly meant: () => Party,
    at: SimTime,
  ) {
    this.connectedAfter = context.steps?.last;
    this.cutter = new Cutter(at, this);
  }

  get to(): Party {
    return this.server ?? this.meant();
  }

  began(cut: OpenCall): void {
    const { steps, nextId } = this.context;
    const cause = cut.establishedAt === undefined ? steps?.last : this.connectedAfter;
    const call = { id: nextId(), cut, client: this, cause, actor: steps?.running };
    this.open.push(call);
    if (cause === undefined) return;
    cause.outputs++;
    if (cause.visit !== undefined && cause.visit.calls.length < CHAIN_MAX) cause.visit.calls.push(call);
  }

  ended({ protocol, method, path, startedAt, traceparent }: OpenCall, outcome: Outcome | undefined, at: SimTime): void {
    const { id } = Object.assign(this.open.shift()!, { outcome, endedAt: at });
    if (outcome === undefined) return;
    const { from, to, parent } = this;
    this.context.report({
      id,
      from,
      to,
      protocol,
      method,
      path,
      startedAt,
      endedAt: at,
      traceparent,
      parent,
      ...outcome,
    });
  }

  wrote(bytes: Uint8Array, at: SimTime): void {
    const { steps } = this.context;
    this.cutter.wrote(bytes, at);
    if (steps === undefined) return;
    const piece = this.up.wrote(bytes.length, at, steps.last);
    for (let place = this.open.length - 1; place >= 0 && this.open[place]!.cut.toByte > piece.fromByte; place--)
      this.open[place]!.request = piece;
  }

  read(bytes: Uint8Array, at: SimTime): void {
    const { steps } = this.context;
    const before = steps && [...this.open];
    this.cutter.read(bytes, at);
    if (steps === undefined) return;
    const pieces = this.down.read(bytes.length);
    const answers = before!
      .slice(0, Math.max(1, before!.length - this.open.length))
      .map((call) => ({
        call,
        piece: pieces.find(({ toByte }) => toByte >= (call.cut.answerToByte ?? Infinity)) ?? pieces.at(-1),
      }));
    const first = answers[0]?.call;
    if (first === undefined) return void steps.add({ kind: 'request' }, at, undefined);
    // An answer that has continued its own request, and has also freed the connection, has not led to this call.
    const isHandedOver = followsOnConnection(first) && first.cause!.outputs > 1;
    const isOfOneVisit = answers.every(({ call }) => call.cause?.visit === first.cause?.visit);
    steps.add({ kind: 'answers', answers }, at, isOfOneVisit && !isHandedOver ? first.cause : undefined);
  }

  closed(how: Errno | 'eof' | 'closed', at: SimTime): void {
    const [call] = this.open;
    this.cutter.ended(how, at);
    if (call?.outcome?.isError !== true || how === 'closed') return;
    this.context.steps?.add({ kind: 'answers', answers: [{ call, piece: undefined }] }, at, call.cause, call.actor);
  }

  serverRead(count: number, at: SimTime): void {
    const step = this.context.steps?.add({ kind: 'request' }, at, undefined);
    if (step === undefined) return;
    const from = this.servedBytes;
    this.servedBytes += count;
    this.up.read(count);
    for (const call of this.open)
      if (call.cut.fromByte < this.servedBytes && call.cut.toByte > from) call.served = step;
  }

  serverWrote(count: number, at: SimTime): void {
    const { steps } = this.context;
    if (steps === undefined) return;
    const { last } = steps;
    const piece = this.down.wrote(count, at, last);
    if (last !== undefined) last.outputs++;
    if (this.open[0]?.served !== undefined) this.open[0].reply ??= piece;
  }
}

/** Whether a call began when its connection had become free, as the next in a pool does. */
export function followsOnConnection({ cause, client }: TracedCall): boolean {
  const earlier = cause?.wait.kind === 'answers' && cause.wait.answers.length === 1 && cause.wait.answers[0]!.call;
  return earlier !== false && earlier.client === client && earlier.outcome?.isInTransaction !== true;
}
