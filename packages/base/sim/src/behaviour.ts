// The interface between a machine and the node that it runs.

import type { Envelope } from './record.js';
import type { AnyRecord } from './schema.js';
import type { SimTime } from './time.js';

/** What a node does with what reaches it, and how an event changes its tables. */
export interface Behaviour {
  /** The first thing a run does, at time 0: the state a freshly booted machine comes up with. */
  boot(): void;
  onInput(body: AnyRecord): void;
  onEnvelope(envelope: Envelope): void;
  /** Applies one event, which happened at `at`, to the tables: total, trivial, the only writer of tables. */
  evolve(event: AnyRecord, at: SimTime): void;
  /** Whether an input or a message is for what is around the machine, and acts also while that stands still. */
  isOutside?(body: AnyRecord): boolean;
}
