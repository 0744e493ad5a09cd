// One TCP connection that carries control messages.

import type { Errno, TcpSocket } from '@netreel/kernel';
import { type Machine, SECOND, type Ticket } from '@netreel/sim';
import { type MessageCodec, MessageDecoder } from './codec.js';
import type { AddressedMessage } from './message.js';

/** memberlist's TCPTimeout. It also ends the connection of a stranger who sends nothing. */
const EXCHANGE_TIMEOUT_NS = 10 * SECOND;

export interface StreamHost {
  readonly clock: Pick<Machine, 'now' | 'schedule' | 'cancel'>;
  readonly codec: MessageCodec;
  /** Bytes have come that are no valid message. */
  countDrop(): void;
}

export class MessageStream {
  onMessage: ((message: AddressedMessage) => void) | undefined = undefined;
  isOpen = true;
  private deadline: Ticket | undefined = undefined;
  private readonly decoder: MessageDecoder;
  private readonly unsent: Uint8Array[] = [];

  /** `port` is that of its channel. */
  constructor(
    private readonly host: StreamHost,
    readonly socket: TcpSocket,
    readonly port: number,
    private readonly onClosed: (error: Errno) => void,
  ) {
    this.decoder = new MessageDecoder(host.codec, port);
    socket.noDelay = true;
    this.setDeadline(EXCHANGE_TIMEOUT_NS);
    socket.onReadable = () => this.read();
    socket.onWritable = () => this.flush();
  }

  get hasDeadline(): boolean {
    return this.deadline !== undefined;
  }

  /** After this time the connection is closed, and `expired` is called. */
  setDeadline(afterNs: number | undefined, expired?: () => void): void {
    const { clock } = this.host;
    if (this.deadline !== undefined) clock.cancel(this.deadline);
    this.deadline = undefined;
    if (afterNs !== undefined && this.isOpen) this.deadline = clock.schedule(clock.now() + afterNs, this, expired);
  }

  fire(expired: (() => void) | undefined): void {
    this.deadline = undefined;
    this.close('ETIMEDOUT');
    expired?.();
  }

  send(message: AddressedMessage): void {
    this.unsent.push(this.host.codec.encode(message));
    this.flush();
  }

  close(error: Errno = 'ECONNRESET'): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.setDeadline(undefined);
    this.socket.close();
    this.onClosed(error);
  }

  read(): void {
    while (this.isOpen) {
      const piece = this.socket.receive();
      if (piece === undefined && !this.socket.hasError) return;
      if (!piece?.length) return this.close(this.socket.takeError());
      const messages = this.decoder.push(piece);
      if (messages === undefined) {
        this.host.countDrop();
        return this.close();
      }
      for (const message of messages) this.onMessage?.(message);
    }
  }

  private flush(): void {
    while (this.isOpen && this.unsent.length > 0) {
      const bytes = this.unsent[0]!;
      const count = this.socket.send(bytes);
      if (typeof count === 'string') return this.close(count);
      if (count < bytes.length) return void (this.unsent[0] = bytes.subarray(count));
      this.unsent.shift();
    }
  }
}
