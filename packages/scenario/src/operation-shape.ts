// One operation of a workload as a scenario writes it: an HTTP request, a shell line or a function.

import type { AnswerPattern, OperationPlan, Transport } from '@netreel/views';
import { z } from 'zod';
import { text, whole, word } from './values.js';

const REQUEST = /^(GET|PUT|POST|PATCH|DELETE)\s+(\S+:\/\/\S+)(?:\s+([^]*))?$/;
const FUNCTION = /^(\S+\.[mc]?[jt]s)(?:#([\w$]+))?$/;
const EXPRESSION = /^\/([^]+)\/([gimsu]*)$/;
const PATH = /^(?:\.?[^.[\]\s]+|\.?\[\d*\])(?:\.[^.[\]\s]+|\.?\[\d*\])*$/;

/** Reports a problem to zod, in place of a value. */
function refused(context: z.RefinementCtx, message: string): never {
  context.addIssue({ code: 'custom', message });
  return z.NEVER;
}

/** Undefined for a text that is not between slashes. */
function expressionOf(given: string, context: z.RefinementCtx): { expression: string; flags: string } | undefined {
  const [, expression, flags = ''] = EXPRESSION.exec(given) ?? [];
  if (expression === undefined) return undefined;
  try {
    return { expression: new RegExp(expression, flags).source, flags };
  } catch (error) {
    return refused(context, `${given} is not a regular expression: ${(error as Error).message}`);
  }
}

const pattern = z.union([z.string().min(1), z.number(), z.boolean()]).transform((given, context): AnswerPattern => {
  if (typeof given === 'number') {
    return Number.isInteger(given) && given >= 100 && given <= 599 ? { status: given } : refused(context,
      `${given} is no HTTP status; write exit ${given} for an exit status, or /^${given}$/ for that output`);
  }
  const exit = /^exit (\d{1,3})$/.exec(String(given));
  return exit === null ? expressionOf(String(given), context) ?? { text: String(given) } : { status: Number(exit[1]) };
});

/** HTTP statuses, `exit 3`, texts that occur in an answer, or regular expressions. */
export const patterns = pattern.transform((one) => [one]).or(z.array(pattern));

/** HTTP header fields. */
export const headers = z.record(z.string().regex(/^[\w-]+$/, 'expected the name of a header field'),
  text.refine((value) => !/[\r\n]/.test(value), 'one line, without a line break'));

const place = z.string().transform((given, context): NonNullable<OperationPlan['value']> =>
  expressionOf(given, context) ?? (given === '.' || PATH.test(given) ? { path: given.match(/\[\]|[^.[\]]+/g) ?? [] }
    : refused(context, 'expected a path such as .items[0].value, or a /regular expression/')));

const longForm = z.strictObject({
  http: word.optional().describe('METHOD and URL of a request'),
  body: text.or(z.record(z.string(), z.unknown())).or(z.array(z.unknown())).optional()
    .describe('The body of the request: a text, or a mapping that is sent as JSON'),
  headers: headers.optional().describe('Header fields of the request'),
  run: word.optional().describe('A shell line, which runs where the workload does'),
  call: word.optional().describe('FILE.js#EXPORT, with the path that the file has in the container'),
  value: place.optional().describe('Where the result is in the answer: .a.json[0].path or /an (expression)/'),
  ok: patterns.optional().describe('What a success looks like (default: HTTP 2xx, exit 0, or a return)'),
  failed: patterns.optional().describe('Answers which mean that the operation certainly had no effect'),
  declined: patterns.optional().describe('Answers which mean that its condition did not hold'),
  absent: patterns.optional().describe('Answers of a read which mean that the key has no value (default: 404)'),
  weight: whole(0, 1000).optional().describe('How often it is drawn, relative to the others'),
});

/** An operation in its long form. */
export type WrittenOperation = z.output<typeof longForm>;

/** One line, whose form says what it is, or the long form. */
export const operationShape = z.string().trim().min(1).transform((line): WrittenOperation => {
  if (REQUEST.test(line) || /^https?:\/\//.test(line)) return { http: line };
  return FUNCTION.test(line) ? { call: line } : { run: line };
}).or(longForm);

/** How the operation `type` is carried out; a string says what is wrong. */
export function transportOf(type: string, written: WrittenOperation, shared: Readonly<Record<string, string>>,
  isBase64: boolean): Transport | string {
  const { http, run, call, body } = written;
  if ([http, run, call].filter((each) => each !== undefined).length !== 1) return 'give one of http, run and call';
  if (http === undefined && (body ?? written.headers) !== undefined) return 'body and headers belong to http';
  if (run !== undefined) return { kind: 'command', line: run };
  if (call !== undefined) {
    const [, file, name = type] = FUNCTION.exec(call.trim()) ?? [];
    return file === undefined ? 'expected a function, such as /app/client.js#read' : { kind: 'function', file, name };
  }
  const [, method, url = '', inLine] = REQUEST.exec(type === 'read' && /^http/.test(http!) ? `GET ${http!}`
    : http!.trim()) ?? [];
  if (method === undefined) return 'expected a method and a URL, such as PUT http://$target/kv/$key';
  if (!url.startsWith('http://')) return 'only http:// is built in; use a command or a function for other addresses';
  if (inLine !== undefined && body !== undefined) return 'the body is given twice: after the URL, and as body';
  const content = typeof body === 'object' ? jsonOf(body, isBase64) : body ?? inLine;
  return { kind: 'http', method, url, headers: { ...shared, ...written.headers },
    ...(content === undefined ? {} : { body: content }) };
}

/** A placeholder that is a whole value and stands for a number becomes a JSON number. */
function jsonOf(body: object, isBase64: boolean): string {
  return JSON.stringify(body)
    .replace(isBase64 ? /"(\$(?:amount|client))"/g : /"(\$(?:value|old|amount|client))"/g, '$1');
}
