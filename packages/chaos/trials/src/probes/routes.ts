// The routes of HTTP over which one service has called another.

import { type Call, type CallSink, routeOf } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import { referenceOf } from './inventory.js';
import type { ServerUse } from './server-uses.js';

export interface RouteUse extends ServerUse {
  /** As the key `request` of a fault takes it. */
  readonly request: string;
}

const ROUTES_MAX = 500;
/** Without what a pattern would take for more than itself. */
const PLAIN_ROUTE = /^[A-Z]+ \/[\w\-./*~%:@]*$/;

export class Routes implements CallSink {
  private readonly uses = new Map<string, RouteUse>();

  constructor(private readonly from: SimTime) {}

  add(call: Call): void {
    const { from, to, protocol, startedAt } = call;
    if (protocol !== 'http' || startedAt < this.from || !from.container || !to.container) return;
    const use = { client: referenceOf(from.container), server: referenceOf(to.container), request: routeOf(call) };
    if (this.uses.size < ROUTES_MAX && PLAIN_ROUTE.test(use.request)) this.uses.set(JSON.stringify(use), use);
  }

  all(): RouteUse[] {
    return [...this.uses.values()];
  }
}
