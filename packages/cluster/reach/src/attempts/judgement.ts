// Sets a real attempt against the copy: it confirms, says where the packets stop, or disagrees.

import { HOST_NETNS } from '@netreel/host';
import type { Attempt, Evidence, Gap, KnownConnection, Sign, SignKind } from '@netreel/sim';
import { parseAddress } from '@netreel/wire';
import { type Witnessed, withEvidence } from '../diagnosis/witness.js';
import type { Explanation } from '../explain/cause.js';
import { type Scene, listOf } from '../explain/scene.js';
import type { Hop } from '../probe/hops.js';
import type { Followed } from '../trace/follow.js';
import { readTarget } from '../trace/target.js';
import type { Asked } from '../trace/trace.js';
import { servesName } from '../trace/upstreams.js';
import { attemptText, isConnected, isFromHere, isSuccess, isUnrouted } from './words.js';

type Copied = Asked & Followed;

export interface Tried {
  readonly attempt: Attempt | undefined;
  readonly gaps: readonly Gap[];
}

const NARROW_LINK = 'large packets are lost, as the MTU of a link is too small';
const VXLAN = '4789/udp';
const GOSSIP = /^7946\//;

/** As {@link withEvidence}, and with what the attempt shows of the way. {@link signOfProgram} has the rest. */
export function withAttempt<Found extends Copied>(
  found: Found,
  known: readonly KnownConnection[],
  scene: Scene,
  { attempt, gaps }: Tried,
): Found & Witnessed {
  if (attempt === undefined) return withEvidence(found, known, scene);
  const text = attemptText(attempt);
  const own = { from: attempt.from, target: attempt.target, source: 'attempt' } as const;
  const isBlocked = found.state === 'closed' || found.state === 'partial';
  if (isConnected(attempt) && !attempt.resent) {
    const shown = { ...own, isOpen: true, success: isSuccess(attempt) ? text : undefined };
    const judged = withEvidence(found, isBlocked ? known : [...known, shown], scene);
    return contradicts(attempt, found, scene) ? { ...judged, ...disagreement(text, found.cause!) } : judged;
  }
  const gap = isBlocked ? undefined : gapOnPath(attempt, found, gaps);
  const sign: Sign = attempt.resent
    ? { kind: 'stall-of-large', text, causes: [NARROW_LINK] }
    : { kind: 'attempt', text, causes: isBlocked || gap ? undefined : likelyCauses(attempt, found, scene) };
  const judged = withEvidence(found, [{ ...own, signs: [sign] }, ...known], scene);
  return gap === undefined ? judged : { ...judged, state: 'closed', cause: lostBetweenHosts(gap) };
}

/** The way is open, and the program behind it fails. The copy may know why, from the connections of that program. */
export function signOfProgram(
  attempt: Attempt | undefined,
  { connections }: Evidence,
  hint?: SignKind,
): Sign | undefined {
  if (attempt === undefined || !isConnected(attempt) || attempt.resent) return undefined;
  const { outcome, status = 0, scheme } = attempt;
  const sign = (...causes: string[]): Sign => ({ kind: 'attempt', text: attemptText(attempt), causes });
  if (outcome === 'tls-failed') return sign('the port speaks plain HTTP', 'the server has no certificate for the name');
  if (attempt.looped)
    return sign(
      'the program insists on HTTPS, and the proxy before it speaks HTTP to it, or does not set X-Forwarded-Proto',
      'the program waits for a cookie, which the attempt does not send',
    );
  if (outcome === 'closed')
    return sign(
      'docker-proxy or another proxy accepts, and its own connection fails',
      scheme ? 'the port speaks another protocol' : 'the program turns this client away',
    );
  if (outcome === 'silent' || outcome === 'stalled')
    return sign('the program, or a proxy, waits for a connection of its own', NARROW_LINK);
  if (status >= 500)
    return sign(
      status === 500
        ? "the program fails, or a proxy does not accept its upstream's answer or certificate"
        : 'a proxy gets no valid answer from its upstream',
    );
  // Without a complaint in its log, a program may just lack the page.
  if (hint === 'error' && status >= 400) return sign();
  const target = readTarget(attempt.target);
  const isDeclared = typeof target !== 'string' && connections.some((each) => servesName(each, target.host));
  return (isDeclared || hint === 'unrouted') && isUnrouted(attempt)
    ? sign("labels declare the site, and the proxy has no route for it: see the router's rule, entry point and TLS")
    : undefined;
}

