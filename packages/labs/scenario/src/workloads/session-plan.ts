// The keys of a workload that say how its HTTP requests are sent, and the plans that follow from them.

import { didYouMean } from '@netreel/text';
import { z } from 'zod';
import {
  FEED_PLACEHOLDERS,
  PLACEHOLDER,
  type RequestPlan,
  type RequestTemplate,
  type SessionPlan,
  OPERATION_PLACEHOLDERS,
} from '@netreel/load';
import {
  type RequestDefaults,
  type WrittenRequest,
  headers,
  requestPlanOf,
  requestsShape,
  valueName,
} from './request-shape.js';
import { flag, names } from '../values.js';

const HOST = /^\w[\w.-]*(?::[1-9]\d{0,4})?$/;
const PORT_MAX = 65_535;
const isHost = (given: string): boolean => HOST.test(given) && Number(given.split(':')[1] ?? 0) <= PORT_MAX;
const hosts = names.refine((all) => all.every(isHost), 'expected hosts, such as [host1, host2:8080]');

/** Hosts for single URLs become `NAME:PORT=HOST`, as `load --via` takes them. */
export const viaShape = hosts.or(
  z
    .record(z.string().refine(isHost, 'expected the host of a URL'), hosts)
    .transform((byName) => Object.entries(byName).flatMap(([name, all]) => all.map((host) => `${name}=${host}`))),
);

export const sessionKeys = {
  headers: headers.optional().describe('Headers of all HTTP requests'),
  redirects: flag.optional().describe('Whether redirects are followed'),
  setup: requestsShape.optional().describe('Requests that are sent once, before all others, such as a sign-up'),
  login: requestsShape.optional().describe('Requests that begin each session'),
  cookies: flag.optional().describe('Whether sessions keep cookies (default: true with requests, login or setup)'),
  secrets: valueName
    .transform((name) => [name])
    .or(z.array(valueName))
    .optional()
    .describe('Placeholders whose values come from the environment or from .netreel/secrets.yaml'),
};

/** The keys that only a workload without operations has. */
export const visitKeys = {
  'once': requestsShape
    .optional()
    .describe('Requests that are sent once, after the first login, such as a write that cannot be repeated'),
  'id-format': z
    .string()
    .regex(/^[a-zA-Z][a-zA-Z_-]*0{4,}$/, 'expected letters and at least four zeros, such as note0000')
    .optional()
    .describe("The form of $id, whose zeros become the visit's number (default: NAME-NUMBER)"),
};

export type WrittenSession = z.output<z.ZodObject<typeof sessionKeys>> & RequestDefaults;

/** Makes the error for a mistake under a key of the workload. */
export type Mistake = (path: readonly PropertyKey[], problem: string) => Error;

const RESERVED = [...OPERATION_PLACEHOLDERS, 'uuid'];

/** Reads the requests of one workload, and checks that each placeholder has a value by then. */
export class SessionReader {
  readonly plan: SessionPlan;
  private readonly known: Set<string>;

  constructor(
    private readonly written: WrittenSession & { readonly subscriptions?: unknown },
    private readonly kind: 'steady' | 'operations',
    private readonly mistake: Mistake,
  ) {
    const { setup = [], login = [], cookies = true, secrets = [] } = written;
    this.known = new Set(kind === 'steady' ? ['id', 'uuid'] : RESERVED);
    if (written.subscriptions) for (const name of FEED_PLACEHOLDERS) this.known.add(name);
    for (const name of secrets) this.define(['secrets'], name, this.known);
    this.plan = {
      setup: this.read(['setup'], setup, this.known),
      login: this.read(['login'], login, this.known),
      hasCookies: cookies,
      secrets,
    };
  }

  /** Requests of the first session. All later ones may use their values. */
  once(requests: readonly WrittenRequest[]): RequestPlan[] {
    return this.read(['once'], requests, this.known);
  }

  /** Requests after the login. `last` follows them, and may use their values. */
  sequence(path: readonly string[], requests: readonly WrittenRequest[], last?: RequestTemplate): RequestPlan[] {
    const known = new Set(this.known);
    const plans = this.read(path, requests, known);
    if (last !== undefined) this.check(path.slice(0, -1), last, known);
    return plans;
  }

  /** Requests that may use the values of `earlier` ones. */
  after(earlier: readonly RequestPlan[], path: readonly string[], requests: readonly WrittenRequest[]): RequestPlan[] {
    return this.read(path, requests, new Set([...this.known, ...earlier.flatMap(({ save }) => Object.keys(save))]));
  }

  /** Texts that are filled after the login, when the values named in `saved` are known too. */
  checkTexts(path: readonly string[], texts: readonly string[], saved: readonly string[]): void {
    this.checkPlaceholders(path, texts, new Set([...this.known, ...saved]));
  }

  private read(under: readonly string[], requests: readonly WrittenRequest[], known: Set<string>): RequestPlan[] {
    return requests.map((request, index) => {
      const path = requests.length > 1 ? [...under, index] : under;
      const plan = requestPlanOf(request, { ...this.written, headers: this.headersFor(under[0]!, known) });
      if (typeof plan === 'string') throw this.mistake(path, plan);
      this.check(path, plan, known);
      for (const [name, { form = '' }] of Object.entries(plan.save)) {
        this.checkPlaceholders(path, [form], known);
        this.define(path, name, known);
      }
      return plan;
    });
  }

  /** A field such as `Authorization: Bearer $token` is left out until the login has saved its value. */
  private headersFor(key: string, known: ReadonlySet<string>): Record<string, string> {
    const isEarly = key === 'setup' || key === 'login';
    return Object.fromEntries(
      Object.entries(this.written.headers ?? {}).filter(
        ([, value]) => !isEarly || placeholdersIn(value).every((name) => known.has(name)),
      ),
    );
  }

  private check(path: readonly PropertyKey[], request: RequestTemplate, known: ReadonlySet<string>): void {
    const { url, body = '', multipart = [], upload } = request;
    const parts = [...multipart, { field: '', ...upload }].flatMap(({ field, name = '', text = '', base64 = '' }) => [
      field,
      name,
      text,
      base64,
    ]);
    if (this.kind === 'operations' && url.startsWith('/')) throw this.mistake(path, WHOLE_URL);
    this.checkPlaceholders(path, [url, body, ...parts, ...Object.values(request.headers)], known);
  }

  private checkPlaceholders(path: readonly PropertyKey[], texts: readonly string[], known: ReadonlySet<string>): void {
    const unknown = texts.flatMap(placeholdersIn).find((name) => !known.has(name));
    if (unknown === undefined) return;
    throw this.mistake(
      path,
      `no earlier request saves $${unknown}, and it is not among the secrets; `
        + `$$ is a dollar sign${didYouMean(unknown, [...known])}`,
    );
  }

  private define(path: readonly PropertyKey[], name: string, known: Set<string>): void {
    if (RESERVED.includes(name)) throw this.mistake(path, `$${name} is built in; choose another name`);
    known.add(name);
  }
}

export const WHOLE_URL = 'expected a method and a URL, such as PUT http://$target/kv/$key';

const placeholdersIn = (text: string): string[] =>
  [...text.matchAll(PLACEHOLDER)].flatMap(([, braced, bare]) => braced ?? bare ?? []);
