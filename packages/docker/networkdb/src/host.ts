// What gossip asks of the host around it.

import type { Handler, NodeSpec, QuirkName, RandomStream, SimTime, Ticket } from '@netreel/sim';
import type { GossipEvent } from './events.js';
import type { GossipMessage } from './messages.js';
import type { RecordValue, TableEntry } from './tables.js';

export interface GossipHost {
  /** Index of this host. */
  readonly node: number;
  /** All nodes of the lab; those of kind `host` may take part. */
  readonly nodes: readonly NodeSpec[];
  /** Of the swarm that this host is in; none when it is in none. */
  managers?(): readonly number[];
  /** Whether this lab does without a bug of Docker. */
  isFixed(quirk: QuirkName): boolean;
  /** What a bulk sync may carry, where Docker's limit is there. */
  readonly largestSyncBytes: number;
  /** Between two rounds of repair, if not Docker's time. */
  readonly syncEveryNs?: number | undefined;
  /** Whether nothing could keep a control message from arriving: see {@link Gossip.calmChanged}. */
  isFaultFree(): boolean;
  /** Whether no fault stands, though a host may have fallen silent in one that is over. */
  isWithoutFaults(): boolean;
  now(): SimTime;
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  cancel(ticket: Ticket): void;
  random(purpose: string): RandomStream;
  /** Records the event and applies it to the tables. */
  emit(event: GossipEvent): void;
  send(target: number, message: GossipMessage): void;
  /** For who derives something from the tables: one entry came, changed or went. */
  entryChanged(network: string, before: TableEntry | undefined, after: TableEntry | undefined): void;
  /** The entries of a network have not changed for a while: who derived something may put it in order. */
  idle?(network: string): void;
  /** Another host counts as dead from now on, and with it these endpoints on the networks that both are on. */
  memberFailed?(node: number, endpoints: readonly RecordValue[]): void;
  /** Another host came to a network that this one is on. The same entries count as before. */
  peerJoined(network: string): void;
  /** A host left a network, failed or came back: other entries count. */
  networkChanged(network: string): void;
}
