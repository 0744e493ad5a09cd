// The fixes that several causes offer.

import type { NetworkRow, PublishedPort } from '@netreel/engine';
import { type FaultRule, HOST_NETNS, isAboutTraffic } from '@netreel/host';
import { type ShellLine, networkValue, operands, sh } from '@netreel/text';
import { formatIpv4, isUnspecified, parseAddress } from '@netreel/wire';
import { type Commands, type NewTarget, placeOf } from '../fix/change.js';
import { composeText, isForeign, keepInStack, serviceEntry, stackOf } from '../fix/compose.js';
import { connectLine, fixOf, joinEntries, targetFix } from '../fix/words.js';
import { type Resident, serviceOf } from '../parties.js';
import type { Fix, Place } from './cause.js';
import { type Scene, dnsNameOf, isLoopback, listOf } from './scene.js';

export { fixOf, targetFix };

const SPARE_PORTS_FROM = 8000;

/** A command on a host. For `keep`, see {@link Commands}. */
export function commandFix(scene: Scene, node: number, purpose: string, line: ShellLine, keep?: Commands['keep']): Fix {
  return fixOf(scene, { kind: 'command', place: { node, netns: HOST_NETNS }, purpose, lines: [line], keep });
}

export const KEEP_RULE = 'add the rule to the file or script that sets up the firewall at boot';

export const keepSysctl = (setting: string): string =>
  `set ${setting} in /etc/sysctl.d, and remove other values of it there`;

export function faultFix(scene: Scene, rule: FaultRule): Fix {
  const fix = fixOf(scene, { kind: 'lift', fault: rule.id.split('/')[0]! });
  return isAboutTraffic(rule) || rule.effect.kind === 'dns' ? fix : { text: fix.text };
}

/** Puts a container on a network. A copy can try that for bridges alone. */
function joinFix(scene: Scene, member: Resident, { name, driver }: NetworkRow, target?: NewTarget): Fix {
  const service = serviceOf(member);
  if (driver === 'bridge' && service === undefined && scene.networkNamed(member.node, name) !== undefined) {
    return fixOf(scene, { kind: 'join', network: name, members: [placeOf(member)], target });
  }
  const line =
    service === undefined
      ? connectLine(member, name)
      : sh`docker service update --network-add ${networkValue(name)} ${operands(service)}`;
  return {
    text: `put ${service === undefined ? member.name : `the service ${service}`} on the network ${name}`,
    command: { host: scene.nodeName(service === undefined ? member.node : managerFor(scene, member.node)), line },
    compose: composeText(joinEntries(scene, member, name)),
    keep: keepInStack(member),
  };
}

/** A swarm does not take back a task that `docker restart` has stopped, so its service gets new ones. */
export function restartCommand(scene: Scene, resident: Resident): NonNullable<Fix['command']> {
  const { node, container } = resident;
  const service = serviceOf(resident);
  return service === undefined
    ? { host: scene.nodeName(node), line: sh`docker restart ${container!.name}` }
    : { host: scene.nodeName(managerFor(scene, node)), line: sh`docker service update --force ${operands(service)}` };
}

/** Only a manager changes a service. */
function managerFor(scene: Scene, node: number): number {
  const managers = scene.fold.hosts().filter(({ tables }) => tables.swarm.member.role === 'manager');
  return (managers.find((each) => each.node === node) ?? managers[0])?.node ?? node;
}

/** Gives two containers of one host a network of their own. */
export function pairFix(scene: Scene, client: Resident, server: Resident): Fix {
  if ((serviceOf(client) ?? serviceOf(server)) !== undefined) {
    return {
      text: `put ${client.name} and ${server.name} on an attachable overlay network of their own`,
      keep: keepInStack(client) ?? keepInStack(server),
    };
  }
  const { name } = server.container!;
  const network = `${client.container!.name}-${name}`;
  // A network that they share already may answer for the bare name.
  const isShared = scene.shared(client, server).some((each) => each.name !== 'bridge');
  const target = { host: isShared ? `${name}.${network}` : name };
  const members = [client, server].filter(({ container }) => !container!.attachments.has(network)).map(placeOf);
  if (members.length === 0) return { text: `use ${target.host} instead` };
  return fixOf(scene, { kind: 'join', network, members, target });
}

export const publishedPortsOf = (scene: Scene, server: Resident): PublishedPort[] =>
  scene.attachments(server, true).flatMap(({ endpoint }) => endpoint.published.filter(({ hostPort }) => hostPort > 0));

/** The name by which a client should call a server. Other projects may have a service of the same name. */
export const nameFor = (client: Resident | undefined, server: Resident): string =>
  isForeign(server, client) ? (serviceOf(server) ?? server.container!.name) : dnsNameOf(server.container!);

