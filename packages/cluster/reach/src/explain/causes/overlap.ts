// A Docker network has the subnet of a real one, so packets for the real one stay on its bridge.

import type { NetworkRow } from '@netreel/engine';
import { HOST_NETNS } from '@netreel/host';
import type { LinkRow } from '@netreel/kernel';
import { formatAddress, inSubnet } from '@netreel/wire';
import { isClone } from '../../unseen.js';
import type { Cause, Loss, LossCause } from '../cause.js';
import { type Scene, networkName } from '../scene.js';

const overlap: LossCause = (loss, scene) => {
  const {
    reason,
    node,
    packet: { target },
    isReply,
  } = loss;
  if (typeof target !== 'number') return undefined;
  const link = lastLink(loss, target, scene);
  const network = link && scene.networkOf(node, link);
  const pool = network?.ipam.pools.find((each) => inSubnet(target, each.network, each.prefix));
  const holder = scene.holders(target, node).find((each) => each.netns === HOST_NETNS && each.link.kind !== 'bridge');
  const isOnNetwork = scene
    .holders(target, node)
    .some((each) => scene.networkOf(each.node, each.link)?.id === network?.id);
  if (reason === 'no-tunnel-row' && isOnNetwork) return undefined;
  if (pool === undefined || holder === undefined || !['bridge', 'overlay'].includes(network!.driver)) return undefined;
  const subnet = `${formatAddress(pool.network)}/${pool.prefix}`;
  // The router of a clone only stands for the real machine.
  const owner = isClone(scene.fold.lab) && scene.isRouter(holder.node) ? '' : ` of ${scene.nameOf(holder)}`;
  return {
    id: 'overlapping-subnets',
    subject: [node, network!.id],
    text:
      `${networkName(network!)} on ${scene.nodeName(node)} has the subnet `
      + `${subnet}, which includes ${formatAddress(target)}${owner}, `
      + `so ${isReply ? 'the answers' : 'the packets'} stay on that network`,
    fixes: [{ text: otherSubnetText(scene, node, network!) }],
  };
};

export function otherSubnetText(scene: Scene, node: number, { name, ingress }: NetworkRow): string {
  if (name === 'bridge') return `set "bip" to an unused subnet in /etc/docker/daemon.json on ${scene.nodeName(node)}`;
  return ingress
    ? `remove the services that publish ports, and recreate ${name} with --ingress `
        + `and an unused --subnet; a new swarm takes --default-addr-pool`
    : `recreate ${name} with a --subnet that nothing else uses`;
}

/** The link on which a packet ended, or to which a host had routed it before a rule dropped it. */
function lastLink(loss: Loss, target: number, scene: Scene): LinkRow | undefined {
  const { reason, node, netns, packet } = loss;
  if (['neighbour-failed', 'no-carrier', 'link-down', 'no-tunnel-row'].includes(reason)) {
    return scene.link(loss, loss.device);
  }
  if (reason !== 'filtered' || netns !== HOST_NETNS || scene.holders(target, node)[0]?.node === node) return undefined;
  return scene.routedLink(loss, packet.source as number, target);
}

export const cause: Cause = { rank: 150, losses: [overlap] };
