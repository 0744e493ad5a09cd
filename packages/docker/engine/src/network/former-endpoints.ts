// The addresses and ports that a container has given back, which clients may still use after it has ended.

import type { ContainerRow, EndpointRow, EngineTables } from '../tables.js';

export type FormerEndpoint = Pick<EndpointRow, 'id' | 'network' | 'address' | 'address6' | 'published'>;

/** Part of `evolve`. An endpoint loses its ports before it goes, so its first record stays. */
export function keepFormerEndpoint({ endpoints, containers, formerEndpoints }: EngineTables, id: string): void {
  const endpoint = endpoints.get(id);
  if (endpoint === undefined || !containers.has(endpoint.container)) return;
  const { container, network, address, address6, published } = endpoint;
  const before = formerEndpoints.get(container) ?? [];
  if (published.length === 0 && before.some((each) => each.id === id)) return;
  const others = before.filter((each) => each.network !== network);
  formerEndpoints.set(container, [...others, { id, network, address, address6, published }]);
}

/** Part of `evolve`. Of a removed container, only its name stays with the ports that it had published. */
export function forgetFormerEndpoints({ formerEndpoints, removedPublishers }: EngineTables, row: ContainerRow): void {
  for (const { hostPort, protocol } of formerEndpoints.get(row.id)?.flatMap(({ published }) => published) ?? [])
    removedPublishers.set(`${hostPort}/${protocol}`, row.name);
  formerEndpoints.delete(row.id);
}
