// The shells that are open on a lab's nodes. Clients use the lab's control requests, which reach the router too, and
// a host whose engine is down.

import { randomInt } from 'node:crypto';
import { bytesOf, hostEvents, hostInputs, missingBytes, textOf } from '@netreel/host';
import { type AnyRecord, type LabSpec, type RecordOf, isRecord, recordOf } from '@netreel/sim';
import { STEP_CALLS_FROM } from '@netreel/world';
import { SHELL_PIECE_BYTES } from './shell-client.js';

/** What a client sends to its shell. `input` is base64. */
export interface ShellInput {
  readonly input?: string;
  readonly endsInput?: boolean;
  readonly size?: readonly [columns: number, rows: number];
  readonly signal?: 'SIGINT' | 'SIGHUP';
}

/** Without a `line` the shell reads commands from its input. */
export interface ShellSpec {
  readonly host: string;
  readonly line: string;
  readonly tty: boolean;
}

/** `open` only reserves a number, so a request that is repeated to a new conductor starts nothing twice. */
export type ShellRequest =
  | ({ readonly act: 'open' } & ShellSpec)
  | ({ readonly act: 'send'; readonly call: number } & ShellInput)
  | { readonly act: 'read'; readonly call: number };

export interface ShellAnswer {
  readonly call: number;
  readonly output?: readonly (readonly [stream: Stream, base64: string])[];
  /** Comes with the last output. */
  readonly exitCode?: number;
}

type Stream = 'stdout' | 'stderr';

interface Session extends ShellSpec {
  readonly node: number;
  readonly unread: (readonly [Stream, Buffer])[];
  readonly expiry: NodeJS.Timeout;
  unreadBytes: number;
  /** The start of a character whose other bytes have not come yet. */
  held?: Buffer;
  isStarted?: true;
  exitCode?: number;
  wake?: () => void;
}

const PIECES_MAX = 1024;
const UNREAD_BYTES_MAX = 64 * 1024 * 1024;
const READ_WAIT_MS = 2_000;
const SILENCE_MS = 60_000;
/** Agents pass the answers to such calls on to the conductor, as they do for steps. */
const CALLS = { from: 2 * STEP_CALLS_FROM, count: 2 ** 47 } as const;

export class ShellDesk {
  private readonly sessions = new Map<number, Session>();

  constructor(
    private readonly lab: LabSpec,
    private readonly order: (node: number, body: AnyRecord) => void,
  ) {}

  /** Whether a script waits for virtual time to pass. A person at a terminal keeps the wall clock's pace. */
  get waitsForTime(): boolean {
    for (const { tty, isStarted, exitCode, unreadBytes } of this.sessions.values()) {
      if (!tty && isStarted && exitCode === undefined && unreadBytes < SHELL_PIECE_BYTES) return true;
    }
    return false;
  }

  async answer(request: ShellRequest): Promise<ShellAnswer> {
    if (request.act === 'open') return this.open(request);
    const { call } = request;
    const session = this.sessions.get(call);
    if (session === undefined) {
      throw new Error('the shell was closed: the lab was reset or restarted, or its output was not read');
    }
    const order = (input: RecordOf<typeof hostInputs>): void => this.order(session.node, input);
    session.expiry.refresh();
    if (!session.isStarted) order({ type: 'ShellOpened', call, line: session.line, tty: session.tty });
    session.isStarted = true;
    if (request.act === 'read') return this.read(call, session);
    const { input, endsInput, size, signal } = request;
    const text = decodeInput(session, input ?? '', endsInput);
    if (text !== '') order({ type: 'ShellInputGiven', call, text });
    if (endsInput) order({ type: 'ShellInputEnded', call });
    // `struct winsize` has 16 bits for each.
    if (size) order({ type: 'ShellResized', call, columns: size[0] & 0xffff, rows: size[1] & 0xffff });
    if (signal === 'SIGINT') order({ type: 'ShellSignalled', call, signal });
    if (signal === 'SIGHUP') this.close(call);
    return { call };
  }

  /** Takes a node's answer, once its window is stored; false if it is not for a shell. */
  hear(record: AnyRecord): boolean {
    if (!isRecord(hostEvents, record, 'ApiStreamed') && !isRecord(hostEvents, record, 'HostCommandEnded')) return false;
    const { type, call } = record;
    const session = this.sessions.get(call);
    if (session === undefined) return false;
    const stream = type === 'ApiStreamed' ? (record.stream as Stream) : 'stderr';
    const bytes = Buffer.from(bytesOf(type === 'ApiStreamed' ? record.text : record.stderr));
    for (let at = 0; at < bytes.length; at += SHELL_PIECE_BYTES) {
      session.unread.push([stream, bytes.subarray(at, at + SHELL_PIECE_BYTES)]);
    }
    session.unreadBytes += bytes.length;
    if (type === 'HostCommandEnded') session.exitCode = record.exitCode;
    if (session.unreadBytes > UNREAD_BYTES_MAX) this.close(call);
    session.wake?.();
    return true;
  }

  private open({ host, line, tty }: ShellSpec): ShellAnswer {
    const { nodes } = this.lab;
    const names = nodes.filter(({ kind }) => kind !== 'overlay').map(({ name }) => name);
    if (!names.includes(host)) throw new Error(`no host ${host} in this lab; there are ${names.join(', ')}`);
    if (typeof line !== 'string' || typeof tty !== 'boolean')
      throw new Error('expected a text in line, and a flag in tty');
    const call = CALLS.from + randomInt(CALLS.count);
    const node = nodes.findIndex(({ name }) => name === host);
    const expiry = setTimeout(() => this.close(call), SILENCE_MS).unref();
    this.sessions.set(call, { host, line, tty, node, expiry, unread: [], unreadBytes: 0 });
    return { call };
  }

  private async read(call: number, session: Session): Promise<ShellAnswer> {
    const { unread } = session;
    if (unread.length === 0 && session.exitCode === undefined) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, READ_WAIT_MS);
        session.wake = () => resolve(clearTimeout(timer));
      });
    }
    let [count, sizeBytes] = [0, 0];
    while (count < Math.min(unread.length, PIECES_MAX) && sizeBytes < SHELL_PIECE_BYTES)
      sizeBytes += unread[count++]![1].length;
    session.unreadBytes -= sizeBytes;
    const output = unread.splice(0, count).map(([stream, bytes]) => [stream, bytes.toString('base64')] as const);
    const { exitCode } = session;
    if (unread.length > 0 || exitCode === undefined) return { call, output };
    this.close(call);
    return { call, output, exitCode };
  }

  private close(call: number): void {
    const session = this.sessions.get(call);
    if (session === undefined) return;
    this.sessions.delete(call);
    clearTimeout(session.expiry);
    session.wake?.();
    if (session.isStarted && session.exitCode === undefined) {
      this.order(session.node, recordOf(hostInputs, { type: 'ShellSignalled', call, signal: 'SIGHUP' }));
    }
  }
}

function decodeInput(session: Session, base64: string, isLast = false): string {
  const bytes = Buffer.concat([session.held ?? Buffer.alloc(0), Buffer.from(base64, 'base64')]);
  let end = bytes.length;
  if (!isLast) while (missingBytes(bytes.subarray(0, end)) > 0) end--;
  session.held = bytes.subarray(end);
  return textOf(bytes.subarray(0, end));
}
