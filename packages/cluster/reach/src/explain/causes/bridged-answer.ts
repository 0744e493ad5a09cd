// NAT has led a connection back onto its own bridge, and the answer crosses that bridge without being translated.

import { HOST_NETNS } from '@netreel/host';
import { sh } from '@netreel/text';
import type { Cause, LossCause } from '../cause.js';
import { fixOf, keepSysctl, nameFor, targetFix } from '../fixes.js';
import { formatEndpoint } from '../header.js';
import { networkName } from '../scene.js';

const bridgedAnswer: LossCause = (loss, scene) => {
  const { reason, isReply, node, packet, asked } = loss;
  if (reason !== 'port-unreachable' || !isReply || packet.source === asked.target) return undefined;
  const key = `net.bridge.bridge-nf-call-${typeof packet.source === 'number' ? 'iptables' : 'ip6tables'}` as const;
  const [holder] = scene.holders(packet.source, node);
  if (holder?.node !== node || scene.kernel(node)!.netns.get(HOST_NETNS)!.tunables[key] !== 0) return undefined;
  const [client, server] = [scene.containerAt(loss), scene.containerAt(holder)];
  const network = scene.networkOf(node, holder.link);
  const isShared = scene.attachments(client, true).some((each) => each.network === network);
  if (server === undefined || network?.driver !== 'bridge' || !isShared) return undefined;
  const hasName = scene.shared(client, server).some(({ name }) => name !== 'bridge');
  const line = sh`sysctl -w ${key}=1`;
  return {
    id: 'bridged-answer',
    subject: [node, key],
    text:
      `${key} is 0 on ${scene.nodeName(node)}, so answers within ${networkName(network)} skip NAT: `
      + `they come from ${formatEndpoint(packet.source, packet.sourcePort)}, and the client refuses them`,
    fixes: [
      ...(hasName ? [targetFix(nameFor(client, server), packet.sourcePort)] : []),
      fixOf(scene, {
        kind: 'command',
        place: { node, netns: HOST_NETNS },
        purpose: "pass the packets of all bridges through the host's firewall, also those of virtual machines",
        lines: [sh`modprobe br_netfilter`, line],
        equivalent: [line],
        keep: `list br_netfilter in /etc/modules-load.d, ${keepSysctl(`${key}=1`)}`,
      }),
    ],
  };
};

export const cause: Cause = { rank: 243, losses: [bridgedAnswer] };
