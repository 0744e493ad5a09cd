// The narrowest command that lets a dropped packet pass, for the tool that manages the rule which dropped it.

import { type ChainRow, type FilterRow, formatRule, tableKey } from '@netreel/kernel';
import { posixWord } from '@netreel/text';
import { formatAddress } from '@netreel/wire';
import { type Header, hasPorts } from './header.js';

export interface FirewallFix {
  readonly line: string;
  /** Completes "the rule lasts". */
  readonly lasts: string;
  /** What a copy of the lab runs where it lacks the tool; null if nothing there has the same effect. */
  readonly equivalent?: string | null;
}

interface Traffic {
  readonly version: 4 | 6;
  readonly source: string;
  readonly target: string;
  readonly protocol: string | undefined;
  /** The server's. */
  readonly port: number | undefined;
  readonly isReply: boolean;
}

/** `by` quotes the rule or policy. */
export function firewallFix(by: string, filter: FilterRow, packet: Header, isReply: boolean): FirewallFix {
  const version = typeof packet.source === 'number' ? 4 : 6;
  const ping = version === 4 ? 'icmp' : 'ipv6-icmp';
  const traffic: Traffic = {
    version,
    source: formatAddress(packet.source),
    target: formatAddress(packet.target),
    protocol:
      hasPorts(packet) || packet.protocol === 'esp' ? packet.protocol : packet.protocol === 'ping' ? ping : undefined,
    port: hasPorts(packet) ? packet[isReply ? 'sourcePort' : 'targetPort'] : undefined,
    isReply,
  };
  const [, table, nftChain = ''] = /^nft add \w+ (\S+ \S+) (\S+)/.exec(by) ?? [];
  if (table?.endsWith(' firewalld')) return firewalldFix(table, nftChain, traffic);
  if (table !== undefined)
    return { line: nftLine(table, nftChain, traffic), lasts: 'until the rule set is loaded again' };
  const [, command = '', chain = ''] = /^(.*?) -[AP] (\S+)/.exec(by)!;
  const chains = command.includes(' -t ') ? undefined : filter.tables.get(tableKey(version, 'filter'));
  // Docker keeps its own jumps first in FORWARD, and DOCKER-USER is the first of them.
  const into = chain === 'FORWARD' && calls(chains?.get(chain), 'DOCKER-USER') ? 'DOCKER-USER' : chain;
  return (
    (chains && ufwFix(by, chain, chains, traffic)) ?? {
      line: `${command} -I ${into} ${matchOf(traffic)} -j ACCEPT`,
      lasts: 'until a reboot',
    }
  );
}

const calls = (chain: ChainRow | undefined, name: string): boolean =>
  chain?.rules.some(({ jump }) => jump === name) === true;
const words = (...parts: (string | false | 0 | undefined)[]): string => parts.filter(Boolean).join(' ');

function matchOf({ source, target, protocol, port, isReply }: Traffic): string {
  const ports = port && (isReply ? `--sport ${port} -m conntrack --ctstate ESTABLISHED` : `--dport ${port}`);
  return words(`-s ${source} -d ${target}`, protocol && `-p ${protocol}`, ports);
}

function nftLine(table: string, chain: string, { version, source, target, protocol, port, isReply }: Traffic): string {
  const ip = version === 4 ? 'ip' : 'ip6';
  const ports = port && `${protocol!} ${isReply ? `sport ${port} ct state established` : `dport ${port}`}`;
  const place = [...table.split(' '), chain].map(posixWord).join(' ');
  return words(
    `nft insert rule ${place} ${ip} saddr ${source} ${ip} daddr ${target}`,
    ports ?? (protocol && `meta l4proto ${protocol}`),
    'accept',
  );
}

/** Undefined where ufw's commands cannot name the traffic, or their rules come after the drop. */
function ufwFix(
  by: string,
  chain: string,
  chains: ReadonlyMap<string, ChainRow>,
  traffic: Traffic,
): FirewallFix | undefined {
  const { version, source, target, protocol, port, isReply } = traffic;
  const ufw = version === 4 ? 'ufw' : 'ufw6';
  if (isReply || (port === undefined && protocol !== 'esp') || !chains.has(`${ufw}-user-input`)) return undefined;
  // A common addition to after.rules lets ufw's route rules decide in DOCKER-USER.
  const isDockers =
    /^(DOCKER-USER|ufw6?-docker)/.test(chain) && calls(chains.get('DOCKER-USER'), `${ufw}-user-forward`);
  const own = /^ufw6?-(?:user|after|reject|skip-to-policy)-(input|output|forward)$/.exec(chain)?.[1];
  const way = isDockers ? 'forward' : (own ?? chain.toLowerCase());
  const rules = chains.get(chain)?.rules ?? [];
  const call = rules.findIndex(({ jump }) => jump === `${ufw}-${isDockers ? 'user' : 'before'}-${way}`);
  const isBehindCall = call >= 0 && !rules.slice(0, call).some((rule) => by.endsWith(` ${chain} ${formatRule(rule)}`));
  if (own === undefined && !isBehindCall && !(isDockers && chain !== 'DOCKER-USER')) return undefined;
  // ufw replaces a rule for the same traffic, and refuses to insert one.
  const isSame = by.replace(/\/(32|128)\b| -m (tcp|udp)/g, '').includes(`${chain} ${matchOf(traffic)} -j`);
  const verb = words(
    way === 'forward' && 'route',
    chain.includes('-user-') && !isSame && 'prepend',
    'allow',
    way === 'output' && 'out',
  );
  return {
    line: words(`ufw ${verb} from ${source} to ${target}`, port && `port ${port}`, `proto ${protocol!}`),
    lasts: 'across reboots',
  };
}

/** A rich rule of the lowest priority is the first of its zone or policy. Only policies see forwarded packets. */
function firewalldFix(table: string, chain: string, traffic: Traffic): FirewallFix {
  const { version, source, target, protocol, port } = traffic;
  const what = port ? `port port=${port} protocol=${protocol!}` : protocol && `protocol value=${protocol}`;
  const rule = words(
    `--add-rich-rule='rule priority=-32768 family=ipv${version} source address=${source}`,
    `destination address=${target}`,
    what,
    "accept'",
  );
  const lasts = 'until firewalld reloads, unless it is repeated with --permanent';
  const [, base, way, policy, name] =
    /^(filter_(IN|OUT|FWD)_(pol(?:icy)?_)?(.+?))(?:_(?:pre|deny|allow|post))?$/.exec(chain) ?? [];
  if (way === 'IN' || policy !== undefined) {
    const line = `firewall-cmd --${policy ? 'policy' : 'zone'}=${posixWord(name!)} ${rule}`;
    return { line, lasts, equivalent: nftLine(table, `${base!}_pre`, traffic) };
  }
  if (!/FWD|FORWARD/.test(chain)) return { line: `firewall-cmd ${rule}`, lasts, equivalent: null };
  const changes = ['--add-ingress-zone=ANY', '--add-egress-zone=ANY', rule].map(
    (change) => `firewall-cmd --permanent --policy=netreel ${change}`,
  );
  const line = `firewall-cmd --permanent --new-policy=netreel; ${changes.join(' && ')}`;
  return {
    line: `${line} && firewall-cmd --reload`,
    lasts: 'across reboots (the reload discards all settings that are not permanent)',
    equivalent: null,
  };
}
