// An HTTP request as a workload writes it, and the plan that follows from it.

import { z } from 'zod';
import {
  type AnswerPattern,
  PLACEHOLDER,
  type RequestPlan,
  type RequestTemplate,
  type ValuePlace,
  type ValueSource,
  formEncoded,
} from '@netreel/load';
import { javascriptExpression } from '@netreel/patterns';
import { type ReadFile, uploadKeys, uploadsOf } from './upload-shape.js';
import { flag, text, word } from '../values.js';

const REQUEST = /^(?:([A-Z]+)\s+)?(\S+:\/\/\S+|[/$]\S*)(?:\s+([^]*))?$/;
const NAMED_PART = /^(header|cookie|field)\s+(\S+)(?:\s+([^]+))?$/;
const CHOSEN_FIELD = /^field\s+(\S+)(?:\s+in\s+(\/\S*))?(?:\s+number\s+([1-9]\d*))?$/;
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
    javascriptExpression(expression, flags);
    return { expression: new RegExp(expression, flags).source, flags };
  } catch (error) {
    return refused(context, `${given} is not a regular expression: ${(error as Error).message}`);
  }
}

const pattern = z.union([z.string().min(1), z.number(), z.boolean()]).transform((given, context): AnswerPattern => {
  if (typeof given === 'number') {
    return Number.isInteger(given) && given >= 100 && given <= 599
      ? { status: given }
      : refused(
          context,
          `${given} is no HTTP status; write exit ${given} for an exit status, or /^${given}$/ for that output`,
        );
  }
  const exit = /^exit (\d{1,3})$/.exec(String(given));
  return exit === null
    ? (expressionOf(String(given), context) ?? { text: String(given) })
    : { status: Number(exit[1]) };
});

/** HTTP statuses, `exit 3`, texts that occur in an answer, or regular expressions. */
export const patterns = pattern.transform((one) => [one]).or(z.array(pattern));

/** HTTP header fields. */
export const headers = z.record(
  z.string().regex(/^[\w-]+$/, 'expected the name of a header field'),
  text.refine((value) => !/[\r\n]/.test(value), 'one line, without a line break'),
);

export const place = z.string().transform(placeOf);

function placeOf(given: string, context: z.RefinementCtx): ValuePlace {
  const expression = expressionOf(given, context);
  if (expression !== undefined) return expression;
  if (given === '.' || PATH.test(given)) return { path: given.match(/\[\]|[^.[\]]+/g) ?? [] };
  return refused(context, 'expected a path such as .items[0].value, or a /regular expression/');
}

const source = z
  .string()
  .trim()
  .transform((given, context): ValueSource => {
    const [, field, form, number] = CHOSEN_FIELD.exec(given) ?? [];
    if (field !== undefined) {
      return { part: 'field', name: field, ...(form && { form }), ...(number && { number: Number(number) }) };
    }
    const [, part = 'body', name = '', within = part === 'body' ? given : undefined] = NAMED_PART.exec(given) ?? [];
    return {
      part: part as ValueSource['part'],
      name,
      ...(within !== undefined && { place: placeOf(within, context) }),
    };
  });

export const valueName = z.string().regex(/^[A-Za-z_]\w*$/, 'a name consists of letters, digits and underscores');

/** The keys that requests and operations share. */
export const requestKeys = {
  body: text
    .or(z.record(z.string(), z.unknown()))
    .or(z.array(z.unknown()))
    .optional()
    .describe('The body of the request: a text, or a mapping that is sent as JSON'),
  form: z
    .record(z.string(), text.or(z.array(text)))
    .optional()
    .describe('The fields of a form, in place of body'),
  ...uploadKeys,
  headers: headers.optional().describe('Headers of the request'),
  redirects: flag.optional().describe('Whether redirects are followed'),
};

const longForm = z.strictObject({
  http: word.describe('METHOD and URL, or a path below the URL in to'),
  ...requestKeys,
  ok: patterns.optional().describe('Statuses and texts of a success (default: a status below 400)'),
  save: z
    .record(valueName, source)
    .optional()
    .describe(
      'Values for later requests: .json.path, /an (expression)/, field NAME [in /PATH] [number N], '
        + 'header NAME or cookie NAME',
    ),
});

