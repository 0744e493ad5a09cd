// What the hosts of a live lab have that a fault may name: containers, networks, links, as their engines tell.

import { DockerClient } from '@netreel/docker-socket';
import { serviceNamesOf } from '@netreel/host';
import type { Json } from '@netreel/sim';
import type { LabState } from '../state-files.js';
import { engineOf } from './host-dialer.js';

/** Something that goes by a name and an id. */
export interface Named {
  readonly name: string;
  readonly id: string;
}

export interface Inventory {
  readonly host: string;
  readonly containers: readonly Named[];
  readonly networks: readonly Named[];
  /** Undefined where network plugins add links of their own, of which no engine knows. */
  readonly links: readonly string[] | undefined;
}

/** A host that stands still or has no power is not waited for longer. */
const PATIENCE_MS = 2_000;

/** What each host has; nothing of hosts whose engine does not answer. */
export async function inventoryOf(state: LabState): Promise<readonly (Inventory | string)[]> {
  return Promise.all(Object.entries(state.hosts).map(async ([host, address]) => {
    if (address === '') return host;
    const client = new DockerClient(engineOf(state, host));
    const [containers, networks] = await Promise.all(
      [ask(client, '/containers/json', { all: '1' }), ask(client, '/networks', {})]);
    return containers === undefined || networks === undefined ? host : readInventory(host, containers, networks);
  }));
}

async function ask(client: DockerClient, path: string, query: { readonly [key: string]: string }):
Promise<readonly Json[] | undefined> {
  const call = client.send({ method: 'GET', path, query, body: null });
  const patience = setTimeout(() => call.hangUp(), PATIENCE_MS);
  const answer = await call.answer.catch(() => undefined);
  clearTimeout(patience);
  return answer?.status === 200 ? answer.body as readonly Json[] : undefined;
}

interface ListedContainer {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly Labels?: { readonly [key: string]: string } | null;
}

interface ListedNetwork {
  readonly Id: string;
  readonly Name: string;
  readonly Driver: string;
  readonly Options: { readonly [key: string]: string } | null;
}

/** Drivers whose links are told by their networks; those of containers have the containers' names. */
const OWN_DRIVERS: ReadonlySet<string> = new Set(['bridge', 'host', 'null', 'overlay', 'macvlan', 'ipvlan']);

/** From what an engine lists. */
export function readInventory(host: string, containers: readonly Json[], networks: readonly Json[]): Inventory {
  const listed = networks as unknown as readonly ListedNetwork[];
  return { host,
    containers: (containers as unknown as readonly ListedContainer[]).flatMap(({ Id, Names, Labels }) =>
      [{ id: Id, name: (Names.find((name) => name.lastIndexOf('/') === 0) ?? '').slice(1) },
        ...serviceNamesOf(Labels ?? {}).map((name) => ({ id: '', name }))]),
    networks: listed.map(({ Id, Name }) => ({ id: Id, name: Name })),
    links: listed.some(({ Driver }) => !OWN_DRIVERS.has(Driver)) ? undefined
      : [...new Set(['eth0', 'docker0', ...listed.flatMap(linkOf)])] };
}

function linkOf({ Id, Driver, Options }: ListedNetwork): readonly string[] {
  if (Driver === 'bridge') return [Options?.['com.docker.network.bridge.name'] ?? `br-${Id.slice(0, 12)}`];
  return Options?.['parent'] === undefined ? [] : [Options['parent']];
}
