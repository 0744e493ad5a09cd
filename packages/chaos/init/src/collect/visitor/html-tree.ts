// A page's elements, by the HTML Standard's rules for trees and for the owners of controls. Nothing here recurses, as
// tags that are never closed nest as deep as the page is long.

import { type DefaultTreeAdapterMap, defaultTreeAdapter, parse } from 'parse5';
import { withinSeconds } from '@netreel/runtime';

type Node = DefaultTreeAdapterMap['node'];

export interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly node: DefaultTreeAdapterMap['element'];
  /** By its own attribute, or by that of a fieldset or a group of options. */
  readonly isDisabled: boolean;
  /** The nearest ancestors of these names. */
  readonly form: Element | undefined;
  readonly select: Element | undefined;
}

type Context = Pick<Element, 'isDisabled' | 'form' | 'select'>;

/** For each tag, the parser may look at all open elements, or make the formatting ones anew. */
const STEPS_MAX = 50_000_000;
const STEPS_OF_ELEMENT = 250;
const SECONDS_MAX = 10;
const TEXT_NODES_MAX = 200;

/** In the order of the tree, without the content of templates. */
export function elementsOf(html: string): Element[] {
  const elements: Element[] = [];
  const open: [Node, Context][] = [[treeOf(html), { isDisabled: false, form: undefined, select: undefined }]];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [node, outer] = next;
    let inner = outer;
    if ('tagName' in node) {
      const name = node.tagName;
      const attributes = Object.fromEntries(node.attrs.map((each) => [each.name, each.value]));
      const element = { ...outer, name, attributes, node, isDisabled: outer.isDisabled || 'disabled' in attributes };
      elements.push(element);
      if (name === 'form' || name === 'select') inner = { ...outer, [name]: element };
      if (name === 'fieldset' || name === 'optgroup') inner = { ...outer, isDisabled: element.isDisabled };
    }
    const children = childrenOf(node);
    const legend = node.nodeName === 'fieldset' && children.find(({ nodeName }) => nodeName === 'legend');
    for (const child of [...children].reverse()) open.push([child, child === legend ? outer : inner]);
  }
  return elements;
}

/** Of a page that takes too many steps, the part before that point. */
function treeOf(html: string): Node {
  const document = defaultTreeAdapter.createDocument();
  let steps = 0;
  const counted =
    <Arguments extends unknown[], Result>(call: (...all: Arguments) => Result, cost: number) =>
    (...all: Arguments): Result => {
      if ((steps += cost) > STEPS_MAX) throw new RangeError('the page is nested too deeply');
      return call(...all);
    };
  const treeAdapter: typeof defaultTreeAdapter = {
    ...defaultTreeAdapter,
    createDocument: () => document,
    createElement: counted((...all) => defaultTreeAdapter.createElement(...all), STEPS_OF_ELEMENT),
    getNamespaceURI: counted(({ namespaceURI }) => namespaceURI, 1),
    getTagName: counted(({ tagName }) => tagName, 1),
  };
  try {
    return withinSeconds(SECONDS_MAX, () =>
      parse(html, { treeAdapter, scriptingEnabled: false, sourceCodeLocationInfo: true }),
    );
  } catch {
    return document;
  }
}

const childrenOf = (node: Node): readonly Node[] => ('childNodes' in node ? node.childNodes : []);

/** The beginning of its text. */
export function textIn({ node: top }: Element): string {
  const open: Node[] = [top];
  let text = '';
  for (let count = 0; count < TEXT_NODES_MAX && open.length > 0; count++) {
    const node = open.pop()!;
    if ('value' in node) text += node.value;
    open.push(...childrenOf(node).slice(0, TEXT_NODES_MAX).reverse());
  }
  return text;
}

/**
 * The controls of each form. The parser gives a form all controls up to its end tag, even where the tree has closed it
 * before, as between the rows of a table.
 */
export function controlsByForm(html: string, elements: readonly Element[]): Map<Element, Element[]> {
  const offsetOf = ({ node }: Element): number => node.sourceCodeLocation?.startOffset ?? 0;
  const forms = elements.filter(({ name }) => name === 'form');
  const controls = elements.filter(({ name }) => ['input', 'textarea', 'select', 'button'].includes(name));
  const ends = [...html.matchAll(/<\/form[\s>]/gi)].map(({ index }) => ({ offset: index, element: undefined }));
  const tags = [...[...forms, ...controls].map((element) => ({ offset: offsetOf(element), element })), ...ends];
  const parsedIn = new Map<Element, Element | undefined>();
  let current: Element | undefined;
  for (const { element } of tags.sort((a, b) => a.offset - b.offset)) {
    if (element === undefined || element.name === 'form') current = element;
    else parsedIn.set(element, current);
  }
  const byId = new Map([...elements].reverse().map((each) => [each.attributes['id'], each]));
  const owned = new Map(forms.map((form): [Element, Element[]] => [form, []]));
  for (const control of controls) {
    const { form: id } = control.attributes;
    const owner = id === undefined ? (parsedIn.get(control) ?? control.form) : byId.get(id);
    if (owner !== undefined) owned.get(owner)?.push(control);
  }
  return owned;
}
