// The visitor's HTTP client for one site. Its requests are commands in the lab, so none can leave
// that.

import { unescape } from 'node:querystring';
import { READ_LINGER_NS, type Reach, ReachLog, WRITE_LINGER_NS } from '@netreel/drill';
import { bytesOf } from '@netreel/engine';
import { shellWord } from '@netreel/lab';
import type { HarBody, HarResponse } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import { CookieJar, type ExchangePlan, type ExchangeRecord, parseAddress } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import { HEADER_TOKENS } from '../har/conventions.js';
import { parseJson } from '../har/offers.js';
import { type Exchange, isWrite, redirectOf, textOf } from '../har/select.js';
import { type Site, viaOf } from '../har/sites.js';
import { Clients } from '../requests.js';
import { type LabScript, TrialLab } from '../trial-lab.js';
import { WRITE_SUFFIX } from './action.js';

/** An exchange without an answer has the status 0. */
export interface Visited extends Exchange {
  readonly reach: Reach;
}

export interface Outgoing {
  readonly url: URL;
  readonly method?: string;
  /** By their names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

export interface Surroundings {
  readonly lab: TrialLab;
  readonly clients: Clients;
  readonly log: ReachLog;
  /** Hears of each exchange. */
  readonly onExchange: (exchange: Visited) => void;
}

/** The requests that the visitor may send to one site. */
export const REQUESTS_MAX = 200;
const REDIRECTS_MAX = 6;
const TIMEOUT_NS = { read: 5 * SECOND, write: 25 * SECOND } as const;

export const statusOf = ({ response }: Exchange): number => response.status;
export const isSuccess = (exchange: Exchange): boolean => statusOf(exchange) >= 200 && statusOf(exchange) < 300;
export const isAccepted = (exchange: Exchange): boolean => statusOf(exchange) >= 200 && statusOf(exchange) < 400;
export const isDenied = (exchange: Exchange): boolean => [401, 403].includes(statusOf(exchange));

/** Such as `the status 500`. */
export const describeAnswer = (exchange: Exchange): string =>
  statusOf(exchange) === 0 ? `no answer (${textOf(exchange).trim()})` : `the status ${statusOf(exchange)}`;

export class Browser {
  /** Sent with every request, such as `authorization`. */
  headers: Readonly<Record<string, string>> = {};
  cookies = new CookieJar();
  private now: ExchangeRecord['now'] | undefined;
  private count = 0;

  constructor(
    private readonly surroundings: Surroundings,
    readonly site: Site,
  ) {}

  get isExhausted(): boolean {
    return this.count >= REQUESTS_MAX;
  }

  forgetCookies(): void {
    this.cookies = new CookieJar();
  }

  /** A new text that looks like a workload's `$id`. */
  uniqueText(): string {
    return `visit${WRITE_SUFFIX}-${this.site.endpoint.port % 1000}${1000 + this.count}`;
  }

  /** Undefined for a reference to another site. */
  resolve(reference: string, base = this.site.url): URL | undefined {
    if (!URL.canParse(reference, base.href)) return undefined;
    const url = new URL(reference, base);
    url.hash = '';
    return url.origin === this.site.url.origin ? url : undefined;
  }

  /** The exchange, and those of its redirects within the site. */
  *follow(first: Outgoing): LabScript<Visited[]> {
    const chain = [yield* this.send(first)];
    while (chain.length <= REDIRECTS_MAX) {
      const last = chain.at(-1)!;
      const target = redirectOf(last);
      const url = target && this.resolve(target.href);
      if (url === undefined) break;
      const keepsMethod = [307, 308].includes(statusOf(last)) && isWrite(last);
      chain.push(yield* this.send(keepsMethod ? { ...first, url } : { url, headers: acceptOf(first) }));
    }
    return chain;
  }

  *send({ url, method = 'GET', body, ...outgoing }: Outgoing): LabScript<Visited> {
    const { lab, clients, log, onExchange } = this.surroundings;
    const address = parseAddress(url.href)!;
    const cookie = this.now && this.cookies.fieldFor(address, this.now);
    const writes = method !== 'GET';
    const headers = {
      ...this.headers,
      ...(cookie && { cookie }),
      ...(writes && this.scriptTokens(outgoing.headers)),
      ...outgoing.headers,
    };
    const plan: ExchangePlan = {
      method,
      url: url.href,
      headers,
      body,
      via: viaOf([this.site]) as string[],
      timeoutNs: writes ? TIMEOUT_NS.write : TIMEOUT_NS.read,
      lingerNs: writes ? WRITE_LINGER_NS : READ_LINGER_NS,
    };
    const line = `load --exchange ${shellWord(JSON.stringify(plan))}`;
    const [host, command] = Object.entries(clients.step(this.site.endpoint, line))[0]!;
    const record = recordOf(yield* lab.command(host, command));
    const response = responseOf(record);
    this.now = record.now ?? this.now;
    for (const { name, value } of response.headers) {
      if (name === 'set-cookie') this.cookies.store(value, address, this.now!);
    }
    const request = {
      method,
      url,
      headers: Object.entries(headers).map(([name, value]) => ({ name, value })),
      body: body === undefined ? undefined : bodyOf(body),
    };
    const exchange = {
      number: ++this.count,
      resourceType: undefined,
      request,
      response,
      reach: log.ofRequest({ ...record, isWrite: writes }),
    };
    onExchange(exchange);
    return exchange;
  }

  *pause(seconds: number): LabScript<void> {
    yield* this.surroundings.lab.command('router', `sleep ${seconds}`);
  }

  /** Scripts that send JSON copy a token from a cookie into a header. */
  private scriptTokens(headers: Outgoing['headers']): Record<string, string> {
    if (!headers?.['content-type']?.includes('json')) return {};
    return Object.fromEntries(
      [...HEADER_TOKENS].flatMap(([header, place]) => {
        const value = place.startsWith('cookie ') && this.cookies.get(place.split(' ')[1]!);
        return value ? [[header, unescape(value)]] : [];
      }),
    );
  }
}

const acceptOf = ({ headers }: Outgoing): Record<string, string> =>
  headers?.['accept'] ? { accept: headers['accept'] } : {};

const bodyOf = (text: string): HarBody => ({ mimeType: '', text, bytes: bytesOf(text) });

/** The command itself fails if a client container has ended. */
function recordOf({ stdout, stderr, endedAt }: StepResult): Omit<ExchangeRecord, 'now'> & Partial<ExchangeRecord> {
  return (
    (parseJson(stdout) as ExchangeRecord | undefined) ?? {
      sentAt: endedAt,
      endedAt,
      status: 0,
      lines: [],
      text: stderr,
    }
  );
}

function responseOf({ status, lines, text }: Omit<ExchangeRecord, 'now'>): HarResponse {
  const headers = lines.flatMap((line) => {
    const [, name, value] = /^([\w-]+):(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [{ name: name.toLowerCase(), value: value!.trim() }];
  });
  const type =
    headers.find(({ name }) => name === 'content-type')?.value ?? (text.trimStart().startsWith('<') ? 'text/html' : '');
  return { status, headers, mediaType: type.split(';')[0]!.trim().toLowerCase(), body: bodyOf(text) };
}
