// A NAT rule names a device that its namespace lacks, as when a VPN container has the rule of a host.

import { OUTSIDE_ADDRESS } from '@netreel/host';
import { type RuleRow, formatRule } from '@netreel/kernel';
import { joinShell, sh } from '@netreel/text';
import { formatAddress, inSubnet, parseIpv4 } from '@netreel/wire';
import { placeOf } from '../../fix/change.js';
import type { Resident } from '../../parties.js';
import type { Cause, Fix, LossCause } from '../cause.js';
import { fixOf } from '../fixes.js';
import type { Scene } from '../scene.js';

const ETHERNET_NAME = /^(eth|en|wl|bond|venet)[\w.]*$/;

interface IdleRule {
  readonly text: string;
  readonly fix: Fix;
  covers(source: number): boolean;
}

/** The container's MASQUERADE rules, if none of them can match the packets that take its default route. */
function idleRules(scene: Scene, owner: Resident): IdleRule[] {
  const chain = scene.kernel(owner.node)!.filters.get(owner.netns)?.tables.get('nat')?.get('POSTROUTING');
  const rules = chain?.rules.filter(({ jump }) => jump === 'MASQUERADE' || jump === 'SNAT') ?? [];
  const way = rules.length === 0 ? undefined : scene.routedLink(owner, 0, OUTSIDE_ADDRESS);
  if (way === undefined) return [];
  const idle = rules.flatMap((rule): IdleRule[] => {
    const valueOf = (option: string) => rule.matches.find((each) => each.option === option && !each.not)?.value;
    const device = valueOf('-o');
    // A missing tunnel is down, and its traffic must not leave by another way.
    if (device === undefined || !ETHERNET_NAME.test(device) || scene.link(owner, device) !== undefined) return [];
    const [subnet = '', prefix] = (valueOf('-s') ?? '0.0.0.0/0').split('/');
    const saved = wordsOf({ ...rule, matches: rule.matches.filter(({ module }) => module !== 'comment') });
    const words = saved.map((word, at) => (word === '!' ? sh`!` : sh`${saved[at - 1] === '-o' ? way.name : word}`));
    const lines = [joinShell(' ', [sh`iptables -t nat -A POSTROUTING`, ...words])];
    return [
      {
        text: `${owner.name} masquerades on ${device}, a device that it does not have`,
        fix: fixOf(scene, { kind: 'command', place: placeOf(owner), purpose: `masquerade on ${way.name}`, lines }),
        covers: (source) => inSubnet(source, parseIpv4(subnet) ?? 0, Number(prefix)),
      },
    ];
  });
  return idle.length === rules.length ? idle : [];
}

/** A shell expands what is within the double quotes of iptables-save, so the words lose them. */
const wordsOf = (rule: RuleRow): string[] =>
  [...formatRule(rule).matchAll(/"((?:\\.|[^"\\])*)"|\S+/g)].map(
    ([word, text]) => text?.replace(/\\(.)/g, '$1') ?? word,
  );

/** The container's own connections need no NAT, so they work while those that it forwards fail. */
export const masqueradeCaveats = (scene: Scene, owner: Resident): string[] =>
  idleRules(scene, owner).map(
    ({ text, fix }) => `${text}, so the packets that it forwards for others may get no answer; ${fix.text} instead`,
  );

const masqueradeDevice: LossCause = ({ reason, by, packet, isReply, node, netns }, scene) => {
  const source = isReply ? packet.target : packet.source;
  const isAstray =
    by?.kind === 'sysctl' ? by.name === 'rp_filter' : reason === 'no-route' && (isReply || scene.isRouter(node));
  if (!isAstray || typeof source !== 'number' || packet.tunnel !== undefined) return undefined;
  for (const owner of scene.containers.filter((each) => !each.container!.sharesNetns && each.netns !== netns)) {
    const rule = idleRules(scene, owner).find((each) => each.covers(source));
    // The client lies behind the container if the route to it is none of Docker's.
    const back = rule && scene.routedLink(owner, 0, source);
    if (rule === undefined || back === undefined || scene.networkOf(owner.node, back) !== undefined) continue;
    const text =
      `${rule.text}, so packets leave it with the address ${formatAddress(source)}, ` + `to which no answer has a path`;
    return { id: 'masquerade-device', text, fixes: [rule.fix] };
  }
  return undefined;
};

export const cause: Cause = { rank: 38, losses: [masqueradeDevice] };
