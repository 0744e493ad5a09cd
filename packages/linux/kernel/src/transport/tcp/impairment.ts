// Faults of a connection's byte stream: reads in slices, reads joined, a reset after so many bytes. To a program,
// slices and joins look like data that arrives later, so an edge-triggered reader is woken for each piece.

import { type Handler, MICROSECOND, MILLISECOND } from '@netreel/sim';
import type { TcpSendFlags } from '../../sockets.js';
import { abort } from './close.js';
import type { Connection } from './connection.js';
import { HeldAnswers } from './held-answers.js';
import type { HttpFaults } from './http-gate.js';
import { resetConnection } from './reset.js';
import { pushOut } from './send.js';
import { after } from './sequence.js';
import { enqueue, flush, write } from './write.js';

/** A connection is reset when more than `bytes` would pass in one direction. Each object counts anew. */
export interface Cut {
  readonly bytes: number;
  struck(): void;
}

/** What faults do to one connection. */
export interface Impairment {
  /** Infinity for no limit. */
  readonly sliceBytes: number;
  /** How long arrived data is held back, so that more joins it. */
  readonly joinNs: number;
  readonly cutIn: Cut | undefined;
  readonly cutOut: Cut | undefined;
  /** `sliceBytes` or `joinNs`, with this amount, has kept unread data from the program. */
  struck(action: 'slice' | 'join', amount: number): void;
}

/** A kernel has one only while a fault or an observer needs it. */
export interface SocketFaults {
  impairmentOf(netns: string, localPort: number, remotePort: number): Impairment | undefined;
  httpFaultsOf(netns: string, localPort: number): HttpFaults | undefined;
  /** How long data that is sent now stays in its socket. */
  heldNs(netns: string): number;
  /** A server begins an answer. Returns the time until one of its workers has finished it. */
  serviceNs?(netns: string): number;
  /** A TCP or UDP socket has taken these bytes. */
  sent(netns: string, localPort: number, remotePort: number, bytes: Uint8Array): void;
}

/** The socket of an impaired connection. */
export interface ImpairedOwner {
  readonly onReadable: (() => void) | undefined;
  /** Whether it is the server's end. */
  readonly isAccepted: boolean;
  /** The connection had closed in order, and counts as reset. */
  wasCut(): void;
}

/** Between two slices. Steps that lie closer together count as a spin. */
const SLICE_GAP_NS = 2 * MICROSECOND;
const DRAIN_POLL_NS = MILLISECOND;
const CALL: Handler<() => void> = { fire: (action) => action() };

/** Ends a connection with a reset to the peer, and ECONNRESET for its own program. */
export function resetBothEnds(connection: Connection): void {
  resetConnection(connection);
  connection.end('ECONNRESET');
}

/** The state of one socket under {@link SocketFaults}. */
export class ImpairedStream {
  /** The reset waits until the bytes before it have left. The socket takes no more. */
  private isCutting = false;
  /** The unread bytes that the program may see. */
  private shownBytes = 0;
  private isRevealDue = false;
  /** The program has read since its last write, so its next write begins an answer. */
  private isAsked = false;
  private answers: HeldAnswers | undefined = undefined;
  private readonly passed = { in: new Map<Cut, number>(), out: new Map<Cut, number>() };

  constructor(
    private readonly connection: Connection,
    private readonly owner: ImpairedOwner,
  ) {}

  private get faults(): SocketFaults | undefined {
    return this.connection.side.core.socketFaults;
  }

  private get impairment(): Impairment | undefined {
    const { side, localPort, remotePort } = this.connection;
    return this.faults?.impairmentOf(side.netns, localPort, remotePort);
  }

  /** Whether it takes no bytes, although the send buffer may have room. */
  get isBlocked(): boolean {
    return this.isCutting || (this.heldBytes > 0 && this.heldBytes >= this.connection.sendBuffer.roomBytes);
  }

  /** The bytes of answers that wait for a worker. They count towards the send buffer. */
  private get heldBytes(): number {
    return this.answers?.sizeBytes ?? 0;
  }

  /** The unread bytes that have arrived, as far as the program knows. */
  visibleBytes(): number {
    const {
      receiveRing: { length },
      state,
    } = this.connection;
    const { impairment } = this;
    const { sliceBytes = Infinity, joinNs = 0 } = impairment ?? {};
    if (length > sliceBytes) impairment!.struck('slice', sliceBytes);
    // A closed socket is always ready, so its reader could not wait for the rest.
    if ((sliceBytes === Infinity && joinNs === 0) || state.name === 'CLOSED') return Math.min(length, sliceBytes);
    if (this.shownBytes === 0 && length > 0 && !this.isRevealDue) {
      this.isRevealDue = true;
      if (joinNs > 0) impairment!.struck('join', joinNs);
      this.later(Math.max(joinNs, SLICE_GAP_NS), () => this.reveal());
    }
    return Math.min(this.shownBytes, length, sliceBytes);
  }

