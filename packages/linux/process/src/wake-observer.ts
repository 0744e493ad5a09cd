// Hears who runs, and why it has woken. It only looks on, so it can also watch a re-execution.

import type { SimTime } from '@netreel/sim';

export interface RequestEnd {
  /** A workload that does not know its name is told by its target, and by when its first request was due. */
  readonly workload: string | { readonly target: string; readonly firstDueAt: SimTime };
  /** Such as `request 17`. */
  readonly request: string;
  readonly failure: string | undefined;
}

/** An actor is a process, or a thread of a real program. */
export interface WakeObserver {
  /** The actor runs from now on. Returns the one that ran before. */
  enter(actor: object | undefined): object | undefined;
  /** It begins a wait with a deadline. Both times are by its own clock. */
  waits(actor: object, now: SimTime, until: SimTime): void;
  /** Without an actor, the one that runs has found its timer due. */
  timedOut(actor?: object): void;
  /** Whoever runs now ends the wait of this actor. */
  wakes(actor: object): void;
  /** A real or hosted program begins in this namespace. */
  guestBegan(netns: string): void;
  /** The running actor begins a request of a workload, which was due `lateNs` ago. The result is called at its end. */
  beginRequest(netns: string, lateNs: number): (end: RequestEnd) => void;
}
