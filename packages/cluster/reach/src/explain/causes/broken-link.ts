// A link at one end of the connection is down or unplugged, or lacks the address or the route that Docker gave it.

import { HOST_NETNS } from '@netreel/host';
import { type LinkRow, lookUpRoute } from '@netreel/kernel';
import { type ShellLine, joinShell, sh } from '@netreel/text';
import { type Address, formatCidr, formatIpv4, inSubnet } from '@netreel/wire';
import type { Resident } from '../../parties.js';
import type { Cause, Explanation, Fix, Loss, LossCause, Place } from '../cause.js';
import { commandFix, restartCommand } from '../fixes.js';
import type { CauseId } from '../ids.js';
import { type Attachment, type Scene, isSamePlace, networkName } from '../scene.js';

/** A clone plugs an interface that leads nowhere into 198.18.0.0/15 (RFC 2544). */
export const SPARE_SUBNETS = { address: 0xc612_0000, prefix: 15 } as const;

const brokenLink: LossCause = (loss, scene) => {
  const { client, asked, packet, reason, node } = loss;
  if (scene.faults(node).some(({ effect }) => effect.kind === 'link-down')) return undefined;
  const isOnPort = loss.netns === HOST_NETNS && scene.link(loss, loss.device)?.kind === 'veth';
  // A rule that drops a packet between intact links is to blame, whatever lies behind it.
  if (reason === 'port-unreachable' || (reason === 'filtered' && !isOnPort && !isAstray(loss, scene))) return undefined;
  const own = scene.containerAt(client);
  const near = scene.attachments(own).find((each) => isOn(each, asked.target));
  const isRouted = near === undefined || near.endpoint.gateway === asked.target;
  const way = near ?? scene.attachments(own).find(({ network }) => network.id === own!.container!.gatewayNetwork);
  const [server, attachment] = ownerOf(scene, scene.isRouter(node) ? client.node : node, packet.target) ?? [];
  return (
    (way && endpointFlaw(scene, own!, way, isRouted))
    ?? (server && endpointFlaw(scene, server, attachment!, isRouted))
    ?? interfaceFlaw(loss, scene)
  );
};

const isOn = ({ endpoint: { address, prefix } }: Attachment, target: Address): boolean =>
  typeof target === 'number' && address !== 0 && inSubnet(target, address, prefix);

/** The container to which Docker gave the address. */
function ownerOf(scene: Scene, node: number, address: Address): [Resident, Attachment] | undefined {
  const isIts = (endpoint: Attachment['endpoint']): boolean => endpoint.address === address;
  const owner = scene.containers.find((each) => each.node === node && each.container!.endpoints.some(isIts));
  return owner && [owner, scene.attachments(owner, true).find(({ endpoint }) => isIts(endpoint))!];
}

/** The host routes a packet for one of its containers past that container's bridge. */
function isAstray({ node, netns, packet: { target } }: Loss, scene: Scene): boolean {
  const bridge = netns === HOST_NETNS ? ownerOf(scene, node, target)?.[1].network.bridge : undefined;
  return !!bridge && scene.routedLink({ node, netns }, 0, target as number)?.name !== bridge;
}

/** `isRouted`: the connection passes the network's gateway. */
function endpointFlaw(scene: Scene, owner: Resident, way: Attachment, isRouted: boolean): Explanation | undefined {
  const { network, endpoint } = way;
  const { links, netns } = scene.kernel(owner.node)!;
  const link = scene.link(owner, endpoint.interface);
  const peer = link && links.get(link.peer);
  const bridge = network.driver === 'bridge' ? scene.link({ ...owner, netns: HOST_NETNS }, network.bridge) : undefined;
  const subject = `the interface of ${owner.name} on ${networkName(network)}, ${endpoint.interface},`;
  const flaw = (id: CauseId, text: string): Explanation => ({
    id,
    subject: [owner.name, network.id],
    text,
    fixes: [restartFix(scene, owner)],
  });
  if (link === undefined) return flaw('unplugged', `${subject} is gone`);
  if (!link.up) return flaw('interface-down', `${subject} is down`);
  if (peer?.up === false) return flaw('interface-down', `${subject} has no carrier: its end on the host is down`);
  if (bridge && peer?.master !== bridge.index) return flaw('unplugged', `${subject} is no port of ${bridge.name}`);
  if (endpoint.address !== 0 && !link.addresses.some(({ address }) => address === endpoint.address)) {
    return flaw('lost-address', `${subject} has lost its address ${formatIpv4(endpoint.address)}`);
  }
  const { routes, policy } = netns.get(owner.netns)!;
  const needsDefault = isRouted && owner.container!.gateway !== 0 && policy.routes.length === 0;
  return (
    (bridge && bridgeFlaw(scene, owner.node, bridge, way, isRouted))
    ?? (needsDefault && routes.every(({ gateway, prefix }) => gateway === 0 && prefix > 1)
      ? flaw('lost-route', `${owner.name} has lost its default route`)
      : undefined)
  );
}

