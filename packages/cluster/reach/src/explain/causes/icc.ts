// The network forbids its containers to talk to each other.

import type { LossCause } from '../cause.js';
import { pairFix } from '../fixes.js';
import { networkName } from '../scene.js';

export const icc: LossCause = ({ reason, by, node, client, packet }, scene) => {
  const bridge = reason === 'filtered' ? / -i (\S+) -o \1 -j DROP$/.exec(by)?.[1] : undefined;
  const network = scene.networks(node).find((each) => each.bridge === bridge);
  if (network === undefined) return undefined;
  const [holder] = scene.holders(packet.target, node);
  const [own, server] = [scene.containerAt(client), holder && scene.containerAt(holder)];
  return {
    id: 'icc-off',
    text: `containers on ${networkName(network)} may not talk to each other, because it has enable_icc=false`,
    fixes: own && server ? [pairFix(scene, own, server)] : [],
  };
};
