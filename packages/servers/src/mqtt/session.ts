// What a broker knows of a client, connected or not: what it wants to hear, and messages that it has not confirmed.

import type { MqttClient } from './client.js';
import { type Property } from './properties.js';

export interface MqttMessage {
  readonly topic: string;
  readonly payload: string;
  readonly qos: number;
  readonly isRetained: boolean;
  readonly properties: readonly Property[];
  /** Virtual time; Infinity: never. */
  readonly expiresAt: number;
  /** Who has published it. */
  readonly from: string;
}

export interface MqttSubscription {
  readonly session: MqttSession;
  readonly filter: string;
  readonly qos: number;
  readonly noLocal: boolean;
  readonly keepsRetained: boolean;
  readonly id: number | undefined;
  /** Of several with one name a single one is told. */
  readonly group: string;
}

/** A message on its way to the client. */
export interface Outgoing {
  readonly message: MqttMessage;
  readonly qos: number;
  readonly subscriptionId: number | undefined;
  /** QoS 2: the client has it, and was told so. */
  isReleased: boolean;
}

/** Messages that wait for a client: mosquitto's max_queued_messages. */
const QUEUE_MAX = 1000;

export class MqttSession {
  readonly subscriptions = new Map<string, MqttSubscription>();
  /** By packet. */
  readonly inflight = new Map<number, Outgoing>();
  queue: Outgoing[] = [];
  /** QoS 2: told, and not released yet. */
  readonly incoming = new Map<number, MqttMessage>();
  client: MqttClient | undefined = undefined;
  /** How long it stays after the connection. */
  expiryNs = 0;
  /** When it is over; while there is no connection. */
  endsAt = Infinity;
  private nextPacket = 0;

  constructor(readonly id: string) {}

  packetId(): number {
    do this.nextPacket = this.nextPacket % 65_535 + 1; while (this.inflight.has(this.nextPacket));
    return this.nextPacket;
  }

  /** False when the message is lost. */
  deliver(outgoing: Outgoing): boolean {
    const { client } = this;
    if (outgoing.qos === 0) {
      client?.publish(outgoing, 0, false);
      return true;
    }
    if (client !== undefined && this.inflight.size < client.receiveMaximum) {
      this.send(outgoing);
      return true;
    }
    if (this.queue.length >= QUEUE_MAX) return false;
    this.queue.push(outgoing);
    return true;
  }

  private send(outgoing: Outgoing): void {
    const packet = this.packetId();
    this.inflight.set(packet, outgoing);
    this.client!.publish(outgoing, packet, false);
  }

  /** The client has confirmed something: there is room for more. */
  goOn(now: number): void {
    while (this.client !== undefined && this.queue.length > 0 && this.inflight.size < this.client.receiveMaximum) {
      const next = this.queue.shift()!;
      if (next.message.expiresAt > now) this.send(next);
    }
  }

  /** What it had not confirmed goes again. */
  resume(now: number): void {
    for (const [packet, outgoing] of this.inflight) {
      if (outgoing.isReleased) this.client!.release(packet);
      else this.client!.publish(outgoing, packet, true);
    }
    this.goOn(now);
  }

  get heldBytes(): number {
    let bytes = 0;
    for (const { message } of [...this.queue, ...this.inflight.values()]) bytes += message.payload.length + 100;
    return bytes;
  }
}
