// Docker accepts `-p` for a container on the host's network, or only on internal, macvlan or ipvlan ones, and
// publishes nothing.

import type { PublishedPort } from '@netreel/engine';
import { HOST_NETNS } from '@netreel/host';
import { formatIpv4 } from '@netreel/wire';
import { placeOf } from '../../fix/change.js';
import { type Resident, serviceOf } from '../../parties.js';
import type { Cause, Explanation, LossCause } from '../cause.js';
import { fixOf, publishedPortsOf } from '../fixes.js';
import { type Attachment, type Scene, listOf } from '../scene.js';

const isOnLan = ({ network }: Attachment): boolean => network.driver === 'macvlan' || network.driver === 'ipvlan';

/** Without those whose host port Docker would choose. */
export function withheldPortsOf(scene: Scene, owner: Resident): PublishedPort[] {
  const attached = scene.attachments(owner, true);
  const isWithheld =
    owner.netns === HOST_NETNS
    || (attached.length > 0 && attached.every((each) => each.network.internal || isOnLan(each)));
  if (!isWithheld || publishedPortsOf(scene, owner).length > 0) return [];
  return Object.entries(owner.container!.spec.host.portBindings).flatMap(([key, bindings]) => {
    const [port, protocol = 'tcp'] = key.split('/');
    return (bindings ?? [])
      .map(({ hostIp, hostPort }) => ({
        hostAddress: hostIp || '0.0.0.0',
        hostPort: Number(hostPort),
        port: Number(port),
        protocol,
      }))
      .filter(({ hostPort }) => hostPort > 0);
  });
}

export const internalPort: LossCause = ({ reason, node, netns, isReply, packet }, scene) => {
  if (reason !== 'port-unreachable' || isReply || netns !== HOST_NETNS) return undefined;
  const isAsked = (each: PublishedPort): boolean =>
    each.hostPort === packet.targetPort && each.protocol === packet.protocol;
  const owner = scene.containers.find((each) => each.node === node && withheldPortsOf(scene, each).some(isAsked));
  if (owner === undefined) return undefined;
  const ignored = ignoredPort(scene, owner, withheldPortsOf(scene, owner).find(isAsked)!);
  if (ignored !== undefined) return ignored;
  const networks = listOf(scene.attachments(owner).map(({ network }) => network.name));
  const service = serviceOf(owner);
  const remark = ', which lets it reach the internet too';
  const change = { kind: 'join', network: `${owner.container!.name}-public`, members: [placeOf(owner)] } as const;
  return {
    id: 'internal-port',
    subject: [owner.name],
    text: `${owner.name} is only on ${networks}, which is internal, so Docker publishes none of its ports`,
    fixes: [
      service === undefined
        ? fixOf(scene, change, remark)
        : { text: `put the service ${service} on an overlay that is not internal${remark}` },
    ],
  };
};

function ignoredPort(scene: Scene, owner: Resident, { port, hostPort }: PublishedPort): Explanation | undefined {
  const lan = scene.attachments(owner).find(isOnLan);
  if (lan === undefined && owner.netns !== HOST_NETNS) return undefined;
  if (lan === undefined && port === hostPort) {
    return {
      id: 'ignored-port',
      text: `${owner.name} is on the host's network, where nothing listens on port ${port}`,
      fixes: [],
    };
  }
  const [network, advice] = lan
    ? [
        `the ${lan.network.driver} network ${lan.network.name}`,
        `use its own address ${formatIpv4(lan.endpoint.address)}, from another machine`,
      ]
    : ["the host's network", 'use the port on which its program listens'];
  return {
    id: 'ignored-port',
    subject: [owner.name],
    text: `${owner.name} is on ${network}, so Docker ignores its published ports`,
    fixes: [{ text: advice }],
  };
}

export const cause: Cause = { rank: 275, losses: [internalPort] };
