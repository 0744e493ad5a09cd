// What stands in a scenario file, with the place of everything in it: so that a mistake is named by file, line and
// column, also after loops, templates and included files were written out.

import { flawAt, readYaml } from '@netreel/compose';
import { type Document, type LineCounter, type Node, type Pair, Scalar, isAlias, isMap, isScalar, isSeq } from 'yaml';
import { EXIT, UserError } from '@netreel/errors';
import { Mistakes } from './mistakes.js';
import { problemsOf, quoted, strangeSpaceIn } from './yaml-problem.js';

const VALUES_MAX = 1_000_000;

const TYPE = 'tag:yaml.org,2002:';
/** Tags that say what a value is anyway. */
const KNOWN_TAGS: ReadonlySet<string> = new Set(['str', 'int', 'float', 'bool', 'null', 'map', 'seq']
  .map((name) => `${TYPE}${name}`));

/** Of a longer message the middle is left out: it quotes a value that may be very long. */
const MESSAGE_MAX = 600;
const END_SHOWN = 200;

function inShort(message: string): string {
  return message.length <= MESSAGE_MAX ? message
    : `${message.slice(0, MESSAGE_MAX - END_SHOWN)} … ${message.slice(-END_SHOWN)}`;
}

/** One file of a scenario. */
export class SourceFile {
  private readonly lines: LineCounter;
  private readonly documents: Document[];
  readonly text: string;
  private readonly mistakes = new Mistakes();
  /** What has a name that references say. */
  private readonly anchors = new Map<string, Written>();
  /** How many values references stand for. */
  private repeated = 0;

  constructor(readonly name: string, text: string) {
    // A carriage return alone ends a line, too.
    this.text = text.replace(/\r(?!\n)/g, '\n');
    // Values stay as they are written: see `valueOf`.
    const read = readYaml(this.text, { schema: 'failsafe', uniqueKeys: false });
    if ('problem' in read) {
      const { line, column } = flawAt(this.text, read.offset, '');
      throw new UserError(EXIT.wrong, `${name}:${line}:${column}: ${read.problem}`);
    }
    this.lines = read.lines;
    this.documents = read.documents.filter(({ contents, errors }) => errors.length > 0 || !isEmpty(contents));
    for (const { offset, problem } of problemsOf(this.text, this.documents.flatMap(({ errors }) => errors))) {
      this.mistakes.add(this.fault(offset, problem));
    }
    this.mistakes.raise();
  }

  /** The one document of the file. */
  read(): Written {
    const [first, second] = this.documents;
    if (first === undefined) {
      const comments = this.text.trim() === '' ? '' : ': it has comments only';
      throw new UserError(EXIT.wrong, `${this.name}: this file is empty${comments}`);
    }
    if (second !== undefined) {
      throw this.fault((second.contents as Node).range![0], 'a second document begins here, after ---; ' +
        'a file holds one scenario');
    }
    const written = this.written(first.contents as Node | null, 0);
    this.mistakes.raise();
    return written;
  }

  /** A document that was put behind the first one when the text was carried elsewhere; it has this key. */
  takeCarried(key: string): Written | undefined {
    const last = this.documents.at(-1)!;
    if (this.documents.length !== 2 || !isMap(last.contents) || !last.contents.has(key)) return undefined;
    this.documents.pop();
    return this.written(last.contents as Node, 0);
  }

  lineOf(offset: number): number {
    return this.lines.linePos(offset).line;
  }

  fault(offset: number, message: string): UserError {
    const { line, col } = this.lines.linePos(offset);
    return new UserError(EXIT.wrong, `${this.name}:${line}:${col}: ${inShort(message)}`);
  }

  private written(node: Node | null, parent: number): Written {
    const at: Place = { file: this, offset: node?.range?.[0] ?? parent };
    if (isAlias(node)) {
      const meant = this.anchors.get(node.source);
      if (meant === undefined) {
        this.mistakes.add(this.fault(at.offset,
          `no anchor &${node.source} is defined before this; a text that begins ` +
          'with * goes in quotes'));
        return { kind: 'value', at, value: null };
      }
      this.repeated += sizeOf(meant);
      if (this.repeated > VALUES_MAX) {
        throw this.fault(at.offset, `aliases expand to more than ${VALUES_MAX} values`);
      }
      return meant;
    }
    if (node !== null) this.checkTag(node);
    const written = this.plainlyWritten(node, at);
    const { anchor } = (node ?? {}) as { anchor?: string };
    if (anchor !== undefined) this.anchors.set(anchor, written);
    return written;
  }

  private plainlyWritten(node: Node | null, at: Place): Written {
    if (isSeq(node)) {
      return { kind: 'list', at, items: node.items.map((item) => this.written(item as Node | null, at.offset)) };
    }
    if (!isMap(node)) return { kind: 'value', at, value: isScalar(node) ? valueOf(node) : null };
    return { kind: 'mapping', at, entries: this.entries(node.items as Pair<Node, Node | null>[], at) };
  }

