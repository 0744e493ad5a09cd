// One direction of a captured TCP connection: which segments were answered, how soon, and which were sent again.

import { TCP, TCP_FLAG, read16, read32, tcpHeaderBytes } from '@netreel/wire';
import type { Datagram } from './headers.js';
import type { Leg } from './leg.js';

/** The same segment within this time is a copy from another interface, or has only been reordered. */
export const COPY_MS = 2;
/** An answer that has not come after this time will not come. */
export const PATIENCE_MS = 3_000;
/** A receiver acknowledges two full segments at once (RFC 5681, 4.2). */
const PROMPT_BYTES = 2_400;
/** The first timeout of RFC 6298. */
const RETRANSMISSION_MS = 1_000;
const UNANSWERED_MAX = 20_000;
const OPTION = { end: 0, nothing: 1, timestamps: 8 } as const;

export interface Segment {
  readonly ms: number;
  readonly targetPort: number;
  readonly sequence: number;
  readonly acknowledgment: number;
  readonly flags: number;
  readonly bytes: number;
  readonly identification: number;
  /** RFC 7323; 0 without the option. */
  readonly stamp: number;
  readonly echo: number;
}

export function segmentIn(frame: Uint8Array, { start, end, identification }: Datagram, ms: number): Segment {
  const data = start + tcpHeaderBytes(frame, start);
  let [at, stamps] = [start + TCP.LENGTH, 0];
  while (at + 10 <= Math.min(data, frame.length) && frame[at] !== OPTION.end && stamps === 0) {
    if (frame[at] === OPTION.timestamps) stamps = at + 2;
    at += frame[at] === OPTION.nothing ? 1 : Math.max(2, frame[at + 1]!);
  }
  return {
    ms,
    targetPort: read16(frame, start + TCP.TARGET_PORT),
    sequence: read32(frame, start + TCP.SEQUENCE),
    acknowledgment: read32(frame, start + TCP.ACKNOWLEDGMENT),
    flags: frame[start + TCP.FLAGS]!,
    bytes: Math.max(0, end - data),
    identification,
    stamp: stamps && read32(frame, stamps),
    echo: stamps && read32(frame, stamps + 4),
  };
}

/** Sequence numbers that wait for their acknowledgment. */
interface Flight {
  readonly from: number;
  readonly until: number;
  /** Its latest transmission; undefined while the capture has only seen a gap. */
  segment: Segment | undefined;
  ms: number;
  packet: number;
  /** Of its first transmission, once there is another. */
  original?: { readonly packet: number; readonly stamp: number };
}

/** Sequence numbers and timestamps wrap. */
const minus = (one: number, other: number): number => (one - other) | 0;
const portOf = ({ flags, targetPort }: Segment): number | undefined =>
  (flags & (TCP_FLAG.syn | TCP_FLAG.ack)) === TCP_FLAG.syn ? targetPort : undefined;

export class Sender {
  private flights: Flight[] = [];
  private next: number | undefined;
  private opening: number | undefined;
  private latest: Segment | undefined;
  /** Its pure acknowledgments whose timestamps have not been echoed. */
  private acknowledgments: Segment[] = [];

  /** `leg` leads to the receiver. */
  constructor(private readonly leg: Leg) {}

  send(segment: Segment): void {
    const { ms, sequence, flags, bytes } = segment;
    if (flags & TCP_FLAG.syn && sequence !== this.opening) {
      this.end(ms);
      [this.opening, this.next] = [sequence, sequence];
    }
    const length = bytes + Number((flags & (TCP_FLAG.syn | TCP_FLAG.fin)) !== 0);
    if (flags & TCP_FLAG.rst) return this.end(ms);
    if (length === 0) {
      const { acknowledgments: all } = this;
      if (segment.stamp !== (all.at(-1)?.stamp ?? 0) && all.length < UNANSWERED_MAX) all.push(segment);
      return;
    }
    const [until, next] = [(sequence + length) >>> 0, this.next ?? sequence];
    if (minus(sequence, next) < 0) this.repeat(segment, until);
    if (minus(sequence, next) > 0) this.fly(next, sequence, undefined, ms);
    if (minus(until, next) > 0) {
      this.fly(minus(sequence, next) < 0 ? next : sequence, until, segment, ms);
      this.next = until;
    }
    this.latest = segment;
  }

