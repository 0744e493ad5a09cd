// One connection of a stream, from its handshake to its end.

import { type Sys, bytesOf } from '@netreel/process';
import { writableOf } from '@netreel/programs';
import { NEVER, type Operation, type SimTime } from '@netreel/sim';
import { Awaited } from '../clients/awaited.js';
import type { Deadline } from '../deadline.js';
import { discard } from '../dialer.js';
import type { Session } from '../http/session.js';
import type { OpenAnswer } from '../http/transport.js';
import { inWords } from '../reasons.js';
import { EventDecoder } from './events.js';
import type { StreamPlan } from './plan.js';
import { FrameDecoder, OPCODE, acceptsKey, encodeFrame } from './websocket.js';

const KEY_BYTES = 16;
const MASK_BYTES = 4;
/** The status 1000. */
const NORMAL_CLOSURE = Uint8Array.of(0x03, 0xe8);

/** The process `sys` reads from it and closes it. Any process may send. */
export class StreamConnection {
  private readonly decoder: FrameDecoder | EventDecoder;
  private readonly received: string[] = [];
  private readonly unsent: Uint8Array[] = [];
  private blocked = new Awaited<true>();
  private answer: OpenAnswer | undefined;
  private writerPid: number | undefined;
  private until = NEVER;
  private ending: string | undefined;

  constructor(
    private readonly sys: Sys,
    private readonly plan: StreamPlan,
    private readonly position: { lastId: string },
  ) {
    const deliver = (text: string): void => {
      const [, reply] = plan.replies.find(([heard]) => heard === text) ?? [];
      if (reply === undefined) this.received.push(text);
      else this.send(reply);
    };
    this.decoder =
      plan.kind === 'events'
        ? new EventDecoder(({ data, id }) => {
            position.lastId = id ?? position.lastId;
            if (data !== undefined) deliver(data);
          })
        : new FrameDecoder(deliver, (opcode, payload) => this.sendFrame(opcode, payload));
  }

  /** Returns why the server did not accept it. */
  *open(session: Session, deadline: Deadline): Operation<string | undefined> {
    const {
      sys,
      plan,
      position: { lastId },
    } = this;
    const key = this.randomBytes(KEY_BYTES).toBase64();
    const fields =
      plan.kind === 'events'
        ? { Accept: 'text/event-stream', ...(lastId && { 'Last-Event-ID': lastId }) }
        : { 'Connection': 'Upgrade', 'Upgrade': 'websocket', 'Sec-WebSocket-Version': '13', 'Sec-WebSocket-Key': key };
    this.until = deadline.at;
    const answer = yield* session.open(sys, plan.request, fields, () => this.until);
    if (typeof answer === 'string') return answer;
    this.answer = answer;
    const { status, field } = answer.head;
    if (plan.kind === 'events') {
      const isAccepted = status === 200 && /^text\/event-stream\b/i.test(field('content-type') ?? '');
      return isAccepted ? undefined : `HTTP ${status}, and no event stream`;
    }
    if (status !== 101 || !acceptsKey(key, field('sec-websocket-accept') ?? '')) {
      return `HTTP ${status}, and no WebSocket`;
    }
    this.writerPid = sys.fork((child) => this.write(child), ['load', 'stream'], { input: '' }).pid;
    return undefined;
  }

  /** The next message, or why there is none. After that, the connection can only be closed. */
  *receive(until: SimTime): Operation<{ readonly text: string } | string> {
    while (this.received.length === 0) {
      if (this.ending !== undefined) return this.ending;
      this.until = Math.min(until, this.sys.now() + (this.plan.silenceNs ?? NEVER));
      const piece = yield* this.answer!.reader.piece();
      if (piece === 'cut' || piece.length === 0) return 'The server closed the stream';
      this.ending = typeof piece === 'string' ? inWords(piece) : this.decoder.push(piece);
    }
    return { text: this.received.shift()! };
  }

  send(text: string): void {
    this.sendFrame(OPCODE.text, bytesOf(text));
  }

  close(): void {
    if (this.writerPid !== undefined) {
      // Servers log an error if a client leaves without this frame.
      if (this.ending === undefined) this.sendFrame(OPCODE.close, NORMAL_CLOSURE);
      this.sys.kill(this.writerPid, 'SIGKILL');
    }
    if (this.answer !== undefined) discard(this.sys, this.answer.socket);
    this.answer = this.writerPid = undefined;
  }

  private sendFrame(opcode: number, payload: Uint8Array): void {
    if (this.answer === undefined) return;
    this.unsent.push(encodeFrame(opcode, payload, this.randomBytes(MASK_BYTES)));
    if (!this.flush()) this.blocked.resolve(true);
  }

  /** Sends the frames for which the socket had no room. */
  private *write(sys: Sys): Operation<number> {
    for (;;) {
      yield* this.blocked.wait(sys, NEVER);
      while (!this.flush()) yield* sys.waitReadable([writableOf(this.answer!.socket)], NEVER);
      this.blocked = new Awaited();
    }
  }

  /** False if the socket is full. The reader notices a connection that has failed. */
  private flush(): boolean {
    const { unsent, answer } = this;
    while (answer !== undefined && unsent.length > 0) {
      const count = answer.socket.send(unsent[0]!);
      if (count === 0) return false;
      if (typeof count === 'string' || count === unsent[0]!.length) unsent.shift();
      else unsent[0] = unsent[0]!.subarray(count);
    }
    return true;
  }

  private randomBytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.sys.draws.below(256));
  }
}
