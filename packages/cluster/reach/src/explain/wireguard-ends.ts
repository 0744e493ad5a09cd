// The WireGuard devices of a lab, and commands that change them.

import type { WireguardPeerRow, WireguardRow } from '@netreel/kernel';
import { type ShellLine, sh } from '@netreel/text';
import { keyDigest } from '@netreel/wire';
import { placeOf } from '../fix/change.js';
import { fixOf } from '../fix/words.js';
import type { Fix } from './cause.js';
import type { Header } from './header.js';
import type { Holder, Scene } from './scene.js';

export interface WireguardEnd extends Holder, WireguardRow {
  /** `wg0 of vps`. */
  readonly name: string;
}

export function wireguardEnds(scene: Scene): WireguardEnd[] {
  return scene.fold.nodes.flatMap((_, node) =>
    [...(scene.kernel(node)?.links.values() ?? [])].flatMap((link) => {
      const {
        netns,
        name,
        base: { wireguard },
      } = link;
      if (wireguard === undefined) return [];
      return { ...wireguard, node, netns, link, name: `${name} of ${scene.nameOf({ node, netns })}` };
    }),
  );
}

/** The devices that have the keys of a message's sender and receiver. */
export function endsOf(packet: Header, scene: Scene): (WireguardEnd | undefined)[] {
  const message = (packet.tunnel ?? packet).wireguard;
  if (message === undefined) return [];
  const ends = wireguardEnds(scene);
  return [message.from, message.to].map((digest) => ends.find(({ publicKey }) => keyDigest(publicKey) === digest));
}

export const peerOf = (end: WireguardEnd, other: WireguardEnd): WireguardPeerRow | undefined =>
  end.peers.find(({ publicKey }) => publicKey === other.publicKey);

/** `text` names the lasting change of the file; `lines` make the same change until the tunnel is restarted. */
export function tunnelFix(scene: Scene, end: WireguardEnd, text: string, ...lines: ShellLine[]): Fix {
  // The pause lets a handshake end.
  const equivalent = [...lines, sh`sleep 1`];
  return fixOf(scene, { kind: 'command', place: placeOf(end), purpose: text, lines, equivalent, keep: null });
}
