// A packet capture as a history, with one path for each pair of addresses that shows enough round trips.

import type { NetworkHistory } from '@netreel/host';
import { counted } from '@netreel/text';
import {
  type Address,
  ICMP,
  ICMPV6_TYPE,
  ICMP_TYPE,
  PROTOCOL,
  TCP,
  formatAddress,
  read16,
  read32,
} from '@netreel/wire';
import { TableError } from '../../table.js';
import type { Bytes } from '../../input.js';
import { Account, EMPTY, USED, type Verdict, unread } from '../account.js';
import { sampledHistory } from '../samples.js';
import { packetsIn } from './file.js';
import { type Datagram, datagramIn, isKnownLink, tunnelledIn } from './headers.js';
import { Leg } from './leg.js';
import { type End, ROUND_TRIPS_MIN, pathOf } from './path.js';
import { COPY_MS, PATIENCE_MS, Sender, segmentIn } from './sender.js';

/** A connection that is silent for so long is forgotten. TCP waits at most two minutes to retransmit. */
const IDLE_MS = 150_000;
/** The packets of several interfaces are out of order by less. */
const DISORDER_MS = 1_000;
const OPEN_MAX = 500_000;
const ADVICE = 'record both directions with tcpdump -i any -s 128 -w FILE';

interface Connection {
  readonly senders: readonly [Sender, Sender];
  latestMs: number;
}

interface Echo {
  readonly leg: Leg;
  readonly ms: number;
  readonly packet: number;
  isAnswered: boolean;
}

/** Throws a TableError. */
export function readCapture(bytes: Bytes): NetworkHistory {
  const capture = new Capture();
  const account = new Account(ADVICE);
  account.each(
    'packet',
    withNext(packetsIn(bytes, account)),
    ([{ offset }]) => `at byte ${offset}`,
    ([{ seconds, linkType, bytes: frame }, next]) => {
      if (!isKnownLink(linkType)) return unread(`the link type ${linkType} is not read`);
      const [ms, nextMs] = [seconds * 1000, (next?.seconds ?? Infinity) * 1000];
      const isAhead = ms > nextMs + DISORDER_MS && nextMs > capture.nowMs - DISORDER_MS;
      if (isAhead || ms < capture.nowMs - DISORDER_MS) return unread('its time does not fit those beside it');
      return seconds < 2 ** 32 ? capture.take(ms, frame, linkType) : unread('its time is damaged');
    },
  );
  return account.close(() => historyOf(capture, account));
}

function* withNext<T>(all: Iterable<T>): Generator<readonly [T, T?]> {
  let one: T | undefined;
  for (const next of all) {
    if (one !== undefined) yield [one, next];
    one = next;
  }
  if (one !== undefined) yield [one];
}

function historyOf(capture: Capture, account: Account): NetworkHistory {
  const pairs = capture.end();
  const paths = pairs.flatMap((ends) => pathOf(ends, capture.firstMs, capture.nowMs) ?? []);
  if (paths.length === 0)
    throw account.refusal(
      `no pair of addresses in this capture shows ${ROUND_TRIPS_MIN} round trips of TCP or ping, 0.1 s apart`,
    );
  const notes = [
    'A capture shows a path only while packets use it, and not the direction of a delay or loss, so each takes half.',
    'Its delays and losses include those that the captured traffic has caused.',
    paths.some(({ isUpperBound }) => isUpperBound)
      && "Without a handshake or a ping, a round trip may include the receiver's wait before it acknowledged.",
    pairs.length > paths.length
      && `Left out for too few round trips: ${counted(pairs.length - paths.length, 'pair')} of addresses.`,
  ].filter((note) => note !== false);
  const caveats = paths
    .filter(({ mayBeLocal }) => mayBeLocal)
    .slice(0, 1)
    .map(({ to }) => `may have been captured on ${to}, whose own answers show no round trip; capture where ping runs`);
  // A simulator's capture counts from its own beginning.
  return sampledHistory({ format: 'capture', isDated: capture.firstMs > 1e11, notes, caveats }, paths);
}

class Capture {
  firstMs = NaN;
  nowMs = -Infinity;
  private sweptMs = -Infinity;
  private readonly budget = { count: 0 };
  /** The sender of a pair's first packet comes first. */
  private readonly pairs: (readonly [End, End])[] = [];
  /** By source and target. */
  private readonly ways = new Map<Address, Map<Address, { pair: number; side: 0 | 1 }>>();
  private readonly connections = new Map<string, Connection>();
  private readonly echoes = new Map<string, Echo>();

