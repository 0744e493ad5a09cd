// The connections to the target that the sender's programs had open, which may be broken although a new one works.

import { HOST_NETNS, crossesNat } from '@netreel/host';
import type { FormerConnections, SocketRow } from '@netreel/kernel';
import type { SiteSpec } from '@netreel/sim';
import { type Address, PROTOCOL } from '@netreel/wire';
import type { Explanation, Loss, Place } from '../explain/cause.js';
import { forgottenConnection, staleFlow } from '../explain/causes/expired-state.js';
import { expiredNatFlow } from '../explain/causes/site.js';
import { unmapped } from '../explain/header.js';
import type { Scene } from '../explain/scene.js';
import type { LabCopy } from '../lab-copy.js';

/** A connection that has worked in the copy. */
export interface NewConnection extends Pick<Loss, 'client' | 'asked'> {
  /** Where it was balanced, and the client's address there. */
  readonly balancer: (Place & { readonly clientAddress: Address }) | undefined;
}

export function brokenConnection(lab: LabCopy, scene: Scene, fresh: NewConnection): Explanation | undefined {
  const { client, asked } = fresh;
  const sockets = formerOf(lab, client.node).sockets.filter(
    ({ netns, protocol }) => netns === client.netns && protocol === asked.protocol,
  );
  const cause =
    asked.protocol === 'tcp'
      ? (atBalancer(lab, scene, fresh, sockets)
        ?? atNat(lab, scene, fresh, sockets)
        ?? halfOpen(
          [...lab.nodes.keys()].map((node) => formerOf(lab, node)),
          scene,
          fresh,
          sockets,
        ))
      : inConntrack(lab, scene, fresh, sockets);
  return cause && { ...cause, text: `new connections work, but ${cause.text}` };
}

const routerOf = ({ lab }: LabCopy): number => lab.nodes.findIndex(({ kind }) => kind === 'router');

/** The sites whose NAT the new connection has passed. */
export function crossedNats(lab: LabCopy, scene: Scene, { asked }: NewConnection): SiteSpec[] {
  const flows = [...(scene.kernel(routerOf(lab))?.filters.get(HOST_NETNS)?.flows.values() ?? [])].filter(
    ({ original }) => original.target === asked.target && original.targetPort === asked.targetPort,
  );
  return scene.sites().filter((site) => flows.slice(-1).some((flow) => crossesNat(flow, site)));
}

function atNat(lab: LabCopy, scene: Scene, fresh: NewConnection, sockets: readonly SocketRow[]) {
  const [site] = crossedNats(lab, scene, fresh);
  if (site === undefined) return undefined;
  const { target, targetPort } = fresh.asked;
  const flowFrom = (node: number, port: number) =>
    formerOf(lab, node)
      .flows.get(HOST_NETNS)
      ?.find(
        ({ original }) =>
          original.target === target && original.targetPort === targetPort && original.sourcePort === port,
      );
  const isForgotten = ({ state, port, remoteAddress = 0, remotePort }: SocketRow): boolean =>
    state === 'ESTABLISHED'
    && unmapped(remoteAddress) === target
    && remotePort === targetPort
    && flowFrom(routerOf(lab), flowFrom(fresh.client.node, port)?.reply.targetPort ?? port) === undefined;
  return sockets.some(isForgotten) ? expiredNatFlow(site) : undefined;
}

function atBalancer(lab: LabCopy, scene: Scene, { asked, balancer }: NewConnection, sockets: readonly SocketRow[]) {
  if (balancer === undefined) return undefined;
  const rows = formerOf(lab, balancer.node).balanced.get(balancer.netns) ?? [];
  for (const { state, address, port, remoteAddress = 0, remotePort } of sockets) {
    const isToTarget = unmapped(remoteAddress) === asked.target && remotePort === asked.targetPort;
    // Behind a NAT, the balancer's entry cannot be told from those of other clients.
    if (state !== 'ESTABLISHED' || !isToTarget || unmapped(address) !== balancer.clientAddress) continue;
    const isKnown = rows.some((each) => each.client === balancer.clientAddress && each.clientPort === port);
    if (!isKnown) return forgottenConnection(scene, balancer);
  }
  return undefined;
}

/** No socket of the lab is the other end any more, as after a power loss. A NAT may have changed the client's port. */
export function halfOpen(
  all: readonly FormerConnections[],
  scene: Scene,
  { client, asked }: Pick<Loss, 'client' | 'asked'>,
  sockets: readonly SocketRow[],
): Explanation | undefined {
  const open = sockets.filter(
    ({ state, remoteAddress = 0, remotePort }) =>
      state === 'ESTABLISHED' && unmapped(remoteAddress) === asked.target && remotePort === asked.targetPort,
  );
  if (open.length === 0) return undefined;
  const peers = new Set(all.flatMap((each) => each.sockets.map(({ remotePort }) => remotePort)));
  const translations = all
    .flatMap(({ flows }) => [...flows.values()].flat())
    .filter(({ original, reply }) => original.protocol === PROTOCOL.tcp && original.sourcePort !== reply.targetPort);
  const orphan = open.find(({ port }) => {
    const ports = new Set([port]);
    for (const each of ports)
      for (const { original, reply } of translations) if (original.sourcePort === each) ports.add(reply.targetPort);
    return ![...ports].some((each) => peers.has(each));
  });
  if (orphan === undefined) return undefined;
  const name = scene.nameOf(client);
  return {
    id: 'half-open',
    subject: [name, asked.target, asked.targetPort],
    text: `the other end of ${name}'s open connection from port ${orphan.port} is gone, which shows only when it sends`,
    fixes: [{ text: 'let the program connect again, and send TCP keepalives or heartbeats' }],
  };
}

function inConntrack(lab: LabCopy, scene: Scene, { client, asked }: NewConnection, sockets: readonly SocketRow[]) {
  const flowsOn = (node: number) =>
    (formerOf(lab, node).flows.get(HOST_NETNS) ?? []).filter(
      ({ original }) =>
        original.protocol === PROTOCOL.udp
        && original.target === asked.target
        && original.targetPort === asked.targetPort,
    );
  const [holder] = scene.holders(asked.target, client.node);
  if (holder === undefined) return undefined;
  const addresses = new Set<Address>(scene.links(client).flatMap((link) => link.addresses.map((row) => row.address)));
  const isOwn = (address: Address, port: number): boolean =>
    addresses.has(address) && sockets.some((socket) => socket.port === port);
  const masqueraded = flowsOn(client.node).filter(({ original }) => isOwn(original.source, original.sourcePort));
  return flowsOn(holder.node)
    .filter(
      ({ original: { source, sourcePort } }) =>
        isOwn(source, sourcePort)
        || masqueraded.some(({ reply }) => reply.target === source && reply.targetPort === sourcePort),
    )
    .flatMap((flow) => staleFlow(scene, holder.node, flow) ?? [])[0];
}

const NONE: FormerConnections = { sockets: [], flows: new Map(), balanced: new Map() };

const formerOf = (lab: LabCopy, node: number): FormerConnections =>
  lab.nodes.get(node)?.kernel.formerConnections ?? NONE;
