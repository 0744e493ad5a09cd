// Compares what a host has heard of an overlay's endpoints with what their own hosts have.

import type { NetworkRow } from '@netreel/engine';
import { GOSSIP_PORT, HOST_NETNS } from '@netreel/host';
import {
  type GossipNetworkRow,
  SYNC_MAX_BYTES,
  TABLE_NAMES,
  type TableName,
  isOn,
  liveNames,
  sizeOf,
} from '@netreel/networkdb';
import { operands, sh } from '@netreel/text';
import { type Address, formatAddress } from '@netreel/wire';
import { type Resident, serviceOf } from '../parties.js';
import type { Explanation, Fix, Place } from './cause.js';
import { sharedAddress } from './causes/swarm-address.js';
import { knownBug } from './known-bug.js';
import type { Scene } from './scene.js';
import { swarmAddressesOf } from './swarm-addresses.js';

/** An endpoint of an overlay, as one of the gossip tables should list it. */
export interface Announced {
  readonly owner: Place;
  readonly network: NetworkRow;
  readonly table: TableName;
}

const CHECK_GOSSIP: Fix = {
  text:
    `wait for the hosts' next sync, and check that they reach each other on port ${GOSSIP_PORT}, `
    + 'by TCP and UDP; `netreel why-lost` lists dropped gossip',
};

/** Says why the host `node` does not know an endpoint of another host. */
export function unheard(scene: Scene, node: number, announced: Announced): Explanation {
  const { owner } = announced;
  const moved =
    movedHost(scene, owner.node)
    ?? movedHost(scene, node)
    ?? sharedAddress(scene, node, owner.node)
    ?? sharedAddress(scene, owner.node, node);
  if (moved !== undefined) return moved;
  const [fact, fix] = membershipGap(scene, node, announced) ?? entryGap(scene, node, announced);
  return {
    id: 'stale-gossip',
    subject: [owner.node, owner.netns, node],
    text: `${scene.nameOf(owner)} is on ${scene.nodeName(owner.node)}, but ${scene.nodeName(node)} ${fact}`,
    fixes: [fix],
    channel: { from: node, to: owner.node, port: GOSSIP_PORT },
  };
}

/** Says why the balancer of a host lacks running tasks of the service at that address and port, if it does. */
export const missingBackends = (scene: Scene, node: number, address: Address, port: number): string | undefined =>
  missingTasks(scene, node, (network) =>
    network.ingress ? publisherOf(scene, address, port, node) : scene.servicesAt(network, address)[0],
  );

/** The same for the service that `serviceOn` names on a network of the host. */
export function missingTasks(
  scene: Scene,
  node: number,
  serviceOn: (network: NetworkRow) => string | undefined,
): string | undefined {
  for (const network of scene.networks(node)) {
    const service = serviceOn(network);
    const tasks = scene.containers.filter((each) => service !== undefined && serviceOf(each) === service);
    const isAnnounced = (task: Resident, heardBy: number): boolean =>
      liveNames(scene.host(heardBy)!.gossip, network.id).some(({ value }) => value.name === task.container!.name);
    const missing = tasks.filter((each) => isAnnounced(each, each.node) && !isAnnounced(each, node));
    if (missing.length === 0) continue;
    const { text } = unheard(scene, node, { owner: missing[0]!, network, table: 'endpoint_table' });
    const lack = `${missing.length} of the ${tasks.length} tasks of ${service}`;
    return `the balancer on ${scene.nodeName(node)} lacks ${lack}: ${text}`;
  }
  return undefined;
}

/** The service behind a port of the routing mesh, if the address is the host's. */
function publisherOf(scene: Scene, address: Address, port: number, node: number): string | undefined {
  if (scene.holders(address, node)[0]?.netns !== HOST_NETNS) return undefined;
  const services = [...(scene.swarmStore()?.services.values() ?? [])];
  return services.find(({ endpoint }) => endpoint?.ports.some(({ published }) => published === port))?.name;
}

/** The host `node` still has the record of an endpoint with that address, which the endpoint's own host has deleted. */
export function outlivedRecord(scene: Scene, node: number, network: NetworkRow, address: Address, name?: string) {
  const record = liveNames(scene.host(node)!.gossip, network.id).find(
    (each) =>
      each.value.address === address
      && each.node !== node
      && (name === undefined || each.value.names.some((one) => one.toLowerCase() === name))
      && scene.host(each.node)?.engine.endpoints.has(each.key) === false,
  );
  if (record === undefined) return undefined;
  const [host, ownHost] = [scene.nodeName(node), scene.nodeName(record.node)];
  const fact = `${record.value.name} has left ${network.name} on ${ownHost}`;
  const [reason, fix] = refusedSyncs(scene, record.node, network) ?? ['', CHECK_GOSSIP];
  const stale = `still knows it as ${formatAddress(address)}`;
  return {
    id: 'stale-gossip',
    text: `${fact}, but ${host} has not heard of that by gossip, and ${stale}${reason && `; ${reason}`}`,
    fixes: [fix],
    channel: { from: node, to: record.node, port: GOSSIP_PORT },
  } satisfies Explanation;
}

