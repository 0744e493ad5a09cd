// A process whose parent cannot wait, as it is in the midst of a step: all that it does at this moment is done at
// once. What it would do later never comes.

import type { Handler, SimTime, Ticket } from '@netreel/sim';
import type { ProcessPort } from './process-port.js';
import type { ProcessWorld } from './process-start.js';

interface Due { readonly ticket: Ticket; readonly fire: () => void }

export class PresentMoment {
  /** For the process and all that it starts. */
  readonly world: ProcessWorld;
  private due: Due[] = [];
  /** Below 0, as the agenda's are above. */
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
