// Finds the times in which a client's peers did not answer. The kernel keeps each flow for two minutes, with a timer,
// so a rare listing dates them to the second.

import type { Flows, Silence } from '@netreel/clone';

/** A younger SYN may still be answered. */
const PENDING_MS = 2_500;
/** Attempts within this time count as one. */
const SPAN_MS_MIN = 900;
/** Only after such a pause does an answer on an old connection, or from another address, end a silence. */
const CEASED_MS = 5_000;
const UPDATE_MS_MIN = 10_000;
const SILENCES_MAX = 20;

/** With the name under which the client is known to use that address. */
export interface PeerFlows extends Flows {
  readonly peer: string;
}

export class Silences {
  /** By address and port. They change seldom, since each change is a frame of the recording. */
  readonly published = new Map<string, Silence>();
  private readonly open = new Map<string, Silence>();
  private listedUntilMs = 0;

  /** `isLast`: no further listing follows. */
  note(flows: readonly PeerFlows[], nowMs: number, isLast = false): void {
    const untilMs = nowMs - PENDING_MS;
    const events = flows
      .flatMap((each) => each.ageSeconds.map((age) => ({ ...each, atMs: nowMs - 1000 * age + 500 })))
      .sort((a, b) => a.atMs - b.atMs || Number(a.kind !== 'lost') - Number(b.kind !== 'lost'));
    for (const { kind, peer, host: address, port, atMs } of events) {
      const key = `${address}:${port}`;
      const silence = this.open.get(key);
      if (atMs <= this.listedUntilMs || (atMs > untilMs && (kind === 'lost' || !isLast))) continue;
      if (kind === 'lost') this.open.set(key, { peer, address, firstMs: silence?.firstMs ?? atMs, lastMs: atMs });
      else if (kind === 'done' && silence) this.close(key, atMs);
    }
    for (const [key, silence] of this.open) {
      const { peer, firstMs, lastMs } = silence;
      const answer = events.find((each) => each.peer === peer && each.kind !== 'lost' && each.atMs > lastMs);
      const toldMs = this.published.get(key)?.firstMs === firstMs ? this.published.get(key)!.lastMs : 0;
      if (answer && untilMs - lastMs > CEASED_MS) this.close(key, answer.atMs);
      else if (isLast || lastMs - toldMs >= Math.max(UPDATE_MS_MIN, toldMs - firstMs)) this.publish(key, silence);
    }
    this.listedUntilMs = untilMs;
  }

  get isWaiting(): boolean {
    return this.open.size > 0;
  }

  private close(key: string, answeredMs: number): void {
    this.publish(key, { ...this.open.get(key)!, answeredMs });
    this.open.delete(key);
  }

  private publish(key: string, silence: Silence): void {
    if (silence.lastMs - silence.firstMs < SPAN_MS_MIN) return;
    this.published.delete(key);
    this.published.set(key, silence);
    if (this.published.size > SILENCES_MAX) this.published.delete(this.published.keys().next().value!);
  }
}
