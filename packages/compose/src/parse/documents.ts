// Parses a compose file into trees, with aliases, merge keys, `!reset` and `!override` resolved.

import { textOf } from '@netreel/docker-api';
import type { Json } from '@netreel/sim';
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Node, type Scalar, visit } from 'yaml';
import { refuse } from '../error.js';
import { flawAt } from '../text/decode.js';
import { readYaml, YAML_DEPTH_MAX } from '../text/yaml-documents.js';
import { isMapping, type KeyPath, type Mapping } from '../tree.js';
import { standardize } from './leniency.js';
import { resolveScalar } from './scalars.js';

export interface ComposeDocument {
  readonly tree: Mapping;
  /** The paths that `!reset` or `!override` marks. What earlier files have there is dropped. */
  readonly resets: readonly KeyPath[];
}

/** The most keys and values of a compose file. */
export const VALUES_MAX = 50_000;
const EXPANDED_VALUES_MAX = 500_000;

/** All scalars stay texts for `resolveScalar`. Without `strict`, a comment needs no space before it. */
const OPTIONS = { schema: 'failsafe', resolveKnownTags: false, merge: false, strict: false,
  uniqueKeys: false } as const;
const TYPE_TAG = /^tag:yaml.org,2002:(?:int|float|bool|null|timestamp)$/;

/** A deployment runs many commands on the same file, in every trial of a search. */
let cached: { readonly text: string; readonly documents: readonly ComposeDocument[] } | undefined;

/** Returns the documents that are not empty. */
export function parseDocuments(file: string, text: string): readonly ComposeDocument[] {
  if (cached?.text !== text) {
    let source = new YamlSource(file, text.replace(/\r(?!\n)/g, '\n'));
    if (source.errors.length > 0) {
      const standard = new YamlSource(file, standardize(source.text));
      if (standard.errors.length < source.errors.length) source = standard;
    }
    cached = { text, documents: source.build() };
  }
  return cached.documents;
}

class YamlSource {
  readonly errors: Document['errors'];
  private readonly documents: readonly Document[];
  /** An anchor stays valid in later documents of its file. */
  private readonly anchors = new Map<string, Node>();
  private readonly aliasTargets = new Map<unknown, Node>();
  private valueCount = 0;

  constructor(private readonly file: string, readonly text: string) {
    const yaml = readYaml(text, OPTIONS, VALUES_MAX);
    this.documents = 'problem' in yaml ? this.failAt(yaml.offset, yaml.problem) : yaml.documents;
    this.errors = this.documents.flatMap(({ errors }) => errors);
  }

  build(): readonly ComposeDocument[] {
    const [error] = this.errors;
    if (error !== undefined) this.failAt(error.pos[0], error.message);
    return this.documents.flatMap((document) => {
      visit(document, { Node: (_, node) => this.link(node) });
      const resets: KeyPath[] = [];
      const tree = this.value(this.follow(document.contents), [], resets);
      if (tree === null) return [];
      if (!isMapping(tree)) refuse(`${this.file}: a compose file is a mapping with keys such as services:`);
      return [{ tree, resets }];
    });
  }

  private link(node: Node): void {
    if (node.anchor !== undefined) this.anchors.set(node.anchor, node);
    if (!isAlias(node)) return;
    const target = this.anchors.get(node.source) ?? this.fail(node, `no anchor &${node.source} precedes this alias`);
    this.aliasTargets.set(node, target);
  }

  private follow(node: unknown): Node | undefined {
    if (++this.valueCount > EXPANDED_VALUES_MAX) this.fail(node, 'aliases expand to too many values');
    return this.aliasTargets.get(node) ?? (isNode(node) ? node : undefined);
  }

  private value(node: Node | undefined, path: KeyPath, resets: KeyPath[]): Json {
    if (node === undefined) return null;
    if (isScalar(node)) return this.scalar(node);
    if (path.length > YAML_DEPTH_MAX) this.fail(node, 'aliases expand to too many values');
    if (isSeq(node)) {
      return node.items.map((item) => this.follow(item)).filter((item) => item?.tag !== '!reset')
        .map((item, index) => this.value(item, [...path, String(index)], resets));
    }
    const entries: [string, Json][] = [];
    for (const [key, child] of this.members(node, 0)) {
      if (child?.tag === '!reset' || child?.tag === '!override') resets.push([...path, key]);
      if (child?.tag !== '!reset') entries.push([key, this.value(child, [...path, key], resets)]);
    }
    return Object.fromEntries(entries);
  }

  /** A mapping's own keys win over those of `<<`, and an earlier mapping of `<<` over a later one. */
  private members(node: Node | undefined, depth: number): Map<string, Node | undefined> {
    if (!isMap(node)) this.fail(node, '<< takes a mapping or a list of mappings');
    if (depth > YAML_DEPTH_MAX) this.fail(node, 'aliases expand to too many values');
    const members = new Map<string, Node | undefined>();
    const written = new Set<string>();
    for (const pair of node.items) {
      const [key, child] = [this.follow(pair.key), this.follow(pair.value)];
      if (!isScalar(key)) this.fail(pair.key, 'a key must be a text; put a value with {{ into quotes');
      const name = String(key.value);
      if (written.has(name)) this.fail(pair.key, `the key ${JSON.stringify(name)} is already defined`);
      written.add(name);
      if (name !== '<<' || key.type !== 'PLAIN') members.set(name, child);
      else this.inherit(members, isSeq(child) ? child.items : [child], depth);
    }
    return members;
  }

  private inherit(members: Map<string, Node | undefined>, bases: readonly unknown[], depth: number): void {
    for (const base of bases) {
      for (const [name, child] of this.members(this.follow(base), depth + 1)) {
        if (!members.has(name)) members.set(name, child);
      }
    }
  }

  private scalar(node: Scalar): Json {
    const { tag, type, source = '' } = node;
    if (tag === 'tag:yaml.org,2002:binary') return this.binary(node);
    const isResolved = tag === undefined ? type === 'PLAIN' : TYPE_TAG.test(tag);
    return isResolved ? resolveScalar(source) : source;
  }

  private binary(node: Scalar): string {
    try {
      return textOf(Uint8Array.from(atob(node.source ?? ''), (letter) => letter.charCodeAt(0)));
    } catch {
      return this.fail(node, '!!binary takes Base64');
    }
  }

  private fail(node: unknown, problem: string): never {
    return this.failAt(isNode(node) ? node.range?.[0] ?? 0 : 0, problem);
  }

  private failAt(offset: number, problem: string): never {
    const { line, column } = flawAt(this.text, offset, '');
    const hint = this.text.split('\n')[line - 1]?.includes('\u00a0') ? '; this line has a no-break space' : '';
    return refuse(`${this.file}:${line}:${column}: ${problem}${hint}`);
  }
}
