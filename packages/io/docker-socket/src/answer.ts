// An answer over a connection that stays HTTP: whole, or in chunks.

import { Buffer } from 'node:buffer';
import type { ServerResponse } from 'node:http';
import { type AnswerHead, type ApiAnswer, type CallListener, type OutputChunk, PING_HEADERS, answerBody,
  isBare, outputBytes } from '@netreel/docker-api';
import { Outflow } from './outflow.js';

export class HttpAnswer implements CallListener {
  private readonly outflow: Outflow;

  constructor(private readonly response: ServerResponse, private readonly path: string) {
    this.outflow = new Outflow(response);
  }

  begun({ status, framing, type }: AnswerHead): void {
    this.outflow.framed = framing === 'frames';
    this.response.writeHead(status, type === '' ? {} : { 'Content-Type': type });
    this.response.flushHeaders();
    // Who has closed its own side gets what it asked for, but no stream: nobody could tell whether it still listens.
    // Go's server says so to whoever writes one.
    const { socket } = this.response.req;
    const left = (): void => { this.response.destroy(); };
    if (socket.readableEnded) left();
    else socket.once('end', left);
    this.response.once('close', () => socket.removeListener('end', left));
  }

  piece(chunk: OutputChunk): void {
    this.outflow.write(chunk);
  }

  answered(answer: ApiAnswer): void {
    const { response } = this;
    this.outflow.flush();
    if (response.headersSent) {
      response.end(answer.body === null ? undefined : `${JSON.stringify(answer.body)}\n`);
      return;
    }
    const body = bytesOf(answer, this.response.req.method ?? '', this.path);
    const more = this.path === '/_ping' ? PING_HEADERS : {};
    response.writeHead(answer.status, { ...more, ...answer.headers, ...body.headers });
    response.end(response.req.method === 'HEAD' ? undefined : body.bytes);
  }

  lost(): void {
    this.response.destroy();
  }
}

/** What is sent of an answer that comes whole. */
export function bytesOf(answer: ApiAnswer, method: string,
  path: string): { readonly bytes: Buffer; readonly headers: { readonly [name: string]: string | number } } {
  const body = answerBody(answer, method, path);
  if (body === undefined) {
    return { bytes: Buffer.alloc(0), headers: isBare(answer.status) ? {} : { 'Content-Length': 0 } };
  }
  const bytes = 'base64' in body ? Buffer.from(body.base64, 'base64') : Buffer.from(outputBytes(body.text));
  return { bytes, headers: { 'Content-Type': body.type, 'Content-Length': bytes.length } };
}
