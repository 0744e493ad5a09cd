// A further `-p` for a running container, which Docker has no call for: a copy of a lab tries a fix with it.

import type { EngineCore } from '../core.js';
import { republish } from '../network/connectivity.js';
import { type ContainerRow, endpointsOf } from '../tables.js';
import type { PublishedPort } from './proxy.js';

/** Returns whether the port is published: its host port may be taken, and some networks publish none. */
export function addBinding(core: EngineCore, row: ContainerRow, wanted: PublishedPort): boolean {
  const { spec } = row;
  const key = `${wanted.port}/${wanted.protocol}`;
  const binding = { hostIp: wanted.hostAddress, hostPort: String(wanted.hostPort) };
  const portBindings = { ...spec.host.portBindings, [key]: [...(spec.host.portBindings[key] ?? []), binding] };
  const exposedPorts = [...new Set([...spec.exposedPorts, key])];
  core.emit({
    type: 'ContainerUpdated',
    id: row.id,
    spec: { ...spec, exposedPorts, host: { ...spec.host, portBindings } },
  });
  if (republish(core, row) !== undefined) return false;
  return endpointsOf(core.tables, row.id)
    .flatMap(({ published }) => published)
    .some(({ hostPort, protocol }) => hostPort === wanted.hostPort && protocol === wanted.protocol);
}