  private fly(from: number, until: number, segment: Segment | undefined, ms: number): void {
    if (this.flights.length >= UNANSWERED_MAX) this.flights = [];
    this.flights.push({ from, until, segment, ms, packet: this.leg.sent(ms) });
  }

  private repeat(segment: Segment, until: number): void {
    const { ms, sequence, identification } = segment;
    const isCopy = (earlier: Segment | undefined, earlierMs: number): boolean =>
      ms - earlierMs < COPY_MS || (identification !== 0 && identification === earlier?.identification);
    let isFound = false;
    for (const flight of this.flights) {
      if (minus(flight.from, until) >= 0) break;
      if (minus(flight.until, sequence) <= 0) continue;
      isFound = true;
      // An interface may have cut a segment into several, which then come again one by one.
      if (!isCopy(flight.segment, flight.ms)) {
        this.leg.lost(flight.packet, portOf(segment));
        flight.original ??= { packet: flight.packet, stamp: flight.segment?.stamp ?? 0 };
        [flight.packet, flight.ms] = [this.leg.sent(ms), ms];
      }
      flight.segment = flight.ms === ms ? segment : (flight.segment ?? segment);
    }
    // The acknowledgment was lost beyond the capture. A keepalive repeats one byte on purpose.
    const isKeepalive = segment.bytes === 1;
    if (!isFound && !isKeepalive && !isCopy(this.latest, this.latest?.ms ?? ms)) this.leg.lost(this.leg.sent(ms));
  }

  /** `answer` comes from the receiver. */
  receive(answer: Segment): void {
    if ((answer.flags & TCP_FLAG.ack) === 0) return;
    this.takeEcho(answer);
    let count = 0;
    while (count < this.flights.length && minus(this.flights[count]!.until, answer.acknowledgment) <= 0) count++;
    if (count === 0) return;
    const flights = this.flights.splice(0, count);
    // A much later acknowledgment does not show that the way back was open when the segment was sent.
    const sinceMs = answer.ms - Math.max(RETRANSMISSION_MS, 2 * this.usualMs());
    for (const { packet, segment, ms } of flights) if (segment !== undefined && ms > sinceMs) this.leg.answered(packet);
    const { segment, original, ms, until } = flights.at(-1)!;
    if (segment === undefined) return;
    const port = portOf(segment);
    if (port !== undefined) this.leg.answering.add(port);
    const isOpening = (segment.flags & TCP_FLAG.syn) !== 0;
    // The first transmission was only slow (RFC 3522).
    if (original?.stamp && answer.echo === original.stamp && !isOpening && answer.ms - ms < this.usualMs())
      this.leg.answered(original.packet);
    // Karn's rule, unless the echo says which transmission was answered.
    const isClear = (flight: Flight): boolean => flight.segment !== undefined && flight.original === undefined;
    if (!flights.every(isClear) && !(count === 1 && segment.stamp !== 0 && answer.echo === segment.stamp)) return;
    const isPrompt = answer.bytes === 0 && (isOpening || minus(until, flights[0]!.from) >= PROMPT_BYTES);
    (isPrompt ? this.leg.prompt : this.leg.delayed).add(ms, answer.ms);
    this.acknowledgments = [];
  }

  /** How long an answer takes, as far as is known. */
  private usualMs(): number {
    return this.leg.prompt.valuesMs.at(-1) ?? this.leg.delayed.valuesMs.at(-1) ?? 0;
  }

  /** In a download, only the echoes of acknowledgments show the round trip. */
  private takeEcho({ ms, echo, bytes }: Segment): void {
    const { acknowledgments: all } = this;
    while (all.length > 0 && minus(all[0]!.stamp, echo) < 0) all.shift();
    if (all[0]?.stamp !== echo) return;
    const echoed = all.shift()!;
    // With a later one still on its way, the other side cannot have been idle for long.
    if (bytes > 0 && all.length > 0) this.leg.delayed.add(echoed.ms, ms);
  }

  /** What is unanswered at `ms` was lost if it opened the connection or had been sent before. */
  end(ms: number): void {
    for (const { segment, original, packet, ms: sentMs } of this.flights) {
      const port = segment && portOf(segment);
      if (ms - sentMs > PATIENCE_MS && (original !== undefined || port !== undefined)) this.leg.lost(packet, port);
    }
    this.flights = [];
  }
}
