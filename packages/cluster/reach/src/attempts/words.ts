// What a real attempt has shown, in words.

import type { Attempt, Probed } from '@netreel/sim';
import { listOf } from '../explain/scene.js';

export const isConnected = ({ outcome }: Attempt): boolean =>
  !['unknown-name', 'no-name-server', 'no-route', 'timed-out', 'refused'].includes(outcome);

/** A proxy redirects and asks for a password by itself, and any server may lack the page. */
export const isSuccess = ({ outcome, status = 0 }: Attempt): boolean => outcome === 'answered' && status < 300;

/** Traefik's own answer is `404 page not found` and a line break. */
export const isUnrouted = ({ status, bytes }: Attempt): boolean => status === 404 && bytes === 19;

export function attemptText(attempt: Attempt): string {
  const {
    from,
    target,
    scheme,
    status,
    bytes = 0,
    addresses: [address],
    looped,
    untrusted,
    resent,
  } = attempt;
  const sender = isFromHere(from) ? 'this machine' : from;
  const at = address?.includes(':') && !target.includes(address) ? ` at ${address}` : '';
  const answer = `status ${status} and ${bytes} bytes`;
  const ending: Record<Attempt['outcome'], string> = {
    'unknown-name': 'finds no address for the name',
    'no-name-server': 'gets no answer to its lookup',
    'no-route': 'finds no route',
    'timed-out': 'gets no answer to its handshake',
    'refused': 'is refused',
    'accepted': 'is accepted',
    'closed': status === undefined ? 'is accepted, and closed without an answer' : `is cut off after ${answer}`,
    'tls-failed': 'is accepted, and fails in the TLS handshake',
    'silent': 'is accepted, and then stalls without an answer',
    'stalled': `stalls after ${answer}`,
    'answered': `gets ${answer}`,
  };
  return [
    `a real ${scheme ? 'GET' : 'attempt'} from ${sender} to ${target}${at} ${ending[attempt.outcome]}`,
    looped && 'which redirects to the same URL',
    untrusted && 'with a certificate that is not trusted',
    resent && 'while large packets are resent in vain',
  ]
    .filter(Boolean)
    .join(', ');
}

export const isFromHere = (from: string): boolean => from === 'outside' || from === 'you';

/** What neither a success nor a sign tells. */
export function probeCaveats({ attempts, untried }: Probed): string[] {
  const accepted = attempts.filter(({ outcome }) => outcome === 'accepted');
  const unsure = attempts.filter(
    (each) => each.outcome === 'answered' && !isSuccess(each) && each.status! < 500 && !each.looped,
  );
  const assumed = attempts.filter((each) => each.assumed).map(({ target }) => target.replace(/:\d+$/, ''));
  const handshakes = listOf(
    accepted.map(({ from, target }) => `${from} → ${target}`),
    4,
  );
  return [
    handshakes
      && `a real handshake passed for ${handshakes}; a backlog or docker-proxy answers one without the program`,
    ...unsure.map((each) => attemptText(each) + remarkOn(each)),
    assumed.length > 0
      && `no DNS server was asked for ${listOf(assumed, 4)}; the attempts went to the server's address`,
    attempts.some(({ from }) => from === 'outside') && 'a firewall may treat others differently from this machine',
    ...untried,
  ].filter((text): text is string => Boolean(text));
}

function remarkOn({ status = 0, upgraded }: Attempt): string {
  if (upgraded) return '; its redirect to HTTPS was not followed';
  if (status < 400) return '; its redirect, which a proxy may give by itself, was not followed';
  return status === 401 ? ', which a proxy may give by itself' : '';
}