  private entries(pairs: readonly Pair<Node, Node | null>[], { offset }: Place): readonly WrittenEntry[] {
    const entries = new Map<string, WrittenEntry>();
    const merged: WrittenEntry[] = [];
    for (const { key, value } of pairs) {
      const at = { file: this, offset: key.range?.[0] ?? offset };
      this.checkTag(key);
      const written = this.written(value, at.offset);
      if (isScalar(key) && key.value === '<<' && key.type === Scalar.PLAIN) merged.push(...mergedEntries(written));
      else {
        const name = String(isScalar(key) ? key.value : key);
        const [space, called] = strangeSpaceIn(name) ?? [];
        if (space === 0 || space === name.length - 1) {
          this.mistakes.add(this.fault(at.offset + space, `found ${called}; type a plain space`));
        }
        const twin = entries.get(name);
        if (twin !== undefined) {
          this.mistakes.add(this.fault(at.offset, `the key ${name} occurs twice in this mapping; the first one is in ` +
            `line ${this.lineOf(twin.at.offset)}`));
        }
        entries.set(name, { key: name, at, value: written });
      }
    }
    // What stands in the mapping itself goes before what it takes over, and that in its order.
    for (const entry of merged) if (!entries.has(entry.key)) entries.set(entry.key, entry);
    return [...entries.values()];
  }

  /** Complains of an unknown type: it is the beginning of a text, and would vanish. */
  private checkTag(node: Node): void {
    const { tag } = node as { tag?: string };
    if (tag === undefined || KNOWN_TAGS.has(tag)) return;
    const end = node.range?.[1] ?? 0;
    let start = this.text.lastIndexOf('!', Math.max(0, (node.range?.[0] ?? 1) - 1));
    while (this.text[start - 1] === '!') start--;
    const whole = this.text.slice(start, Math.max(end, start + 1)).trim();
    this.mistakes.add(this.fault(start, `YAML reads ${whole.split(/\s/)[0]} as a tag, and it would be ` +
      `lost; put the text in quotes: ${quoted(whole.split('\n')[0]!)}`));
  }
}

function mergedEntries(written: Written): readonly WrittenEntry[] {
  if (written.kind === 'mapping') return written.entries;
  if (written.kind === 'list') return written.items.flatMap(mergedEntries);
  throw wrongAt(written.at, '<< merges the keys of a mapping, such as <<: *name');
}

const isEmpty = (contents: unknown): boolean => contents === null || (isScalar(contents) && contents.source === ''
  && contents.type === Scalar.PLAIN && (contents as { tag?: string }).tag === undefined);

/**
 * A number or a flag where its text can be had back from it, so that nothing is lost wherever it becomes a text: `3`
 * and `true`, but not `3.10`, `0x1F` or `1e3`. Where a number is wanted those are read as well.
 */
function valueOf({ value, type }: Scalar): unknown {
  const text = String(value);
  if (type !== Scalar.PLAIN) return text;
  if (text === '') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+(\.\d+)?$/.test(text) && String(Number(text)) === text ? Number(text) : text;
}

export interface Place {
  readonly file: SourceFile;
  readonly offset: number;
}

export interface WrittenEntry {
  readonly key: string;
  readonly at: Place;
  readonly value: Written;
}

export interface WrittenMapping {
  readonly kind: 'mapping';
  readonly at: Place;
  readonly entries: readonly WrittenEntry[];
}

export interface WrittenList {
  readonly kind: 'list';
  readonly at: Place;
  readonly items: readonly Written[];
}

export type Written =
  | WrittenMapping
  | WrittenList
  | { readonly kind: 'value'; readonly at: Place; readonly value: unknown };

/** The plain value: mappings, lists, texts, numbers. */
export function plain(written: Written): unknown {
  if (written.kind === 'value') return written.value;
  if (written.kind === 'list') return written.items.map(plain);
  // Not by assignment: a key may be called __proto__.
  return Object.fromEntries(written.entries.map(({ key, value }) => [key, plain(value)]));
}

const sizes = new WeakMap<Written, number>();

/** How many values it holds. What is referred to often is counted once and known from then on. */
export function sizeOf(written: Written): number {
  const known = sizes.get(written);
  if (known !== undefined) return known;
  const inner = written.kind === 'list' ? written.items : written.kind === 'mapping'
    ? written.entries.map(({ value }) => value) : [];
  const size = inner.reduce((sum, each) => sum + sizeOf(each), 1);
  sizes.set(written, size);
  return size;
}

/** As it was written; nothing for an empty value, a list or a mapping. */
export function textOf(written: Written): string {
  return written.kind === 'value' && written.value !== null ? String(written.value) : '';
}

export function entryOf(written: Written | undefined, key: string): WrittenEntry | undefined {
  return written?.kind === 'mapping' ? written.entries.find((entry) => entry.key === key) : undefined;
}

/** Keys with nothing behind them are as good as left out: of a list of steps only the comments may be left. */
export const isSaid = (entry: WrittenEntry | undefined): entry is WrittenEntry => entry !== undefined
  && !(entry.value.kind === 'value' && [null, '~', 'null'].includes(entry.value.value as string | null));

/** What stands under a path of keys and places; the nearest that is there, where a key is missing. */
export function writtenAt(root: Written, path: readonly PropertyKey[]): Written {
  let written = root;
  for (const part of path) {
    const next = written.kind === 'list' ? written.items[Number(part)] : entryOf(written, String(part))?.value;
    if (next === undefined) break;
    written = next;
  }
  return written;
}

export const placeOf = (root: Written, path: readonly PropertyKey[]): Place => writtenAt(root, path).at;

export function wrongAt({ file, offset }: Place, message: string): UserError {
  return file.fault(offset, message);
}
