// What a conductor says to nodes, said again until every one has answered. Numbers grow over all conductors of a run:
// nodes heed no older one, and no late answer is taken for a new one.

import { type Codec, type ControlMessage } from '@netreel/protocol';
import type { Bus, Subscription } from '../bus/bus.js';
import { allReports, controlSubject, senderOf } from '../bus/subjects.js';
import { TimeTried, wallClock } from '../clock.js';
import { Roster } from './roster.js';
import { Replaced } from './trouble.js';
import { WAIT_CAUSES, type WaitListener } from './waits.js';

export type NodeOrder = Extract<ControlMessage, { type: 'Grant' | 'Locate' }>;
export type NodeAnswer = Extract<ControlMessage, { type: 'Done' | 'Located' | 'Lost' }>;

export interface OrdersOptions {
  readonly run: string;
  readonly bus: Bus;
  readonly codec: Codec;
  /** The first conductor of a run is 1, each further one more. */
  readonly epoch?: number;
  /** An order without an answer is repeated after this long, then ever less often. Milliseconds. */
  readonly repeatMs?: number;
  /** A node that has not answered for this long is given up; never if not given. Milliseconds. */
  readonly patienceMs?: number;
  /** Told which nodes keep the run waiting, and why. */
  readonly onWait?: WaitListener;
  /** Told what clients of node processes have ordered. */
  readonly onAsked?: (asked: Asked) => void;
}

export type Asked = Extract<ControlMessage, { type: 'Asked' }>;

/** Orders that are out, and what has come back. */
interface Waiting {
  readonly window: number;
  readonly answers: Map<string, NodeAnswer>;
  /** Encoded orders that have no answer yet, by node. */
  readonly pending: Map<string, Uint8Array>;
  wake?: () => void;
}

/** A node process stayed silent for too long. */
export class NodeSilent extends Error {
  override readonly name = 'NodeSilent';
}

const LONGEST_PAUSE_MS = 2_000;
/** Shorter silences are ordinary work. */
const REPORT_AFTER_MS = 500;
/** More orders than one conductor ever gives. */
const ORDERS_APART = 2 ** 36;

export class Orders {
  /** Orders that had to be said again. */
  repeats = 0;
  private number: number;
  private waiting: Waiting | undefined;
  private subscription: Subscription | undefined;
  private readonly roster = new Roster();
  /** How long nodes were waited for since one of them was heard. */
  private waited = this.newWait();
  /** Why this conductor can give no more orders. */
  private failure: Error | undefined;

  constructor(private readonly options: OrdersOptions) {
    this.number = (options.epoch ?? 1) * ORDERS_APART;
  }

  async listen(): Promise<void> {
    const { bus, run, codec } = this.options;
    this.subscription ??= await bus.subscribe(allReports(run), (subject, bytes) => {
      const decoded = codec.decodeRecord(bytes);
      if (decoded.ok) this.heard(senderOf(subject), decoded.record as ControlMessage);
    });
  }

  /** Gives each node its order; the answers by node. `make` gets the number that they all carry. */
  async give(make: (window: number) => readonly NodeOrder[]): Promise<ReadonlyMap<string, NodeAnswer>> {
    const { codec, repeatMs = 200, patienceMs = Infinity, onWait } = this.options;
    const window = ++this.number;
    const pending = new Map(make(window).map((order) => [order.node, codec.encodeRecord(order)]));
    const waiting: Waiting = { window, answers: new Map(), pending };
    this.waiting = waiting;
    this.waited = this.newWait();
    for (let pauseMs = repeatMs, totalMs = 0; pending.size > 0; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      if (this.failure !== undefined) throw this.failure;
      if (this.waited.ms() > patienceMs) {
        throw new NodeSilent(`${this.roster.describe([...pending.keys()])} did not answer for ${patienceMs / 1000} s`);
      }
      if (totalMs >= REPORT_AFTER_MS) onWait?.(this.roster.waitFor([...pending.keys()]));
      if (totalMs > 0) this.repeats++;
      totalMs += pauseMs;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, pauseMs);
        waiting.wake = () => {
          clearTimeout(timer);
          resolve();
        };
        for (const [node, bytes] of pending) this.publish(node, bytes);
      });
    }
    onWait?.(undefined);
    return waiting.answers;
  }

  /** Whoever waits for a node waits no longer: what was ordered last may be lived by some and not by others. */
  abandon(): void {
    this.subscription?.unsubscribe();
    this.fail(new NodeSilent('the wait for an answer was abandoned'));
  }

  /** Tells every node that the run is over. */
  async stop(nodes: readonly string[], reason: string): Promise<void> {
    const { bus, codec } = this.options;
    const bytes = codec.encodeRecord({ type: 'Stop', reason } as ControlMessage);
    for (const node of nodes) this.publish(node, bytes);
    await bus.flush();
    this.subscription?.unsubscribe();
  }

  private fail(error: Error): void {
    this.failure = error;
    this.waiting?.wake?.();
  }

  private newWait(): TimeTried {
    return new TimeTried(wallClock, 2 * LONGEST_PAUSE_MS);
  }

  private publish(node: string, bytes: Uint8Array): void {
    this.options.bus.publish(controlSubject(this.options.run, node), bytes);
  }

  /** `node` comes from the subject, which the server can vouch for. */
  private heard(node: string, message: ControlMessage): void {
    if ('node' in message && message.node !== node) return;
    if ('machine' in message) this.roster.runsOn(node, message.machine);
    const order = this.waiting?.pending.get(node);
    if (message.type === 'Asked') {
      this.options.onAsked?.(message);
    } else if (message.type === 'Hello' && order !== undefined) {
      // A process that has just started has missed its order.
      this.publish(node, order);
    } else if (message.type === 'Waits' && order !== undefined) {
      const cause = WAIT_CAUSES.find((each) => each === message.cause);
      this.roster.delayed(node, cause === undefined ? undefined : { cause, reason: message.reason });
      this.waited = this.newWait();
    } else if (message.type === 'Done' || message.type === 'Located' || message.type === 'Lost') {
      this.answered(message);
    }
  }

  private answered(answer: NodeAnswer): void {
    const { waiting } = this;
    if (answer.window > this.number) {
      this.fail(Math.floor(answer.window / ORDERS_APART) > (this.options.epoch ?? 1)
        ? new Replaced('another conductor has taken over the run')
        : new Error('the journal lost the epoch of the previous conductor; a restart takes a new one'));
    } else if (answer.window === waiting?.window && waiting.pending.delete(answer.node)) {
      waiting.answers.set(answer.node, answer);
      this.roster.answered(answer.node);
      if (waiting.pending.size === 0) waiting.wake?.();
    }
  }
}
