// The processor's time. Programs take none as long as they work little at one moment. Beyond that, work takes virtual
// time, as it does on a real machine: a loop without end keeps a processor busy, and stops no clock.

import { MICROSECOND, MILLISECOND, type SimTime } from '@netreel/sim';

/** Steps that the processes of a container make at one moment before time has to pass. */
const CONTAINER_STEPS_MAX = 100_000;
/** The same for all processes of a machine. */
const MACHINE_STEPS_MAX = 1_000_000;
/** How long who has used that up is kept waiting; then a small part of it is there again. */
export const TIME_SLICE_NS = 100 * MILLISECOND;
const SLICES = 20;
/** So many times the steps of a moment, and the program never lets go of the processor by itself. */
const OVERDRAWN = 50;

/** Linux lets a sleep end this much late (prctl(2), PR_SET_TIMERSLACK), so none is shorter. */
export const TIMER_SLACK_NS = 50 * MICROSECOND;

/** What a process takes that goes on after a wait, and one that begins. */
export const WAKE_STEPS = 5;
export const FORK_STEPS = 20;

/** What the start of Node.js or Python takes, once so many were started without a pause. */
const INTERPRETER_NS = 40 * MILLISECOND;
const INTERPRETERS_AT_ONCE = 50;
/** The same for processes that are killed if they wait. */
const INTERPRETERS_OF_ONE_MOMENT = 100;

/** Counts what several processes work at one moment. */
export class Processor {
  private at: SimTime = -1;
  private steps = 0;
  private most: number;
  private exhaustedAt: SimTime = -Infinity;
  /** When all interpreters so far would have started, one after the other. */
  private queuedUntil: SimTime = 0;

  private constructor(private readonly fullSteps: number, private readonly parent: Processor | undefined,
    private readonly interpretersAtOnce = INTERPRETERS_AT_ONCE) {
    this.most = fullSteps;
  }

  static ofMachine(): Processor {
    return new Processor(MACHINE_STEPS_MAX, undefined);
  }

  static ofContainer(machine: Processor): Processor {
    return new Processor(CONTAINER_STEPS_MAX, machine);
  }

  /** For processes that are killed if they wait. */
  static ofOneMoment(): Processor {
    return new Processor(CONTAINER_STEPS_MAX, undefined, INTERPRETERS_OF_ONE_MOMENT);
  }

  /** Counts work. True when time has to pass before there is more. */
  use(now: SimTime, steps: number): boolean {
    if (now !== this.at) {
      this.most = now - this.exhaustedAt <= TIME_SLICE_NS ? this.fullSteps / SLICES : this.fullSteps;
      this.at = now;
      this.steps = 0;
    }
    this.steps += steps;
    const isExhausted = this.steps > this.most;
    if (isExhausted) this.exhaustedAt = now;
    return this.parent?.use(now, steps) === true || isExhausted;
  }

  /** Counts the start of an interpreter. Returns how long that has to wait. */
  queueInterpreter(now: SimTime): number {
    this.queuedUntil = Math.max(this.queuedUntil, now) + INTERPRETER_NS;
    return Math.max(0, this.queuedUntil - this.interpretersAtOnce * INTERPRETER_NS - now);
  }

  /** Whether a program works on though it was told long ago to let time pass. It is told so once: whoever works after
   * it has done nothing wrong. */
  isOverdrawn(): boolean {
    if (this.steps <= OVERDRAWN * this.fullSteps) return false;
    this.steps = this.fullSteps;
    return true;
  }
}
