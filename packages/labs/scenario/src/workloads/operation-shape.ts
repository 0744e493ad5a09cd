// One operation of a workload as a scenario writes it: an HTTP request, a shell line or a function.

import { z } from 'zod';
import { MAINTENANCE, type SessionSource, type Transport } from '@netreel/load';
import { builtInClientOf } from './client-url.js';
import { type RequestDefaults, patterns, place, requestKeys, requestsShape, templateOf } from './request-shape.js';
import { WHOLE_URL } from './session-plan.js';
import { whole, word } from '../values.js';

const REQUEST = /^(GET|PUT|POST|PATCH|DELETE)\s+(\S+:\/\/\S+)(?:\s+([^]*))?$/;
const FUNCTION = /^(\S+\.[mc]?[jt]s)(?:#([\w$]+))?$/;

export const longForm = z.strictObject({
  http: word.optional().describe('METHOD and URL of a request'),
  ...requestKeys,
  before: requestsShape.optional().describe("Requests that come first each time, such as one for a form's token"),
  run: word.optional().describe('A shell line, which runs where the workload does; with session, a line to that'),
  call: word.optional().describe('FILE.js#EXPORT, with the path that the file has in the container'),
  client: word.optional().describe('An amqp://, nats://, redis:// or zookeeper:// URL for a built-in client'),
  value: place.optional().describe('Where the result is in the response: .a.json[0].path or /an (expression)/'),
  ok: patterns.optional().describe('What a success looks like (default: HTTP 2xx, exit 0, or a return)'),
  failed: patterns.optional().describe('Responses which mean that the operation certainly had no effect'),
  declined: patterns.optional().describe('Responses which mean that its condition did not hold'),
  absent: patterns
    .optional()
    .describe('Responses which mean that the key has no value (default for read: 404), or that the queue is empty'),
  weight: whole(0, 1000).optional().describe('How often it is drawn, relative to the others'),
});

/** An operation in its long form. */
export type WrittenOperation = z.output<typeof longForm>;

/** An operation, and where the workload has it. */
export interface GivenOperation {
  readonly path: readonly string[];
  readonly type: string;
  readonly given: WrittenOperation;
}

/** One line, whose form says what it is. */
export const shortForm = z
  .string()
  .trim()
  .min(1)
  .transform((line): WrittenOperation => {
    if (REQUEST.test(line) || /^https?:\/\//.test(line)) return { http: line };
    return FUNCTION.test(line) ? { call: line } : { run: line };
  });

export const operationShape = shortForm.or(longForm);

/** How the operation `type` is carried out; a string says what is wrong. */
export function transportOf(
  type: string,
  written: WrittenOperation,
  defaults: RequestDefaults & { readonly session?: SessionSource | undefined; readonly subscriptions?: unknown },
): Transport | string {
  const { http, run, call, client, body } = written;
  const command = type === MAINTENANCE && client !== undefined ? run : undefined;
  if ([http, command === undefined ? run : undefined, call, client].filter((each) => each !== undefined).length !== 1) {
    return 'give one of http, run and call, or client';
  }
  if (http === undefined && (body ?? written.headers) !== undefined) return 'body and headers belong to http';
  const stray = (['form', 'multipart', 'upload', 'redirects', 'before'] as const).find(
    (key) => written[key] !== undefined,
  );
  if (http === undefined && stray !== undefined) return `${stray} belongs to http`;
  const { session } = defaults;
  if (client !== undefined)
    return builtInClientOf((command ?? defaults.subscriptions) ? undefined : type, client, command);
  if (run !== undefined) return session ? { kind: 'line', session, line: run } : { kind: 'command', line: run };
  if (call !== undefined) {
    const [, file, name = type] = FUNCTION.exec(call.trim()) ?? [];
    return file === undefined ? 'expected a function, such as /app/client.js#read' : { kind: 'function', file, name };
  }
  const template = templateOf({ ...written, http: http! }, defaults);
  if (typeof template === 'string') return template;
  const hasMethod = ['read', 'subscribe', MAINTENANCE].includes(type) || http!.trim().startsWith(template.method);
  const isWhole = template.url.startsWith('http') || (written.before !== undefined && template.url.startsWith('$'));
  return hasMethod && isWhole ? { kind: 'http', ...template } : WHOLE_URL;
}
