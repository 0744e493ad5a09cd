// A sysctl makes the kernel drop the packet.

import { HOST_NETNS } from '@netreel/host';
import { type ShellLine, joinShell, sh } from '@netreel/text';
import { formatAddress } from '@netreel/wire';
import { composeText, serviceEntry } from '../../fix/compose.js';
import type { Cause, Fix, LossCause } from '../cause.js';
import { KEEP_RULE, commandFix, keepSysctl } from '../fixes.js';

const sysctl: LossCause = (loss, scene) => {
  const { by, node, netns, device, packet } = loss;
  if (by?.kind !== 'sysctl') return undefined;
  const { key, name } = by;
  const place = scene.nameOf(loss);
  const fixes = (text: string, value: number, ...guards: ShellLine[]): Fix[] => {
    const setting = `${key}=${value}`;
    const line = joinShell(' && ', [...guards, sh`sysctl -w ${setting}`]);
    const keep = [...guards.map(() => KEEP_RULE), keepSysctl(setting)].join('; then ');
    if (netns === HOST_NETNS) return [commandFix(scene, node, text, line, keep)];
    const inside = guards.map((guard) => `, and run in it: ${guard}`).join('');
    const owner = scene.containerAt(loss);
    const compose = owner && composeText(serviceEntry(owner, { key: 'sysctls', value: { [key]: value } }));
    return [{ compose, text: `${text}: recreate ${place} with the sysctl ${sh`${setting}`}${inside}` }];
  };
  if (name === 'route_localnet') {
    // The sysctl alone exposes every loopback port to neighbours. The raw table sees a packet before its DNAT.
    const guard = sh`iptables -t raw -I PREROUTING -i ${device} -d 127.0.0.0/8 -j DROP`;
    return {
      id: 'route-localnet',
      subject: [place, device],
      text: `${place} drops packets for ${formatAddress(packet.target)} that come by ${device}, because ${key} is 0`,
      fixes: fixes('allow only those that a NAT rule has sent there', 1, guard),
    };
  }
  if (name === 'rp_filter') {
    const source = formatAddress(packet.source);
    return {
      id: 'reverse-path',
      subject: [place, device],
      text:
        `${place} drops packets from ${source} on ${device}, `
        + `because no route back uses that interface (${by.text})`,
      fixes: fixes(`accept any source with a route on ${device}`, 2),
    };
  }
  return {
    id: 'pings-ignored',
    subject: [place],
    text: `${place} ignores pings (${by.text})`,
    fixes: fixes('answer pings', 0),
  };
};

export const cause: Cause = { rank: 40, losses: [sysctl] };
