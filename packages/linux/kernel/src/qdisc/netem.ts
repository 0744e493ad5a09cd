// tc-netem(8): loses, duplicates, corrupts, delays and reorders frames, in the order of Linux's sch_netem.

import { FlowDraws, NEVER, SECOND, type SimTime } from '@netreel/sim';
import type { Frame } from '@netreel/wire';
import { Discipline } from './discipline.js';
import { deviationOf } from './distributions.js';
import { drawKeyOf } from './flow.js';
import { bytesOf, framesOf, markPacket } from './packet.js';
import { CERTAIN, type Chance, type NetemSettings } from './tables.js';

type Effect = 'delay' | 'loss' | 'duplicate' | 'corrupt' | 'reorder';

/** Draws from a stream of its own, keyed by its link, its handle and the flow. */
export class Netem extends Discipline<NetemSettings> {
  /** By the time at which they leave, and then by their arrival. */
  private held: { readonly frame: Frame; readonly at: SimTime }[] = [];
  private readonly random = new FlowDraws<Frame>(
    this.owner.core.port.random(`netem/${this.owner.place}/${this.row.handle}`),
    drawKeyOf,
  );
  private readonly lastDraws = new Map<Effect, number>();
  /** The state of the loss model, numbered as in tc-netem(8). Gilbert-Elliott's bad state is 3. */
  private lossState: 1 | 2 | 3 | 4 = 1;
  private sinceReordered = 0;

  protected enqueue(frame: Frame, now: SimTime): void {
    this.random.select(frame, now);
    const isDoubled = this.happens('duplicate', this.settings.duplicate);
    const isLost = this.isLost() && !(this.settings.ecn === true && markPacket(frame));
    // A duplicate makes up for a loss.
    if (isLost && !isDoubled) return this.lose(frame, 'qdisc-loss');
    if (isDoubled && !isLost) {
      const copy = this.copyOf(frame);
      if (this.isLost()) this.lose(copy, 'qdisc-loss');
      else this.hold(copy, now);
    }
    this.hold(frame, now);
  }

  private hold(frame: Frame, now: SimTime): void {
    if (!this.happens('corrupt', this.settings.corrupt)) return this.delay(frame, now);
    const { random } = this;
    frame.buffer[frame.start + random.below(frame.length)]! ^= 1 << random.below(8);
    frame.summed = false;
    frame.flowHint = undefined;
    if (frame.packet === undefined) return this.delay(frame, now);
    // Only the first segment is damaged. The others arrive anew.
    this.split(frame, (each) => (each === frame ? this.delay(each, now) : this.enqueue(each, now)));
  }

  private delay(frame: Frame, now: SimTime): void {
    const { settings, held } = this;
    if (held.length >= settings.limitPackets) return this.lose(frame, 'queue-full');
    if (settings.delayNs > 0 || settings.jitterNs > 0 || settings.bytesPerSecond > 0) {
      // As in Linux, the delay stands for a path beyond the host, so it does not hold the socket back.
      for (const each of framesOf(frame)) {
        each.account?.charge(each, -1);
        each.account = undefined;
      }
    }
    if (settings.gap > 0 && ++this.sinceReordered >= settings.gap && this.happens('reorder', settings.reorder)) {
      this.sinceReordered = 0;
      held.unshift({ frame, at: now });
      return;
    }
    let at = now + Math.max(0, this.delayNs());
    if (settings.bytesPerSecond > 0) at = Math.max(at, held.at(-1)?.at ?? now) + this.transmissionNs(bytesOf(frame));
    let place = held.length;
    while (place > 0 && held[place - 1]!.at > at) place--;
    held.splice(place, 0, { frame, at });
  }

  protected dequeue(now: SimTime): Frame | undefined {
    const { held } = this;
    const child = this.children.get(1);
    while (held.length > 0 && held[0]!.at <= now) {
      const { frame } = held.shift()!;
      if (child === undefined) return frame;
      child.put(frame, now);
    }
    return child?.take(now);
  }

  readyAt(): SimTime {
    return Math.min(this.held[0]?.at ?? NEVER, this.children.get(1)?.readyAt() ?? NEVER);
  }

  protected drain(): readonly Frame[] {
    return this.held.splice(0).map(({ frame }) => frame);
  }

  private delayNs(): number {
    const { delayNs, jitterNs, delayCorrelation, distribution } = this.settings;
    if (jitterNs === 0) return delayNs;
    // Linux takes the draw modulo the range, which leaves little of its correlation.
    const word = this.draw('delay', delayCorrelation);
    if (distribution !== 'uniform') return delayNs + Math.round(jitterNs * deviationOf(distribution, word));
    return delayNs - jitterNs + Math.floor((2 * jitterNs * (word % 65_536)) / 65_536);
  }

  private transmissionNs(frameBytes: number): number {
    const { bytesPerSecond, packetOverheadBytes, cellBytes, cellOverheadBytes } = this.settings;
    const packetBytes = frameBytes + packetOverheadBytes;
    const sizeBytes =
      cellBytes === 0 ? packetBytes : Math.ceil(packetBytes / cellBytes) * (cellBytes + cellOverheadBytes);
    return Math.max(0, Math.floor((sizeBytes * SECOND) / bytesPerSecond));
  }

  private isLost(): boolean {
    const { loss } = this.settings;
    if (loss.model === 'random') return this.happens('loss', loss);
    const state = this.lossState;
    const draw = this.random.below(CERTAIN);
    if (loss.model === 'gemodel') {
      const [toBad, toGood, lossIfBad, lossIfGood] = loss.probabilities;
      // A low draw means the bad state in both, so two runs that differ by one packet soon agree again.
      this.lossState = draw < (state === 3 ? CERTAIN - toGood! : toBad!) ? 3 : 1;
      return this.random.below(CERTAIN) < (state === 3 ? lossIfBad! : lossIfGood!);
    }
    const [p13 = 0, p31 = 0, p32 = 0, p23 = 0, p14 = 0] = loss.probabilities;
    if (state === 1) this.lossState = draw < p14 ? 4 : draw < p14 + p13 ? 3 : 1;
    else if (state === 2) this.lossState = draw < p23 ? 3 : 2;
    else if (state === 3) this.lossState = draw < p32 ? 2 : draw < p32 + p31 ? 1 : 3;
    else this.lossState = 1;
    return this.lossState >= 3;
  }

  private happens(effect: Effect, { probability, correlation }: Chance): boolean {
    return probability > 0 && probability >= this.draw(effect, correlation);
  }

  /** A weighted mean of a new word and the previous draw. As in Linux, it makes small probabilities much smaller. */
  private draw(effect: Effect, correlation: number): number {
    const word = this.random.word();
    if (correlation === 0) return word;
    const last = this.lastDraws.get(effect) ?? this.random.word();
    const mixed = Math.floor(word + (last - word) * (correlation / CERTAIN));
    this.lastDraws.set(effect, mixed);
    return mixed;
  }
}
