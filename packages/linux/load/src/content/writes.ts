// The writes of a workload, each with its marker and the pages on which it may be read.

import { type HttpAddress, resolveAddress } from '@netreel/programs';
import type { SimTime } from '@netreel/sim';
import type { CookieJar } from '../http/cookies.js';
import type { Fetched } from '../http/fetch.js';
import { filledRequest, filledText, placeholdersIn } from '../http/fill.js';
import type { RequestPlan, RequestTemplate } from '../http/plan.js';
import type { Session } from '../http/session.js';
import { type FieldText, fieldTextsOf } from './fields.js';
import { uploadsOf } from './files.js';
import type { WritingRequest } from './markers.js';
import { addressesOfItem, below, itemWith, within } from './pages.js';
import { contentOf, traitsOf } from './traits.js';

/** A request that may show a write. */
export interface Page {
  readonly address: HttpAddress;
  /** The placeholders of its headers and body are filled when it is sent. */
  readonly request: Omit<RequestTemplate, 'url'>;
  /** Equal for the writes that have this page in common. */
  readonly key: string;
  readonly mayBeFile: boolean;
}

export class Write {
  readonly text: string;
  /** When the writing request was answered, and how. */
  answer: { readonly at: SimTime; readonly status: number; readonly traits: readonly string[] } | undefined;
  /** When all requests of its visit had succeeded. */
  acknowledgedAt: SimTime | undefined;
  /** By where each address came from, which is the same for all writes and in all runs. */
  readonly pages = new Map<string, Page>();
  /** The cookies with which the writing request was sent. */
  cookiesBefore: CookieJar | undefined;
  /** The marker and what was saved from the write on. Tokens from before it are taken from the reading session. */
  private readonly values = new Map<string, string>();
  /** All values of its session at the end of its visit. */
  private allValues: ReadonlyMap<string, string>;
  private readonly get: Page['request'];
  private files: readonly string[] | undefined;
  private texts: readonly FieldText[] | undefined;

  /** `requests` are those of its visit. */
  constructor(
    readonly number: number,
    readonly sentAt: SimTime,
    readonly session: Session,
    private readonly requests: readonly RequestPlan[],
    private readonly writing: WritingRequest,
    private readonly base: HttpAddress,
  ) {
    this.keep(['id', 'uuid']);
    this.text = this.values.get(writing.placeholder)!;
    this.allValues = session.values;
    this.cookiesBefore = session.cookies?.copy();
    const fields = Object.entries(requests[writing.place]!.headers).filter(([name]) => !/^content-/i.test(name));
    this.get = { method: 'GET', headers: Object.fromEntries(fields) };
  }

  get fields(): readonly FieldText[] {
    return (this.texts ??= fieldTextsOf(this.requests[this.writing.place]!, this.writing.placeholder, this.allValues));
  }

  get uploads(): readonly string[] {
    return (this.files ??= uploadsOf(this.requests, this.allValues));
  }

  /** Takes the successful answer to the request at `place` of its visit. */
  see(place: number, answer: Fetched, at: SimTime): void {
    const request = this.requests[place]!;
    if (place < this.writing.place) this.cookiesBefore = this.session.cookies?.copy();
    else this.keep(Object.keys(request.save));
    if (place !== this.writing.place) return;
    const content = contentOf(answer.text);
    this.answer = { at, status: answer.head.status, traits: traitsOf(answer, content) };
    const address = this.addressOf(request)!;
    // One version of an application may send a Location, and the next none. Their pages must not be compared.
    const location = answer.head.field('location');
    this.add(location === undefined ? 'landing' : 'location', within(address, [location ?? answer.address.text]));
    this.add('answer', addressesOfItem(itemWith(content.json, this.text) ?? content.json ?? {}, address));
  }

  /** `acknowledgedAt` is undefined if its visit has failed. */
  end(acknowledgedAt: SimTime | undefined): void {
    this.acknowledgedAt = acknowledgedAt;
    this.allValues = new Map(this.allValues);
  }

  /** `reads`: the visit's own reads after the write, and those that the scenario adds, by their sources. */
  findPages(reads: ReadonlyMap<string, RequestPlan>): void {
    for (const [source, read] of reads) {
      const address = this.addressOf(read);
      if (address === undefined || !this.canFill(read)) continue;
      const key = `${address.text} ${filledText(read.body ?? '', this.values)}`;
      this.pages.set(source, { address, request: read, key, mayBeFile: false });
    }
    const address = this.addressOf(this.requests[this.writing.place]!) ?? this.base;
    const path = address.path.split('?')[0]!;
    const isOwn = path.includes(this.text);
    this.add('target', within(address, [path, isOwn ? path.replace(/\/[^/]+\/?$/, '') : below(address, this.text)]));
    this.add('front', [this.base]);
  }

  add(source: string, addresses: readonly HttpAddress[]): void {
    for (const [index, address] of addresses.entries()) this.addPage(`${source} ${index}`, address, false);
  }

  addPage(source: string, address: HttpAddress, mayBeFile: boolean): void {
    this.pages.set(source, { address, request: this.get, key: address.text, mayBeFile });
  }

  /** The request for a page, as `reader` sends it. */
  requestFor({ address, request }: Page, reader: Session): RequestTemplate {
    const { method, headers, body } = filledRequest(
      { ...request, url: '' },
      new Map([...reader.values, ...this.values]),
    );
    return { method, headers, url: address.text, ...(body !== undefined && { body }) };
  }

  private keep(names: readonly string[]): void {
    for (const name of names) this.values.set(name, this.session.values.get(name)!);
  }

  /** After a failure, a saved value is still that of an earlier visit. */
  private canFill({ url, body = '' }: RequestPlan): boolean {
    if (this.acknowledgedAt !== undefined) return true;
    const saved = this.requests.flatMap(({ save }) => Object.keys(save));
    return !placeholdersIn(`${url} ${body}`).some((name) => saved.includes(name));
  }

  private addressOf({ method, url }: RequestPlan): HttpAddress | undefined {
    return resolveAddress(this.base, filledRequest({ method, url, headers: {} }, this.allValues).url);
  }
}
