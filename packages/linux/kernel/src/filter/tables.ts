// The filter's tables of one namespace: chains of rules, and the flows that it follows.

import type { Address } from '@netreel/wire';
import type { NftObject } from './nft/json.js';

export type FlowMatchState = 'INVALID' | 'NEW' | 'RELATED' | 'ESTABLISHED' | 'UNTRACKED';

/** From the first to the last, both included. */
export type Range<T = number> = readonly [first: T, last: T];

/** A value of a packet, of its flow or of its route. */
export type FieldName =
  | 'saddr' | 'daddr' | 'sport' | 'dport' | 'nfproto' | 'l4proto' | 'length' | 'ttl' | 'frag-off' | 'tcp flags'
  | 'tcp mss' | 'icmp type' | 'icmp code' | 'iifname' | 'oifname' | 'iifkind' | 'oifkind' | 'bridged' | 'pkttype'
  | 'mark' | 'ct mark' | 'ct state' | 'ct status' | 'ct direction' | 'ct saddr' | 'ct daddr' | 'ct sport'
  | 'ct dport' | 'fib saddr type' | 'fib daddr type' | 'fib daddr iif type' | 'fib saddr oif' | 'fib saddr mark oif'
  | 'fib saddr iif oif' | 'fib saddr mark iif oif';

/** Only a number has a mask. */
export interface Field { readonly name: FieldName; readonly mask?: number | undefined }
/** A number, a name, or an IPv6 address in a form that sorts. */
export type Value = number | string;
/** One element of a set: a range for each field. */
export type Element = readonly Range<Value>[];

/** The mark loses the bits of `clear`; then those of `from` and of `flip` are inverted in it. */
export interface MarkChange {
  readonly to: 'mark' | 'ct mark';
  readonly clear: number;
  readonly from?: Field | undefined;
  readonly flip: number;
}

/** A test that depends on chance or on earlier packets. Packets with equal `fields` are counted together. */
export type MeterTest =
  /** `probability` is a fraction of 2^31. */
  | { readonly kind: 'random'; readonly probability: number }
  | { readonly kind: 'nth'; readonly every: number; readonly packet: number }
  | { readonly kind: 'limit'; readonly intervalNs: number; readonly burst: number; readonly fields?: readonly Field[];
      readonly isPerByte?: boolean }
  | { readonly kind: 'connections'; readonly above: number; readonly fields: readonly Field[] }
  /** Also a set of nftables that rules fill. `withinNs` is 0 for no limit. */
  | { readonly kind: 'recent'; readonly list: string; readonly action: 'set' | 'rcheck' | 'update' | 'remove';
      readonly fields: readonly Field[]; readonly withinNs: number; readonly hitCount: number };

/** What a match asks of a packet. Those of the engine's rules are the same for all packets of a flow's direction. */
export type Test =
  /** `original`: of the flow's first packet, before any translation. */
  | { readonly kind: 'address'; readonly side: 'source' | 'target'; readonly original: boolean;
      readonly address: Address; readonly prefix: number }
  | { readonly kind: 'address-range'; readonly side: 'source' | 'target'; readonly range: Range<Address> }
  /** addrtype LOCAL: an address of this namespace. */
  | { readonly kind: 'local'; readonly side: 'source' | 'target' }
  /** A name that ends in `+` stands for all that begin so. */
  | { readonly kind: 'in' | 'out'; readonly link: string }
  | { readonly kind: 'protocol'; readonly protocol: number }
  | { readonly kind: 'ports'; readonly side: 'source' | 'target' | 'either'; readonly original: boolean;
      readonly ranges: readonly Range[] }
  | { readonly kind: 'tcp-flags'; readonly mask: number; readonly flags: number }
  /** -1 stands for any type, and for any code. */
  | { readonly kind: 'icmp'; readonly type: number; readonly code: number }
  | { readonly kind: 'state'; readonly states: readonly (FlowMatchState | 'SNAT' | 'DNAT')[] }
  | { readonly kind: 'direction'; readonly reply: boolean }
  /** The firewall mark has these bits under `mask`. */
  | { readonly kind: 'mark'; readonly mark: number; readonly mask: number }
  | { readonly kind: 'length'; readonly range: Range }
  /** `added` finds the elements that rules have added. */
  | { readonly kind: 'lookup'; readonly fields: readonly Field[]; readonly elements: readonly Element[];
      readonly added?: MeterTest | undefined }
  | { readonly kind: 'ipset'; readonly name: string; readonly sides: readonly string[] }
  | MeterTest
  /** It is not simulated. */
  | { readonly kind: 'unknown' }
  /** `balanced`: IPVS has chosen its target. `always`: a comment, or a parameter of another match. */
  | { readonly kind: 'balanced' | 'always' };

/** The test of a match that is not simulated. */
export const UNKNOWN: Test = { kind: 'unknown' };

/** One option of a rule, with its words as iptables-save prints them. `module` is empty for -s, -d, -i, -o and -p. */
export interface Match {
  readonly module: string;
  readonly option: string;
  readonly value: string;
  /** Turns the test's answer round. */
  readonly not: boolean;
  readonly test: Test;
  /** Counts the rule's `-m`, since it may name a module twice. */
  readonly group?: number;
}

/** A chain of nftables, as nft(8) names it. */
export interface NftChainName { readonly family: string; readonly table: string; readonly chain: string }