function bridgeFlaw(
  scene: Scene,
  node: number,
  bridge: LinkRow,
  way: Attachment,
  isRouted: boolean,
): Explanation | undefined {
  const { network, endpoint } = way;
  const subject = `the bridge of ${networkName(network)}, ${bridge.name},`;
  const flaw = (id: CauseId, text: string, purpose: string, change: ShellLine): Explanation => ({
    id,
    subject: [node, bridge.name],
    text: `${subject} ${text}`,
    fixes: [commandFix(scene, node, purpose, joinShell(' ', [change, sh`dev ${bridge.name}`]), null)],
  });
  if (!bridge.up) return flaw('interface-down', 'is down', 'set it up', sh`ip link set up`);
  const pool = network.ipam.pools.find(({ gateway }) => gateway !== 0 && gateway === endpoint.gateway);
  if (!isRouted || pool === undefined || 'com.docker.network.bridge.inhibit_ipv4' in network.options) return undefined;
  const [gateway, subnet] = [pool.gateway, pool.network].map((address) => formatCidr(address, pool.prefix));
  if (!bridge.addresses.some(({ address }) => address === pool.gateway)) {
    return flaw('lost-address', `has lost its address ${gateway}`, 'give it back', sh`ip address add ${gateway!}`);
  }
  const { routes } = scene.kernel(node)!.netns.get(HOST_NETNS)!;
  return routes.some(({ destination, prefix }) => destination === pool.network && prefix === pool.prefix)
    ? takenRoute(scene, node, bridge, way)
    : flaw('lost-route', `has lost its route to ${subnet}`, 'add the route', sh`ip route add ${subnet!}`);
}

/** A narrower route, as a VPN adds them, leads the container's address to another device. */
function takenRoute(
  scene: Scene,
  node: number,
  bridge: LinkRow,
  { network, endpoint }: Attachment,
): Explanation | undefined {
  const { links, netns } = scene.kernel(node)!;
  const route = lookUpRoute(netns.get(HOST_NETNS)!, { target: endpoint.address, source: 0, inLink: '', mark: 0 });
  if (route === undefined || 'errno' in route || route.link === bridge.index || route.prefix === 0) return undefined;
  const device = links.get(route.link)!.name;
  return {
    id: 'overlapping-subnets',
    subject: [node, network.id],
    text:
      `the route to ${formatCidr(route.destination, route.prefix)} on ${device} takes the `
      + `packets for ${networkName(network)}`,
    fixes: [
      { text: `give ${networkName(network)} a subnet that ${device} does not claim, or exclude it from those routes` },
    ],
  };
}

const restartFix = (scene: Scene, owner: Resident): Fix => ({
  text: `restart ${owner.name}, so that Docker recreates its interfaces`,
  command: restartCommand(scene, owner),
});

/** A host's own interface: the one that has the address, or the one by which it would send. */
function interfaceFlaw(loss: Loss, scene: Scene): Explanation | undefined {
  const { target } = loss.packet;
  const isSpare = typeof target === 'number' && inSubnet(target, SPARE_SUBNETS.address, SPARE_SUBNETS.prefix);
  const host = scene.fold.lab.clone && isSpare && scene.fold.lab.nodes.find(({ address }) => address === target);
  if (host)
    return {
      id: 'lost-address',
      subject: [host.name],
      text: `${host.name} has no interface with both a carrier and an IPv4 address`,
      fixes: [],
    };
  const [holder] = scene
    .holders(target, loss.node)
    .filter((each) => !isSamePlace(each, loss) && each.link.kind === 'nic');
  const nics = loss.reason === 'no-route' ? scene.links(loss).filter(({ kind }) => kind === 'nic') : [];
  const [place, link]: [Place, LinkRow | undefined] =
    nics.length > 0 && nics.every(({ up }) => !up) ? [loss, nics[0]] : [holder!, holder?.link];
  if (link === undefined || link.up || link.addresses.length === 0) return undefined;
  const purpose = 'set it up; its default route comes back only with the network configuration';
  return {
    id: 'interface-down',
    subject: [place.node, link.name],
    text: `the interface ${link.name} of ${scene.nameOf(place)} is down`,
    fixes: [commandFix(scene, place.node, purpose, sh`ip link set up dev ${link.name}`, null)],
  };
}

export const cause: Cause = { rank: 35, losses: [brokenLink] };
