// The YAML documents of a compose file, with the places that the tags `!reset` and `!override` mark.

import type { Json } from '@netreel/sim';
import { type Document, isNode, isScalar, visit } from 'yaml';
import { jsonRecord, type JsonRecord } from './json.js';
import { attempt, refuse, ComposeError } from './error.js';
import { flawAt } from './text/decode.js';
import { readYaml, YAML_DEPTH_MAX } from './text/yaml-documents.js';
import { GO_YAML, VALUES_MAX } from './go-yaml.js';

/** Keys from the top of a document to a value. */
export type KeyPath = readonly string[];

/** One document. */
export interface ComposeDocument {
  readonly value: JsonRecord;
  /** What earlier files say at these places is dropped. */
  readonly dropped: readonly KeyPath[];
}

/** A tag is moved into its key, where aliases and merge keys carry it along. */
const MARK = '\0';
const TAGS = ['!reset', '!override'];
const EXPANDED_VALUES_MAX = 500_000;

/** The file that was read last. A deployment runs many commands on the same one, in every trial of a search. */
let recent: { readonly text: string; readonly documents: readonly ComposeDocument[] } | undefined;

/** Reads the documents of a file; each overrides those before it. */
export function readDocuments(path: string, text: string): readonly ComposeDocument[] {
  if (recent?.text !== text) recent = { text, documents: parsed(path, text) };
  return recent.documents;
}

function parsed(path: string, given: string): readonly ComposeDocument[] {
  const text = given.replace(/\r(?!\n)/g, '\n');
  const wrongAt = (offset: number, problem: string): never => {
    const { line, column } = flawAt(text, offset, '');
    const hint = text.split('\n')[line - 1]?.includes('\u00a0') ? '; this line has a no-break space' : '';
    return refuse(`${path}:${line}:${column}: ${problem}${hint}`);
  };
  const yaml = readYaml(text, GO_YAML, VALUES_MAX);
  if ('problem' in yaml) return wrongAt(yaml.offset, yaml.problem);
  for (const { errors: [error] } of yaml.documents) if (error !== undefined) wrongAt(error.pos[0], error.message);
  const documents = attempt(() => yaml.documents.map(valueOf).filter((value) => value !== null).map(unmarked));
  if (documents instanceof ComposeError) return refuse(`${path}: ${documents.message}`);
  return documents.length > 0 ? documents : refuse(`${path}: the compose file is empty`);
}

function valueOf(document: Document): unknown {
  visit(document, { Pair: (_, { key, value }) => {
    if (isScalar(key) && isNode(value) && TAGS.includes(value.tag ?? '')) key.value = `${key.value}${MARK}${value.tag}`;
  } });
  try {
    return document.toJS({ mapAsMap: true, maxAliasCount: VALUES_MAX });
  } catch (problem) {
    // The library throws for an alias without an anchor, for aliases that multiply, and for a merge of no mapping.
    return refuse((problem as Error).message);
  }
}

function unmarked(document: unknown): ComposeDocument {
  if (!(document instanceof Map)) return refuse('a compose file is a mapping with keys such as services:');
  const dropped: KeyPath[] = [];
  let count = 0;
  const plain = (value: unknown, path: KeyPath): Json => {
    if (++count > EXPANDED_VALUES_MAX || path.length > YAML_DEPTH_MAX) refuse('aliases expand to too many values');
    if (Array.isArray(value)) return value.map((each, place) => plain(each, [...path, String(place)]));
    if (!(value instanceof Map)) return (value ?? null) as Json;
    const entries = new Map<string, Json>();
    const all = [...value as Map<unknown, unknown>].map(([key, each]) => [String(key).split(MARK), each] as const);
    // A tagged key comes last, so that it replaces one that `<<` has brought in.
    for (const [[key = '', tag], each] of all.sort(([a], [b]) => a.length - b.length)) {
      if (tag !== undefined) dropped.push([...path, key]);
      if (tag === '!reset') entries.delete(key);
      else entries.set(key, plain(each, [...path, key]));
    }
    return jsonRecord(entries) as Json;
  };
  return { value: plain(document, []) as JsonRecord, dropped };
}
