// Commands of nft. It reads its arguments as one text of its own language, in which 1.0 has no quotes for the name of a
// table or a chain. A name that is no identifier there can only be given as JSON (libnftables-json(5)).

import type { FirewallDecider } from '@netreel/kernel';
import { type ShellLine, sh } from '@netreel/text';

export type NftChain = NonNullable<FirewallDecider['nft']>;

/** `key` is a field of the header, or a key of `ct` or `meta`. */
export type NftMatch = readonly [header: string, key: string, value: string | number];

/** The words that nft 1.0.6 refuses as names. */
const KEYWORDS = new Set(
  `accept add ah all and arp auto-merge bridge cgroup chain comment comp constant continue counter cpu create ct
  day dccp define delete describe device devices dnat drop dst dup dynamic ecn element elements eq esp ether
  exists expires export exthdr fib flags flow flowtable flush frag fwd gc-interval ge get goto gt handle hbh hook
  hour ibriport ibrname icmp icmpv6 igmp iif iifgroup iifname iiftype import include index inet insert interval
  ip ip6 ipsec jhash jump le limit list log lshift lt map mark masquerade meta meter mh missing monitor ne netdev
  nftrace not notrack numgen obriport obrname offload oif oifgroup oifname oiftype or osf pkttype policy position
  priority queue quota random redefine redirect reject rename replace reset return rshift rt rt0 rt2 rtclassid
  rule ruleset sctp secmark set size skgid skuid snat socket srh symhash synproxy table tcp th time timeout
  tproxy type typeof udp udplite undefine update vlan vmap xor xt`.split(/\s+/),
);

const isIdentifier = (name: string): boolean => /^[a-z_.][\w./-]*$/i.test(name) && !KEYWORDS.has(name);

export function nftAcceptLine(verb: 'add' | 'insert', place: NftChain, matches: readonly NftMatch[]): ShellLine {
  const { family, table, chain } = place;
  return isIdentifier(table) && isIdentifier(chain)
    ? sh`nft ${verb} rule ${[family, table, chain, ...matches.flat().map(String)]} accept`
    : jsonLine({ [verb]: { rule: { family, table, chain, expr: [...matches.map(matchOf), { accept: null }] } } });
}

export const nftDeleteLine = (family: string, name: string): ShellLine =>
  isIdentifier(name) ? sh`nft delete table ${family} ${name}` : jsonLine({ delete: { table: { family, name } } });

const jsonLine = (command: object): ShellLine => sh`nft -j ${JSON.stringify({ nftables: [command] })}`;

function matchOf([header, key, value]: NftMatch): object {
  const left =
    header === 'ct' || header === 'meta' ? { [header]: { key } } : { payload: { protocol: header, field: key } };
  const [addr, len] = String(value).split('/');
  const right = len === undefined ? value : { prefix: { addr, len: Number(len) } };
  return { match: { op: header === 'ct' ? 'in' : '==', left, right } };
}
