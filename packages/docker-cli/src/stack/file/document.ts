// A compose file's text as a document, read as Go's YAML library reads it: `yes` and `on` are texts, 0400 is octal.

import { decodeText, flawAt, readYaml, VALUES_MAX } from '@netreel/compose';
import type { Json } from '@netreel/sim';
import { jsonRecord, type JsonRecord } from '../../json.js';
import { refuse } from '../../refusal.js';
import { GO_YAML } from './go-yaml.js';
import { flawText } from './yaml-flaw.js';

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
