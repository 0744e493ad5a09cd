// Relays between a real program's socket and its connection in the lab, with backpressure both ways.

import type { Socket } from 'node:net';
import { type OutsideNews, UNREAD_BYTES_MAX, outsideInputs } from '@netreel/host';
import { type AnyRecord, recordOf } from '@netreel/sim';

/** Reading from the socket pauses while this many bytes wait in the lab. */
const UNTAKEN_BYTES_MAX = 512 * 1024;
/** The lab gets a progress report each time the program has read this many bytes. */
const REPORT_BYTES = UNREAD_BYTES_MAX / 4;

export class RealStream {
  private sentBytes = 0;
  private acceptedBytes = 0;
  private receivedBytes = 0;
  private written = 0;
  private reported = 0;
  private isOver = false;

  /** `order` submits an input to the lab. `over` is called once, when the socket has closed. */
  constructor(
    private readonly connection: number,
    private readonly socket: Socket,
    private readonly order: (body: AnyRecord) => void,
    over: () => void,
  ) {
    socket.setNoDelay(true);
    socket.on('data', (payload: Buffer) => this.give(payload));
    socket.on('end', () => this.close(false));
    socket.on('error', () => this.close(true));
    socket.on('close', () => {
      // The lab already knows of an orderly close in both directions.
      if (!socket.readableEnded || !socket.writableFinished) this.close(true);
      over();
    });
  }

  hear(news: OutsideNews): void {
    switch (news.kind) {
      case 'data':
        return this.write(news.payload, news.position);
      case 'taken':
        this.acceptedBytes = Math.max(this.acceptedBytes, news.total);
        if (this.sentBytes - this.acceptedBytes < UNTAKEN_BYTES_MAX) this.socket.resume();
        return;
      case 'ended':
        this.socket.end();
        return;
      case 'reset':
        return this.reset();
      default:
    }
  }

  reset(): void {
    this.isOver = true;
    this.socket.resetAndDestroy();
  }

  private give(payload: Buffer): void {
    this.sentBytes += payload.length;
    this.order(recordOf(outsideInputs, { type: 'OutsideSent', connection: this.connection, payload }));
    if (this.sentBytes - this.acceptedBytes >= UNTAKEN_BYTES_MAX) this.socket.pause();
  }

  private close(reset: boolean): void {
    if (this.isOver) return;
    this.isOver = reset;
    this.order(recordOf(outsideInputs, { type: 'OutsideClosed', connection: this.connection, reset }));
  }

  private write(payload: Uint8Array, position: number): void {
    // A re-executed node repeats its last messages.
    if (position < this.receivedBytes) return;
    if (position > this.receivedBytes) {
      // The node died before it sent some data, so the stream has a gap.
      this.close(true);
      return this.reset();
    }
    this.receivedBytes += payload.length;
    this.socket.write(payload, (error) => {
      if (error) return;
      this.written += payload.length;
      if (this.written - this.reported < REPORT_BYTES) return;
      this.reported = this.written;
      this.order(recordOf(outsideInputs, { type: 'OutsideRead', connection: this.connection, total: this.written }));
    });
  }
}