export function restartDockerFix(scene: Scene, node: number, purpose: string): Fix {
  const host = scene.nodeName(node);
  return {
    text: `restart Docker on ${host}, so that it ${purpose}; this stops its containers`,
    command: { host, line: sh`systemctl restart docker` },
  };
}

/** Gives a container or a service new endpoints, which its hosts announce. */
export function announceFix(scene: Scene, server: Resident): Fix {
  const service = serviceOf(server);
  if (service === undefined) {
    const command = { host: scene.nodeName(server.node), line: sh`docker restart ${server.container!.name}` };
    return { text: `restart ${server.name}, so that its host announces it again`, command };
  }
  return { text: `replace the tasks of ${service}: ${sh`docker service update --force ${operands(service)}`}` };
}

type Gap = readonly [fact: string, fix: Fix];

/** Gossip and tunnels keep the address with which a host has joined the swarm. */
export function movedHost(scene: Scene, node: number): Explanation | undefined {
  const name = scene.nodeName(node);
  const address = swarmAddressesOf(scene.fold, node).local;
  const nics = scene.links({ node, netns: HOST_NETNS }).filter(({ kind }) => kind === 'nic');
  if (nics.length === 0 || scene.holders(address, node)[0]?.node === node) return undefined;
  const old = formatAddress(address);
  return {
    id: 'host-address',
    subject: [name],
    text: `${name} no longer has the address ${old}, to which the other hosts still send gossip and tunnels`,
    fixes: [{ text: `give ${name} the address ${old} again, or let it leave the swarm and join with its new one` }],
  };
}

function membershipGap(scene: Scene, node: number, { owner, network }: Announced): Gap | undefined {
  const { gossip, swarm } = scene.host(node)!;
  const other = scene.nodeName(owner.node);
  const state = gossip.members.get(owner.node)?.state ?? 'left';
  if (state === 'dead') return [`takes ${other} for failed`, CHECK_GOSSIP];
  if (state === 'left') {
    // An engine that starts turns to the managers, so a manager's restart finds nobody new.
    const restarted = swarm.member.role === 'manager' ? owner.node : node;
    const views = [gossip.members.get(owner.node), scene.host(owner.node)!.gossip.members.get(node)];
    const isForgotten = views.some((view) => view?.state === 'left') || gossip.members.size === 1;
    const bug = isForgotten ? knownBug(scene, node, 'islands') : '';
    const fix = bug === '' ? CHECK_GOSSIP : restartDockerFix(scene, restarted, 'joins the gossip again');
    return [`does not gossip with ${other}${bug}`, fix];
  }
  if (isOn(gossip, network.id, owner.node)) return undefined;
  const bug = knownBug(scene, node, 'attachments-told-once');
  return [`has not heard by gossip that ${other} is on ${network.name}${bug}`, CHECK_GOSSIP];
}

function entryGap(scene: Scene, node: number, { owner, network, table }: Announced): Gap {
  const server = scene.containerAt(owner);
  const key = scene.attachments(server, true).find((each) => each.network.id === network.id)?.endpoint.id ?? '';
  const [heard, written] = [node, owner.node].map((each) => scene.host(each)!.gossip.networks.get(network.id));
  const [entry, original] = [heard, written].map((row) => row?.entries[table].get(key));
  if (server !== undefined && entry?.value === null && entry.lamport === original?.lamport) {
    const bug = knownBug(scene, node, 'forged-tombstones');
    return [`has marked it as deleted, which no sync repairs${bug}`, announceFix(scene, server)];
  }
  if (server !== undefined && heard?.unnoticed.has(`${table}/${key}`) === true) {
    const bug = knownBug(scene, node, 'failed-hosts-lose-names');
    return [`has not restored its names since that host was taken for failed${bug}`, announceFix(scene, server)];
  }
  const [reason, fix] = refusedSyncs(scene, owner.node, network) ?? ['', CHECK_GOSSIP];
  return [`has not heard of it by gossip${reason && `, and ${reason}`}`, fix];
}

/** Undefined unless that host's tables of the network are more than a sync carries. */
function refusedSyncs(scene: Scene, node: number, network: NetworkRow): Gap | undefined {
  const isTooLarge = isTooLargeToSync(scene, scene.host(node)!.gossip.networks.get(network.id));
  const bug = isTooLarge ? knownBug(scene, node, 'large-syncs-refused') : '';
  if (bug === '') return undefined;
  const fix = { text: 'wait until deleted entries expire, after 30 minutes, and replace fewer tasks in that time' };
  return [`the tables of ${network.name} are too large for a sync${bug}`, fix];
}

function isTooLargeToSync(scene: Scene, row: GossipNetworkRow | undefined): boolean {
  const entries = TABLE_NAMES.flatMap((table) => [...(row?.entries[table].values() ?? [])]);
  return entries.reduce((sum, entry) => sum + sizeOf(entry), 0) > (scene.fold.lab.largestSyncBytes ?? SYNC_MAX_BYTES);
}
