// A VPN that takes all traffic also takes the packets for its host's LAN, and the replies to clients outside.

import { HOST_NETNS, OUTSIDE_ADDRESS } from '@netreel/host';
import { formatAddress, inSubnet } from '@netreel/wire';
import type { Hop } from '../probe/hops.js';
import type { Explanation, Loss } from './cause.js';
import type { Scene } from './scene.js';

/** The answer stays unknown, since the tunnel's other end may be in that LAN. */
export function withFullTunnel(cause: Explanation, loss: Loss, scene: Scene): Explanation {
  const { node, device, packet } = loss;
  const { target } = packet;
  const owner = cause.isUnknown ? scene.containerAt(loss) : undefined;
  if (owner === undefined || loss.netns === HOST_NETNS || typeof target !== 'number') return cause;
  const wayOut = scene.routedLink(loss, 0, OUTSIDE_ADDRESS);
  const isOnLan = scene
    .links({ node, netns: HOST_NETNS })
    .some(
      ({ kind, addresses }) => kind === 'nic' && addresses.some((own) => inSubnet(target, own.address, own.prefix)),
    );
  if (!isOnLan || wayOut?.name !== device || scene.networkOf(node, wayOut) !== undefined) return cause;
  const address = `${formatAddress(target)} of its host's LAN`;
  return {
    ...cause,
    text: `${owner.name} routes ${address} into ${device}, as it does the internet; ${cause.text}`,
    fixes: [{ text: `exempt the LAN from the routes and the firewall of the VPN in ${owner.name}` }],
  };
}

/** A reply that leaves by another interface seldom reaches the client, but the copy does not know what lies there. */
export function withOtherWayBack(cause: Explanation, there: readonly Hop[], back: readonly Hop[]): Explanation {
  const exit = back.find(({ kind }) => kind === 'nic');
  const entry = there.filter(({ kind, host }) => kind === 'nic' && host === exit?.host).at(-1);
  if (!cause.isUnknown || exit === undefined || entry === undefined || entry.place === exit.place) return cause;
  return {
    ...cause,
    text: `the request arrives at ${entry.place}, and the routes send the reply out of ${exit.place}; ${cause.text}`,
    fixes: [{ text: `add a routing rule that sends such replies out of ${entry.place}` }],
  };
}
