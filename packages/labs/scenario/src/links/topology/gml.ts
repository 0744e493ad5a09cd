// GML: pairs of a key and a value, which is a number, a text in quotes, or further pairs in brackets.

import { TableError } from '@netreel/network-history';
import { type Attributes, type Graph, NESTING_MAX, entryCounter, lineCounter } from './graph.js';
import { decodeEntities } from './graphml.js';

interface Block {
  readonly key: string;
  readonly line: number;
  readonly attributes: Attributes;
  readonly blocks: Block[];
}

const TOKEN = /#.*|"[^"]*"?|[[\]]|[^\s[\]"]+/g;

/** Throws a TableError. */
export function readGml(text: string): Graph {
  const [graph, second] = /\bgraph\s*\[/i.test(text) ? blocksOf(parse(text), 'graph') : [];
  if (graph === undefined) throw new TableError('expected GraphML, or GML with graph [ … ]');
  if (second !== undefined) throw new TableError('a second graph; keep one', second.line);
  const isDirected = graph.attributes.get('directed') === '1';
  return {
    nodes: blocksOf(graph, 'node').map((node) => ({ ...node, id: required(node, 'id') })),
    edges: blocksOf(graph, 'edge').map((edge) => ({
      ...edge,
      source: required(edge, 'source'),
      target: required(edge, 'target'),
      isDirected,
    })),
  };
}

const blocksOf = ({ blocks }: Block, wanted: string): Block[] => blocks.filter(({ key }) => key === wanted);

function required({ key, attributes, line }: Block, name: string): string {
  const value = attributes.get(name);
  if (value === undefined) throw new TableError(`this ${key} has no ${name}`, line);
  return value;
}

function parse(text: string): Block {
  const lineAt = lineCounter(text);
  const count = entryCounter();
  const open: Block[] = [{ key: '', line: 1, attributes: new Map(), blocks: [] }];
  let key: string | undefined;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token.startsWith('#')) continue;
    const [block, line] = [open.at(-1)!, lineAt(index)];
    if (key === undefined) {
      if (token === ']' && open.length > 1) open.pop();
      else if (/^[a-z_]/i.test(token)) key = token.toLowerCase();
      else throw new TableError(`expected a key, not ${JSON.stringify(token.slice(0, 40))}`, line);
      continue;
    }
    if (token === ']') throw new TableError(`${key} has no value`, line);
    count(key, block.key, line);
    if (token === '[') {
      if (open.length > NESTING_MAX) throw new TableError(`a graph nests at most ${NESTING_MAX} deep`, line);
      const inner: Block = { key, line, attributes: new Map(), blocks: [] };
      block.blocks.push(inner);
      open.push(inner);
    } else {
      block.attributes.set(key, token.startsWith('"') ? decodeEntities(token.slice(1, -1)).trim() : token);
    }
    key = undefined;
  }
  const last = open.at(-1)!;
  if (open.length > 1) throw new TableError(`the file ends within this ${last.key}`, last.line);
  return last;
}
