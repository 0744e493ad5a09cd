// Turns a table of nftables into chains of the filter, for IPv4 and for IPv6.

import { fieldIs } from '../elements.js';
import {
  BUILT_IN_CHAINS,
  type BaseChain,
  type ChainRow,
  EMPTY_RULE,
  type IpVersion,
  type NftRuleRow,
  type NftRules,
  type NftTableRow,
  type RuleRow,
  UNKNOWN,
} from '../tables.js';
import { chainKey } from './actions.js';
import { type Scope, matchOf } from './conditions.js';
import { formatNft } from './format.js';
import { type NftObject, listOf, tagOf } from './json.js';
import { compileRule } from './rule.js';
import { numberIn, rangeOf } from './values.js';

/** Puts the chains of devices outside all chains of IP, whose priorities have 32 bits. */
const DEVICE_PRIORITY = 0x2_0000_0000;
/** Statements that keep a state, or may add a chain to the table. */
const COMPILED_WITH_TABLE = /^(set|meter|limit|mangle|notrack)$/;

/** The chains of a table for one family of packets, while they get their rules. */
interface Draft extends NftRules {
  readonly chains: Map<string, ChainRow>;
}

/** `json` lists the table and its objects, each rule with a chain that exists. */
export function compileNftTable(json: string): NftTableRow {
  const all = listOf(JSON.parse(json))
    .map(tagOf)
    .map(([tag, body]) => [tag, body] as const);
  const rules = new Map(bodiesOf(all, 'chain').map(({ name }): [string, NftRuleRow[]] => [chainKey(name), []]));
  for (const body of bodiesOf(all, 'rule')) {
    const rule = { body, handle: handleOf(body), ranked: undefined, compiled: undefined };
    rules.get(chainKey(body.chain))?.push(rule);
  }
  return linkTable(
    all.filter(([tag]) => tag !== 'rule'),
    rules,
  );
}

/** The table, its objects and its rules, in the order of `nft list`. */
export function listNftTable({ objects, rules }: NftTableRow): NftTableRow['objects'] {
  const bodies = [...rules.values()].flat().map(({ body, handle }) => ({ ...body, handle }));
  return [...objects, ...bodies.map((body) => ['rule', body] as const)];
}

/** Compiles the rules that are not compiled yet, and puts all into new chains. */
export function linkTable(objects: NftTableRow['objects'], written: NftTableRow['rules']): NftTableRow {
  const scope = scopeOf(objects, written);
  const drafts = { 4: draftOf(objects, scope, 4), 6: draftOf(objects, scope, 6) };
  const scopes = { 4: { ...scope, version: 4 }, 6: { ...scope, version: 6 } } as const;
  // A rule that fills a set changes the meaning of those that read it.
  const areIndependent = scope.filledSets.size === 0;
  const rowsOf = (body: NftObject, version: IpVersion): RuleRow[] => {
    const { chains } = drafts[version];
    return chains.size === 0 ? [] : compileRule(body, scopes[version], chains);
  };
  const linkChain = (key: string, rules: readonly NftRuleRow[]): NftRuleRow[] => {
    const [chain4, chain6] = [drafts[4].chains.get(key), drafts[6].chains.get(key)];
    const append = (compiled: NonNullable<NftRuleRow['compiled']>): void => {
      for (const row of compiled[4]) chain4!.rules.push(row);
      for (const row of compiled[6]) chain6!.rules.push(row);
    };
    return rules.map((rule) => {
      if (areIndependent && rule.compiled !== undefined) {
        append(rule.compiled);
        return rule;
      }
      const { body, handle, ranked } = rule;
      const compiled = { 4: rowsOf(body, 4), 6: rowsOf(body, 6) };
      append(compiled);
      const isKept = areIndependent && !statementsOf(rule).some(([tag]) => COMPILED_WITH_TABLE.test(tag));
      return { body, handle, ranked, compiled: isKept ? compiled : undefined };
    });
  };
  return { objects, rules: new Map([...written].map(([key, rules]) => [key, linkChain(key, rules)])), ...drafts };
}

/** 0 for an object without one. */
export const handleOf = ({ handle }: NftObject): number => (typeof handle === 'number' ? handle : 0);