/** A sign is told beside a cause that the copy or the server has found, and else takes its place. */
export function withSign<Found extends Pick<Followed, 'state' | 'cause'>>(found: Found, sign: Sign | undefined): Found {
  if (sign === undefined || found.state !== 'open') return found;
  const cause = { id: 'server-sign', subject: [sign.text], text: sign.text, fixes: [], isUnknown: true } as const;
  return { ...found, state: 'unknown', cause };
}

/** A firewall may admit only the user's machine. A handshake has no large packets, and may end at docker-proxy. */
function contradicts(attempt: Attempt, { state, branches }: Copied, scene: Scene): boolean {
  if (state !== 'closed' || attempt.from === 'outside') return false;
  if (branches.some(({ end }) => end === undefined || end.isLargeOnly)) return false;
  if (attempt.outcome === 'answered' || branches.length === 0) return true;
  const address = parseAddress(attempt.addresses[0] ?? '');
  const isOfHost = address !== undefined && scene.holders(address, 0).some(({ netns }) => netns === HOST_NETNS);
  return attempt.outcome === 'accepted' && !isOfHost && branches.every(({ end }) => end!.reason !== 'unanswered');
}

const disagreement = (text: string, cause: Explanation): Pick<Followed, 'state' | 'cause'> => ({
  state: 'unknown',
  cause: {
    id: 'disagreement',
    text: `the server and its clone disagree: ${text}, but in the clone ${cause.text}`,
    fixes: [],
    isUnknown: true,
  },
});

const hopsOf = ({ branches }: Copied): Hop[] => branches.flatMap(({ there }) => there);

/** Requests come before replies, and names travel by gossip. */
function gapOnPath({ outcome }: Attempt, found: Copied, gaps: readonly Gap[]): Gap | undefined {
  if (outcome === 'refused') return undefined;
  const hops = hopsOf(found);
  const hosts = hops.map(({ host }) => host);
  const carries = (port: string): boolean =>
    outcome === 'unknown-name'
      ? GOSSIP.test(port)
      : hops.some(({ kind, target }) =>
          port === VXLAN
            ? kind === 'vxlan'
            : port.endsWith('udp')
              ? kind === 'wireguard' && !GOSSIP.test(port)
              : `${target}/tcp`.endsWith(`:${port}`),
        );
  return gaps
    .filter(({ from, to, port }) => hosts.includes(from) && hosts.includes(to) && carries(port))
    .sort((a, b) => hosts.indexOf(a.from) - hosts.indexOf(b.from))[0];
}

const lostBetweenHosts = ({ from, to, port }: Gap): Explanation => ({
  id: 'lost-between-hosts',
  subject: [port, ...[from, to].sort()],
  text: `packets for ${port} leave ${from} and never reach ${to}, though no known rule of either drops them`,
  fixes: [
    {
      text:
        `allow ${port} between ${from} and ${to} in the provider's firewall, security group or router`
        + (port === VXLAN || GOSSIP.test(port) ? `; a swarm needs 7946/tcp, 7946/udp and ${VXLAN} both ways` : ''),
    },
  ],
});

function likelyCauses({ from, outcome }: Attempt, found: Copied, scene: Scene): string[] {
  // The copy has a suspect of its own.
  if (found.cause?.fixes.length && found.branches.length > 0) return [];
  if (outcome === 'unknown-name' && !found.target.host.includes('.') && scene.swarmStore() !== undefined)
    return [
      "if it is a service of another node, gossip on port 7946 does not pass between the nodes' advertised addresses",
    ];
  if (outcome === 'unknown-name' || outcome === 'no-name-server')
    return [
      outcome === 'unknown-name'
        ? 'the DNS server does not know the name, or fails'
        : 'the DNS server is down, or a firewall drops 53/udp',
    ];
  const hops = hopsOf(found);
  const ends = [...new Set([hops[0]?.host, hops.at(-1)?.host])].filter((name) => name !== undefined);
  if (isFromHere(from)) return ["a provider's firewall, or a router in front of the server, does not pass the port"];
  if (found.state === 'unknown')
    return [
      outcome === 'refused'
        ? 'nothing listens at that address and port'
        : 'it stops beyond the cloned hosts: the target is down, or a firewall drops it',
    ];
  if (ends.length < 2) return [];
  const tunnel = hops.some(({ kind }) => kind === 'vxlan') ? `, where it travels as ${VXLAN} or ESP` : '';
  return [`it stops between ${listOf(ends)}${tunnel}, as at a provider's firewall`];
}