export interface RuleRow {
  /** All must hold. */
  readonly matches: readonly Match[];
  /** A target or a chain; empty for a rule that only counts. */
  readonly jump: string;
  /** `-g`: the packet does not come back to this chain. */
  readonly isGoto: boolean;
  /** The target's option and its value, as iptables-save prints them; empty without one. */
  readonly option: string;
  readonly value: string;
  /** Of DNAT and SNAT; port 0 keeps the packet's, also of REDIRECT. */
  readonly toAddress: Address;
  readonly toPort: number;
  /** The mark of MARK, the ICMP code of REJECT (-1: a reset), or the size of TCPMSS (0: what the links take). */
  readonly number: number;
  /** A user has written it, and not the engine. */
  readonly typed: boolean;
  /** The target's further options. */
  readonly rest?: string;
  /** The end of a range that begins at `toPort`. */
  readonly toLastPort?: number;
  /** Of CONNMARK, and of a MARK that does not just set `number`. */
  readonly marks?: MarkChange;
  /** The target, or one of its options, is not simulated. */
  readonly hasUnknownTarget?: boolean;
  /** A rule of nftables in the words of nft(8). */
  readonly quote?: string;
  readonly nft?: NftChainName;
}

/** A rule that counts every packet. */
export const EMPTY_RULE: RuleRow = { matches: [], jump: '', isGoto: false, option: '', value: '', toAddress: 0,
  toPort: 0, number: 0, typed: false };

export interface ChainRow {
  readonly name: string;
  /** What becomes of a packet at the end of a built-in chain; empty for others, which go back to their caller. */
  policy: string;
  readonly rules: RuleRow[];
  /** The policy of a chain of nftables in the words of nft(8). */
  readonly quote?: string;
  readonly nft?: NftChainName;
}

/** A set of ipset(8), in the words of `ipset save`. */
export interface IpsetRow {
  readonly type: string;
  readonly options: string;
  /** The options of each entry. */
  readonly entries: Map<string, string>;
}

/** A chain at which packets enter a table. Those of a hook are asked by ascending priority. */
export interface BaseChain {
  readonly chain: ChainRow;
  readonly hook: string;
  readonly priority: number;
  readonly isNat: boolean;
}

/** What a table of nftables means for the packets of one family. */
export interface NftRules {
  readonly chains: ReadonlyMap<string, ChainRow>;
  readonly bases: readonly BaseChain[];
}

/** A rule of a transaction that fills chains of nftables. */
export type RankedNftRule = {
  /** The rules of a transaction have different ranks, and are written in their ascending order. */
  readonly rank: number;
  /** Its properties without a handle, as in libnftables-json(5). */
  readonly json: string;
};

/** A rule of nftables as it was written. */
export interface NftRuleRow {
  readonly body: NftObject;
  /** Replaces that of `body`. */
  readonly handle: number;
  /** Undefined for a rule that came with a whole table. */
  readonly ranked: RankedNftRule | undefined;
  /** What it was compiled to, if that stays valid when other rules change. */
  readonly compiled: Readonly<Record<IpVersion, readonly RuleRow[]>> | undefined;
}

/** A table of nftables. A change replaces the row. */
export interface NftTableRow extends Readonly<Record<IpVersion, NftRules>> {
  /** All but the rules, as in libnftables-json(5). The table itself is the first. */
  readonly objects: readonly (readonly [tag: string, body: NftObject])[];
  /** By the key of each chain, in the order of their listing. */
  readonly rules: ReadonlyMap<string, readonly NftRuleRow[]>;
}

export type TableName = 'nat' | 'filter' | 'mangle' | 'raw' | 'security';
/** A table of iptables by its name, or one of ip6tables as nft(8) writes it. */
export type TableKey = TableName | `ip6 ${TableName}`;
/** 4 for iptables, 6 for ip6tables. */
export type IpVersion = 4 | 6;

/** One direction of a flow. Of an echo `sourcePort` is the identifier, `targetPort` type and code as one word. */
export interface Tuple<A extends Address = Address> {
  readonly protocol: number;
  readonly source: A;
  readonly sourcePort: number;
  readonly target: A;
  readonly targetPort: number;
}

export interface FlowRow {
  readonly flow: number;
  readonly original: Tuple;
  /** What answers look like when they come in: the turned original, after translation. */
  readonly reply: Tuple;
  /** TCP's own words; NEW, ESTABLISHED and (UDP) STREAM for others. */
  state: string;
  /** An answer has been seen. */
  replied: boolean;
}

export interface FilterRow {
  readonly tables: Map<TableKey, Map<string, ChainRow>>;
  readonly flows: Map<number, FlowRow>;
  /** How many of each family's rules users have written. */
  readonly typedRules: Record<IpVersion, number>;
  ipsets?: Map<string, IpsetRow>;
  /** By family and name, such as `inet filter`. */
  nftables?: Map<string, NftTableRow>;
}

/** The chains that a table has from the start, in the order of their listing. */
export const BUILT_IN_CHAINS: Readonly<Record<TableName, readonly string[]>> = {
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  raw: ['PREROUTING', 'OUTPUT'],
  security: ['INPUT', 'FORWARD', 'OUTPUT'],
};

/** In the order in which iptables-save lists them. */
export const TABLE_NAMES: readonly TableName[] = ['mangle', 'security', 'raw', 'filter', 'nat'];

const IP6 = 'ip6 ';

/** The key of a table of iptables or ip6tables. */
export function tableKey(version: IpVersion, table: TableName): TableKey {
  return version === 4 ? table : `${IP6}${table}`;
}

/** The inverse of {@link tableKey}. */
export function tableOf(key: string): { readonly version: IpVersion; readonly name: TableName } {
  return key.startsWith(IP6) ? { version: 6, name: key.slice(IP6.length) as TableName }
    : { version: 4, name: key as TableName };
}