  take(ms: number, frame: Buffer, linkType: number): Verdict {
    const outer = datagramIn(frame, linkType);
    if (outer === undefined) return EMPTY;
    const inner = tunnelledIn(frame, outer) ?? outer;
    const { protocol, start } = inner;
    const isIcmp = protocol === PROTOCOL.icmp || protocol === PROTOCOL.icmpv6;
    const { echo, echoReply } = protocol === PROTOCOL.icmp ? ICMP_TYPE : ICMPV6_TYPE;
    const isEcho = isIcmp && (frame[start] === echo || frame[start] === echoReply);
    if (!isEcho && protocol !== PROTOCOL.tcp) return EMPTY;
    if (!isEcho && start + TCP.FLAGS >= frame.length) return unread('too little of it was captured');
    this.nowMs = Math.max(this.nowMs, ms);
    if (Number.isNaN(this.firstMs)) this.firstMs = ms;
    if (ms > this.sweptMs + IDLE_MS) this.sweep(IDLE_MS);
    // The packets in a tunnel measure the path between its ends.
    const { pair, side } = this.wayOf(outer);
    const ends = this.pairs[pair]!;
    const { leg } = ends[side];
    leg.hops = Math.min(leg.hops, outer.hops);
    const key = `${pair} ${inner === outer ? '' : side === 0 ? inner.source : inner.target}`;
    if (isEcho) {
      const name = `${key} ${read32(frame, start + ICMP.IDENTIFIER)}`;
      if (frame[start] === echo) this.ask(`${name} ${side}`, ends[1 - side]!.leg);
      else this.answer(`${name} ${outer.source === outer.target ? side : 1 - side}`);
    } else this.takeSegment(frame, inner, key, ends, side);
    if (this.connections.size + this.echoes.size > OPEN_MAX)
      throw new TableError(`a capture has at most ${OPEN_MAX} connections at a time; filter it, as with tcpdump -r`);
    return USED;
  }

  private wayOf({ source, target }: Datagram): { pair: number; side: 0 | 1 } {
    const known = this.ways.get(source)?.get(target);
    if (known !== undefined) return known;
    const endOf = (address: Address): End => ({ address: formatAddress(address), leg: new Leg(this.budget) });
    const pair = this.pairs.push([endOf(source), endOf(target)]) - 1;
    if (pair >= OPEN_MAX) throw new TableError(`a capture has at most ${OPEN_MAX} pairs of addresses`);
    for (const address of [source, target]) if (!this.ways.has(address)) this.ways.set(address, new Map());
    this.ways.get(target)!.set(source, { pair, side: 1 });
    this.ways.get(source)!.set(target, { pair, side: 0 });
    return { pair, side: 0 };
  }

  private takeSegment(frame: Buffer, datagram: Datagram, pair: string, ends: readonly [End, End], way: 0 | 1): void {
    const segment = segmentIn(frame, datagram, this.nowMs);
    const [source, target] = [read16(frame, datagram.start + TCP.SOURCE_PORT), segment.targetPort];
    const side = datagram.source === datagram.target ? Number(source < target) : way;
    const key = side === 0 ? `${pair} ${source} ${target}` : `${pair} ${target} ${source}`;
    let connection = this.connections.get(key);
    if (connection === undefined) {
      connection = { senders: [new Sender(ends[1].leg), new Sender(ends[0].leg)], latestMs: 0 };
      this.connections.set(key, connection);
    }
    connection.latestMs = this.nowMs;
    connection.senders[1 - side]!.receive(segment);
    connection.senders[side]!.send(segment);
  }

  private ask(key: string, leg: Leg): void {
    const earlier = this.echoes.get(key);
    if (earlier !== undefined && this.nowMs - earlier.ms < COPY_MS) return;
    if (earlier?.isAnswered === false) leg.lost(earlier.packet, 0);
    this.echoes.set(key, { leg, ms: this.nowMs, packet: leg.sent(this.nowMs), isAnswered: false });
  }

  private answer(key: string): void {
    const echo = this.echoes.get(key);
    if (echo === undefined || echo.isAnswered) return;
    echo.isAnswered = true;
    echo.leg.answered(echo.packet);
    echo.leg.answering.add(0);
    echo.leg.prompt.add(echo.ms, this.nowMs);
  }

  private sweep(idleMs: number): void {
    const { nowMs } = this;
    this.sweptMs = nowMs;
    for (const [key, { senders, latestMs }] of this.connections) {
      if (nowMs - latestMs < idleMs) continue;
      for (const sender of senders) sender.end(nowMs);
      this.connections.delete(key);
    }
    for (const [key, { leg, ms, packet, isAnswered }] of this.echoes) {
      if (nowMs - ms < idleMs) continue;
      if (!isAnswered && nowMs - ms > PATIENCE_MS) leg.lost(packet, 0);
      this.echoes.delete(key);
    }
  }

  end(): readonly (readonly [End, End])[] {
    this.sweep(0);
    return this.pairs;
  }
}
