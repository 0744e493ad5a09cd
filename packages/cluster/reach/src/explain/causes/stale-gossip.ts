// A host's view of an overlay is out of date: it sends to the wrong host, or to none.

import { formatAddress } from '@netreel/wire';
import type { LossCause } from '../cause.js';

const REASONS = ['no-tunnel-row', 'unknown-vni', 'neighbour-failed', 'not-for-us', 'flood-empty'];

export const staleGossip: LossCause = ({ reason, packet, client, isReply }, scene) => {
  if (!REASONS.includes(reason)) return undefined;
  const from = isReply ? scene.holders(packet.source, client.node)[0] : client;
  const holder =
    from
    && scene
      .holders(packet.target, from.node)
      .find((each) => scene.networkOf(each.node, each.link)?.driver === 'overlay');
  if (holder === undefined || holder.node === from!.node) return undefined;
  const network = scene.networkOf(holder.node, holder.link)!;
  const tunnel = [...scene.kernel(from!.node)!.links.values()].find(
    (link) => link.kind === 'vxlan' && scene.networkOf(from!.node, link)?.id === network.id,
  );
  const known = tunnel?.base.remotes.get(holder.link.mac)?.[0];
  const isRight = known !== undefined && scene.holders(known, holder.node)[0]?.node === holder.node;
  if (tunnel === undefined || isRight) return undefined;
  const belief =
    known === undefined ? 'has not heard of it by gossip' : `still sends its packets to ${formatAddress(known)}`;
  return {
    id: 'stale-gossip',
    text: `${scene.nameOf(holder)} is on ${scene.nodeName(holder.node)}, but ${scene.nodeName(from!.node)} ${belief}`,
    fixes: [
      {
        text:
          'check that the hosts reach each other on port 7946, by '
          + 'TCP and UDP; `netreel why-lost` lists dropped gossip',
      },
    ],
  };
};
