// What a kernel's figures on its TCP connections, as `ss -ti` prints them, say about the time between two listings.

export interface Connection {
  /** Its two ends. */
  readonly id: string;
  readonly address: string;
  /** The address and the port. */
  readonly peer: string;
  readonly isHandshake: boolean;
  /** These three count segments since it began. */
  readonly delivered: number;
  readonly resent: number;
  /** Resent, although the peer had them. */
  readonly duplicates: number;
  /** Segments that are still unacknowledged after their timer has run out. */
  readonly overdue: number;
  readonly smoothedMs: number | undefined;
  /** The shortest round trip of the last minutes. */
  readonly shortestMs: number | undefined;
}

export interface Progress {
  readonly delivered: number;
  readonly lost: number;
  readonly roundTripMs: number | undefined;
  /** It was waiting at the first listing already, and has heard nothing since. */
  readonly isStuck: boolean;
}

/** Each acknowledgement leaves this share of the smoothed round trip as it was (RFC 6298). */
const SMOOTHING = 7 / 8;

/** Of a line such as `ESTAB 10.0.0.1:40000 10.0.0.2:80 rtt:1.2/0.4 delivered:7`. ss leaves out a figure that is 0. */
export function connectionOf(line: string): Connection | undefined {
  const [state, local, peer = '', ...figures] = line.split(' ');
  const figure = (name: string, place = 0): number | undefined =>
    Number(figures.find((each) => each.startsWith(`${name}:`))?.split(/[:/]/)[place + 1]) || undefined;
  const address = /^\[?(?:::ffff:)?([\da-f.:]+)]?(?:%\S+)?:\d+$/.exec(peer)?.[1];
  // Linux counts deliveries since 4.18.
  if (address === undefined || (figure('bytes_acked') && !figure('delivered'))) return undefined;
  const isHandshake = state === 'SYN-SENT';
  // The first timeouts of a SYN do not back off.
  const hasTimedOut = figure(isHandshake ? 'retrans' : 'backoff') !== undefined;
  return {
    id: `${local} ${peer}`,
    address,
    peer,
    isHandshake,
    delivered: figure('delivered') ?? 0,
    resent: figure('retrans', 1) ?? 0,
    duplicates: figure('dsack_dups') ?? 0,
    overdue: hasTimedOut ? (figure('unacked') ?? 0) : 0,
    smoothedMs: figure('rtt'),
    shortestMs: figure('minrtt'),
  };
}

/** Without `before`, the connection has begun since the first listing. */
export function progressOf(before: Connection | undefined, now: Connection): Progress {
  const delivered = now.delivered - (before?.delivered ?? 0);
  const lost = Math.max(0, lossesOf(now) - (before ? lossesOf(before) : 0));
  const roundTripMs = delivered > 0 ? recentRoundTripMs(before, now, delivered) : undefined;
  return { delivered, lost, roundTripMs, isStuck: delivered === 0 && (before?.overdue ?? 0) > 0 };
}

const lossesOf = ({ resent, duplicates, overdue }: Connection): number => resent - duplicates + overdue;

/** Takes the share of older acknowledgements out of the smoothed time, which lags far behind on a quiet connection. */
function recentRoundTripMs(before: Connection | undefined, now: Connection, delivered: number): number | undefined {
  const { smoothedMs, shortestMs } = now;
  // The shortest time of a new connection is that of its handshake, whose answer no peer delays.
  if (before?.shortestMs === undefined || before.smoothedMs === undefined) return shortestMs;
  // The acknowledgement of a resent segment may give no time.
  if (smoothedMs === undefined || smoothedMs === before.smoothedMs) return undefined;
  const old = SMOOTHING ** delivered;
  return Math.max(shortestMs ?? 0, (smoothedMs - old * before.smoothedMs) / (1 - old));
}
