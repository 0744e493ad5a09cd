// Finds out whether a published port that does not greet speaks HTTP, and remembers that for its container's image.

import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Published } from '@netreel/clone';

/** `other`: the server has said something that is not HTTP. `closed` and `silent`: it has said nothing. */
export type Protocol = 'http' | 'https' | 'other' | 'closed' | 'silent';

interface Inquiry {
  protocol?: Protocol | undefined;
  answer: Promise<unknown>;
  readonly askedMs: number;
  readonly count: number;
}

/** HTTP/1.0 needs no `Host` line, which Redis would log as an attack. */
const QUESTION = 'GET / HTTP/1.0\r\n\r\n';
const STATUS_LINE = /^HTTP\/\d\.\d \d{3}/;
const STATUS_LINE_BYTES = 12;
/** The type of a TLS record that a server sends in reply to plain text. */
const TLS_ALERT = '\x15';
const ANSWER_MS = 5_000;
/** A program can listen long before it answers, so silence is asked about again. */
const SILENT_QUESTIONS_MAX = 3;
const QUESTIONS_APART_MS = 60_000;

export class Protocols {
  private readonly inquiries = new Map<string, Inquiry>();

  constructor(private readonly ask = protocolAt) {}

  /** Undefined until the first answer. */
  of(port: Published): Protocol | undefined {
    return this.inquiries.get(keyOf(port))?.protocol;
  }

  /** Call it after a handshake. A server that has greeted is asked nothing, since HTTP's client speaks first. */
  async learn(port: Published, address: string, hasGreeted: boolean, nowMs: number): Promise<void> {
    const last = this.inquiries.get(keyOf(port));
    const isOpen = last?.protocol === 'silent' && last.count < SILENT_QUESTIONS_MAX;
    if (last && !(isOpen && nowMs - last.askedMs >= QUESTIONS_APART_MS)) return void (await last.answer);
    const answer = hasGreeted ? Promise.resolve<Protocol>('other') : this.ask(address, port.port);
    const inquiry: Inquiry = { protocol: last?.protocol, answer, askedMs: nowMs, count: (last?.count ?? 0) + 1 };
    this.inquiries.set(keyOf(port), inquiry);
    inquiry.protocol = await answer;
  }
}

/** One image, such as that of Node.js, can run many programs. */
const keyOf = ({ owner: { image, imageId, entrypoint, command }, innerPort }: Published): string =>
  JSON.stringify([image, imageId, entrypoint, command, innerPort]);

export async function protocolAt(address: string, port: number): Promise<Protocol> {
  const plain = await answerAt(address, port, false);
  if (plain === undefined) return 'silent';
  // A server of HTTPS answers plain text with the status 400 or an alert, or closes.
  const isHttp = STATUS_LINE.test(plain);
  const mayBeTls = isHttp ? plain.endsWith('400') : plain === '' || plain.startsWith(TLS_ALERT);
  if (mayBeTls && STATUS_LINE.test((await answerAt(address, port, true)) ?? '')) return 'https';
  return isHttp ? 'http' : plain === '' ? 'closed' : 'other';
}

/** Its first bytes. Empty if the server closes without any, and undefined if it is silent or away. */
function answerAt(host: string, port: number, isTls: boolean): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = isTls ? connectTls({ host, port, rejectUnauthorized: false }) : connect({ host, port });
    let [text, isConnected] = ['', false];
    const end = (answer: string | undefined): void => {
      resolve(answer?.slice(0, STATUS_LINE_BYTES));
      clearTimeout(timer);
      socket.destroy();
    };
    const timer = setTimeout(() => end(text || undefined), ANSWER_MS);
    socket.once('connect', () => (isConnected = true));
    socket.on('data', (bytes: Buffer) => {
      text += bytes.toString('latin1');
      if (text.length >= STATUS_LINE_BYTES || !text.startsWith('HTTP/'.slice(0, text.length))) end(text);
    });
    // An error is followed by `close`.
    socket.on('error', () => undefined).on('close', () => end(isConnected ? text : undefined));
    socket.write(QUESTION);
  });
}
