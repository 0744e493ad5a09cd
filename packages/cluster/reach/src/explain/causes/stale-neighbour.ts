// A neighbour table has the MAC of an earlier holder of the address.

import { HOST_NETNS, type LinkRow } from '@netreel/kernel';
import { sh } from '@netreel/text';
import { formatAddress, formatMac } from '@netreel/wire';
import type { Cause, LossCause } from '../cause.js';
import { fixOf } from '../fixes.js';

/** A clone pins a learnt entry to this MAC, so that the entry does not expire while the clone starts. */
export const FORMER_MAC = '02:00:00:00:00:02';

const staleNeighbour: LossCause = ({ reason, node, client, packet: { source, target } }, scene) => {
  if ((reason !== 'not-for-us' && reason !== 'flood-empty') || typeof target !== 'number') return undefined;
  const [holder] = scene.holders(target, node);
  if (holder === undefined) return undefined;
  const address = formatAddress(target);
  const fact = `ARP entry for ${address} has another MAC than that of ${scene.nameOf(holder)}`;
  const isPinned = ({ neighbours }: LinkRow): boolean => neighbours.get(target)?.state === 'PERMANENT';
  const senders = [client, ...scene.holders(source, node), { node, netns: HOST_NETNS }];
  const sender = senders.find((each) => scene.links(each).some(isPinned)) ?? client;
  const pinned = scene.links(sender).find(isPinned);
  // Any other entry has been renewed by now, since the sender got no answer at the old MAC.
  if (pinned === undefined) {
    const fixes = [{ text: `try again in a minute, or give ${scene.nameOf(holder)} a fixed MAC address` }];
    return { id: 'stale-neighbour', text: `an old ${fact}, so connections hang until it expires`, fixes };
  }
  const line = sh`ip neigh del ${address} dev ${pinned.name}`;
  if (scene.fold.lab.clone !== undefined && formatMac(pinned.neighbours.get(target)!.mac) === FORMER_MAC) {
    const place = { node: sender.node, netns: sender.netns };
    return {
      id: 'stale-neighbour',
      subject: [place.node, place.netns, target],
      text: `in ${scene.nameOf(sender)}, an old ${fact}, so connections hang until it expires`,
      fixes: [fixOf(scene, { kind: 'command', place, purpose: 'delete the entry', lines: [line], keep: null })],
    };
  }
  const fixes = [{ text: `delete it in ${scene.nameOf(sender)}: ${line}` }];
  return { id: 'stale-neighbour', text: `a permanent ${fact}`, fixes };
};

export const cause: Cause = { rank: 190, losses: [staleNeighbour] };