  private reveal(): void {
    this.isRevealDue = false;
    const { sliceBytes = Infinity, joinNs = 0 } = this.impairment ?? {};
    this.shownBytes = Math.min(this.connection.receiveRing.length, joinNs > 0 ? Infinity : sliceBytes);
    this.owner.onReadable?.();
  }

  /** What one read may return. */
  readableBytes(): number {
    return Math.min(this.visibleBytes(), this.left('in', this.impairment?.cutIn));
  }

  /** The program has read so many bytes, perhaps none. */
  read(count: number): void {
    const { connection } = this;
    const cut = this.impairment?.cutIn;
    this.shownBytes = Math.max(0, this.shownBytes - count);
    this.count('in', cut, count);
    this.isAsked ||= count > 0 && this.owner.isAccepted;
    if (connection.receiveRing.length === 0) return;
    if (this.left('in', cut) === 0) this.cutOff(cut!);
    else if (this.visibleBytes() === 0 || this.impairment === undefined) return;
    // After a short read a program may wait for a notice, although the rest or the error is there already.
    if (count > 0) this.later(0, () => this.owner.onReadable?.());
  }

  private cutOff(cut: Cut): void {
    const { connection } = this;
    connection.receiveRing.clear();
    connection.finReceived = false;
    if (connection.state.name === 'CLOSED') this.owner.wasCut();
    else resetBothEnds(connection);
    cut.struck();
  }

  /** Returns how many of the bytes it takes. Those beyond a cut are taken and never leave. */
  send(bytes: Uint8Array, flags?: TcpSendFlags): number {
    const { connection } = this;
    const cut = this.impairment?.cutOut;
    const left = this.left('out', cut);
    const roomBytes = this.isCutting ? 0 : connection.sendBuffer.roomBytes - this.heldBytes;
    const taken = Math.max(0, Math.min(bytes.length, roomBytes));
    if (taken < bytes.length) connection.isWriterBlocked = true;
    const count = Math.min(taken, left);
    if (count > 0) {
      this.hold(this.faults?.heldNs(connection.side.netns) ?? 0);
      const serviceNs = this.isAsked ? (this.faults?.serviceNs?.(connection.side.netns) ?? 0) : 0;
      this.isAsked = false;
      const piece = bytes.subarray(0, count);
      this.count('out', cut, count);
      this.faults?.sent(connection.side.netns, connection.localPort, connection.remotePort, piece);
      if (serviceNs === 0 && this.heldBytes === 0) write(connection, piece, flags);
      else (this.answers ??= new HeldAnswers(connection)).add(piece, serviceNs);
    }
    if (taken > left) {
      this.cut();
      cut!.struck();
    }
    return taken;
  }

  /** Sends a few bytes behind all that the program has written, whether the send buffer has room or not. */
  inject(bytes: Uint8Array): void {
    if (this.heldBytes > 0) return this.answers!.add(bytes, 0);
    enqueue(this.connection, bytes, 0, bytes.length);
    pushOut(this.connection);
  }

  /** Resets the connection once the bytes so far have left. */
  cut(): void {
    if (this.isCutting) return;
    this.hold(this.answers?.flush() ?? 0);
    this.isCutting = true;
    flush(this.connection);
    this.later(0, () => this.resetWhenDrained());
  }

  /** The program closes or shuts down the socket. Returns whether that ended the connection. */
  endsEarly(): boolean {
    this.hold(this.answers?.flush() ?? 0);
    // The peer must not take the part before the cut for the whole stream.
    if (this.isCutting && this.connection.state.name !== 'CLOSED') abort(this.connection);
    return this.isCutting;
  }

  private resetWhenDrained(): void {
    const { connection } = this;
    if (connection.state.name === 'CLOSED') return;
    pushOut(connection);
    if (after(connection.dataEnd, connection.nxt)) this.later(DRAIN_POLL_NS, () => this.resetWhenDrained());
    else resetBothEnds(connection);
  }

  private hold(heldNs: number): void {
    const { connection } = this;
    if (heldNs === 0) return;
    connection.holds++;
    this.later(heldNs, () => {
      connection.holds--;
      pushOut(connection);
    });
  }

  private left(direction: 'in' | 'out', cut: Cut | undefined): number {
    return cut === undefined ? Infinity : cut.bytes - (this.passed[direction].get(cut) ?? 0);
  }

  private count(direction: 'in' | 'out', cut: Cut | undefined, bytes: number): void {
    if (cut !== undefined) this.passed[direction].set(cut, cut.bytes - this.left(direction, cut) + bytes);
  }

  private later(delayNs: number, action: () => void): void {
    const { port } = this.connection.side.core;
    port.schedule(port.now() + delayNs, CALL, action);
  }
}
