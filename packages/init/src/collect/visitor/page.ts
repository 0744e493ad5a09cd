// The links and forms of an answer. No script runs.

import { DomUtils, parseDocument } from 'htmlparser2';
import { textOf } from '../../http/exchange.js';
import type { Visited } from '../../http/lab-client.js';
import { wordsOf } from '../../http/values.js';
import type { LabScript } from '../../script/trial-lab.js';
import { Browser } from './browser.js';

export const CREATES = /\b(new|create|add|compose|write|upload|attach|submit)\b/;

export interface Control {
  readonly name: string;
  /** That of an input or a button, or `textarea` or `select`. */
  readonly type: string;
  /** What a browser would send if nobody touched it. */
  readonly value: string;
  /** Of a select. */
  readonly options: readonly string[];
  readonly attributes: Readonly<Record<string, string>>;
}

export interface Form {
  readonly page: Visited;
  readonly action: URL;
  readonly enctype: string;
  readonly controls: readonly Control[];
  /** The words of its paths, its id and its button. */
  readonly words: string;
}

export interface Page {
  readonly exchange: Visited;
  /** The redirects that led from its URL back to it, as in a test of cookies. */
  readonly detour?: readonly Visited[];
  readonly links: readonly URL[];
  /** The words that its links show, by their URLs. */
  readonly labels?: ReadonlyMap<string, string>;
  /** Those that are sent by POST. */
  readonly forms: readonly Form[];
}

type Element = ReturnType<typeof DomUtils.findAll>[number];
type Resolve = (reference: string, base: URL) => URL | undefined;

export const AS_BROWSER = { accept: 'text/html,*/*;q=0.8' } as const;
const PAGE_LENGTH_MAX = 1_000_000;
const LINKS_MAX = 500;
const CONTROL_TAGS = ['input', 'textarea', 'select', 'button'];

export function* openPage(browser: Browser, url: URL): LabScript<Page> {
  const chain = yield* browser.follow({ url, headers: AS_BROWSER });
  const last = chain.at(-1)!;
  const first = chain.findIndex(({ request }) => request.url.href === last.request.url.href);
  return { ...pageOf(browser, last), detour: chain.slice(first, -1) };
}

export function pageOf(browser: Pick<Browser, 'resolve'>, exchange: Visited): Page {
  const resolve: Resolve = (reference, base) => browser.resolve(reference.trim(), base);
  const text = textOf(exchange).slice(0, PAGE_LENGTH_MAX);
  const { url } = exchange.request;
  const linksOf = (references: readonly string[], base: URL): URL[] =>
    references.slice(0, LINKS_MAX).flatMap((each) => resolve(each, base) ?? []);
  if (!exchange.response.mediaType.includes('html')) {
    const urls = exchange.response.mediaType.includes('json')
      ? text.replaceAll('\\/', '/').match(/(?<=")(?:https?:\/)?\/[^"\s{\\]+(?=")/g)
      : null;
    return { exchange, links: linksOf(urls ?? [], url), forms: [] };
  }
  const elements = DomUtils.findAll(() => true, parseDocument(text).children);
  const named = (...tags: string[]): Element[] => elements.filter(({ name }) => tags.includes(name));
  const base = resolve(named('base')[0]?.attribs['href'] ?? '', url) ?? url;
  const references = named('a', 'area', 'iframe', 'frame', 'meta').flatMap(
    ({ attribs }) =>
      attribs['href'] ?? attribs['src'] ?? /^\d+; *url=['"]?([^'"]*)/i.exec(attribs['content'] ?? '')?.[1] ?? [],
  );
  const starters: Form[] = [];
  const forms = named('form').flatMap((form) => {
    const { method = '', 'hx-post': scripted, 'action': written = scripted, id } = form.attribs;
    const action = written ? resolve(written, base) : url;
    if (action === undefined) return [];
    const inside = DomUtils.findAll(
      ({ name, attribs }) => CONTROL_TAGS.includes(name) && !attribs['form'],
      form.children,
    );
    const outside = id ? named(...CONTROL_TAGS).filter(({ attribs }) => attribs['form'] === id) : [];
    const found = formOf(exchange, action, form, [...inside, ...outside]);
    if (method.toLowerCase() === 'post' || scripted) return found;
    // A form that is sent by GET is a link. One that adds something leads to the form that writes.
    if (CREATES.test(found.words)) starters.push(found);
    return [];
  });
  const labels = new Map(
    named('a')
      .slice(0, LINKS_MAX)
      .map((each) => [resolve(each.attribs['href'] ?? '', base)?.href ?? '', wordsOf(DomUtils.textContent(each))]),
  );
  const links = linksOf(references, base);
  for (const { action, controls, words } of starters) {
    const link = new URL(action);
    link.search = '';
    for (const { name, value } of controls) link.searchParams.append(name, value);
    links.push(link);
    labels.set(link.href, CREATES.exec(words)![0]);
  }
  return { exchange, links, labels, forms };
}

function formOf(page: Visited, action: URL, { attribs }: Element, elements: readonly Element[]): Form {
  const enabled = elements.filter((each) => !('disabled' in each.attribs));
  const buttons = enabled.filter((each) => typeOf(each) === 'submit');
  const labelOf = (button: Element): string => `${button.attribs['value'] ?? ''} ${DomUtils.textContent(button)}`;
  const button = buttons.find((each) => !/cancel|preview|back|delete|remove|test/i.test(labelOf(each))) ?? buttons[0];
  const sent = enabled.filter(
    (each) =>
      each.attribs['name'] && (each === button || !['submit', 'button', 'reset', 'image'].includes(typeOf(each))),
  );
  return {
    page,
    action,
    enctype: button?.attribs['formenctype'] ?? attribs['hx-encoding'] ?? attribs['enctype'] ?? '',
    controls: sent.map(controlOf),
    words: wordsOf(
      [action.pathname, action.searchParams.get('action'), attribs['id'], button && labelOf(button)].join(' '),
    ),
  };
}

function typeOf({ name, attribs: { type } }: Element): string {
  if (name === 'input' || name === 'button') {
    return type?.toLowerCase() ?? (name === 'input' ? 'text' : 'submit');
  }
  return name;
}

function controlOf(element: Element): Control {
  const { attribs: attributes } = element;
  const type = typeOf(element);
  const options = DomUtils.findAll(({ name }) => name === 'option', element.children);
  const valueOf = (each: Element): string => each.attribs['value'] ?? DomUtils.textContent(each).trim();
  const selected =
    options.find(({ attribs }) => 'selected' in attribs) ?? ('multiple' in attributes ? undefined : options[0]);
  const shown = type === 'select' ? selected : element;
  return {
    name: attributes['name']!,
    type,
    attributes,
    options: options.map(valueOf),
    value: shown ? valueOf(shown) : '',
  };
}
