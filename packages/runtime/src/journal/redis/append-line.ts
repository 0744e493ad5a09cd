// A second socket to the server that the client has chosen, for the one call that every window waits for: appending a
// few commits to the end of a history. It knows one script and one reply. After any other reply, or without the line,
// the caller makes the same append through the client, which knows what the matter is.

import { createHash } from 'node:crypto';
import { type Socket, connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { latin1Of } from '../../latin1.js';
import type { tlsOptions } from '../../server-address.js';
import { APPEND_NEXT } from './scripts.js';

export interface LineOptions {
  readonly place: { readonly host: string; readonly port: number } | { readonly path: string };
  readonly tls: ReturnType<typeof tlsOptions> | undefined;
  /** Commands that come first, such as AUTH. */
  readonly greeting: readonly (readonly string[])[];
  readonly callMs: number;
  /** The server has not answered for `callMs`. */
  readonly onSilence: () => void;
}

/** An argument in RESP, from a string with one character for each byte. */
export const bulk = (latin1: string): string => `$${latin1.length}\r\n${latin1}\r\n`;
export const bulkOfText = (text: string): string => bulk(latin1Of(Buffer.from(text)));

const BY_TEXT = bulk('EVAL') + bulk(APPEND_NEXT);
const BY_HASH = bulk('EVALSHA') + bulk(createHash('sha1').update(APPEND_NEXT).digest('hex'));
const APPENDED = ':1';
/** One timer looks this often in `callMs`: one for each call would cost as much as the call. */
const LOOKS = 4;

export class AppendLine {
  /** `closed`: it worked, and another one may. */
  state: 'opening' | 'ready' | 'closed' | 'refused' = 'opening';
  private readonly socket: Socket;
  private readonly timer: NodeJS.Timeout;
  private readonly waiting: ((reply: string) => void)[] = [];
  private unread = '';
  private script = BY_TEXT;
  private silentLooks = 0;

  constructor({ place, tls, greeting, callMs, onSilence }: LineOptions) {
    const buffer = Buffer.allocUnsafeSlow(1024);
    const callback = (size: number): boolean => this.read(buffer.toString('latin1', 0, size));
    const options = { ...place, ...tls, onread: { buffer, callback } };
    this.socket = tls === undefined ? connect(options) : connectTls(options);
    this.socket.setNoDelay(true).on('error', () => this.close()).on('close', () => this.close());
    this.timer = setInterval(() => {
      if (this.waiting.length === 0 || ++this.silentLooks <= LOOKS) return;
      if (this.state === 'ready') onSilence();
      this.close();
    }, callMs / LOOKS).unref();
    for (const words of [...greeting, ['PING']]) {
      this.send(`*${words.length}\r\n${words.map(bulkOfText).join('')}`, (reply) => {
        if (!reply.startsWith('+')) this.close();
        else if (this.waiting.length === 0) this.state = 'ready';
      });
    }
  }

  /** Runs the script with `count` arguments, each a {@link bulk}. False unless the server said that it appended. */
  append(count: number, args: string): Promise<boolean> {
    return new Promise((resolve) => {
      this.send(`*${count + 2}\r\n${this.script}${args}`, (reply) => {
        this.script = reply.startsWith(':') ? BY_HASH : BY_TEXT;
        resolve(reply === APPENDED);
      });
    });
  }

  close(): void {
    if (this.state === 'closed' || this.state === 'refused') return;
    this.state = this.state === 'ready' ? 'closed' : 'refused';
    clearInterval(this.timer);
    this.socket.destroy();
    for (const answer of this.waiting.splice(0)) answer('');
  }

  private send(command: string, answer: (reply: string) => void): void {
    this.waiting.push(answer);
    this.socket.write(command, 'latin1');
  }

  /** Every reply to these commands is one line. */
  private read(text: string): true {
    this.silentLooks = 0;
    let unread = this.unread + text;
    for (let end = unread.indexOf('\r\n'); end >= 0; end = unread.indexOf('\r\n')) {
      this.waiting.shift()?.(unread.slice(0, end));
      unread = unread.slice(end + 2);
    }
    this.unread = unread;
    return true;
  }
}
