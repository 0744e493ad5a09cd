// What the process table needs from its node: a clock, an agenda, random streams, sockets and a view of the interfaces.

import type { PacketSocket, SocketFactory, UnixListeners } from '@netreel/kernel';
import type { Handler, Interleaving, ProcessorName, RandomStream, SimTime, Ticket } from '@netreel/sim';
import type { ComputingPort } from './computing/cpu-meter.js';
import type { NetView, ServiceControl } from './contract.js';
import type { EngineProcesses } from './socket-holders.js';
import type { TracingPort } from './tracer.js';
import type { WakeObserver } from './wake-observer.js';

export interface ProcessPort {
  now(): SimTime;
  /** Absent where the clock is never wrong. */
  trueNow?(): SimTime;
  /** How far the wall clock was stepped away from `now`. Absent where it never is. */
  clockStepNs?(): number;
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  cancel(ticket: Ticket): void;
  random(purpose: string): RandomStream;
  privateVariable?(name: string): string | undefined;
  sockets(netns: string): SocketFactory;
  /** A `link` of 0 stands for every link of the namespace. */
  packetSocket(netns: string, link: number): PacketSocket;
  netView(netns: string, privileged: boolean): NetView;
  /** Absent where computing is free. */
  readonly computing?: ComputingPort;
  readonly processor?: ProcessorName | undefined;
  readonly interleaving?: Interleaving | undefined;
  readonly services?: ServiceControl;
  /** Absent on a machine without Docker. */
  readonly engine?: EngineProcesses;
  /** Absent where nobody observes side effects. */
  readonly tracing?: TracingPort | undefined;
  wakes?: WakeObserver | undefined;
  /** The listeners on Unix sockets; absent where there are none. */
  readonly unix?: UnixListeners;
}

/** A handler that calls its argument, for scheduling a plain function. */
export const CALL: Handler<() => void> = { fire: (action) => action() };
