// A transaction that flushes some chains and fills them again, as its difference from the rules that they hold.
// All their rules get new handles, in the order of writing, which may alternate between the chains. Ranks carry that
// order from one transaction to the next, so a difference need not name the rules that stay.

import type { NftRuleRow, NftTableRow, RankedNftRule } from '../tables.js';
import { chainKey } from './actions.js';
import type { NftObject } from './json.js';
import { handleOf, linkTable } from './table.js';

/** The chain also loses all rules that have no rank. */
export type NftChainChange = {
  readonly chain: string;
  readonly removedRanks: readonly number[];
  readonly added: readonly RankedNftRule[];
};

/** What gives the chains exactly the `wanted` rules. A chain that stays empty has no change. */
export function nftChainChanges(
  table: NftTableRow,
  wanted: ReadonlyMap<string, readonly RankedNftRule[]>,
): NftChainChange[] {
  return [...wanted].flatMap(([chain, rules]) => {
    const held = table.rules.get(chainKey(chain)) ?? [];
    if (held.length + rules.length === 0) return [];
    const unmatched = new Map<number, string>();
    for (const { ranked } of held) if (ranked !== undefined) unmatched.set(ranked.rank, ranked.json);
    const added: RankedNftRule[] = [];
    for (const { rank, json } of rules) {
      if (unmatched.get(rank) === json) unmatched.delete(rank);
      else added.push({ rank, json });
    }
    return { chain, removedRanks: [...unmatched.keys()], added };
  });
}

/** The table after the changes. Those of a chain that does not exist have no effect. */
export function rewriteChains(table: NftTableRow, changes: readonly NftChainChange[]): NftTableRow {
  const rules = new Map(table.rules);
  const writes: (Omit<NftRuleRow, 'handle'> & { readonly ranked: RankedNftRule; readonly into: NftRuleRow[] })[] = [];
  for (const { chain, removedRanks, added } of changes) {
    const held = table.rules.get(chainKey(chain));
    if (held === undefined) continue;
    const into: NftRuleRow[] = [];
    rules.set(chainKey(chain), into);
    const removed = new Set(removedRanks);
    for (const { body, ranked, compiled } of held) {
      if (ranked !== undefined && !removed.has(ranked.rank)) writes.push({ body, ranked, compiled, into });
    }
    for (const ranked of added)
      writes.push({ body: JSON.parse(ranked.json) as NftObject, ranked, compiled: undefined, into });
  }
  writes.sort((one, other) => one.ranked.rank - other.ranked.rank);
  let handle = lastHandleOf(table);
  for (const { body, ranked, compiled, into } of writes) into.push({ body, handle: ++handle, ranked, compiled });
  return linkTable(table.objects, rules);
}

/** The table's own handle is of another series. */
function lastHandleOf({ objects, rules }: NftTableRow): number {
  let last = 0;
  for (const [, body] of objects.slice(1)) last = Math.max(last, handleOf(body));
  for (const chain of rules.values()) for (const { handle } of chain) last = Math.max(last, handle);
  return last;
}
