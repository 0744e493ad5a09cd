// The HTTP client of real engines.

import { Agent, type ClientRequest, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { parseJson } from '@netreel/text';
import { type Dialer, type TlsChoice, dialerOf } from './dial.js';
import { UPGRADE_HEADERS, onAnswer, openRequest } from './request.js';

export interface EngineRequest {
  readonly method: string;
  readonly path: string;
  /** Sent as JSON. */
  readonly body?: object | undefined;
  /** Sent as a tar archive. */
  readonly archive?: NodeJS.ReadableStream;
  /** Limits the wait for the answer's head, for each of its chunks, or for all of it. */
  readonly timeout?: { readonly ms: number; readonly for: 'head' | 'chunk' | 'all' } | undefined;
}

/** The request got no complete answer. */
export class EngineFailure extends Error {
  constructor(
    message: string,
    readonly hasAnswered: boolean,
    readonly code = '',
  ) {
    super(message);
  }
}

/** The engine answered with an error status. The message is the engine's own. */
export class EngineRefusal extends Error {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

type Chunks = AsyncIterable<Buffer>;

const ANSWER_MEGABYTES_MAX = 256;
const QUOTED_LENGTH_MAX = 200;

export class EngineClient {
  /** Empty for a unix socket. */
  readonly hostname: string;
  readonly dialer: Dialer;
  private readonly agent: Agent | undefined;

  /** With `keepAlive`, requests share connections until `disconnect`. */
  constructor(url: string, tls: TlsChoice, { keepAlive = false } = {}) {
    this.dialer = dialerOf(url, tls);
    this.hostname = this.dialer.hostname;
    this.agent = keepAlive
      ? Object.assign(new Agent({ keepAlive }), { createConnection: this.dialer.open })
      : undefined;
  }

  /** Undefined for an empty answer. */
  async json(wanted: EngineRequest): Promise<unknown> {
    const text = await textOf(await this.send(wanted));
    try {
      return text === '' ? undefined : JSON.parse(text);
    } catch {
      throw new EngineFailure('the answer is not JSON', true);
    }
  }

  /** Resolves at the head of a successful answer. The caller must read its body. */
  async send({ method, path, body, archive, timeout }: EngineRequest): Promise<Chunks> {
    const type = `application/${archive ? 'x-tar' : 'json'}`;
    const sent = this.open(method, path, (body ?? archive) ? { 'Content-Type': type } : {});
    let response: IncomingMessage | undefined;
    const timer =
      timeout
      && setTimeout(() => (response ?? sent).destroy(new Error(`no answer within ${timeout.ms / 1000}s`)), timeout.ms);
    try {
      response = await new Promise<IncomingMessage>((resolve, reject) => {
        sent.on('response', resolve).on('error', reject);
        if (archive) archive.on('error', (error: Error) => sent.destroy(error)).pipe(sent);
        else sent.end(JSON.stringify(body));
      });
    } catch (error) {
      clearTimeout(timer);
      throw failureOf(error, false);
    }
    response.on('close', () => clearTimeout(timer));
    if (response.statusCode! >= 300) throw await this.refusalOf(response);
    if (timeout?.for === 'head') clearTimeout(timer);
    return this.chunksOf(response, timeout?.for === 'chunk' ? timer : undefined);
  }

  /** The connection of a POST that the engine turns into a stream. */
  upgrade(path: string): Promise<Socket> {
    return new Promise((resolve, reject) => {
      const sent = this.open('POST', path, UPGRADE_HEADERS).on('error', (error) => reject(failureOf(error, false)));
      onAnswer(sent, (head, upgraded) => {
        if (upgraded === undefined) this.refusalOf(head).then(reject, reject);
        else resolve(upgraded);
      });
      sent.end();
    });
  }

  /** Closes the shared connections. A later request opens a new one. */
  disconnect(): void {
    this.agent?.destroy();
  }

  private open(method: string, path: string, headers: Record<string, string>): ClientRequest {
    try {
      return openRequest(this.agent ?? this.dialer, { method, path, headers });
    } catch (error) {
      throw failureOf(error, false);
    }
  }

  private async *chunksOf(response: IncomingMessage, timer?: NodeJS.Timeout): Chunks {
    const { socket } = response;
    try {
      for await (const chunk of response) {
        timer?.refresh();
        yield chunk;
      }
    } catch (error) {
      throw failureOf(error, true);
    } finally {
      // An engine keeps the connection of a refused upgrade, which would keep this process alive.
      if (this.agent === undefined) socket.destroy();
    }
  }

  private async refusalOf(response: IncomingMessage): Promise<EngineRefusal> {
    const text = await textOf(this.chunksOf(response));
    const message = messageIn(text) ?? text.slice(0, QUOTED_LENGTH_MAX).trim();
    return new EngineRefusal(message, response.statusCode!);
  }
}

function failureOf(error: unknown, hasAnswered: boolean): EngineFailure {
  const { message, code = '' } = error as NodeJS.ErrnoException;
  return new EngineFailure(message.trim() || code, hasAnswered, code);
}

async function textOf(chunks: Chunks): Promise<string> {
  const parts: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of chunks) {
    sizeBytes += chunk.length;
    if (sizeBytes > ANSWER_MEGABYTES_MAX << 20) {
      throw new EngineFailure(`the answer exceeds ${ANSWER_MEGABYTES_MAX} MB`, true);
    }
    parts.push(chunk);
  }
  return Buffer.concat(parts).toString();
}

function messageIn(text: string): string | undefined {
  return (parseJson(text) as { message?: string } | null | undefined)?.message;
}
