// The waits of one process. Every wake-up goes through the agenda, so no program runs inside the kernel's receive path.
// A frozen program is not woken.

import { type Handler, NEVER, type Operation, SPIN_GAP_NS, type SimTime, type Ticket, suspended } from '@netreel/sim';
import type { Sys } from './contract.js';
import type { ControlGroup } from './control-group.js';
import { TIME_SLICE_NS, WAKE_STEPS } from './cpu.js';
import { ProgramFailure } from './failure.js';
import { CALL, type ProcessPort } from './process-port.js';
import type { Tracer } from './tracer.js';

export type Waitable = Parameters<Sys['waitReadable']>[0][number];

export interface Wakeup { readonly call: () => void; readonly cancel: () => void; readonly rearm: () => void }

/** The process that waits. */
export interface Waiter {
  readonly exitCode: number | undefined;
  /** The program has made a step. */
  stepped(): void;
  readonly argv: readonly string[];
  readonly tracer: Tracer | undefined;
  /** The program has thrown. */
  failed(error: unknown): void;
}

/**
 * So many waits in a row in which no time passes end a program. Work never gets there: after a fifth of that many steps
 * at one moment, a container has to let time pass (cpu.ts).
 */
const SPIN_WAITS = 500_000;

/** One handler serves all alarms, so thousands of sleeping containers need no closure each. */
const ALARM: Handler<Waiting> = { fire: (waiting) => waiting.woken() };

export class Waiting {
  /** Ends the present wait because a caught signal arrived. */
  interrupt: (() => void) | undefined = undefined;
  /** Whether a caught signal has arrived that no wait has reported yet. */
  signalled = false;
  /** Whether the program is in the middle of a step. */
  running = false;
  /** Removes the callbacks of the present wait. */
  private disarm: (() => void) | undefined = undefined;
  /** The timer of a plain sleep, and its continuation. */
  private alarmed: Ticket | undefined = undefined;
  private resume: (() => void) | undefined = undefined;

  /** The waits since time last passed, and the moment of the latest. */
  private spinWaits = 0;
  private waitedAt: SimTime = 0;

  /** The actions held until SIGCONT, while the process is stopped by a signal. */
  private halted: (() => void)[] | undefined = undefined;

  constructor(private readonly port: ProcessPort, private readonly group: ControlGroup,
    private readonly waiter: Waiter) {}

  get frozen(): boolean {
    return this.group.frozen || this.halted !== undefined;
  }

  halt(): void {
    this.halted ??= [];
  }

  go(): void {
    const held = this.halted ?? [];
    this.halted = undefined;
    for (const action of held) this.soon(action);
  }

  /**
   * Waits until `wake` is called, which must not happen within `arm`. `arm` returns a function that removes its
   * callbacks.
   */
  park<T>(arm: (wake: (value: T) => void) => () => void): Operation<T> {
    return suspended<T>((resume) => {
      this.disarm = arm((value) => {
        this.stop();
        this.step(() => resume(value));
      });
    });
  }

  sleep(ns: number): Operation<void> {
    this.countWait();
    return suspended<void>((resume) => {
      const until = this.port.now() + ns;
      if (until >= NEVER) return;
      this.resume = resume as () => void;
      this.port.wakes?.waits(this, this.port.now(), until);
      this.alarmed = this.port.schedule(until, ALARM, this);
    });
  }

  /** Sleeps, and returns 0. If `takes` returns true, the table has parked the process and this generator is dropped. */
  *rest(ns: number, takes: ((ns: number) => boolean) | undefined): Operation<number> {
    if (takes?.(ns) === true) yield () => undefined;
    yield* this.sleep(ns);
    return 0;
  }

  /** Continues the sleep of a parked process, which ends with `alarm`. */
  *asleep(alarm: Ticket | undefined): Operation<number> {
    yield* suspended<void>((resume) => {
      this.resume = resume as () => void;
      this.alarmed = alarm;
    });
    return 0;
  }

  /** Ends a sleep. */
  woken(): void {
    const resume = this.resume!;
    this.port.wakes?.timedOut(this);
    this.stop();
    this.step(resume);
  }

  /** Waits until the source is readable. With `interruptible`, a caught signal ends the wait too. */
  *forText(source: { onReadable: (() => void) | undefined }, interruptible: boolean): Operation<void> {
    yield* this.park<void>((wake) => {
      const wakeup = this.once(() => wake());
      source.onReadable = wakeup.call;
      if (interruptible) this.interrupt = wakeup.call;
      return () => {
        wakeup.cancel();
        source.onReadable = undefined;
      };
    });
  }

