// Messages of a connection: asked for one by one until somebody has logged in, then handed to the client as they come.

import type { Socket } from 'node:net';
import { type Message, MessageReader } from '../wire/read.js';
import { type Complaint, errorResponse } from '../wire/write.js';

export interface Receiver {
  received(message: Message): void;
  /** Nothing more has come for now. */
  goOn(): void;
  end(complaint: Complaint): void;
  left(): void;
}

/** Why a connection is refused or ended. */
export class Refusal extends Error {
  constructor(
    readonly code: string,
    text: string,
  ) {
    super(text);
  }
}

export class Mailbox {
  private readonly reader = new MessageReader();
  private asked: { readonly done: (message: Message) => void; readonly failed: (error: unknown) => void } | undefined;
  private receiver: Receiver | undefined;

  constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => {
      this.reader.add(chunk);
      this.read();
    });
    socket.on('error', () => undefined);
    socket.on('close', () => {
      this.receiver?.left();
      this.asked?.failed(new Refusal('08006', 'connection closed'));
    });
  }

  get next(): Promise<Message> {
    return new Promise((done, failed) => {
      this.asked = { done, failed };
      this.read();
    });
  }

  /** From now on messages begin with a letter. */
  sessionBegins(): void {
    this.reader.hasStarted = true;
  }

  handTo(receiver: Receiver): void {
    this.receiver = receiver;
    if (this.socket.destroyed) receiver.left();
    else this.read();
  }

  /** Says why, and hangs up. */
  refuse(error: unknown): void {
    const { message: text, code } = error as Refusal;
    this.socket.end(errorResponse({ severity: 'FATAL', text, code: error instanceof Refusal ? code : '08P01' }));
  }

  private read(): void {
    while (this.asked !== undefined || this.receiver !== undefined) {
      const isMore = this.take();
      if (isMore) continue;
      // What goes wrong in here is the server's fault, and not for this client to bear alone.
      this.receiver?.goOn();
      return;
    }
  }

  /** Hands on one message. False when there is none, or no sense in it. */
  private take(): boolean {
    const { asked, receiver } = this;
    try {
      const message = this.reader.next();
      if (message === undefined) return false;
      this.asked = undefined;
      if (receiver === undefined) asked!.done(message);
      else if (message.type === 'X') this.socket.end();
      else receiver.received(message);
      return true;
    } catch (error) {
      this.asked = undefined;
      if (receiver === undefined) asked!.failed(error);
      else receiver.end({ code: '08P01', text: (error as Error).message });
      return false;
    }
  }
}