/**
 * How a client that shares no network with the server reaches its port. It never joins the network of another
 * project, which would open all of that project to it. `isByAddress`: the client should use a name afterwards.
 */
export function reachFixes(scene: Scene, from: Place, asked: Resident, port: number, isByAddress = false): Fix[] {
  const [client, server] = [scene.containerAt(from), scene.containerAt(asked)];
  if (server === undefined) return [];
  if (client !== undefined) {
    const isNear = server.node === from.node;
    // A server that has lost all its networks joins one of the client's.
    const [guest, owner] = scene.attachments(server).length === 0 ? [server, client] : [client, server];
    const network = scene
      .attachments(owner)
      .map((each) => each.network)
      .find((each) => each.name !== 'bridge' && (each.scope === 'swarm' || isNear) && !isForeign(each, guest));
    const target = isByAddress ? { host: nameFor(client, server) } : undefined;
    // Stacks meet on an overlay that belongs to none of them, such as that of a proxy.
    const isOfOtherStack = stackOf(network) !== undefined && stackOf(network) !== stackOf(guest);
    const common = scene.attachments(guest).find((each) => each.network.driver === 'overlay' && !stackOf(each.network));
    if (isOfOtherStack && common !== undefined) return [joinFix(scene, owner, common.network, target)];
    if (network !== undefined) return [joinFix(scene, guest, network, target)];
    if (isNear) return [pairFix(scene, client, server)];
    const services = [client, server].flatMap((each) => serviceOf(each) ?? []);
    const overlay = { text: `create an overlay network, and add it to the services ${listOf(services)}` };
    if (services.length === 2) return [overlay, ...(port === 0 ? [] : [publishedFix(scene, from, server, port)])];
  }
  return port === 0 ? [] : [publishedFix(scene, from, server, port)];
}

/** Leads through a published port of the server's host. `asked` is the client's protocol, where that is known. */
export function publishedFix(scene: Scene, from: Place, server: Resident, port: number, asked?: string): Fix {
  const isLocal = from.node === server.node && scene.containerAt(from) === undefined;
  const hostAddress = isLocal ? '127.0.0.1' : formatIpv4(scene.fold.lab.nodes[server.node]!.address);
  const published = publishedPortsOf(scene, server).find(
    (each) =>
      each.port === port
      && each.protocol === (asked ?? each.protocol)
      && (isLocal || !isLoopback(parseAddress(each.hostAddress) ?? 0)),
  );
  if (published !== undefined) {
    const isEverywhere = isUnspecified(parseAddress(published.hostAddress) ?? 0);
    return targetFix(isEverywhere ? hostAddress : published.hostAddress, published.hostPort);
  }
  const protocols = scene.listeners(server).flatMap((row) => (row.port === port ? row.protocol : []));
  const protocol = asked ?? (protocols.includes('udp') && !protocols.includes('tcp') ? 'udp' : 'tcp');
  const hostPort = freeHostPort(scene, server.node, protocol, port);
  const exposure = isLocal ? '' : `; that opens it to everybody who reaches ${scene.nodeName(server.node)}`;
  const binding = { hostAddress, hostPort, port, protocol };
  return bindingFix(scene, server, binding, exposure, { host: hostAddress, port: hostPort });
}

/** Gives a container a further published port. */
export function bindingFix(
  scene: Scene,
  server: Resident,
  binding: PublishedPort,
  remark: string,
  target?: NewTarget,
): Fix {
  const { hostAddress, hostPort, port, protocol } = binding;
  const service = serviceOf(server);
  if (service !== undefined) {
    const ports = `${hostPort}:${port}${protocol === 'udp' ? '/udp' : ''}`;
    return {
      text: `publish ${ports} of the service ${service}, which opens it to everybody who reaches a node of the swarm`,
      compose: composeText(serviceEntry(server, { key: 'ports', value: [ports] })),
      keep: keepInStack(server),
    };
  }
  const before = scene.containerAt(server)?.container!.spec.host.portBindings;
  // A container on its host's network needs no published port.
  if (before === undefined) return targetFix(hostAddress, port);
  const key = `${port}/${protocol}`;
  const portBindings = {
    ...before,
    [key]: [...(before[key] ?? []), { hostIp: hostAddress, hostPort: String(hostPort) }],
  };
  return fixOf(scene, { kind: 'publish', place: placeOf(server), portBindings, target }, remark);
}

/** The wanted port, or else the first from 8000 on at which nothing listens. */
function freeHostPort(scene: Scene, node: number, protocol: string, wanted: number): number {
  const rows = scene.listeners({ node, netns: HOST_NETNS }).filter((row) => row.protocol === protocol);
  const taken = new Set(rows.map(({ port }) => port));
  if (!taken.has(wanted)) return wanted;
  let port = SPARE_PORTS_FROM;
  while (taken.has(port)) port++;
  return port;
}
