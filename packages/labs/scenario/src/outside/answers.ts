// The written answers of an outside service.

import type { OutsideAnswer, RequestPattern } from '@netreel/sim';
import type { Path } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';
import type { AnswerShape } from './shape.js';

const REQUEST = /^(?:(\*|[a-z]+)\s+)?(\/[^\s#]*|\*)$/i;
const METHODS = ['*', 'GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];
/** The scenario's reader keeps these as texts, whether or not they had quotes. */
const AMBIGUOUS_VALUE = /^(null|~|-?\d+\.\d*0)$/;
/** The gateway frames a body itself. */
export const FRAMING_FIELD = /^(content-length|transfer-encoding|trailer)$/i;

/** RFC 9110, section 5. */
export const isValidField = (name: string, value: string): boolean =>
  /^[\w!#$%&'*+.^`|~-]+$/.test(name) && /^[\t -~\x80-\xff]*$/.test(value);

export function patternOf(source: ScenarioSource, path: Path, written: string): RequestPattern {
  const [, method = '*', target] = REQUEST.exec(written.trim()) ?? [];
  if (target === undefined || !METHODS.includes(method.toUpperCase())) {
    throw source.error(
      path,
      'expected a method and a path, such as POST /v1/charges or GET /v1/*, ' + `not ${JSON.stringify(written)}`,
    );
  }
  return {
    method: method.toUpperCase(),
    target: target.replace(/[^ -~]+/g, (letters) => encodeURI(Buffer.from(letters).toString())),
  };
}

export function answerOf(source: ScenarioSource, path: Path, given: AnswerShape): OutsideAnswer {
  const headers = Object.entries(given.headers);
  for (const [name, value] of headers) {
    const at = [...path, 'headers', name];
    if (!isValidField(name, value)) throw source.error(at, 'HTTP allows no such header field');
    if (FRAMING_FIELD.test(name)) throw source.error(at, `${name} follows from the body; leave it out`);
  }
  const body = typeof given.body === 'string' ? given.body : jsonOf(source, [...path, 'body'], given.body);
  if (body !== '' && !headers.some(([name]) => name.toLowerCase() === 'content-type')) {
    headers.push(['Content-Type', /^\s*[[{]/.test(body) ? 'application/json' : 'text/plain; charset=utf-8']);
  }
  return { status: given.status, headers, body, encoding: 'utf8' };
}

function jsonOf(source: ScenarioSource, path: Path, body: object): string {
  const isFile = source.lineOf(path) > 0;
  return JSON.stringify(body, (_key, value: unknown) => {
    if (!isFile || typeof value !== 'string' || !AMBIGUOUS_VALUE.test(value)) return value;
    throw source.error(path, `${value} could be a text or a value of JSON; write this body as JSON in single quotes`);
  });
}
