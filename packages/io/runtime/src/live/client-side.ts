// The clients that a node's own process serves. What they order is held here until the conductor gives it a moment;
// what they are answered is told to them here, once it is in the journal. Of those, only counts go over the bus.

import type { ClientOrder, ControlMessage } from '@netreel/protocol';
import type { AnyRecord, HistoryRecord } from '@netreel/sim';
import { Relay, type RelayListener, type Relayed } from './relay.js';

/** Clients of one node, as whoever serves them shows them to its process. */
export interface NodeClients extends RelayListener {
  /** Begins to serve them. */
  open(conductor: ConductorLink): Promise<void>;
  /** A window was lived and recorded; `answers` are for clients here, or for such as are gone. */
  lived(answers: readonly HistoryRecord[]): void;
  /** Whom they keep waiting: nobody, somebody for time to pass, or the lab for a person. */
  waiting(): 'nobody' | 'time' | 'person';
  close(): Promise<void>;
}

/** What the clients of a node have of its process. */
export interface ConductorLink {
  /** Counts the lives of this node's process, from 1. */
  readonly life: number;
  /** Has a record admitted at this node. */
  readonly order: (body: AnyRecord) => void;
  /** Sends an item to the conductor, which gets each one once and in order. */
  readonly relay: (item: object) => void;
}

/** The first item that an agent relays to a conductor. `address` is empty if the host serves no Docker API. */
export interface ApiReport {
  readonly kind: 'api';
  readonly address: string;
  readonly isSecured: boolean;
}

/** An input as a grant has it. */
export interface GrantedInput {
  readonly at: number;
  readonly body: AnyRecord;
}

/** Each life of a process numbers its calls from another multiple of this: none is taken for one of a life before. */
export const CALLS_OF_A_LIFE = 1_000_000_000;

/** The conductor is told again after this long, while something is held. Milliseconds. */
const REPEAT_MS = 100;

export class ClientSide {
  private readonly held = new Map<number, AnyRecord>();
  private count = 0;
  private asking = false;
  private timer: NodeJS.Timeout | undefined;
  private readonly relay: Relay;

  constructor(private readonly node: string, private readonly clients: NodeClients, private readonly life: number,
    private readonly publish: (message: ControlMessage) => void) {
    this.relay = new Relay(life, publish, clients);
  }

  async open(): Promise<void> {
    await this.clients.open({ life: this.life, order: (body) => this.order(body),
      relay: (item) => this.relay.send(item) });
    this.timer = setInterval(() => { if (this.held.size > 0) this.ask(); }, REPEAT_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    this.relay.close();
    await this.clients.close();
  }

  relayed(message: Relayed): void {
    this.relay.hear(message);
  }

  /** Inputs with what clients sent in its place. */
  inputsOf(granted: readonly GrantedInput[]): readonly GrantedInput[] {
    return granted.map(({ at, body }) =>
      ({ at, body: body.type === 'ClientOrder' ? this.take(body as unknown as ClientOrder) : body }));
  }

  /** Tells clients what was answered; whether anybody was. */
  tell(answers: readonly HistoryRecord[]): { readonly waits: string; readonly told: boolean } {
    this.clients.lived(answers);
    return { waits: this.clients.waiting(), told: answers.length > 0 };
  }

  private order(body: AnyRecord): void {
    this.held.set(++this.count, body);
    if (this.asking) return;
    // What comes in one turn is asked for together.
    this.asking = true;
    setImmediate(() => {
      this.asking = false;
      this.ask();
    });
  }

  private ask(): void {
    this.publish({ type: 'Asked', node: this.node, life: this.life, count: this.count,
      first: this.held.keys().next().value ?? this.count + 1, waits: this.clients.waiting() });
  }

  private take({ life, number }: ClientOrder): AnyRecord {
    const body = life === this.life ? this.held.get(number) : undefined;
    if (life === this.life) this.held.delete(number);
    // A process that died took with it what its clients had ordered and nobody had recorded. The moment was given, and
    // windows follow from inputs: an input stands there all the same, and does nothing.
    return body ?? { type: 'ApiAbandoned', call: 0 } as AnyRecord;
  }
}