const statementsOf = ({ body: { expr } }: NftRuleRow): ReturnType<typeof tagOf>[] => listOf(expr).map(tagOf);
const bodiesOf = (all: NftTableRow['objects'], kind: string): NftObject[] =>
  all.filter(([tag]) => tag === kind).map(([, body]) => body);

function scopeOf(all: NftTableRow['objects'], written: NftTableRow['rules']): Omit<Scope, 'version'> {
  const [{ family, name } = {}] = bodiesOf(all, 'table');
  const objects = new Map(
    all.map(([tag, body]) => [`${tag === 'set' || tag === 'map' ? '@' : `${tag} `}${formatNft(body.name)}`, body]),
  );
  const uncompiled = [...written.values()].flatMap((rules) => rules.filter(({ compiled }) => compiled === undefined));
  const filledSets = new Map<string, number>();
  for (const [tag, { set, elem }] of uncompiled.flatMap(statementsOf)) {
    const timeout = tagOf(elem)[1].timeout ?? objects.get(formatNft(set))?.timeout;
    if (tag === 'set') filledSets.set(formatNft(set), numberIn(timeout) ?? 0);
  }
  return { family: formatNft(family), table: formatNft(name), objects, filledSets, elements: new Map() };
}

/** It has no chains if the table does not see such packets. */
function draftOf(all: NftTableRow['objects'], { family, table }: Omit<Scope, 'version'>, version: IpVersion): Draft {
  const chains = new Map<string, ChainRow>();
  const isOther = version === 4 ? family === 'ip6' : family === 'ip' || family === 'arp';
  if (isOther || listOf(bodiesOf(all, 'table')[0]?.flags).includes('dormant')) return { chains, bases: [] };
  const bases = bodiesOf(all, 'chain').flatMap((body) => {
    const policy = body.hook === undefined ? '' : body.policy === 'drop' ? 'DROP' : 'ACCEPT';
    const nft = { family, table, chain: formatNft(body.name) };
    const quote = `nft add chain ${family} ${table} ${nft.chain} { policy ${policy.toLowerCase()}; }`;
    const chain: ChainRow = { name: chainKey(body.name), policy, rules: [], quote, nft };
    chains.set(chain.name, chain);
    return policy === '' ? [] : basesOf(body, chain);
  });
  return { chains, bases };
}

/**
 * A chain of a device, a bridge or ARP is called from the outermost hooks of IP. The call is unknown unless the chain
 * names its devices, and so is a policy of drop, which also meets ARP.
 */
function basesOf(body: NftObject, chain: ChainRow): BaseChain[] {
  const { family, dev, prio } = body;
  const hook = formatNft(body.hook).toUpperCase();
  const priority = typeof prio === 'number' ? prio : 0;
  if (/^(ip6?|inet)$/.test(formatNft(family)) && BUILT_IN_CHAINS.mangle.includes(hook)) {
    return [{ chain, hook, priority, isNat: body.type === 'nat' }];
  }
  const devices = listOf(dev).flatMap((device) => [rangeOf(device, 'link') ?? '']);
  const origin = { quote: chain.quote!.replace('{', `{ hook ${hook.toLowerCase()};`), nft: chain.nft! };
  const sides = hook === 'POSTROUTING' ? (['i', 'o'] as const) : ([/EGRESS|OUTPUT/.test(hook) ? 'o' : 'i'] as const);
  return sides.map((side) => {
    const where =
      devices.length > 0
        ? [fieldIs(`${side}ifname`, devices)]
        : family !== 'bridge'
          ? [UNKNOWN]
          : [hook === 'FORWARD' ? fieldIs('bridged', [1]) : fieldIs(`${side}ifkind`, ['bridge']), UNKNOWN];
    const call = {
      ...EMPTY_RULE,
      typed: true,
      ...origin,
      jump: chain.name,
      matches: where.map((test) => matchOf(test)),
    };
    const policy = chain.policy === 'DROP' ? [{ ...call, jump: 'DROP', hasUnknownTarget: true }] : [];
    return {
      chain: { name: '', policy: 'ACCEPT', rules: [...policy, call], ...origin },
      hook: side === 'i' ? 'PREROUTING' : 'POSTROUTING',
      priority: priority + (side === 'i' ? -DEVICE_PRIORITY : DEVICE_PRIORITY),
      isNat: false,
    };
  });
}
