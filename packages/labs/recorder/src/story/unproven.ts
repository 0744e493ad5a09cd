// The watches that have shown no success of a program, so that a story cannot say that nothing broke.

import { listOf } from '@netreel/reach';
import { type Outcome, isSuccess, outcomeText } from '../record/seen/outcome.js';
import type { WatchedUrl } from '../record/seen/seen.js';

/** A recorder reads its engines before it makes the first request. */
export const WARM_UP_MS = 10_000;

const ADVICE = {
  page: 'Watch a page that answers 2xx without a login, with --watch URL',
  place: 'Watch it from a machine that it admits, or at a page that answers 2xx',
  port: 'Watch a page of a program that uses it, with --watch URL',
};

/** A sentence for each reason, with what to watch instead. */
export function unprovenIn(urls: readonly WatchedUrl[]): string[] {
  const names = new Map<string, string[]>();
  for (const url of urls.filter((each) => !urls.some((other) => speaksFor(other, each)))) {
    const reason = reasonOf(url);
    if (reason !== undefined) names.set(reason, [...(names.get(reason) ?? []), url.name]);
  }
  return [...names].map(
    ([reason, own]) => `whether ${listOf(own, 4)} worked: ${own.length > 1 ? 'each' : 'it'} ${reason}`,
  );
}

/** Whether `url` gets only handshakes at a port at which `other` makes requests. */
export const isRequestedBy = (url: WatchedUrl, other: WatchedUrl): boolean =>
  url.scheme === 'tcp' && other.scheme !== 'tcp' && url.port === other.port && isAt(other, url.host);

const isAt = ({ host, name }: WatchedUrl, address: string): boolean =>
  host === address || name.endsWith(` (${address})`);

const outcomesOf = ({ spans }: WatchedUrl): Outcome[] => spans.flatMap(({ outcomes }) => outcomes);

const hasPath = ({ name }: WatchedUrl): boolean => /\/\/.*[/?]/.test(name);

/** A site or a page says more than its bare port, and the end of a redirect more than its beginning. */
function speaksFor(other: WatchedUrl, url: WatchedUrl): boolean {
  if (url.scheme === 'tcp') return false;
  const isCloser = other.host === url.host ? hasPath(other) : isAt(other, url.host);
  if (other.port === url.port && isCloser && !hasPath(url)) return true;
  const answers = outcomesOf(url).filter(({ isUp }) => isUp);
  const leadsThere = answers.length > 0 && answers.every(({ location }) => location === other.name.split(' ')[0]);
  return leadsThere && outcomesOf(other).some(isSuccess);
}

/** A failure needs no reason, since the story tells it as an outage. */
function reasonOf(url: WatchedUrl): string | undefined {
  if (url.spans.length === 0) return `${url.unjudged ?? 'gave no success'}. ${ADVICE.place}`;
  const hasSucceeded = outcomesOf(url).some(isSuccess);
  const weak = url.spans
    .flatMap(({ outcomes, toMs }) =>
      outcomes.filter(({ atMs }, place) => !hasSucceeded || (outcomes[place + 1]?.atMs ?? toMs) - atMs > WARM_UP_MS),
    )
    .find((each) => each.isUp && !isSuccess(each));
  if (weak === undefined) return undefined;
  if (weak.greeting === 'parting') return `greets and closes at once. ${ADVICE.port}`;
  if (url.scheme === 'tcp') return `accepts connections, but this older recording has no greetings. ${ADVICE.port}`;
  const answer = `${outcomeText(weak)}${weak.location ? `, a redirect to ${weak.location}` : ''}`;
  return `${hasSucceeded ? 'at times' : 'only'} ${answer}. ${ADVICE.page}`;
}
