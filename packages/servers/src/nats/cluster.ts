// Servers that form a cluster: each is connected to every other, tells it what its clients want to hear, and hands on
// what they publish, over one step at the most. https://docs.nats.io/reference/reference-protocols/nats-server-protocol

import type { NatsServer } from './nats.js';
import { type Message } from './operation.js';
import type { Place } from './options.js';
import { Route } from './route.js';
import { Interests } from './subjects.js';

/** What clients of another server want to hear. */
export interface RemoteInterest { readonly route: Route; readonly subject: string; readonly queue: string;
  weight: number }

export class Cluster {
  /** By the other server's id. */
  readonly routes = new Map<string, Route>();
  readonly remote = new Interests<RemoteInterest>();
  /** How many clients here want a subject, by queue. */
  private readonly local = new Map<string, number>();
  name: string;
  /** Called with servers that this one has heard of and does not know. */
  onPlace: ((place: Place) => void) | undefined = undefined;

  constructor(readonly server: NatsServer) {
    const { name } = server.options.cluster!;
    this.name = name === '' ? server.id.slice(1, 23) : name;
  }

  open(peer: string, isDialled: boolean): Route {
    return new Route(this, peer, isDialled);
  }

  /** Where clients reach the servers of the cluster. */
  clientUrls(): string[] {
    const { port, options } = this.server;
    const own = port.addresses().map((address) => `${address}:${options.port}`);
    return [...new Set([...own, ...[...this.routes.values()].flatMap((route) => route.clientUrls)])];
  }

  /** Another server has said who it is. False when there is a better connection with it already. */
  enter(route: Route): boolean {
    const before = this.routes.get(route.remoteId);
    if (before !== undefined && before !== route) {
      if (!route.isPreferred || before.isPreferred) return false;
      this.leave(before);
      before.end();
    }
    this.routes.set(route.remoteId, route);
    for (const [key, weight] of this.local) {
      const [subject = '', queue = ''] = key.split(' ');
      route.send(interestLine(subject, queue, weight));
    }
    this.server.port.log(`${route.peer} - rid:${route.id} - Route connection created`);
    for (const other of this.routes.values()) if (other !== route) other.introduce(route.place);
    this.server.tellClients();
    return true;
  }

  leave(route: Route): void {
    if (this.routes.get(route.remoteId) !== route) return;
    this.routes.delete(route.remoteId);
    for (const interest of route.interests.values()) this.remote.remove(interest.subject, interest);
    route.interests.clear();
    this.server.port.log(`${route.peer} - rid:${route.id} - Router connection closed: Client Closed`);
    this.server.tellClients();
  }

  /** A client here wants to hear of a subject, or does not any more. */
  changed(subject: string, queue: string, by: 1 | -1): void {
    const key = queue === '' ? subject : `${subject} ${queue}`;
    const weight = (this.local.get(key) ?? 0) + by;
    if (weight === 0) this.local.delete(key);
    else this.local.set(key, weight);
    // How many there are matters for queues alone.
    if (queue === '' && weight !== (by === 1 ? 1 : 0)) return;
    for (const route of this.routes.values()) route.send(interestLine(subject, queue, weight));
  }

  /** Hands a message on to servers whose clients want it; `served`: queues that a client here was chosen of. How many
   * servers and queues got it. */
  forward(message: Message, to: string, served: ReadonlySet<string>): number {
    const byRoute = new Map<Route, { forAll: boolean; readonly queues: string[] }>();
    const queues = new Map<string, RemoteInterest[]>();
    const orderFor = (route: Route): { forAll: boolean; readonly queues: string[] } => {
      let order = byRoute.get(route);
      if (order === undefined) byRoute.set(route, order = { forAll: false, queues: [] });
      return order;
    };
    for (const interest of this.remote.matching(to)) {
      if (interest.queue === '') orderFor(interest.route).forAll = true;
      else if (!served.has(interest.queue)) queues.set(interest.queue, [...queues.get(interest.queue) ?? [], interest]);
    }
    for (const [queue, interests] of queues) orderFor(this.drawn(interests).route).queues.push(queue);
    for (const [route, { forAll, queues: named }] of byRoute) route.forward(message, to, forAll, named);
    return byRoute.size;
  }

  /** By how many members there are behind each server. */
  private drawn(interests: readonly RemoteInterest[]): RemoteInterest {
    let left = this.server.port.below(interests.reduce((sum, { weight }) => sum + weight, 0));
    return interests.find(({ weight }) => (left -= weight) < 0)!;
  }
}

function interestLine(subject: string, queue: string, weight: number): string {
  if (weight === 0) return `RS- $G ${subject}${queue === '' ? '' : ` ${queue}`}\r\n`;
  return `RS+ $G ${subject}${queue === '' ? '' : ` ${queue} ${weight}`}\r\n`;
}
