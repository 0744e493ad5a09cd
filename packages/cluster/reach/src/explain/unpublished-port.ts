// A host's firewall drops packets for a port that Docker does not pass on. Opening the firewall would not help.

import { HOST_NETNS } from '@netreel/host';
import { type Address, isUnspecified, parseAddress } from '@netreel/wire';
import type { Loss, LossCause } from './cause.js';
import { boundAddress } from './causes/bound-address.js';
import { hostPort } from './causes/host-port.js';
import { internalPort } from './causes/internal-port.js';
import { servicePort } from './causes/service-port.js';
import { publishedPortsOf } from './fixes.js';
import { hasPorts, unmapped } from './header.js';
import { type Scene, isSamePlace } from './scene.js';

/** The cause that the packet would have met without the firewall, if that lies in how a container is published. */
export const unpublishedPort: LossCause = (loss, scene) => {
  const { isReply, node, netns, packet } = loss;
  if (isReply || netns !== HOST_NETNS || !hasPorts(packet) || packet.wireguard !== undefined) return undefined;
  const isForHost = scene.holders(packet.target, node).some((each) => isSamePlace(each, loss));
  if (!isForHost || isServed(loss, scene)) return undefined;
  const refusal: Loss = { ...loss, reason: 'port-unreachable', by: undefined };
  const bound = boundAddress(refusal, scene);
  if (bound !== undefined) return bound.id === 'published-elsewhere' ? bound : undefined;
  return servicePort(refusal, scene) ?? internalPort(refusal, scene) ?? hostPort(refusal, scene);
};

/** Whether a socket of the host or a published port takes the packet. Not every published port has a socket. */
function isServed(loss: Loss, scene: Scene): boolean {
  const { protocol, target, targetPort } = loss.packet;
  const published = scene.containers
    .filter(({ node }) => node === loss.node)
    .flatMap((container) => publishedPortsOf(scene, container))
    .map((each) => ({ protocol: each.protocol, port: each.hostPort, address: parseAddress(each.hostAddress) ?? 0 }));
  const takes = (address: Address): boolean => isUnspecified(address) || unmapped(address) === target;
  return [...scene.listeners(loss), ...published].some(
    (each) => each.protocol === protocol && each.port === targetPort && takes(each.address),
  );
}
