// Nobody in the lab has the address.

import { HOST_NETNS } from '@netreel/host';
import type { LinkRow } from '@netreel/kernel';
import { type Address, formatAddress } from '@netreel/wire';
import { isClone, notCloned, unseenBy } from '../../unseen.js';
import type { Cause, Loss, LossCause } from '../cause.js';
import { endedAt } from '../ended.js';
import { isIn } from '../routes.js';
import { type Scene, networkName } from '../scene.js';
import { otherSubnetText } from './overlap.js';

const noHolder: LossCause = (loss, scene) => {
  const {
    reason,
    node,
    isReply,
    packet: { target },
  } = loss;
  if (isReply || scene.holders(target, node).length > 0) return undefined;
  const address = formatAddress(target);
  if (reason === 'no-route' && scene.isRouter(node)) {
    const text = `the packets leave the lab, which has no internet and nobody with the address ${address}`;
    return { id: 'outside-the-lab', subject: [address], text, fixes: [], isUnknown: true };
  }
  // Docker's rule that admits packets to a container goes with that container, and leaves the one that drops them.
  const isFiltered = reason === 'filtered' && loss.netns === HOST_NETNS && loss.packet.tunnel === undefined;
  if (!isFiltered && !['neighbour-failed', 'no-carrier', 'no-tunnel-row'].includes(reason)) return undefined;
  const link = isFiltered ? linkToward(loss, scene) : scene.link(loss, loss.device);
  const network = link && scene.networkOf(node, link);
  if (isFiltered && network?.driver !== 'bridge') return undefined;
  if (unseenBy(scene.fold.lab).length > 0 && !/^(bridge|overlay)$/.test(network?.driver ?? '')) {
    return notCloned([address], `the packets leave for ${address}, which is none of the cloned machines`);
  }
  if (!isOnLink(link, target)) return undefined;
  const ended = endedAt(scene, network, target);
  const cause = { id: 'no-such-address', subject: [address], isVacant: true } as const;
  if (network === undefined)
    return ended ?? { ...cause, text: `no machine in the lab has the address ${address}`, fixes: [] };
  const text = `no running container has the address ${address} on ${networkName(network)}`;
  const byName = "use the container's name, because its address can change at each start";
  if (ended !== undefined) return { ...ended, isVacant: true, fixes: [...ended.fixes, { text: byName }] };
  if (!isClone(scene.fold.lab)) return { ...cause, text, fixes: [{ text: byName }] };
  // A clone lacks the machines around its hosts, and the network's subnet would hide any of them.
  return {
    ...cause,
    text: `${text}; if it is a machine outside Docker, the subnet of that network hides it`,
    fixes: [
      { text: `if it is a container, ${byName}` },
      { text: `if it is another machine, ${otherSubnetText(scene, node, network)}` },
    ],
  };
};

/** The link of the namespace in whose subnet the packet's target lies. */
const linkToward = (loss: Loss, scene: Scene): LinkRow | undefined =>
  scene.links(loss).find((link) => isOnLink(link, loss.packet.target));

const isOnLink = (link: LinkRow | undefined, target: Address): boolean =>
  [...(link?.addresses ?? []), ...(link?.addresses6 ?? [])].some((own) =>
    isIn(target, { network: own.address, prefix: own.prefix }),
  );

export const cause: Cause = { rank: 310, losses: [noHolder] };
