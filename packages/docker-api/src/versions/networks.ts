// How versions differ in networks.

import type { JsonObject } from '../json.js';
import { withUnusedMac } from '../network/request.js';
import type { Change } from './change.js';
import { inside, tellEach, withBody } from './edit.js';

/** Of an overlay a manager never told them. */
function withoutContainers(network: JsonObject): JsonObject {
  return network['Containers'] === null ? network : { ...network, Containers: {} };
}

export const NETWORK_CHANGES: readonly Change[] = [
  // Who is on a network is told of that network alone.
  { since: '1.28', routes: ['GET /networks'], told: { from: tellEach(withoutContainers) } },
  { since: '1.44', routes: ['POST /networks/{id}/connect'],
    asked: { before: withBody(inside(['EndpointConfig'], withUnusedMac)) } },
  // Clients no longer ask for it; a name is taken once it is taken.
  { since: '1.44', routes: ['POST /networks/create'], by: 'either',
    asked: { from: withBody((body) => ({ ...body, CheckDuplicate: true })) } },
];