export type WrittenRequest = z.output<typeof longForm>;

export const REQUESTS_IN_SEQUENCE_MAX = 100;

const request = z
  .string()
  .trim()
  .min(1)
  .transform((http): WrittenRequest => ({ http }))
  .or(longForm);

/** One request, or several in their order. */
export const requestsShape = request
  .transform((one) => [one])
  .or(z.array(request).min(1).max(REQUESTS_IN_SEQUENCE_MAX));

/** What a workload sets for all its requests. */
export interface RequestDefaults {
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly redirects?: boolean | undefined;
  readonly encoding?: string | undefined;
  readonly readFile?: ReadFile;
}

/** A string says what is wrong. */
export function requestPlanOf(written: WrittenRequest, defaults: RequestDefaults): RequestPlan | string {
  const template = templateOf(written, defaults);
  if (typeof template === 'string') return template;
  const { ok = [], save = {} } = written;
  const expectsRedirect = ok.some((each) => 'status' in each && each.status >= 300 && each.status < 400);
  return { ...template, redirects: written.redirects ?? (!expectsRedirect && defaults.redirects !== false), ok, save };
}

/** A string says what is wrong. */
export function templateOf(written: WrittenRequest, defaults: RequestDefaults): RequestTemplate | string {
  const { body, form, redirects = defaults.redirects } = written;
  const [, method, url, inLine] = REQUEST.exec(written.http.trim()) ?? [];
  if (url === undefined) return 'expected a method and a URL, such as PUT http://web/items/1';
  if (!/^(?:https?:\/\/|[/$])/.test(url)) {
    return 'only http:// and https:// are built in; use a command or a function for other addresses';
  }
  if (inLine !== undefined && body !== undefined) return 'the body is given twice: after the URL, and as body';
  const given = typeof body === 'object' ? jsonOf(body, defaults.encoding === 'base64') : (body ?? inLine);
  if (given !== undefined && form !== undefined) return 'give one of body and form';
  const content = form === undefined ? given : formOf(form);
  const bodies = [content, written.multipart, written.upload].filter((each) => each !== undefined);
  if (bodies.length > 1) return 'give one of body, form, multipart and upload';
  if (method === undefined && bodies.length > 0) return 'a request with a body needs a method, such as POST';
  const uploads = uploadsOf(written, defaults.readFile);
  if (typeof uploads === 'string') return uploads;
  const type = form ? 'application/x-www-form-urlencoded' : uploads.upload?.type;
  const fields = [defaults.headers, type ? { 'Content-Type': type } : undefined, written.headers]
    .flatMap((each) => Object.entries(each ?? {}))
    // The type of a multipart form names its boundary, which the client chooses.
    .filter(([name]) => !uploads.multipart || name.toLowerCase() !== 'content-type');
  return {
    method: method ?? 'GET',
    url,
    ...uploads,
    headers: Object.fromEntries(new Map(fields.map((field) => [field[0].toLowerCase(), field])).values()),
    ...(content !== undefined && { body: content }),
    ...(redirects !== undefined && { redirects }),
  };
}

/** A placeholder that is a whole value and stands for a number becomes a JSON number. */
function jsonOf(body: object, isBase64: boolean): string {
  return JSON.stringify(body).replace(
    isBase64 ? /"(\$(?:amount|client))"/g : /"(\$(?:value|old|amount|client))"/g,
    '$1',
  );
}

function formOf(form: NonNullable<WrittenRequest['form']>): string {
  const pieces = new RegExp(`(${PLACEHOLDER.source})|[^]`, 'gu');
  const encoded = (given: string): string =>
    given.replace(pieces, (piece, placeholder?: string) => placeholder ?? formEncoded(piece));
  return Object.entries(form)
    .flatMap(([name, values]) => [values].flat().map((value) => `${encoded(name)}=${encoded(value)}`))
    .join('&');
}
