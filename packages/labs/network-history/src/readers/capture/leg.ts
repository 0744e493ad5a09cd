// What a capture shows of the way from its own place to one address and back. Two legs make a round trip.

import { MICROSECOND, MILLISECOND } from '@netreel/sim';
import { LOST } from '../losses.js';
import { SAMPLES_MAX, tooManySamples } from '../samples.js';

/** Of the round trips within such a time, the least counts. */
const BUCKET_MS = 100;
const ANSWERED = 0;
const UNKNOWN = -9;

export class RoundTrips {
  readonly timesMs: number[] = [];
  readonly valuesMs: number[] = [];

  add(sentMs: number, answeredMs: number): void {
    const [last, ms] = [this.timesMs.length - 1, Math.max(0, answeredMs - sentMs)];
    if (last >= 0 && sentMs < this.timesMs[last]! + BUCKET_MS) this.valuesMs[last] = Math.min(this.valuesMs[last]!, ms);
    else {
      this.timesMs.push(sentMs);
      this.valuesMs.push(ms);
    }
  }
}

/** To three digits, and to the microsecond. */
export const roundedNs = (ms: number): number =>
  Math.round((Number(ms.toPrecision(3)) * MILLISECOND) / MICROSECOND) * MICROSECOND;

export class Leg {
  /** Of answers that a kernel gives at once. */
  readonly prompt = new RoundTrips();
  /** Of acknowledgments that may have waited for a timer or for the program's answer. */
  readonly delayed = new RoundTrips();
  /** The fewest that a packet from the address has made. */
  hops = Infinity;
  /** The ports that have answered a SYN, and 0 for an echo. The silence of others is that of a firewall. */
  readonly answering = new Set<number>();
  /** Each packet that has asked for an answer. */
  private readonly timesMs: number[] = [];
  private readonly outcomes: number[] = [];
  /** The ports of the lost ones that were SYNs or echoes. */
  private readonly ports = new Map<number, number>();

  /** `budget` counts the packets of all legs. */
  constructor(private readonly budget: { count: number }) {}

  /** Gives the packet's number. */
  sent(ms: number): number {
    if (++this.budget.count > SAMPLES_MAX) throw tooManySamples();
    this.timesMs.push(ms);
    return this.outcomes.push(UNKNOWN) - 1;
  }

  answered(packet: number): void {
    this.outcomes[packet] = ANSWERED;
  }

  lost(packet: number, port?: number): void {
    this.outcomes[packet] = LOST;
    if (port !== undefined) this.ports.set(packet, port);
  }

  get count(): number {
    return this.outcomes.length;
  }

  /** Those whose fate is known. */
  probes(): { timesMs: number[]; outcomes: number[] } {
    for (const [packet, port] of this.ports)
      if (this.outcomes[packet] === LOST && !this.answering.has(port)) this.outcomes[packet] = UNKNOWN;
    const isKnown = (_: number, packet: number): boolean => this.outcomes[packet] !== UNKNOWN;
    return { timesMs: this.timesMs.filter(isKnown), outcomes: this.outcomes.filter(isKnown) };
  }
}
