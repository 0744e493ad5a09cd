// Packets of a run, as far as they are known: a recorded run is executed again for them in a thread, and a lab that is
// up tells them when it is asked.

import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { type LabState, type LivePacketNews, askControl } from '@netreel/lab';
import type { Flow, Packet, Packets } from './api.js';
import { flowsBetween } from './flows.js';
import type { PacketOrder } from './packet-thread.js';
import { placeAfter } from './sorted.js';
import { PACKETS_MAX, type PacketNews } from './trace-packets.js';

export interface PacketSource {
  readonly list: PacketList;
  /** To be called before the list is asked about a span that starts at `from`. */
  update(from: number): Promise<void>;
  close(): void;
}

export class PacketList {
  knownUntil = 0;
  /** Why there are none, or no more. */
  trouble = '';
  private packets: Packet[] = [];

  get size(): number {
    return this.packets.length;
  }

  add(packets: readonly Packet[], knownUntil: number): void {
    for (const packet of packets) this.packets.push(packet);
    this.knownUntil = knownUntil;
  }

  keepLast(most: number): void {
    if (this.packets.length > 2 * most) this.packets = this.packets.slice(-most);
  }

  /** Those that set out in a span; of many, the last. */
  between(from: number, to: number, most: number, fits: (packet: Packet) => boolean): Packets {
    const found = this.packets.slice(placeAfter(this.packets, from - 1), placeAfter(this.packets, to)).filter(fits);
    return { packets: found.slice(-most), isCut: found.length > most, knownUntil: this.knownUntil,
      trouble: this.trouble };
  }

  flowsBetween(from: number, to: number): Flow[] {
    return flowsBetween(this.packets, from, to);
  }
}

/** A trace that starts in the middle of a run starts so long before the moment that was asked for. */
const LEAD_NS = 250_000_000;

/** Holds a window of the run's packets, and re-executes the run when a moment outside of it is wanted. */
export class ExecutedPackets implements PacketSource {
  list!: PacketList;
  private thread!: Worker;
  private from = 0;

  constructor(private readonly order: Omit<PacketOrder, 'from'>) {
    this.start();
  }

  async update(from: number): Promise<void> {
    const { size, knownUntil } = this.list;
    if (from >= this.from && (size < PACKETS_MAX || from < knownUntil)) return;
    // The last window tells how much time a full one covers.
    const leadNs = size < PACKETS_MAX || knownUntil === Infinity ? LEAD_NS : (knownUntil - this.from) / 4;
    this.from = Math.max(0, Math.floor(from - leadNs));
    this.close();
    this.start();
  }

  private start(): void {
    const list = this.list = new PacketList();
    this.thread = new Worker(join(__dirname, 'packet-thread.js'), { workerData: { ...this.order, from: this.from } });
    this.thread.on('message', ({ packets, knownUntil }: PacketNews) => list.add(packets, knownUntil));
    this.thread.on('error', ({ message }: Error) => { list.trouble = message; });
    this.thread.unref();
  }

  close(): void {
    void this.thread.terminate();
  }
}

/** Earlier packets of a lab that is up are known again once it is down. */
const LIVE_KEPT = 100_000;

export class LivePackets implements PacketSource {
  readonly list = new PacketList();
  private asking: Promise<void> | undefined;

  constructor(private readonly lab: LabState) {}

  /** Several pages ask at once. */
  update(): Promise<void> {
    this.asking ??= this.ask().finally(() => { this.asking = undefined; });
    return this.asking;
  }

  close(): void {
    // The lab stops watching once nothing asks.
  }

  private async ask(): Promise<void> {
    const answer = await askControl(this.lab.control, { do: 'packets' });
    if (answer?.ok !== true) {
      this.list.trouble = answer?.text ?? 'the lab is down';
      return;
    }
    const { packets, knownUntil } = JSON.parse(answer.text) as LivePacketNews;
    this.list.add(packets, knownUntil);
    this.list.keepLast(LIVE_KEPT);
  }
}
