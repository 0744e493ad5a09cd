// Draws that are keyed by flow, so that a further packet of one flow changes nothing for the others.

import { Draws, type RandomStream, mix } from './random.js';
import { MINUTE, type SimTime } from './time.js';

/** A flow that is silent for a whole period is forgotten. If it goes on, it gets draws that it has not had. */
const PERIOD_NS = MINUTE;

/** Each flow reads its own stretch of one stream. */
export class FlowDraws<Packet> extends Draws {
  /** By the flow's key: the number of its next draw. */
  private current = new Map<number, number>();
  private previous = new Map<number, number>();
  private period = 0;
  /** A later user of the stream, such as a fault that comes again, gets other draws. */
  private readonly salt: number;
  private packet: Packet | undefined;
  private key: number | undefined;

  /** `keyOf` gives a packet's flow as a 32-bit integer. It is called only for packets that need a draw. */
  constructor(
    private readonly stream: RandomStream,
    private readonly keyOf: (packet: Packet) => number,
  ) {
    super();
    this.salt = stream.word();
  }

  /** How many flows it remembers. */
  get size(): number {
    return this.current.size + this.previous.size;
  }

  /** The next draws are for this packet. */
  select(packet: Packet, now: SimTime): this {
    const period = Math.floor(now / PERIOD_NS);
    if (period !== this.period) {
      this.previous = period === this.period + 1 ? this.current : new Map();
      this.current = new Map();
      this.period = period;
    }
    this.packet = packet;
    this.key = undefined;
    return this;
  }

  word(): number {
    const key = (this.key ??= this.keyOf(this.packet!));
    const number = this.current.get(key) ?? this.previous.get(key) ?? mix(key ^ mix(this.salt + this.period)) | 0;
    this.current.set(key, (number + 1) | 0);
    return this.stream.at(number);
  }
}
