// GraphML, without nested graphs and hyperedges.

import { TableError } from '@netreel/network-history';
import { Parser } from 'htmlparser2';
import { type Attributes, type Graph, NESTING_MAX, entryCounter, lineCounter } from './graph.js';

interface Element {
  readonly name: string;
  readonly line: number;
  readonly given: Readonly<Record<string, string>>;
  readonly children: Element[];
  text: string;
}

/** Each node or edge gets a copy of them. */
const DEFAULTS_MAX = 100;

/** Throws a TableError. */
export function readGraphml(text: string): Graph {
  const [root] = childrenOf(parse(text), 'graphml');
  const [graph, second] = root ? childrenOf(root, 'graph') : [];
  if (!root || !graph) throw new TableError('expected <graphml> with a <graph> in it');
  if (second !== undefined) throw new TableError('a second graph; keep one', second.line);
  const [odd] = [...childrenOf(graph, 'hyperedge'), ...graph.children.flatMap((each) => childrenOf(each, 'graph'))];
  if (odd !== undefined) throw new TableError('nested graphs and hyperedges cannot become links', odd.line);
  const [ofNode, ofEdge] = [attributeReader(root, 'node'), attributeReader(root, 'edge')];
  const usual = String(graph.given['edgedefault'] === 'directed');
  return {
    nodes: childrenOf(graph, 'node').map((node) => ({
      id: required(node, 'id'),
      line: node.line,
      attributes: ofNode(node),
    })),
    edges: childrenOf(graph, 'edge').map((edge) => ({
      source: required(edge, 'source'),
      target: required(edge, 'target'),
      isDirected: ['true', '1'].includes(edge.given['directed'] ?? usual),
      line: edge.line,
      attributes: ofEdge(edge),
    })),
  };
}

/** Replaces HTML's entities, such as `&uuml;` and `&#252;`. */
export function decodeEntities(text: string): string {
  if (!text.includes('&')) return text;
  let decoded = '';
  new Parser({ ontext: (part) => (decoded += part) }).end(text.replaceAll('<', '&lt;'));
  return decoded;
}

const childrenOf = ({ children }: Element, wanted: string): Element[] => children.filter(({ name }) => name === wanted);

function required({ name, given, line }: Element, key: string): string {
  const value = given[key];
  if (value === undefined) throw new TableError(`this ${name} has no ${key}`, line);
  return value;
}

function attributeReader(root: Element, kind: 'node' | 'edge'): (element: Element) => Attributes {
  const keys = childrenOf(root, 'key').filter(({ given }) => [kind, 'all'].includes(given['for'] ?? 'all'));
  const names = new Map(keys.map(({ given }) => [given['id'], given['attr.name']]));
  const entryOf = (id: string, { text }: Element) => [(names.get(id) ?? id).toLowerCase(), text.trim()] as const;
  const defaults = keys.flatMap((key) => childrenOf(key, 'default').map((each) => entryOf(required(key, 'id'), each)));
  if (defaults.length > DEFAULTS_MAX) {
    throw new TableError(`at most ${DEFAULTS_MAX} keys of ${kind}s may have a default`);
  }
  return (element) =>
    new Map([...defaults, ...childrenOf(element, 'data').map((data) => entryOf(required(data, 'key'), data))]);
}

function parse(text: string): Element {
  const lineAt = lineCounter(text);
  const count = entryCounter();
  const open: Element[] = [{ name: '', line: 1, given: {}, children: [], text: '' }];
  const parser: Parser = new Parser(
    {
      onopentag(name, given) {
        const line = lineAt(parser.startIndex);
        if (open.length > NESTING_MAX) throw new TableError(`a graph nests at most ${NESTING_MAX} deep`, line);
        const element = { name: name.replace(/^.*:/, ''), line, given, children: [], text: '' };
        count(element.name, open.at(-1)!.name, line);
        open.at(-1)!.children.push(element);
        open.push(element);
      },
      ontext: (part) => (open.at(-1)!.text += part),
      onclosetag(_, isImplied) {
        const element = open.pop()!;
        // The parser also implies the end of <edge/>, which has no content.
        const hasContent = element.children.length > 0 || element.text !== '';
        if (isImplied && hasContent) throw new TableError(`this <${element.name}> is not closed`, element.line);
      },
    },
    { xmlMode: true },
  );
  parser.end(text);
  return open[0]!;
}
