// The writes of a workload, each with its unique text and the pages on which it may be read.

import type { SimTime } from '@netreel/sim';
import { type HttpAddress, resolveAddress } from '../../http/address.js';
import type { Fetched } from '../http/fetch.js';
import { filledRequest } from '../http/fill.js';
import type { RequestPlan, RequestTemplate } from '../http/plan.js';
import type { Session } from '../http/session.js';
import { addressesOfItem, below, itemWith, within } from './pages.js';
import { contentOf, traitsOf } from './traits.js';

/** The request of a visit that writes its unique text, and the name of that text's placeholder. */
export interface WritingRequest {
  readonly place: number;
  readonly placeholder: 'uuid' | 'id';
}

/** A key or a trace id in a header field is not stored. */
export function writingRequestOf(requests: readonly RequestTemplate[]): WritingRequest | undefined {
  for (const placeholder of ['uuid', 'id'] as const) {
    const place = requests.findIndex(
      ({ method, url, body, multipart, upload }) =>
        ['POST', 'PUT', 'PATCH'].includes(method)
        && new RegExp(`\\$\\{?${placeholder}\\b`).test(JSON.stringify([url, body, multipart, upload])),
    );
    if (place >= 0) return { place, placeholder };
  }
  return undefined;
}

export class Write {
  readonly text: string;
  /** When the writing request was answered, and how. */
  answer: { readonly at: SimTime; readonly status: number; readonly traits: readonly string[] } | undefined;
  /** When all requests of its visit had succeeded. */
  acknowledgedAt: SimTime | undefined;
  /** By where each address came from, which is the same for all writes and in all runs. */
  readonly pages = new Map<string, HttpAddress>();
  private readonly headers = new Map<string, RequestPlan['headers']>();

  constructor(
    readonly number: number,
    readonly sentAt: SimTime,
    readonly session: Session,
    private readonly writing: WritingRequest,
    private readonly base: HttpAddress,
  ) {
    this.text = session.values.get(writing.placeholder)!;
  }

  /** Takes the successful answer to the request at `place` of its visit. */
  see(place: number, request: RequestPlan, answer: Fetched, at: SimTime): void {
    if (place !== this.writing.place) return;
    const content = contentOf(answer.text);
    this.answer = { at, status: answer.head.status, traits: traitsOf(answer, content) };
    const address = this.addressOf(request)!;
    this.add('location', within(address, [answer.head.field('location') ?? answer.address.text]));
    this.add('answer', addressesOfItem(itemWith(content.json, this.text) ?? content.json ?? {}, address));
  }

  /** `reads`: the visit's own reads after the write, and those that the scenario adds. */
  end(request: RequestPlan, reads: readonly RequestPlan[]): void {
    for (const [index, read] of reads.entries()) {
      const address = this.addressOf(read);
      // After a failure, a saved value is still that of an earlier visit.
      const isKnown = this.acknowledgedAt !== undefined || !/\$(?!\{?(uu)?id\b)/.test(read.url);
      if (address === undefined || !isKnown) continue;
      this.pages.set(`read ${index}`, address);
      this.headers.set(`read ${index}`, read.headers);
    }
    const address = this.addressOf(request) ?? this.base;
    const path = address.path.split('?')[0]!;
    const isOwn = path.includes(this.text);
    this.add('target', within(address, [path, isOwn ? path.replace(/\/[^/]+\/?$/, '') : below(address, this.text)]));
    this.add('front', [this.base]);
    const fields = Object.entries(request.headers).filter(([name]) => !/^content-/i.test(name));
    this.headers.set('', Object.fromEntries(fields));
  }

  add(source: string, addresses: readonly HttpAddress[]): void {
    for (const [index, address] of addresses.entries()) this.pages.set(`${source} ${index}`, address);
  }

  headersFor(source: string): RequestPlan['headers'] {
    return this.headers.get(source) ?? this.headers.get('') ?? {};
  }

  private addressOf({ method, url }: RequestPlan): HttpAddress | undefined {
    return resolveAddress(this.base, filledRequest({ method, url, headers: {} }, this.session.values).url);
  }
}
