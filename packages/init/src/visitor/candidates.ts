// Turns what the visitor has found into workloads, by the code that a HAR file's requests pass.

import { withPasswordFields } from '../har/password-fields.js';
import { PHASES, type Phases } from '../har/phases.js';
import { Secrets, nameWordsOf } from '../har/secrets.js';
import type { Exchange } from '../har/select.js';
import { Sequence, type WrittenRequest } from '../har/sequence.js';
import { type Site, viaOf } from '../har/sites.js';
import type { Slot } from '../har/values.js';
import { clientOf } from '../requests.js';
import { type Action, UNIQUE_TEXT } from './action.js';
import { MADE_UP } from './credentials.js';
import { RESTART_SECONDS } from './entrance.js';
import { Visit } from './visit.js';

export interface Candidate {
  readonly action: Action;
  readonly site: Site;
  /** The keys of a workload that say what it sends where. */
  readonly keys: Readonly<Record<string, unknown>>;
  /** Set for a read that needs only its URL. */
  readonly plainPath: string | undefined;
}

export interface Candidates {
  /** Steps that set the application up. */
  readonly setUp: readonly object[];
  readonly all: readonly Candidate[];
  readonly secrets: ReadonlyMap<string, string>;
}

/** `stored`: the secrets whose names are taken. */
export function candidatesOf(visits: readonly Visit[], stored: ReadonlyMap<string, string>): Candidates {
  const secrets = new Map<string, string>();
  function keysOf(site: Site, given: Partial<Phases<Exchange>>): Record<string, unknown> {
    const phases = { setup: [], login: [], requests: [], ...given };
    const all = PHASES.flatMap((phase) => phases[phase]);
    const exchanges = withPasswordFields(all, all);
    const own = new Secrets(exchanges, new Map([...stored, ...secrets]), secretWords);
    const { written } = new Sequence(exchanges, own, () => '', UNIQUE_TEXT);
    for (const [name, value] of own.used) secrets.set(name, value);
    const lists = PHASES.map(
      (phase) => [phase, phases[phase].flatMap((each) => written.get(exchanges[all.indexOf(each)]!) ?? [])] as const,
    );
    const headers = takeSharedHeaders([...written.values()]);
    return {
      from: clientOf(site.endpoint),
      to: `${site.url.origin}/`,
      via: viaOf([site]),
      redirects: false,
      ...(own.used.size > 0 && { secrets: [...own.used.keys()] }),
      ...(Object.keys(headers).length > 0 && { headers }),
      ...Object.fromEntries(lists.filter(([, list]) => list.length > 0)),
    };
  }
  const setUp = visits.flatMap(({ browser: { site }, setUps }) =>
    setUps.flatMap((requests) => [
      { visit: { timeout: '1m', ...keysOf(site, { requests }) }, within: '1m' },
      { wait: `${RESTART_SECONDS}s` },
    ]),
  );
  const all = visits.flatMap(({ browser: { site }, actions }) =>
    shortList(actions).map((action) => ({
      action,
      site,
      plainPath: plainPathOf(action),
      keys: keysOf(site, { login: action.login, requests: action.exchanges }),
    })),
  );
  return { setUp, all: all.filter(({ keys }) => 'requests' in keys), secrets };
}

/** The name under which the password of the visitor's own account is stored. */
export const MADE_UP_SECRET = 'VISITOR_NEW_PASSWORD';

const secretWords = (slot: Slot): string =>
  `visitor ${slot.value === MADE_UP.password ? 'new password' : nameWordsOf(slot)}`;

/** Removes the headers that all requests have alike, and returns them. */
function takeSharedHeaders(requests: readonly WrittenRequest[]): Record<string, string> {
  const shared = Object.entries(requests[0]?.headers ?? {}).filter(([name, value]) =>
    requests.every(({ headers }) => headers?.[name] === value),
  );
  for (const request of requests) {
    for (const [name] of shared) delete request.headers![name];
    if (Object.keys(request.headers ?? {}).length === 0) delete request.headers;
  }
  return Object.fromEntries(shared);
}

/** A read counts once, as it was last seen: its first answer may have filled a cache. */
function shortList(actions: readonly Action[]): Action[] {
  const keyOf = (action: Action): unknown =>
    action.kind === 'read' && !action.isGiven
      ? `${action.login.length} ${action.exchanges[0]!.request.url.href}`
      : action;
  return [...new Map(actions.map((action) => [keyOf(action), action])).values()];
}

/** Only a path that a shell line can hold as it is. */
function plainPathOf({ kind, login, exchanges, isGiven }: Action): string | undefined {
  const { url, headers } = exchanges[0]!.request;
  const isPlain =
    kind === 'read'
    && !isGiven
    && login.length === 0
    && headers.every(({ name }) => ['accept', 'cookie'].includes(name));
  return isPlain && /^[\w./-]+$/.test(url.pathname) ? url.pathname : undefined;
}
