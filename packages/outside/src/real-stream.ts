// The socket of a real program, and the connection in the lab that it stands for. Either side waits for the other.

import type { Socket } from 'node:net';
import { type OutsideNews, UNREAD_BYTES_MAX } from '@netreel/host';
import type { AnyRecord } from '@netreel/sim';

/** So much of what the program sent may wait for room in the lab; then its socket is not read for a while. */
const UNTAKEN_BYTES_MAX = 512 * 1024;
/** The lab is told of what the program has read after so many bytes. */
const REPORT_BYTES = UNREAD_BYTES_MAX / 4;

export class RealStream {
  private given = 0;
  private taken = 0;
  private heard = 0;
  private written = 0;
  private reported = 0;
  private isOver = false;

  /** `order`: has the lab take an input. `over`: called once, when the socket has closed. */
  constructor(private readonly connection: number, private readonly socket: Socket,
    private readonly order: (body: AnyRecord) => void, over: () => void) {
    socket.setNoDelay(true);
    socket.on('data', (payload: Buffer) => this.give(payload));
    socket.on('end', () => this.close(false));
    socket.on('error', () => this.close(true));
    socket.on('close', () => {
      // After both ends have finished the lab knows already.
      if (!socket.readableEnded || !socket.writableFinished) this.close(true);
      over();
    });
  }

  hear(news: OutsideNews): void {
    switch (news.kind) {
      case 'data': return this.write(news.payload, news.position);
      case 'taken':
        this.taken = Math.max(this.taken, news.total);
        if (this.given - this.taken < UNTAKEN_BYTES_MAX) this.socket.resume();
        return;
      case 'ended':
        this.socket.end();
        return;
      case 'reset': return this.reset();
      default:
    }
  }

  reset(): void {
    this.isOver = true;
    this.socket.resetAndDestroy();
  }

  private give(payload: Buffer): void {
    this.given += payload.length;
    this.order({ type: 'OutsideSent', connection: this.connection, payload } as unknown as AnyRecord);
    if (this.given - this.taken >= UNTAKEN_BYTES_MAX) this.socket.pause();
  }

  private close(reset: boolean): void {
    if (this.isOver) return;
    this.isOver = reset;
    this.order({ type: 'OutsideClosed', connection: this.connection, reset } as AnyRecord);
  }

  private write(payload: Uint8Array, position: number): void {
    // A node that was executed again tells its last news once more.
    if (position < this.heard) return;
    if (position > this.heard) {
      // It died before it had told everything.
      this.close(true);
      return this.reset();
    }
    this.heard += payload.length;
    this.socket.write(payload, (error) => {
      if (error) return;
      this.written += payload.length;
      if (this.written - this.reported < REPORT_BYTES) return;
      this.reported = this.written;
      this.order({ type: 'OutsideRead', connection: this.connection, total: this.written } as AnyRecord);
    });
  }
}
