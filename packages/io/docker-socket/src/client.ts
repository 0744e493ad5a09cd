// The other side of a Docker socket: makes calls, hears answers in pieces, sends input.

import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiAnswer, ApiRequest, OutputChunk } from '@netreel/docker-api';
import type { Json } from '@netreel/sim';
import type { Dialer } from './dial.js';
import { FrameReader } from './frame.js';
import { UPGRADE_HEADERS, onAnswer, openRequest } from './request.js';
import { StreamDecoder } from './stream-decoder.js';

const UPGRADED = 101;
const HEADER_BYTES_MAX = 1024 * 1024;

/** How the answer of a call comes in pieces. */
export interface HeardStreams {
  /** Pieces are bytes as they are; else each has its stream in front. */
  readonly bare: boolean;
  /** The connection is to carry input. */
  readonly duplex: boolean;
  readonly piece: (chunk: OutputChunk) => void;
}

/** A call that was sent. */
export interface SentCall {
  /** Kept once the engine has begun to answer. */
  readonly begun: Promise<void>;
  readonly answer: Promise<ApiAnswer>;
  given(bytes: Buffer): void;
  inputEnded(): void;
  hangUp(): void;
}

export class DockerClient {
  /** Every engine answers the default version. With an empty one, each answers in the version that it offers. */
  constructor(private readonly socket: string | Dialer, private readonly apiVersion = '1.41') {}

  send(asked: ApiRequest, streams?: HeardStreams): SentCall {
    const sent = this.start(asked, streams?.duplex === true);
    let connection: Duplex | undefined;
    let begin: () => void;
    const begun = new Promise<void>((resolve) => { begin = resolve; });
    const answer = new Promise<ApiAnswer>((resolve, reject) => {
      // As docker says it, whatever became of the connection.
      const unreachable = (): void => resolve({ status: 0, body: { message: 'Cannot connect to the Docker daemon' +
        `${typeof this.socket === 'string' ? ` at unix://${this.socket}` : ''}. Is the docker daemon running?` } });
      onAnswer(sent, (head, upgraded) => {
        connection = upgraded?.on('end', () => upgraded.destroy());
        const body = connection ?? head;
        const held: Buffer[] = [];
        const heard = streams !== undefined && head.statusCode! < 400 ? new Hearing(streams) : undefined;
        body.on('data', (bytes: Buffer) => {
          try {
            if (heard === undefined) held.push(bytes);
            else heard.take(bytes);
          } catch (error) {
            body.destroy(error as Error);
          }
        });
        body.on('error', reject).on('close', () => {
          heard?.end();
          resolve(wholeAnswer(head, Buffer.concat(held)));
        });
        begin();
      });
      sent.on('error', () => {
        unreachable();
        begin();
      });
    });
    answer.catch(() => undefined);
    return { begun, answer,
      given: (more) => { void begun.then(() => connection?.write(more)); },
      inputEnded: () => { void begun.then(() => connection?.end()); },
      hangUp: () => { (connection ?? sent).destroy(); } };
  }

  private start({ method, path, query, body, content }: ApiRequest, isDuplex: boolean): ClientRequest {
    const bytes = content !== undefined ? Buffer.from(content, 'base64')
      : body === null ? undefined : Buffer.from(JSON.stringify(body));
    const encoded = path.split('/').map(encodeURIComponent).join('/');
    const words = new URLSearchParams(query).toString();
    const headers = { ...(isDuplex ? UPGRADE_HEADERS : {}),
      ...(bytes === undefined ? {} : { 'Content-Length': bytes.length,
        'Content-Type': `application/${content === undefined ? 'json' : 'x-tar'}` }) };
    const version = this.apiVersion === '' ? '' : `/v${this.apiVersion}`;
    return openRequest(this.socket, { method, headers, maxHeaderSize: HEADER_BYTES_MAX,
      path: `${version}${encoded}${words === '' ? '' : `?${words}`}` }).end(bytes);
  }
}

/** Pieces out of bytes. */
class Hearing {
  private readonly frames = new FrameReader();
  private readonly decoders = { stdout: this.decoderOf('stdout'), stderr: this.decoderOf('stderr') };

  constructor(private readonly streams: HeardStreams) {}

  take(bytes: Buffer): void {
    const pieces = this.streams.bare ? [{ stream: 'stdout' as const, bytes }] : this.frames.take(bytes);
    for (const piece of pieces) this.decoders[piece.stream].write(piece.bytes);
  }

  end(): void {
    for (const decoder of Object.values(this.decoders)) decoder.flush();
  }

  private decoderOf(stream: OutputChunk['stream']): StreamDecoder {
    return new StreamDecoder((text) => this.streams.piece({ stream, text }));
  }
}

function wholeAnswer({ statusCode: status = 0, headers: fields }: IncomingMessage, bytes: Buffer): ApiAnswer {
  if (status === UPGRADED) return { status: 200, body: null, output: [] };
  const headers = Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, String(value)]));
  const type = headers['content-type'] ?? '';
  if (/^application\/(x-)?(tar|octet-stream)/.test(type)) {
    return { status, body: null, headers, content: { type, base64: bytes.toString('base64') } };
  }
  return { status, headers, ...documentsIn(bytes.toString('utf8')) };
}

/** One document is the body; several, one a line, are what a stream of them told. */
function documentsIn(text: string): Pick<ApiAnswer, 'body' | 'output'> {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  if (lines.length > 1) return { body: null, output: [{ stream: 'stdout', text }] };
  try {
    return { body: lines.length === 0 ? null : JSON.parse(lines[0]!) as Json, output: [] };
  } catch {
    return { body: text, output: [{ stream: 'stdout', text }] };
  }
}
