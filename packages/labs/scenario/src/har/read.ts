// Reads an HTTP Archive as Chrome, Firefox, Safari, Playwright and proxies save it.

import { isUtf8 } from 'node:buffer';
import { EXIT, UserError } from '@netreel/errors';
import { z } from 'zod';
import { multipartBody } from '@netreel/load';
import { problemsOf } from '../source/checked.js';
import { readTextFile } from '../source/text-file.js';
import { Attachments } from './attachments.js';
import type { HarBody, HarEntry, HarHeader, HarResponse } from './entry.js';

const MEGABYTES_MAX = 400;
const ENTRIES_MAX = 100_000;
/** RFC 9110 section 5.6.2. */
const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const FORM = 'application/x-www-form-urlencoded';

const optionalText = z.string().nullish();
const pairs = z
  .array(
    z.object({
      name: z.string(),
      value: z.string().or(z.number()).nullish(),
      fileName: optionalText,
      contentType: optionalText,
    }),
  )
  .nullish();
const content = z.object({
  mimeType: optionalText,
  text: optionalText,
  encoding: optionalText,
  params: pairs,
  _file: optionalText,
});
const responseShape = z.object({
  status: z.number().nullish(),
  headers: pairs,
  content: content.nullish(),
  redirectURL: optionalText,
});
const entryShape = z.object({
  startedDateTime: optionalText,
  request: z.object({ method: z.string(), url: z.string(), headers: pairs, postData: content.nullish() }),
  response: responseShape.nullish(),
  _resourceType: optionalText,
});
const archiveShape = z.object({
  log: z.object({ version: z.string().or(z.number()).nullish(), entries: z.unknown().optional() }),
});

type Refuse = (problem: string) => UserError;

export const readHarFile = (file: string): readonly HarEntry[] =>
  readHar(readTextFile(file, { kind: 'a HAR file', megabytes: MEGABYTES_MAX }), file);

/** The HTTP and HTTPS requests in the order in which they began. Throws a UserError that names `file`. */
export function readHar(text: string, file: string): readonly HarEntry[] {
  const refuse: Refuse = (problem) => new UserError(EXIT.wrong, `${file}: ${problem}`);
  const files = new Attachments(file, MEGABYTES_MAX);
  const entries = writtenEntries(text, refuse).flatMap(
    (written, index) => entryOf(written, index + 1, files, (problem) => refuse(`entry ${index + 1}: ${problem}`)) ?? [],
  );
  // The format does not promise an order.
  if (entries.every(({ startedMs }) => !Number.isNaN(startedMs))) entries.sort((a, b) => a.startedMs - b.startedMs);
  return entries.map(({ entry }) => entry);
}

function writtenEntries(text: string, refuse: Refuse): readonly unknown[] {
  const log = archiveShape.safeParse(parseJson(text.trim(), refuse)).data?.log;
  // Later versions 1.x only add members, and no version means 1.1.
  const version = String(log?.version ?? '');
  if (!/^(?:1(?:\.|$)|$)/.test(version)) {
    throw refuse(`it has the HAR version ${JSON.stringify(version.slice(0, 20))}; Netreel reads the versions 1.x`);
  }
  if (!Array.isArray(log?.entries)) throw refuse('this JSON is no HAR file: it lacks the list log.entries');
  if (log.entries.length > ENTRIES_MAX) {
    throw refuse(`it has ${log.entries.length} entries; the limit is ${ENTRIES_MAX}`);
  }
  return log.entries;
}

/** The parser's own message is not passed on, as it quotes the file, which holds passwords. */
function parseJson(text: string, refuse: Refuse): unknown {
  if (text === '') throw refuse('the file is empty');
  try {
    return JSON.parse(text);
  } catch (error) {
    if (!text.startsWith('{')) throw refuse('this is no HAR file: it does not begin with {');
    const { message } = error as Error;
    const position = Number(/at position (\d+)/.exec(message)?.[1]);
    if (position >= text.length || message.startsWith('Unexpected end')) {
      throw refuse(`the file is cut off after ${text.length} characters; save it again`);
    }
    const place = Number.isNaN(position) ? '' : ` in line ${text.slice(0, position).split('\n').length}`;
    throw refuse(`invalid JSON${place}`);
  }
}

