// A host's view of an overlay is out of date: it sends to the wrong host, to none, or to a container that is gone.

import type { NetworkRow } from '@netreel/engine';
import { livePeers } from '@netreel/networkdb';
import { type Address, formatAddress } from '@netreel/wire';
import type { Cause, Explanation, LossCause } from '../cause.js';
import { announceFix, outlivedRecord, restartDockerFix, unheard } from '../gossip.js';
import { knownBug } from '../known-bug.js';
import type { Holder, Scene } from '../scene.js';
import { nodeKnownAs, swarmAddressesOf } from '../swarm-addresses.js';
import { sharedAddress } from './swarm-address.js';

const REASONS = ['no-tunnel-row', 'unknown-vni', 'neighbour-failed', 'not-for-us', 'flood-empty'];

const staleGossip: LossCause = ({ reason, node, packet, client, isReply }, scene) => {
  // The receiver judges a packet by the entry that it has for the sender.
  if (reason === 'wrong-tunnel-source') return staleView(scene, node, packet.source);
  if (!REASONS.includes(reason)) return undefined;
  const from = isReply ? scene.holders(packet.source, client.node)[0] : client;
  return from && scene.host(from.node) && staleView(scene, from.node, packet.target);
};

/** What is wrong with the host's entry for an address of an overlay. */
function staleView(scene: Scene, node: number, target: Address): Explanation | undefined {
  const holder = scene
    .holders(target, node)
    .find((each) => scene.networkOf(each.node, each.link)?.driver === 'overlay');
  if (holder === undefined) {
    return scene.networks(node).flatMap((network) => outlivedRecord(scene, node, network, target) ?? [])[0];
  }
  const network = scene.networkOf(holder.node, holder.link)!;
  const tunnel = scene.tunnelOf(node, network, target);
  if (holder.node === node || tunnel === undefined) return undefined;
  const known = tunnel.base.remotes.get(holder.link.mac)?.[0];
  const { dataPath, local } = swarmAddressesOf(scene.fold, holder.node);
  const shared = sharedAddress(scene, node, holder.node);
  if (shared !== undefined) return shared;
  const end = known === dataPath ? local : known;
  if (end !== undefined && scene.holders(end, holder.node)[0]?.node === holder.node) return undefined;
  const peers = livePeers(scene.host(node)!.gossip, network.id).filter(({ address }) => address === target);
  const isHeard = peers.length > 0 && peers.every((peer) => peer.node === holder.node);
  // A host that has lost its address is still known by it.
  const isKnownAddress = known === dataPath;
  if (isHeard && known === undefined && target === dataPath) return hostsOwnAddress(scene, node, holder, network);
  if (isHeard && !isKnownAddress) return staleRow(scene, node, holder, network, known);
  const gap = unheard(scene, node, { owner: holder, network, table: 'overlay_peer_table' });
  if (known === undefined || isKnownAddress) return gap;
  return { ...gap, text: `${gap.text}, and still sends its packets to ${hostAt(scene, known)}` };
}

/** Gossip has told the host where the address is, and the tunnel's forwarding table says something else. */
function staleRow(
  scene: Scene,
  node: number,
  holder: Holder,
  network: NetworkRow,
  known: Address | undefined,
): Explanation {
  // Either bug leaves a row that leads to the former host.
  const others = known === undefined ? [] : (['reused-addresses-stay-behind'] as const);
  const bug = knownBug(scene, node, 'learned-rows-refuse-static', ...others);
  const server = scene.containerAt(holder);
  const row = known === undefined ? 'has no forwarding entry for it' : `still sends to ${hostAt(scene, known)}`;
  const place = `${scene.nameOf(holder)} is on ${scene.nodeName(holder.node)}`;
  return {
    id: 'stale-tunnel',
    text: `${place}, and ${scene.nodeName(node)} has heard so, but its tunnel of ${network.name} ${row}${bug}`,
    fixes: [
      known === undefined && server !== undefined
        ? announceFix(scene, server)
        : restartDockerFix(scene, node, 'rebuilds the tunnel'),
    ],
  };
}

function hostsOwnAddress(scene: Scene, node: number, holder: Holder, network: NetworkRow): Explanation {
  const host = scene.nodeName(holder.node);
  const fact = `${scene.nameOf(holder)} has the same address on ${network.name} as its host ${host}`;
  const bug = knownBug(scene, node, 'host-addresses-collide');
  return {
    id: 'overlapping-subnets',
    text: `${fact}, so ${scene.nodeName(node)} has no forwarding entry for it${bug}`,
    fixes: [{ text: `create ${network.name} again with a --subnet that no host uses` }],
  };
}

function hostAt(scene: Scene, address: Address): string {
  const node = nodeKnownAs(scene.fold, address);
  return node === undefined ? formatAddress(address) : scene.nodeName(node);
}

export const cause: Cause = { rank: 180, losses: [staleGossip] };
