// The only writer of the filter's tables. A namespace gets them with its first table, and loses them with itself.

import type { KernelEvent } from '../events.js';
import { type NftChainChange, rewriteChains } from './nft/chain-changes.js';
import { compileNftTable } from './nft/table.js';
import { parseRule } from './rule.js';
import { BUILT_IN_CHAINS, type ChainRow, type FilterRow, type RuleRow, type TableKey, tableOf } from './tables.js';
import { TARGETS } from './targets.js';

/** The events about chains, rules and flows. */
export type FilterEvent = Extract<KernelEvent, { readonly type: 'TableLoaded' | 'ChainCreated' | 'ChainDeleted'
  | 'PolicySet' | 'RuleAppended' | 'RuleInserted' | 'RuleDeleted' | FlowType }>;
/** The events about ipsets and nftables. */
export type FilterObjectEvent = Extract<KernelEvent, { readonly type: `Ipset${string}` | `Nft${string}` }>;
type FlowType = 'FlowCreated' | 'Flow6Created' | 'FlowChanged' | 'FlowExpired';

/** Applies one event. Total, as all evolving is. */
export function evolveFilter(filters: Map<string, FilterRow>, event: FilterEvent): void {
  if (event.type === 'TableLoaded') return load(filters, event.netns, event.table as TableKey);
  const filter = filters.get(event.netns);
  if (filter === undefined) return;
  switch (event.type) {
    case 'FlowCreated': case 'Flow6Created': return addFlow(filter, event);
    case 'FlowChanged': {
      const flow = filter.flows.get(event.flow);
      if (flow === undefined) return;
      flow.state = event.state;
      flow.replied = event.replied;
      return;
    }
    case 'FlowExpired': filter.flows.delete(event.flow); return;
    default: evolveChains(filter, event);
  }
}

/** Applies one event of a namespace that exists. */
export function evolveFilterObject(filters: Map<string, FilterRow>, event: FilterObjectEvent): void {
  const filter = filterOf(filters, event.netns);
  if (event.type === 'NftTableSet') {
    if (event.json === '') filter.nftables?.delete(event.table);
    else (filter.nftables ??= new Map()).set(event.table, compileNftTable(event.json));
    return;
  }
  if (event.type === 'NftChainsRewritten') {
    const table = filter.nftables?.get(event.table);
    if (table !== undefined) filter.nftables!.set(event.table, rewriteChains(table, event.changes as NftChainChange[]));
    return;
  }
  filter.ipsets ??= new Map();
  const { ipsets } = filter;
  const row = ipsets.get(event.name);
  if (event.type === 'IpsetCreated') {
    ipsets.set(event.name, { type: event.kind, options: event.options, entries: new Map() });
  } else if (event.type === 'IpsetDestroyed') {
    ipsets.delete(event.name);
  } else if (row !== undefined) {
    for (const entry of event.deleted.split('\n')) row.entries.delete(entry);
    for (const [, entry, options] of event.added.matchAll(/(\S+) ?([^\n]*)/g)) row.entries.set(entry!, options!);
    ipsets.set(event.name, { ...row });
  }
}

function filterOf(filters: Map<string, FilterRow>, netns: string): FilterRow {
  let filter = filters.get(netns);
  if (filter === undefined) {
    filter = { tables: new Map(), flows: new Map(), typedRules: { 4: 0, 6: 0 } };
    filters.set(netns, filter);
  }
  return filter;
}

function load(filters: Map<string, FilterRow>, netns: string, table: TableKey): void {
  const chains = new Map<string, ChainRow>();
  for (const name of BUILT_IN_CHAINS[tableOf(table).name] ?? []) {
    chains.set(name, { name, policy: 'ACCEPT', rules: [] });
  }
  filterOf(filters, netns).tables.set(table, chains);
}

type ChainEvent = Exclude<FilterEvent, { readonly type: 'TableLoaded' | FlowType }>;

function evolveChains(filter: FilterRow, event: ChainEvent): void {
  const chains = filter.tables.get(event.table as TableKey);
  const chain = chains?.get(event.chain);
  switch (event.type) {
    case 'ChainCreated': chains?.set(event.chain, { name: event.chain, policy: '', rules: [] }); return;
    case 'ChainDeleted': chains?.delete(event.chain); return;
    case 'PolicySet': if (chain !== undefined) chain.policy = event.policy; return;
    default: {
      if (chain === undefined) return;
      const added = event.type === 'RuleDeleted' ? [] : ruleOf(event, chains!);
      const place = event.type === 'RuleAppended' ? chain.rules.length : event.place - 1;
      const [deleted] = chain.rules.splice(place, event.type === 'RuleDeleted' ? 1 : 0, ...added);
      filter.typedRules[tableOf(event.table).version] += Number(added[0]?.typed ?? 0) - Number(deleted?.typed ?? 0);
    }
  }
}

/** None for words that are no rule: whoever emits has read them before. */
function ruleOf({ table, rule: text, typed }: Extract<FilterEvent, { readonly typed: boolean }>,
  chains: ReadonlyMap<string, ChainRow>): readonly RuleRow[] {
  const rule = parseRule(text, tableOf(table).version, typed);
  if (typeof rule === 'string') return [];
  const isKnown = rule.jump === '' || TARGETS.has(rule.jump) || chains.has(rule.jump);
  return [isKnown ? { ...rule, typed } : { ...rule, typed, hasUnknownTarget: true }];
}

type FlowBegun = Extract<FilterEvent, { readonly type: 'FlowCreated' | 'Flow6Created' }>;

function addFlow(filter: FilterRow, event: FlowBegun): void {
  const { flow, protocol, state } = event;
  filter.flows.set(flow, {
    flow, state, replied: false,
    original: { protocol, source: event.source, sourcePort: event.sourcePort, target: event.target,
      targetPort: event.targetPort },
    reply: { protocol, source: event.replySource, sourcePort: event.replySourcePort, target: event.replyTarget,
      targetPort: event.replyTargetPort },
  });
}
