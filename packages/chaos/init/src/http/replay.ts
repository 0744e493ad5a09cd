// One session that sends a workload's requests one by one, and sees each whole response.

import { CookieJar, type RequestPlan, filledRequest, savedValue } from '@netreel/load';
import { unlessGivenUp } from '@netreel/patterns';
import { parseAddress } from '@netreel/programs';
import { headerOf, readRequests } from '@netreel/scenario';
import type { LabScript } from '../script/trial-lab.js';
import { type Exchange, textOf } from './exchange.js';
import type { LabClient, Visited } from './lab-client.js';
import { isLimited, retrySecondsOf } from './rate-limit.js';
import type { WrittenRequest } from './sequence.js';
import type { Site } from './sites.js';
import { statusOf } from './status.js';

export interface Replayed {
  readonly exchange: Visited;
  /** It has the recorded status, and all values that later requests need. */
  readonly isAsRecorded: boolean;
}

export class Replay {
  cookies = new CookieJar();

  /** Relative URLs belong to the first of the `sites`. `values` fill the placeholders. */
  constructor(
    private readonly client: LabClient,
    private readonly sites: readonly Site[],
    readonly values: Map<string, string>,
  ) {}

  /** Undefined for a URL of no site. Many logins in a row may meet a rate limit, which it waits out once. */
  *send(request: WrittenRequest, isBrief: boolean): LabScript<Replayed | undefined> {
    const plan = readRequests([request])[0]!;
    const { method, url: reference, headers, body } = filledRequest(plan, this.values);
    const base = this.sites[0]!.url.origin;
    const url = URL.canParse(reference, base) ? new URL(reference, base) : undefined;
    const site = this.sites.find((each) => each.url.origin === url?.origin);
    if (site === undefined) return undefined;
    const fields = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
    const send = () => this.client.send(site, { method, url: url!, headers: fields, body }, this.cookies, isBrief);
    let exchange = yield* send();
    if (isLimited(exchange.response)) {
      yield* this.client.pause(retrySecondsOf(exchange.response));
      exchange = yield* send();
    }
    const hasStatus = plan.ok.some((each) => 'status' in each && each.status === statusOf(exchange));
    return { exchange, isAsRecorded: hasStatus && this.save(plan, exchange, this.cookies) };
  }

  /** Takes the values of a request that is not sent again from its recorded response. */
  recall(request: WrittenRequest, exchange: Exchange, keepsCookies: boolean): void {
    const cookies = keepsCookies ? this.cookies : this.cookies.copy();
    this.client.storeCookies(exchange, cookies);
    this.save(readRequests([request])[0]!, exchange, cookies);
  }

  private save({ save }: RequestPlan, exchange: Exchange, cookies: CookieJar): boolean {
    const answer = {
      address: parseAddress(exchange.request.url.href)!,
      text: textOf(exchange),
      header: (name: string) => headerOf(exchange.response, name),
      cookie: (name: string) => cookies.get(name),
    };
    let hasAll = true;
    for (const [name, source] of Object.entries(save)) {
      const value = unlessGivenUp(
        () => savedValue(source, answer, this.values),
        () => undefined,
      );
      if (value === undefined) hasAll = false;
      else this.values.set(name, value);
    }
    return hasAll;
  }
}
