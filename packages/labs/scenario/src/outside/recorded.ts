// The answers of outside services that come from HAR files. A run carries only those answers:
// neither requests nor cookies, and nothing of other sites.

import { createHash } from 'node:crypto';
import { dirname, isAbsolute, join } from 'node:path';
import { EXIT, UserError } from '@netreel/errors';
import { type RecordedAnswer, serviceNamed } from '@netreel/sim';
import { choices } from '@netreel/text';
import type { HarEntry } from '../har/entry.js';
import { readHarFile } from '../har/read.js';
import type { ScenarioSource } from '../source/position.js';
import { FRAMING_FIELD, isValidField } from './answers.js';
import { outsideShape } from './shape.js';

const CARRIED_MEGABYTES_MAX = 8;
/** A HAR file has decoded bodies, and the other fields were true only of that exchange. */
const DROPPED_FIELD = /^(content-encoding|connection|keep-alive|date|alt-svc|set-cookie)$/;
const NOT_MODIFIED = 304;

export function recordedAnswers(source: ScenarioSource, service: string, file: string): readonly RecordedAnswer[] {
  const path = ['outside', service, 'har'];
  let text: string | undefined;
  try {
    text = source.textOf(file);
  } catch (error) {
    throw error instanceof UserError ? source.error(path, error.message) : error;
  }
  const answers = (JSON.parse(text ?? '{}') as Record<string, readonly RecordedAnswer[]>)[service];
  if (answers === undefined) throw source.error(path, `${file} cannot be read from here`);
  return answers;
}

/** For each HAR file that the scenario in `file` names, a function that gives the text to carry. */
export function harReaders(scenario: unknown, file: string): ReadonlyMap<string, () => string> {
  const outside = outsideShape.safeParse((scenario as { outside?: unknown } | undefined)?.outside).data ?? {};
  return new Map(
    Object.values(outside)
      .flatMap(({ har }) => har ?? [])
      .map((har) => {
        const services = Object.keys(outside).filter((name) => outside[name]!.har === har);
        return [har, () => carriedText(isAbsolute(har) ? har : join(dirname(file), har), services)];
      }),
  );
}

function carriedText(file: string, services: readonly string[]): string {
  const entries = readHarFile(file);
  const text = JSON.stringify(Object.fromEntries(services.map((name) => [name, answersOf(file, entries, name)])));
  if (Buffer.byteLength(text) <= CARRIED_MEGABYTES_MAX * 1e6) return text;
  throw new UserError(
    EXIT.wrong,
    `${file}: the answers of ${services.join(', ')} have more than ${CARRIED_MEGABYTES_MAX} MB; record fewer`,
  );
}

function answersOf(file: string, entries: readonly HarEntry[], service: string): RecordedAnswer[] {
  const own = entries.filter(({ request }) => serviceNamed([{ name: service.toLowerCase() }], request.url.hostname));
  const answers = new Map<string, RecordedAnswer>();
  for (const answer of own.flatMap((entry) => answerOf(entry) ?? [])) {
    const key = [answer.method, answer.path, answer.queryDigest, answer.bodyDigest, answer.status].join(' ');
    if (!answers.has(key)) answers.set(key, answer);
  }
  if (answers.size > 0) return [...answers.values()];
  const hosts = [...new Set(entries.map(({ request }) => request.url.hostname))];
  throw new UserError(
    EXIT.wrong,
    own.length > 0
      ? `${file} has no whole answer of ${service}; save it with content, and without the browser's cache`
      : `${file} has no request to ${service}; it has ${choices(hosts) || 'none'}`,
  );
}

const digestOf = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex');

/** Undefined if the file lacks the answer or its body. */
function answerOf({ request, response }: HarEntry): RecordedAnswer | undefined {
  if (response === undefined || response.status < 200) return undefined;
  const { method, url } = request;
  const { body, mediaType } = response;
  // The body of a 304 is that of the browser's cache.
  const isCached = response.status === NOT_MODIFIED;
  const status = isCached ? 200 : response.status;
  const headers = response.headers.map(({ name, value }): [string, string] => [name, value]);
  const has = (field: string): boolean => headers.some(([name]) => name === field);
  const isEmpty =
    method === 'HEAD'
    || status === 204
    || status >= 300
    || !has('content-type')
    || headers.some(([name, value]) => name === 'content-length' && value === '0');
  if (!body?.bytes.length && (isCached || !isEmpty)) return undefined;
  if (!has('content-type') && mediaType.includes('/')) headers.push(['content-type', mediaType]);
  return {
    method,
    path: url.pathname,
    status,
    queryDigest: digestOf(url.search.slice(1)),
    bodyDigest: digestOf(request.body?.bytes ?? ''),
    headers: headers.filter(
      ([name, value]) => isValidField(name, value) && !FRAMING_FIELD.test(name) && !DROPPED_FIELD.test(name),
    ),
    body: Buffer.from(body?.bytes ?? []).toString('base64'),
    encoding: 'base64',
  };
}
