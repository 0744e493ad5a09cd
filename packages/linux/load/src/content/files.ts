// The files that a write has uploaded, and the addresses at which a page may offer them again.

import { bytesOf, textOf } from '@netreel/process';
import type { HttpAddress } from '@netreel/programs';
import type { Fetched } from '../http/fetch.js';
import { contentOfUpload } from '../http/fill.js';
import type { RequestTemplate } from '../http/plan.js';
import { countText } from './markers.js';
import { itemWith, within } from './pages.js';
import { type Content, DEPTH_MAX, patternOf } from './traits.js';

/** The contents of the files that these requests send, decoded as the body of an answer is. */
export function uploadsOf(requests: readonly RequestTemplate[], values: ReadonlyMap<string, string>): string[] {
  return requests
    .flatMap(({ multipart = [], upload }) => upload ?? multipart.filter(({ name }) => name !== undefined))
    .map((file) => textOf(bytesOf(contentOfUpload(file, values))))
    .filter((content) => content !== '');
}

/**
 * The links that may belong to the write with this marker, each by a name that it has for all writes. A write's own
 * page also has the site's links, which are told from its files by being the same for other writes.
 */
export function linksOfWrite(
  { address }: Fetched,
  { json, links }: Content,
  marker: string,
  isList: boolean,
): Map<string, HttpAddress> {
  const references = json
    ? textsIn(itemWith(json, marker)).flatMap((text) => /^(?:https?:\/\/[^/]+)?(\/\S+)$/.exec(text)?.[1] ?? [])
    : links.filter(({ href, text }) => !isList || countText(`${href} ${text}`, marker) > 0).map(({ href }) => href);
  const named = new Map<string, HttpAddress>();
  const counts = new Map<string, number>();
  for (const link of new Map(within(address, references).map((each) => [each.text, each])).values()) {
    // A file's name and the folders above it may be random letters.
    const pattern = patternOf(link.path).replace(/(?<!^)\/[^/]+/g, '/*');
    counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
    if (link.text !== address.text) named.set(`${pattern} ${counts.get(pattern)!}`, link);
  }
  return named;
}

/** Whether a response is a file with content, and no page of the application. */
export function isFile({ head, text }: Fetched, uploads: readonly string[]): boolean {
  if (head.status !== 200 || text === '') return false;
  const isPage = /html|json/i.test(head.field('content-type') ?? (/^\s*[<[{]/.test(text) ? 'html' : ''));
  return !isPage || uploads.includes(text) || /^attachment/i.test(head.field('content-disposition') ?? '');
}

function textsIn(json: unknown, depth = 0): string[] {
  if (typeof json === 'string') return [json];
  if (typeof json !== 'object' || json === null || depth > DEPTH_MAX) return [];
  return Object.values(json).flatMap((each) => textsIn(each, depth + 1));
}
