// Packets leave a host with a container's private address, to which nobody else has a route.

import { sh } from '@netreel/text';
import { formatAddress } from '@netreel/wire';
import { keepOwnTable, nftLinkName, nftOwnLine } from '../../fix/nft-lines.js';
import { lacksDockerTable, usesNftables } from '../backend.js';
import type { Cause, LossCause } from '../cause.js';
import { commandFix } from '../fixes.js';
import { networkName } from '../scene.js';
import { missingTable } from './docker-rules.js';

const masquerade: LossCause = (loss, scene) => {
  const { node, client, packet, isReply, reason } = loss;
  // A UDP server without a route back fails to send, so no packet is dropped.
  const isUnroutable = isReply
    ? ['no-route', 'neighbour-failed', 'no-carrier', 'filtered'].includes(reason)
    : scene.isRouter(node) && (reason === 'no-route' || reason === 'unanswered');
  if (node === client.node || !isUnroutable) return undefined;
  const address = isReply ? packet.target : packet.source;
  const network = scene
    .attachments(scene.containerAt(client), true)
    .find(({ endpoint }) => endpoint.address === address && !packet.tunnel)?.network;
  const pool = network?.ipam.pools[0];
  if (network?.driver !== 'bridge' || pool === undefined) return undefined;
  const host = scene.nodeName(client.node);
  const isOff = network.options['com.docker.network.bridge.enable_ip_masquerade'] === 'false';
  if (!isOff && lacksDockerTable(scene, client.node, 4)) return missingTable(scene, client.node, 4);
  const isNft = usesNftables(scene, client.node);
  const why = isOff ? `${networkName(network)} has enable_ip_masquerade=false` : "Docker's NAT rule is missing";
  const subnet = `${formatAddress(pool.network)}/${pool.prefix}`;
  const keep = isOff
    ? 'recreate the network without that option'
    : isNft
      ? keepOwnTable(4)
      : 'let Docker write its rules, and let nothing flush them';
  const line = isNft
    ? nftOwnLine(4, 'postrouting', [`ip saddr ${subnet} oifname != ${nftLinkName(network.bridge)} masquerade`])
    : sh`iptables -t nat -A POSTROUTING -s ${subnet} ! -o ${network.bridge} -j MASQUERADE`;
  return {
    id: 'no-masquerade',
    subject: [host, address],
    text:
      `packets leave ${host} with the container's address `
      + `${formatAddress(address)}, so answers have no return path: ${why}`,
    fixes: [commandFix(scene, client.node, `masquerade ${networkName(network)}`, line, keep)],
  };
};

export const cause: Cause = { rank: 140, losses: [masquerade] };
