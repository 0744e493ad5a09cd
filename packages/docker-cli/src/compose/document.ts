// A compose file's text as a document, read as Go's YAML library reads it: `yes` and `on` are texts, 0400 is octal.

import type { Json } from '@netreel/sim';
import type { Tags } from 'yaml';
import { jsonRecord, type JsonRecord } from '../json.js';
import { refuse } from '../refusal.js';
import { decodeText, flawAt } from '../text/decode.js';
import { readYaml } from '../text/yaml-documents.js';
import { flawText } from './yaml-flaw.js';

/** Numbers that only Go's library takes for such. */
const INTEGER = { tag: 'tag:yaml.org,2002:int', default: true,
  test: /^[-+]?(?:0b[01_]+|0[0-7_]+|[1-9]\d*_[\d_]*)$/, resolve: (text: string): number => {
    const [, sign, base, digits = ''] = /^([-+]?)(0b|0)?(.*)$/.exec(text.replaceAll('_', ''))!;
    return (sign === '-' ? -1 : 1) * parseInt(digits, base === undefined ? 10 : base === '0b' ? 2 : 8);
  } } as const;

/** A date is a moment there, and a text again where the client wants one. */
const DATE = { tag: 'tag:yaml.org,2002:timestamp', default: true, test: /^\d{4}-\d\d-\d\d(?:T\d\d:\d\d:\d\dZ)?$/,
  resolve: (text: string): string => `${text.slice(0, 10)} ${text.slice(11, 19) || '00:00:00'} +0000 UTC` } as const;

/** The options with which the library reads scalars as Go's does. */
export const GO_YAML = { version: '1.2', merge: true,
  customTags: (tags: Tags): Tags => [INTEGER, DATE, ...tags] } as const;

/** The most keys and values of a compose file. */
export const VALUES_MAX = 50_000;

export function readDocument(bytes: Uint8Array): JsonRecord {
  const decoded = decodeText(bytes);
  if (typeof decoded !== 'string') {
    const { line, column, problem } = decoded;
    return refuse(`yaml: line ${line}, column ${column}: invalid leading UTF-8 octet: ${problem}`);
  }
  // A carriage return alone ends a line, too.
  const text = decoded.replace(/\r(?!\n)/g, '\n');
  const yaml = readYaml(text, GO_YAML, VALUES_MAX);
  if ('problem' in yaml) return refuse(`yaml: line ${flawAt(text, yaml.offset, '').line}: ${yaml.problem}`);
  const [document] = yaml.documents;
  if (document === undefined) return noMapping();
  if (document.errors.length > 0) return refuse(`yaml: ${flawText(text, document.errors)}`);
  const alias = /\*(\S+)/;
  let value: unknown;
  try {
    value = document.toJS({ mapAsMap: true });
  } catch (problem) {
    // The library throws for references that multiply, and for one to nothing.
    if (/^Excessive alias count/.test((problem as Error).message)) {
      return refuse('yaml: document contains excessive aliasing');
    }
    const name = /: (\S+)$/.exec((problem as Error).message)?.[1] ?? alias.exec(text)?.[1] ?? '';
    return refuse(`yaml: unknown anchor '${name}' referenced`);
  }
  if (!(value instanceof Map) || [...value.keys()].some((key) => typeof key !== 'string')) return noMapping();
  return plain(value) as JsonRecord;
}

function noMapping(): never {
  return refuse('top-level object must be a mapping');
}

function plain(value: unknown): Json {
  if (Array.isArray(value)) return value.map(plain);
  if (!(value instanceof Map)) return (value ?? null) as Json;
  return jsonRecord([...value as Map<unknown, unknown>].map(([key, each]): [string, Json] => {
    // Go cannot show such a mapping to the schema, and says so.
    if (typeof key !== 'string') return refuse('json: unsupported type: map[interface {}]interface {}');
    return [key, plain(each)];
  })) as Json;
}
