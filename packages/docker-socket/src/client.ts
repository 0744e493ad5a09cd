// The other side of a Docker socket: makes calls, hears answers in pieces, sends input.

import { connect } from 'node:net';
import { StringDecoder } from 'node:string_decoder';
import type { ApiAnswer, ApiRequest, OutputChunk } from '@netreel/docker-api';
import type { Json } from '@netreel/sim';
import { FrameReader } from './frame.js';
import { type ResponseHead, ResponseReader } from './response.js';

const UPGRADED = 101;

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
  constructor(private readonly socketPath: string, private readonly apiVersion: string) {}

  send(asked: ApiRequest, streams?: HeardStreams): SentCall {
    const socket = connect(this.socketPath);
    let begin: (isUpgraded: boolean) => void;
    const upgraded = new Promise<boolean>((resolve) => { begin = resolve; });
    const answer = new Promise<ApiAnswer>((resolve, reject) => {
      const held: Buffer[] = [];
      let head: ResponseHead | undefined;
      let heard: Hearing | undefined;
      const reader = new ResponseReader(asked.method, {
        head: (read) => {
          head = read;
          if (streams !== undefined && head.status < 400) heard = new Hearing(streams);
          begin(head.status === UPGRADED);
        },
        data: (bytes) => (heard === undefined ? held.push(bytes) : heard.take(bytes)),
        end: () => {
          resolve(wholeAnswer(head!, Buffer.concat(held)));
          socket.destroy();
        },
      });
      // As docker says it, whatever became of the connection.
      const unreachable = (): void => resolve({ status: 0, body: { message: `Cannot connect to the Docker daemon at ` +
        `unix://${this.socketPath}. Is the docker daemon running?` } });
      const read = (step: () => void): void => {
        try {
          step();
        } catch (error) {
          if (head === undefined) unreachable();
          else reject(error);
          socket.destroy();
        }
      };
      socket.on('data', (bytes: Buffer) => read(() => reader.take(bytes)));
      socket.on('error', (error) => (head?.status === UPGRADED ? reject(error) : unreachable()));
      socket.on('close', () => {
        begin(false);
        read(() => { if (!reader.close()) throw Object.assign(new Error('aborted'), { code: 'ECONNRESET' }); });
      });
    });
    answer.catch(() => undefined);
    for (const part of this.requestOf(asked, streams?.duplex === true)) socket.write(part);
    const whenUpgraded = (use: () => void): void => { void upgraded.then((is) => { if (is) use(); }); };
    return { begun: upgraded.then(() => undefined), answer,
      given: (more) => whenUpgraded(() => socket.write(more)),
      inputEnded: () => whenUpgraded(() => socket.end()),
      hangUp: () => { socket.destroy(); } };
  }

  private requestOf({ method, path, query, body, content }: ApiRequest, isDuplex: boolean): (string | Buffer)[] {
    const bytes = content !== undefined ? Buffer.from(content, 'base64')
      : body === null ? undefined : Buffer.from(JSON.stringify(body));
    const encoded = path.split('/').map(encodeURIComponent).join('/');
    const words = new URLSearchParams(query).toString();
    const lines = [`${method} /v${this.apiVersion}${encoded}${words === '' ? '' : `?${words}`} HTTP/1.1`,
      'Host: localhost', ...(isDuplex ? ['Connection: Upgrade', 'Upgrade: tcp'] : ['Connection: close'])];
    if (bytes !== undefined) lines.push(`Content-Type: application/${content === undefined ? 'json' : 'x-tar'}`);
    if (bytes !== undefined || method === 'POST' || method === 'PUT') {
      lines.push(`Content-Length: ${bytes?.length ?? 0}`);
    }
    return [`${lines.join('\r\n')}\r\n\r\n`, ...(bytes === undefined ? [] : [bytes])];
  }
}

/** Pieces out of bytes. */
class Hearing {
  private readonly frames = new FrameReader();
  private readonly decoders = { stdout: new StringDecoder('utf8'), stderr: new StringDecoder('utf8') };

  constructor(private readonly streams: HeardStreams) {}

  take(bytes: Buffer): void {
    const pieces = this.streams.bare ? [{ stream: 'stdout' as const, bytes }] : this.frames.take(bytes);
    for (const piece of pieces) {
      const text = this.decoders[piece.stream].write(piece.bytes);
      if (text !== '') this.streams.piece({ stream: piece.stream, text });
    }
  }
}

function wholeAnswer({ status, headers }: ResponseHead, bytes: Buffer): ApiAnswer {
  if (status === UPGRADED) return { status: 200, body: null, output: [] };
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
