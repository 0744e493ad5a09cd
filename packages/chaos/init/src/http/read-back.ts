// Finds the requests that read a written text back. A single-page application often shows its own copy, and
// asks for nothing after a write, so the reads from before it are tried too.

import { CookieJar, addressesOfItem, decoyOf, itemWith } from '@netreel/load';
import { parseAddress } from '@netreel/programs';
import { headerOf } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import type { LabScript } from '../script/trial-lab.js';
import { type Exchange, isWrite, sentTextOf, textOf } from './exchange.js';
import type { LabClient, Outgoing, Visited } from './lab-client.js';
import { hasPassword } from './password-fields.js';
import { isFile, shows } from './status.js';
import { DROPPED_HEADERS } from './template.js';
import type { Trace } from './trace.js';
import { pairsOf } from './values.js';

const TRIES_MAX = 40;

/**
 * Up to `wanted` exchanges whose responses have the text, the best first. Those that the trace lacks are new.
 * While the user `isAtWork`, no request is repeated during which a file has changed.
 */
export function* findReads(
  client: LabClient,
  trace: Pick<Trace, 'exchanges' | 'sites'>,
  write: Visited,
  text: string,
  { wanted, isAtWork }: { readonly wanted: number; readonly isAtWork: boolean },
): LabScript<Visited[]> {
  const { exchanges } = trace;
  // A long poll from before the write shows news, which a server need not keep.
  const later = exchanges
    .slice(exchanges.indexOf(write) + 1)
    .filter((each) => each.number > write.number && mayRead(each, text));
  const recorded = later.filter((each) => shows(each, text)).sort((a, b) => costOf(a) - costOf(b));
  const others = exchanges
    .filter((each) => mayRead(each, text) && !recorded.includes(each) && !(isAtWork && mayHaveStored(each)))
    .sort((a, b) => likenessOf(b, write) - likenessOf(a, write));
  const candidates = [...recorded.map(outgoingOf), ...ownPagesOf(write, text), ...others.map(outgoingOf)];
  const keyOf = ({ url, body = '' }: Outgoing): string => `${url.href} ${body}`;
  const distinct = candidates.filter(
    (each, index) => candidates.findIndex((other) => keyOf(other) === keyOf(each)) === index,
  );
  const found: Visited[] = [];
  for (const candidate of distinct.slice(0, TRIES_MAX)) {
    const send = (outgoing: Outgoing) => sendAs(client, trace, write, outgoing);
    const got = yield* send(candidate);
    if (got === undefined || !shows(got, text)) continue;
    const original = recorded[candidates.indexOf(candidate)];
    // A message about the write shows only once, and a search may only repeat its query.
    const control = withText(candidate, text, decoyOf(text));
    const isEcho = keyOf(control) !== keyOf(candidate) && shows((yield* send(control))!, decoyOf(text));
    if (!isEcho && (original !== undefined || shows((yield* send(candidate))!, text))) found.push(original ?? got);
    if (found.length === wanted) break;
  }
  // The user may have logged out or deleted the item since.
  return found.length > 0 ? found : recorded.filter((each) => !carries(each, text)).slice(0, wanted);
}

const carries = ({ request }: Exchange, text: string): boolean =>
  [text, encodeURIComponent(text)].some((each) => (request.url.href + sentTextOf(request)).includes(each));

/** Many APIs read by POST. */
const mayRead = (exchange: Visited, text: string): boolean =>
  !isWrite(exchange) || (exchange.request.method === 'POST' && !hasPassword(exchange) && !carries(exchange, text));

/** A browser's requests overlap, so the file may be that of another. */
const mayHaveStored = (exchange: Visited): boolean => isWrite(exchange) && exchange.reach.stored.length > 0;

const costOf = (exchange: Exchange): number => textOf(exchange).length * (isWrite(exchange) ? 100 : 1);

/** Mostly the number of segments that the two paths have in common. */
function likenessOf(read: Visited, write: Exchange): number {
  const segments = write.request.url.pathname.split('/');
  const common = read.request.url.pathname.split('/').filter((each) => segments.includes(each));
  return common.length - Number(isWrite(read)) / 2 - 5 * Number(mayHaveStored(read)) - 20 * Number(isFile(read));
}

/** Where HTTP and the response itself say that the item is. */
function ownPagesOf(write: Exchange, text: string): Outgoing[] {
  const { url } = write.request;
  const json = parseJson(textOf(write));
  const item = itemWith(json, text) ?? (typeof json === 'object' ? (json ?? {}) : {});
  const named = addressesOfItem(item, parseAddress(url.href)!).map((address) => address.text);
  const { headers } = outgoingOf(write);
  const fields = Object.entries(headers!).filter(([name]) => !/^(?:content-|if-|origin$)/.test(name));
  return [headerOf(write.response, 'location') ?? [], named, url.pathname]
    .flat()
    .filter((reference) => URL.canParse(reference, url.href))
    .map((reference) => ({ url: new URL(reference, url), headers: Object.fromEntries(fields) }));
}

function outgoingOf({ request }: Exchange): Outgoing {
  const headers = request.headers.filter(({ name }) => !DROPPED_HEADERS.test(name));
  return {
    url: request.url,
    method: request.method,
    headers: Object.fromEntries(headers.map(({ name, value }) => [name, value])),
    body: request.body && sentTextOf(request),
  };
}

const withText = (outgoing: Outgoing, text: string, other: string): Outgoing => ({
  ...outgoing,
  url: new URL(outgoing.url.href.replaceAll(encodeURIComponent(text), encodeURIComponent(other))),
  body: outgoing.body?.replaceAll(text, other),
});

/** Sends a request in the session of the write. Undefined for another site. */
function* sendAs(
  client: LabClient,
  { sites }: Pick<Trace, 'sites'>,
  write: Exchange,
  outgoing: Outgoing,
): LabScript<Visited | undefined> {
  const site = sites.find(({ url }) => url.origin === outgoing.url.origin);
  if (site === undefined) return undefined;
  const set = write.response.headers.flatMap(({ name, value }) =>
    name === 'set-cookie' ? pairsOf(value).slice(0, 1) : [],
  );
  const cookies = new Map(
    [...pairsOf(headerOf(write.request, 'cookie') ?? ''), ...set].map(({ name, raw }) => [name, raw]),
  );
  const cookie = [...cookies].map(([name, value]) => `${name}=${value}`).join('; ');
  const authorization = headerOf(write.request, 'authorization');
  const headers = { ...outgoing.headers, ...(cookie && { cookie }), ...(authorization && { authorization }) };
  return yield* client.send(site, { ...outgoing, headers }, new CookieJar(), true);
}
