// The event loop of one program, as libuv has it, in virtual time: what was completed, what the kernel has to say, then
// immediates, closings and timers, until nothing is due at this moment.

import type { Sys } from '@netreel/process';
import { NEVER, type SimTime } from '@netreel/sim';
import type { Foreign } from '../internals/foreign.js';
import type { AsyncContext, AsyncContexts } from './async-context.js';
import type { Clock } from './clock.js';

/** Something that can keep a program alive: a socket, a signal, a child. */
export interface Handle {
  /** `ref()` and `unref()`. */
  readonly held: boolean;
  /** False for one that waits for nothing: it lets the program end, as with libuv. */
  readonly isActive?: boolean;
  /** The kernel had something to say of it. */
  poll?(): void;
}

interface Alarm {
  readonly at: SimTime;
  readonly wake: () => void;
}

/** What the loop leans on. */
export interface LoopOwner {
  readonly sys: Pick<Sys, 'wakeObserver'>;
  readonly clock: Clock;
  readonly contexts: AsyncContexts;
  readonly work?: { settle(): boolean } | undefined;
  runMicrotasks(): void;
  /** An error that no code of the program caught. */
  uncaught(error: unknown): void;
  /** The program has ended: nothing of it runs any more. */
  readonly hasEnded: boolean;
}

/** After so many rounds time has to pass. */
const ROUNDS_AT_ONE_MOMENT_MAX = 10_000;

export class Loop {
  readonly handles = new Set<Handle>();
  readonly closings: (() => void)[] = [];
  onReadable: (() => void) | undefined = undefined;
  /** Set by the bindings of timers and of the queue of ticks. */
  processImmediate: Foreign = undefined as unknown as Foreign;
  processTimers: Foreign = undefined as unknown as Foreign;
  processTicks: Foreign = undefined as unknown as Foreign;
  /** `immediateInfo`: how many there are, how many hold the program, and whether some are left over. */
  immediates: Uint32Array = new Uint32Array(3);
  /** `tickInfo`: whether there are ticks, and rejections that nobody heeded. */
  ticks: Uint8Array = new Uint8Array(2);
  /** Whether any timer has a reference. The timeouts of sockets never do. */
  timerHeld = false;
  /** Milliseconds of {@link Clock.loopMs}. */
  private timerMs = Infinity;
  private completions: (() => void)[] = [];
  private readonly nativeImmediates: (() => void)[] = [];
  /** Handles of which the kernel said something. */
  private ready = new Set<Handle>();
  private readonly alarms = new Set<Alarm>();
  private isCalling = false;
  /** Calls that are under way. */
  private requests = 0;

  constructor(private readonly owner: LoopOwner) {}

  // --- seen from the bindings ---

  /** What real Node.js does by another thread is done at once; its callback comes in order of the calls. */
  complete(callback: () => void): void {
    this.begin();
    const context = this.owner.contexts.capture();
    this.soon(() => {
      this.end();
      callback();
    }, context);
  }

  /** A callback from below, at this moment. */
  soon(callback: () => void, context?: AsyncContext): void {
    this.completions.push(context === undefined ? callback : () => context(callback));
    this.onReadable?.();
  }

  /** What C++ puts off until the immediates of this round, and does before those of the program. */
  beforeImmediates(callback: () => void): void {
    this.nativeImmediates.push(callback);
    this.onReadable?.();
  }

  /** A call has begun that will be answered: the program lives as long. */
  begin(): void {
    this.requests++;
  }

  end(): void {
    this.requests--;
  }

  mark(handle: Handle): void {
    this.ready.add(handle);
    this.onReadable?.();
  }

  forget(handle: Handle): void {
    this.handles.delete(handle);
    this.ready.delete(handle);
  }

  closing(callback: () => void, context?: AsyncContext): void {
    this.closings.push(context === undefined ? callback : () => context(callback));
    this.onReadable?.();
  }

  /** Calls `wake` at a moment of virtual time; what it answers takes that back. */
  alarm(at: SimTime, wake: () => void): () => void {
    const alarm: Alarm = { at, wake };
    this.alarms.add(alarm);
    return () => {
      this.alarms.delete(alarm);
    };
  }

  setTimer(afterMs: number): void {
    this.timerMs = this.owner.clock.loopMs + Math.max(1, afterMs);
  }

  // --- seen from the program ---

  readable(): boolean {
    return this.ready.size > 0 || this.completions.length + this.nativeImmediates.length + this.closings.length > 0;
  }

