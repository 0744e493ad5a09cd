// Sets one top-level key of a YAML text. A serialiser would also change the layout of the others.

import { type ParsedNode, type YAMLMap, isMap, isScalar, parseAllDocuments } from 'yaml';

type Edit = readonly [start: number, end: number, replacement: string];

/** `text` holds a mapping with at least one key. A new key gets `comment`, except in JSON. */
export function withKey(text: string, key: string, value: number, comment: string): string {
  // The parser knows no lone carriage returns. Their replacement keeps all offsets.
  const parsed = text.replace(/\r(?!\n)/g, '\n');
  const root = parseAllDocuments(parsed, { schema: 'failsafe', uniqueKeys: false })
    .map(({ contents }) => contents)
    .find((contents) => isMap(contents))!;
  const old = root.items.find((pair) => isScalar(pair.key) && pair.key.value === key)?.value;
  const [start, end, replacement] = old
    ? replacing(parsed, old, value)
    : inserting(parsed, root, root.flow ? `"${key}": ${value},` : `${key}: ${value}   # ${comment}`);
  const lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  return text.slice(0, start) + replacement.replace('\n', lineEnd) + text.slice(end);
}

function replacing(text: string, { range: [start, end] }: ParsedNode, value: number): Edit {
  if (start < end) return [start, end, String(value)];
  const afterColon = text.lastIndexOf(':', start) + 1;
  return [afterColon, afterColon, ` ${value}`];
}

/** A comment above the first key may be about that key, so the entry follows it where it can. */
function inserting(text: string, { items, flow }: YAMLMap.Parsed, entry: string): Edit {
  const {
    key: {
      range: [start],
    },
    value,
  } = items[0]!;
  const lineStart = text.lastIndexOf('\n', start) + 1;
  const indent = /^[ \t]*/.exec(text.slice(lineStart))![0];
  if (flow) return [start, start, entry + (lineStart + indent.length === start ? `\n${indent}` : ' ')];
  const nextLine = text.indexOf('\n', start) + 1;
  const at = value !== null && value.range[1] < nextLine ? nextLine : lineStart;
  return [at, at, `${indent}${entry}\n`];
}
