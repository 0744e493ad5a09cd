// The workload that repeats what a browser did.

import { EXIT, UserError } from '@netreel/errors';
import { type HarEntry, REQUESTS_IN_SEQUENCE_MAX } from '@netreel/scenario';
import { type Endpoint, clientOf } from '../requests.js';
import { NO_TRAFFIC, type Traffic } from '../traffic.js';
import { withPasswordFields } from './password-fields.js';
import { PHASES, phasesOf } from './phases.js';
import { Secrets } from './secrets.js';
import { type Exchange, isPage, isWrite, omissionOf } from './select.js';
import { Sequence, hasCredentials } from './sequence.js';
import { type Site, sitesOf, viaOf } from './sites.js';
import { typedTextOf } from './typed-text.js';
import { uploadNotes } from './uploads.js';

export interface Recording {
  /** The keys of the workload, without `for`. */
  readonly workload: { readonly name: string; readonly to: string; readonly [key: string]: unknown };
  readonly endpoints: readonly Endpoint[];
  readonly secrets: ReadonlyMap<string, string>;
  /** What was taken and left out, and what may not work. */
  readonly notes: readonly string[];
  /** If `$id` has taken the place of a typed text: the same with that text, for an application that refuses `$id`. */
  readonly unmarked?: () => Recording;
}

export const RECORDED_WORKLOAD = 'recorded';
export const VISIT_SECONDS = 10;
const REQUESTS_PER_SECOND = 5;
/** A drill needs a request at least every five seconds. */
const INTERVAL_SECONDS_MAX = 4;

/** `stored`: the secrets that other scenarios use. */
export function recordingOf(
  file: string,
  entries: readonly HarEntry[],
  endpoints: readonly Endpoint[],
  stored: ReadonlyMap<string, string>,
  isMarked = true,
): Recording {
  const omitted = new Omissions();
  const useful = omitted.filter(entries, omissionOf) as Exchange[];
  const sites = sitesOf(useful, endpoints);
  const siteOf = ({ origin }: URL): Site | undefined => sites.get(origin);
  const own = withPasswordFields(
    omitted.filter(useful, ({ request }) => (siteOf(request.url) ? undefined : 'to other sites')),
    entries,
  );
  const limited = omitted.filter(omitted.filter(own, repetitions()), (_, index) =>
    index < REQUESTS_IN_SEQUENCE_MAX ? undefined : `beyond the limit of ${REQUESTS_IN_SEQUENCE_MAX}`,
  );
  const phases = phasesOf(limited);
  const exchanges = omitted.filter(limited, (each) =>
    PHASES.some((phase) => phases[phase].includes(each)) ? undefined : 'for a failed login or from the logout on',
  );
  const used = [...new Set(exchanges.map(({ request }) => siteOf(request.url)!))];
  const [main] = used;
  const secrets = new Secrets(exchanges, stored);
  const typed = isMarked ? typedTextOf(exchanges, phases.requests) : undefined;
  const prefixOf = (url: URL): string => (siteOf(url) === main ? '' : siteOf(url)!.url.origin);
  const sequence = new Sequence(exchanges, secrets, prefixOf, typed);
  omitted.filter(exchanges, (each) => (sequence.written.has(each) ? undefined : 'with a token of unknown origin'));
  const [setup = [], login = [], requests = []] = PHASES.map((phase) =>
    phases[phase].flatMap((each) => sequence.written.get(each) ?? []),
  );
  if (main === undefined || requests.length === 0) {
    const cause = sites.size === 0 && useful.length > 0 ? '; no port of the project serves them' : '';
    throw new UserError(
      EXIT.wrong,
      `${file}: none of its ${entries.length} requests can be repeated${omitted.words()}${cause}`,
    );
  }
  const sender = used.find(({ endpoint }) => endpoint.network !== undefined) ?? main;
  const workload = {
    'name': RECORDED_WORKLOAD,
    'from': clientOf(sender.endpoint),
    'to': `${main.url.origin}/`,
    'via': viaOf(used),
    'rate': rateFor(requests.length),
    'timeout': `${VISIT_SECONDS}s`,
    'keep-alive': true,
    'redirects': false,
    ...(secrets.used.size > 0 && { secrets: [...secrets.used.keys()] }),
    ...(setup.length > 0 && { setup }),
    ...(login.length > 0 && { login }),
    requests,
  };
  const notes = [
    `Took ${sequence.written.size} of the ${entries.length} requests in ${file}${omitted.words()}`,
    ...(typed ? ['$id stands in place of a text that you typed, so that a drill can read each write back'] : []),
    ...uploadNotes(file, exchanges),
    ...[...sequence.staleTokens].map((name) => staleTokenNote(file, name)),
  ];
  if (setup.length + login.length === 0 && hasCredentials(exchanges[0]!)) {
    notes.push(`${file} has no login, and the browser's cookies are not sent; record in a private window`);
  }
  const recording = { workload, endpoints: used.map(({ endpoint }) => endpoint), secrets: secrets.used, notes };
  return typed ? { ...recording, unmarked: () => recordingOf(file, entries, endpoints, stored, false) } : recording;
}

const rateFor = (requests: number): string =>
  `${60 / Math.min(Math.ceil(requests / REQUESTS_PER_SECOND), INTERVAL_SECONDS_MAX)}/m`;

const staleTokenNote = (file: string, name: string): string =>
  `No answer in ${file} has the value of "${name}", so it is sent as recorded; say under \`save\` where it comes from`;

export function trafficOf({ workload, endpoints, secrets, notes }: Recording): Traffic {
  return {
    ...NO_TRAFFIC,
    workloads: [workload],
    endpoints,
    secrets,
    notes,
    comment: 'What the browser did. Each visit sends all requests, in their order.',
  };
}

/** A read counts once between two writes. A page counts again after another page, as it may hold a form. */
function repetitions(): (exchange: Exchange) => string | undefined {
  const seen = new Set<string>();
  let page = '';
  return (exchange) => {
    // Scripts add the time, to get past caches.
    const url = exchange.request.url.href.replace(/[?&]\w*=?\d{13}\b/, '');
    const isRepeated = !isWrite(exchange) && seen.has(url) && (!isPage(exchange) || url === page);
    if (isPage(exchange)) page = url;
    if (isWrite(exchange)) seen.clear();
    else seen.add(url);
    return isRepeated ? 'repeated' : undefined;
  };
}

class Omissions {
  private readonly counts = new Map<string, number>();

  /** The items for which there is no reason to leave them out. */
  filter<T>(items: readonly T[], reasonOf: (item: T, index: number) => string | undefined): T[] {
    return items.filter((item, index) => {
      const reason = reasonOf(item, index);
      if (reason !== undefined) this.counts.set(reason, (this.counts.get(reason) ?? 0) + 1);
      return reason === undefined;
    });
  }

  words(): string {
    const parts = [...this.counts].sort((a, b) => b[1] - a[1]).map(([reason, count]) => `${count} ${reason}`);
    return parts.length === 0 ? '' : ` (left out: ${parts.join('; ')})`;
  }
}