  /** When there is something to do again, if the kernel has nothing to say before. */
  get nextAt(): SimTime {
    let next = this.timerMs === Infinity ? NEVER : this.owner.clock.wakeUpFor(this.timerMs);
    for (const { at } of this.alarms) if (at < next) next = at;
    return next;
  }

  /** It would go on at once. Immediates that were unref'd wait until something else happens. */
  get hasImmediates(): boolean {
    return this.immediates[1]! > 0;
  }

  isDueAt(at: SimTime): boolean {
    return this.readable() || this.hasImmediates || this.nextAt <= at;
  }

  get isAlive(): boolean {
    if (this.requests > 0 || this.immediates[1]! > 0 || (this.timerMs < Infinity && this.timerHeld)) return true;
    for (const handle of this.handles) if (handle.held && handle.isActive !== false) return true;
    return this.closings.length > 0;
  }

  /** One callback from below, and what it leaves behind: ticks and promises. After an exception these wait for the
   * next callback, as in Node.js. `context`: of the call that it answers. */
  call(action: () => void, context?: AsyncContext): void {
    const { owner, ticks, isCalling } = this;
    if (owner.hasEnded) return;
    this.isCalling = true;
    try {
      if (context === undefined) action();
      else context(action);
      if (ticks[0] === 0) owner.runMicrotasks();
      if (ticks[0] !== 0 || ticks[1] !== 0) this.processTicks();
    } catch (error) {
      owner.uncaught(error);
    }
    this.isCalling = isCalling;
  }

  /** What native code calls, whether the program has called that or the kernel. No error of the program may go through
   * native code: it comes to light behind it. */
  callback<T>(action: () => T, context?: AsyncContext): T | undefined {
    let result: T | undefined;
    const step = (): void => {
      result = action();
    };
    if (!this.isCalling) {
      this.call(step, context);
      return result;
    }
    try {
      if (context === undefined) step();
      else context(step);
    } catch (error) {
      this.soon(() => {
        throw error;
      });
    }
    return result;
  }

  /** All that is due at this moment. */
  turn(): void {
    const { owner, immediates } = this;
    this.ring();
    for (let turns = 0; !owner.hasEnded && turns < ROUNDS_AT_ONE_MOMENT_MAX; turns++) {
      let isBusy = this.completeAll();
      if (this.nativeImmediates.length > 0) {
        isBusy = true;
        for (const callback of this.nativeImmediates.splice(0)) this.call(callback);
      }
      if (immediates[0]! > 0 && (isBusy || this.hasImmediates || this.wakesUp)) {
        isBusy ||= this.hasImmediates;
        do this.call(() => this.processImmediate());
        while (immediates[2] !== 0 && !owner.hasEnded);
      }
      for (const closing of this.closings.splice(0)) {
        isBusy = true;
        this.call(closing);
      }
      if (this.timerMs <= owner.clock.loopMs) {
        isBusy = true;
        this.runTimers();
      }
      if (!isBusy || owner.work?.settle() === true) return;
    }
  }

  /** Whether libuv would go through its loop now, although no callback and no held immediate waits. */
  private get wakesUp(): boolean {
    return this.closings.length > 0 || (this.timerMs <= this.owner.clock.loopMs && this.isAlive);
  }

  private ring(): void {
    if (this.alarms.size === 0) return;
    const now = this.owner.clock.now();
    for (const alarm of this.alarms) {
      if (alarm.at > now) continue;
      this.alarms.delete(alarm);
      alarm.wake();
    }
  }

  private completeAll(): boolean {
    const { completions, ready } = this;
    if (completions.length === 0 && ready.size === 0) return false;
    this.completions = [];
    this.ready = new Set();
    for (const completion of completions) this.call(completion);
    for (const handle of ready) handle.poll?.();
    return true;
  }

  /** Runs those that are due. The library goes on with the others when it is called again after an error. */
  private nextTimer(): number {
    const { owner } = this;
    for (;;) {
      try {
        return Number(this.processTimers(owner.clock.loopMs));
      } catch (error) {
        owner.uncaught(error);
      }
    }
  }

  private runTimers(): void {
    this.timerMs = Infinity;
    this.owner.sys.wakeObserver?.timedOut();
    this.call(() => {
      const { clock } = this.owner;
      const next = this.nextTimer();
      this.timerHeld = next > 0;
      if (next !== 0) this.timerMs = Math.max(Math.abs(next), clock.loopMs + 1);
    });
  }
}
