// The bodies of requests and answers, as they stand in HTTP messages.

import { bytesOf } from '@netreel/engine';
import type { Json } from '@netreel/sim';
import { bodyRule } from '../go/bodies.js';
import { decodeJson } from '../go/syntax.js';
import { unmarshal } from '../go/unmarshal.js';
import type { ApiAnswer, OutputChunk } from '../http.js';

const JSON_TYPE = 'application/json';

export interface BodyFlaw {
  readonly status: number;
  readonly message: string;
}

/** With which status the engine refuses what cannot be read. */
export function statusOfFlaw(method: string, path: string): number {
  return bodyRule(method, path)?.status ?? 400;
}

/** Long ago a start could change the container; what is longer than an empty document is taken for that. */
const STARTS = /^\/containers\/.+\/start$/;
const START_BYTES_MAX = 7;
const START_REFUSAL =
  'starting container with non-empty request body was deprecated since API v1.22 and removed in v1.24';

/** The document that the text of a body holds; null for routes that read none. */
export function documentOf(
  text: string,
  type: string,
  method: string,
  path: string,
): { readonly body: Json } | BodyFlaw {
  if (method === 'POST' && STARTS.test(path) && text.length > START_BYTES_MAX) {
    return { status: 400, message: START_REFUSAL };
  }
  const rule = bodyRule(method, path);
  if (text === '' || rule === undefined) return { body: null };
  const media = type.split(';')[0]!.trim().toLowerCase();
  if (media !== JSON_TYPE && rule.untyped === undefined) {
    return { status: 400, message: `Content-Type specified (${type}) must be 'application/json'` };
  }
  const decoded = decodeJson(text, false);
  // For Go `null` leaves a document as it is when nothing was said.
  if ('value' in decoded) {
    // Whoever reads the request on its way, or in the history, gets Docker's spelling. The engine refuses a misfit.
    const typed = unmarshal(decoded.value ?? {}, rule.type);
    return { body: 'value' in typed ? typed.value : decoded.value };
  }
  return {
    status: rule.status,
    message: decoded.flaw === 'unexpected end of JSON input' ? 'unexpected EOF' : decoded.flaw,
  };
}

/** The body of an answer that comes whole, with its media type. */
export type AnswerBody = { readonly type: string } & ({ readonly text: string } | { readonly base64: string });

/** Undefined where there is none. */
export function answerBody(
  { status, body, output, content }: ApiAnswer,
  method: string,
  path: string,
): AnswerBody | undefined {
  if (content !== undefined) return { type: content.type, base64: content.base64 };
  if (path === '/_ping' && status === 200) return { type: 'text/plain; charset=utf-8', text: 'OK' };
  if (output !== undefined && output.length > 0) {
    return { type: JSON_TYPE, text: output.map(({ text }) => text).join('') };
  }
  // Whoever asked for a document gets one, though there is nothing to tell: `docker diff` reads null. Logs are none.
  const isDocument = body !== null || (method === 'GET' && status === 200 && !path.endsWith('/logs'));
  return isDocument ? { type: JSON_TYPE, text: `${JSON.stringify(body)}\n` } : undefined;
}

/** Whether an answer without a body says nothing of its length either. */
export function isBare(status: number): boolean {
  return status === 204 || status === 304;
}

const STREAMS: readonly OutputChunk['stream'][] = ['stdout', 'stderr'];
export const FRAME_HEAD_BYTES = 8;
const LENGTH_AT = 4;
const ENCODER = new TextEncoder();

/** The bytes of a process's output. The encoder is faster, but would replace the bytes that are not UTF-8. */
export const outputBytes = (text: string): Uint8Array => (/\p{Cs}/u.test(text) ? bytesOf(text) : ENCODER.encode(text));

/** Docker's frames: one byte for the stream (standard input is 0), three zeros, four bytes of length, the text. */
export function encodeFrame({ stream, text }: OutputChunk): Uint8Array {
  const bytes = outputBytes(text);
  const frame = new Uint8Array(FRAME_HEAD_BYTES + bytes.length);
  frame[0] = 1 + STREAMS.indexOf(stream);
  new DataView(frame.buffer).setUint32(LENGTH_AT, bytes.length);
  frame.set(bytes, FRAME_HEAD_BYTES);
  return frame;
}
