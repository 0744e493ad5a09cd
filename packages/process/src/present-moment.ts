// Runs a child synchronously, for a parent that cannot wait in the middle of its step. Everything that the child does
// at this moment happens at once, and later work never happens.

import type { Handler, SimTime, Ticket } from '@netreel/sim';
import type { ProcessPort } from './process-port.js';
import type { ProcessWorld } from './process-start.js';

interface Due { readonly ticket: Ticket; readonly fire: () => void }

export class PresentMoment {
  /** The world of the child and its descendants. */
  readonly world: ProcessWorld;
  private due: Due[] = [];
  /** These tickets are negative, to differ from the agenda's. */
  private lastTicket = 0;

  constructor(outer: ProcessWorld) {
    const { port } = outer;
    this.world = { ...outer, port: Object.create(port, {
      schedule: { value: <A>(at: SimTime, handler: Handler<A>, argument: A): Ticket => (at > port.now()
        ? port.schedule(at, handler, argument) : this.add(() => handler.fire(argument))) },
      cancel: { value: (ticket: Ticket) => { if (!this.remove(ticket)) port.cancel(ticket); } },
    }) as ProcessPort };
  }

  pass(): void {
    for (let next = this.due.shift(); next !== undefined; next = this.due.shift()) next.fire();
  }

  private add(fire: () => void): Ticket {
    const ticket = --this.lastTicket;
    this.due.push({ ticket, fire });
    return ticket;
  }

  private remove(ticket: Ticket): boolean {
    if (ticket >= 0) return false;
    this.due = this.due.filter((each) => each.ticket !== ticket);
    return true;
  }
}