  /** See `Sys.waitReadable`. */
  *forSockets(sockets: readonly Waitable[], until: SimTime, serve?: () => boolean): Operation<boolean> {
    this.countWait();
    const ready = (): boolean => sockets.some((socket) => socket.readable());
    if (ready()) return true;
    if (!this.signalled && until > this.port.now()) {
      yield* this.park<void>((wake) => {
        const stopAlarm = this.alarm(until, () => wake());
        const wakeup = this.once(() => {
          wakeup.rearm();
          if (serve === undefined || !this.serves(serve)) wake();
        });
        for (const socket of sockets) socket.onReadable = wakeup.call;
        this.interrupt = wakeup.call;
        return () => {
          stopAlarm();
          wakeup.cancel();
          for (const socket of sockets) socket.onReadable = undefined;
        };
      });
      // Frames at a line's full speed wake their reader more often than once a microsecond.
      if (this.port.now() < until) this.spinWaits = 0;
    }
    this.signalled = false;
    return ready();
  }

  /** Calls `serve` if the program could take a step at once. That spares resuming its generators. */
  private serves(serve: () => boolean): boolean {
    const { group } = this;
    const now = this.port.now();
    if (this.signalled || this.frozen || group.runsAt(now) > now || group.usesProcessor(now, WAKE_STEPS)) return false;
    let isServed = false;
    this.contained(() => { isServed = serve(); });
    return isServed;
  }

  /** Ends a program whose waits let no time pass: it would keep its node at one moment for ever. */
  private countWait(): void {
    const now = this.port.now();
    if (now - this.waitedAt >= SPIN_GAP_NS) this.spinWaits = 0;
    this.waitedAt = now;
    if (++this.spinWaits < SPIN_WAITS) return;
    const reason = `it woke ${SPIN_WAITS} times while no time passed`;
    this.group.caveat('program-ended', this.waiter.argv[0] ?? '', reason);
    throw new ProgramFailure(`ended by Netreel: ${reason}`, 'SIGXCPU');
  }

  /** Lets the program run on, unless it is frozen or gone. */
  step(action: () => void): void {
    if (this.waiter.exitCode !== undefined) return;
    if (this.frozen) {
      this.hold(() => this.step(action));
      return;
    }
    const now = this.port.now();
    const runsAt = this.group.runsAt(now);
    if (runsAt > now) {
      this.port.schedule(runsAt, CALL, () => this.step(action));
    } else if (this.group.usesProcessor(now, WAKE_STEPS)) {
      this.port.schedule(now + TIME_SLICE_NS, CALL, () => this.step(action));
    } else {
      this.contained(action);
    }
  }

  /** Runs code of the program. An error that it throws ends only that program. */
  contained(action: () => void): void {
    const isWithin = this.running;
    const { tracing, wakes } = this.port;
    const outerActor = wakes?.enter(this);
    const outer = tracing?.running;
    this.running = true;
    if (tracing !== undefined) tracing.running = this.waiter;
    try {
      action();
    } catch (error) {
      this.waiter.failed(error);
    }
    if (tracing !== undefined) tracing.running = outer;
    wakes?.enter(outerActor);
    this.running = isWithin;
    if (!isWithin) this.waiter.stepped();
  }

  /** Holds an action until the process is thawed or continued. */
  hold(action: () => void): void {
    (this.group.frozen || this.halted === undefined ? this.group.held : this.halted).push(action);
  }

  stop(): void {
    this.interrupt = undefined;
    const { disarm } = this;
    this.disarm = undefined;
    disarm?.();
    if (this.alarmed === undefined) return;
    this.port.cancel(this.alarmed);
    this.alarmed = undefined;
    this.resume = undefined;
  }

  /** Calls `action` from the agenda, unless the returned function is called first. */
  alarm(until: SimTime, action: () => void): () => void {
    if (until >= NEVER) return () => undefined;
    const { port } = this;
    const { wakes } = port;
    wakes?.waits(this, port.now(), until);
    const ticket = port.schedule(until, CALL, wakes === undefined ? action : () => {
      wakes.timedOut(this);
      action();
    });
    return () => port.cancel(ticket);
  }

  /** A callback that leads to one `action` through the agenda, however often it is called until `rearm`. */
  once(action: () => void): Wakeup {
    let ticket: Ticket | undefined;
    return {
      call: () => {
        this.port.wakes?.wakes(this);
        ticket ??= this.soon(action);
      },
      cancel: () => { if (ticket !== undefined) this.port.cancel(ticket); },
      rearm: () => { ticket = undefined; },
    };
  }

  soon(action: () => void): Ticket {
    return this.port.schedule(this.port.now(), CALL, action);
  }
}
