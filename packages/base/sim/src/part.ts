// A part of what runs on a machine that may be killed while the rest lives on, such as a daemon. What it had in mind
// waits until it is there again.

import type { Handler, Ticket } from './agenda.js';
import { contained } from './containment.js';
import type { Machine, MachinePort } from './machine.js';
import type { AnyRecord } from './schema.js';
import type { SimTime } from './time.js';

export class MachinePart implements MachinePort {
  readonly lab: Machine['lab'];
  readonly index: number;
  readonly name: string;
  readonly underlay: Machine['underlay'];
  private alive = true;
  /** By ticket, or a number below 0 for what has none, in the order in which it was due. */
  private readonly waiting = new Map<number, () => void>();
  private untimed = 0;
  /** Counts the calls of {@link abandonTimers}. */
  private generation = 0;

  constructor(private readonly machine: Machine) {
    ({ lab: this.lab, index: this.index, name: this.name, underlay: this.underlay } = machine);
  }

  get isAlive(): boolean {
    return this.alive;
  }

  now(): SimTime {
    return this.machine.now();
  }

  cause(): ReturnType<Machine['cause']> {
    return this.machine.cause();
  }

  emit(event: AnyRecord): void {
    this.machine.emit(event);
  }

  send(target: number, body: AnyRecord, waitNs?: number): ReturnType<Machine['send']> {
    return this.machine.send(target, body, waitNs);
  }

  random(purpose: string): ReturnType<Machine['random']> {
    return this.machine.random(purpose);
  }

  newId(kind: string, digits?: number): string {
    return this.machine.newId(kind, digits);
  }

  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket {
    const { generation } = this;
    const timer = { ticket: 0, fire: (): void => {
      if (generation !== this.generation) return;
      if (this.alive) handler.fire(argument);
      else this.waiting.set(timer.ticket, () => handler.fire(argument));
    } };
    timer.ticket = this.machine.schedule(at, timer, undefined);
    return timer.ticket;
  }

  cancel(ticket: Ticket): void {
    if (this.waiting.size === 0 || !this.waiting.delete(ticket)) this.machine.cancel(ticket);
  }

  /** Does something now, or as soon as the part is there again. */
  whenAlive(action: () => void): void {
    if (this.alive) action();
    else this.waiting.set(--this.untimed, action);
  }

  /** The timers that were set until now never fire. */
  abandonTimers(): void {
    this.generation++;
  }

  kill(): void {
    this.alive = false;
  }

  /** Is there again, and does what was due meanwhile. */
  revive(): void {
    this.alive = true;
    for (const [ticket, action] of this.waiting) {
      this.waiting.delete(ticket);
      contained('an event', () => this.machine.belatedly(action));
    }
  }
}