/** Undefined for other schemes, such as data:, ws: and those of browser extensions. */
function entryOf(
  written: unknown,
  number: number,
  files: Attachments,
  refuse: Refuse,
): { readonly entry: HarEntry; readonly startedMs: number } | undefined {
  const read = entryShape.safeParse(written);
  if (!read.success) {
    const { at, problem } = problemsOf(read.error.issues, entryShape, written)[0]!;
    throw refuse(at.length > 1 ? `${at.join('.')}: ${problem}` : problem);
  }
  const { request, response, startedDateTime, _resourceType: resourceType } = read.data;
  if (/^(?!https?:)[a-z][\w+.-]*:/i.test(request.url)) return undefined;
  if (!URL.canParse(request.url)) throw refuse('request.url is no absolute URL');
  if (!TOKEN.test(request.method)) throw refuse('request.method is no HTTP method');
  const url = new URL(request.url);
  url.hash = '';
  return {
    startedMs: Date.parse(startedDateTime ?? ''),
    entry: {
      number,
      request: {
        method: request.method.toUpperCase(),
        url,
        headers: headersOf(request.headers),
        body: bodyOf(request.postData ?? {}, files),
      },
      response: responseOf(response ?? {}, files),
      resourceType: resourceType?.toLowerCase(),
    },
  };
}

function responseOf(written: z.output<typeof responseShape>, files: Attachments): HarResponse | undefined {
  const status = written.status ?? 0;
  if (!Number.isInteger(status) || status < 100 || status > 999) return undefined;
  const headers = headersOf(written.headers);
  if (written.redirectURL && !headers.some(({ name }) => name === 'location')) {
    headers.push(...headersOf([{ name: 'location', value: written.redirectURL }]));
  }
  const type = headers.find(({ name }) => name === 'content-type')?.value ?? written.content?.mimeType ?? '';
  return {
    status,
    headers,
    mediaType: type.split(';')[0]!.trim().toLowerCase(),
    body: bodyOf(written.content ?? {}, files),
  };
}

/** Browsers join repeated fields, such as Set-Cookie, by line breaks. */
function headersOf(written: z.output<typeof pairs>): HarHeader[] {
  return (written ?? [])
    .filter(({ name }) => TOKEN.test(name))
    .flatMap(({ name, value }) =>
      String(value ?? '')
        .trim()
        .split(/[\r\n\0]+/)
        .map((line) => ({ name: name.toLowerCase(), value: line })),
    );
}

function bodyOf(
  { mimeType, text, encoding, params, _file: file }: z.output<typeof content>,
  files: Attachments,
): HarBody | undefined {
  const type = mimeType ?? '';
  const attached = file && !text ? files.read(file) : undefined;
  if (attached !== undefined) return binaryBody(type, attached);
  if (!text && params?.length && type.startsWith('multipart/form-data')) {
    const form = multipartBody(
      params.map(({ name, value, fileName, contentType }) => ({
        field: name,
        name: fileName ?? undefined,
        type: contentType ?? undefined,
        text: String(value ?? ''),
      })),
    );
    return binaryBody(form.type, Buffer.from(form.text));
  }
  const written = !text && params && type.startsWith(FORM) ? formOf(params) : text;
  if (typeof written !== 'string') return undefined;
  if (encoding !== 'base64')
    return {
      mimeType: type,
      text: written,
      get bytes() {
        return Buffer.from(written);
      },
    };
  return binaryBody(type, Buffer.from(written, 'base64'));
}

function binaryBody(mimeType: string, bytes: Buffer): HarBody {
  let text: string | undefined;
  return {
    mimeType,
    bytes,
    get text() {
      return (text ??= isUtf8(bytes) ? bytes.toString() : undefined);
    },
  };
}

const formOf = (params: NonNullable<z.output<typeof pairs>>): string =>
  new URLSearchParams(params.map(({ name, value }): [string, string] => [name, String(value ?? '')])).toString();
