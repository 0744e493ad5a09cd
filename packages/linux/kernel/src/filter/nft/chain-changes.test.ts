import assert from 'node:assert/strict';
import { deserialize, serialize } from 'node:v8';
import type { NftTableRow, RuleRow } from '../tables.js';
import { nftChainChanges, rewriteChains } from './chain-changes.js';
import { compileNftTable, listNftTable } from './table.js';

interface Rule {
  readonly rank: number;
  readonly body: { readonly chain: string; readonly expr: readonly object[] };
}

const CHAINS = ['input', 'one', 'two'];
const OBJECTS = [
  { table: { family: 'inet', name: 'own', handle: 90 } },
  { set: { name: 'seen', type: 'ipv4_addr', elem: ['10.0.0.1'], handle: 1 } },
  { chain: { name: 'input', type: 'filter', hook: 'input', prio: 0, policy: 'drop', handle: 2 } },
  { chain: { name: 'one', handle: 3 } },
  { chain: { name: 'two', handle: 4 } },
];
const SOURCE = { payload: { protocol: 'ip', field: 'saddr' } };
const toPort = (right: number) => ({
  match: { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right },
});
const ruleOf = (statement: object, rank: number): Rule => ({
  rank,
  body: { chain: CHAINS[rank % CHAINS.length]!, expr: [statement, { accept: null }] },
});

function rewritten(table: NftTableRow, chains: readonly string[], rules: readonly Rule[]): NftTableRow {
  const rulesIn = (chain: string) =>
    rules.filter(({ body }) => body.chain === chain).map(({ rank, body }) => ({ rank, json: JSON.stringify(body) }));
  return rewriteChains(table, nftChainChanges(table, new Map(chains.map((chain) => [chain, rulesIn(chain)]))));
}

it('builds the table that its whole listing compiles to, also from a checkpoint', () => {
  const tableOf = (rules: readonly Rule['body'][]): NftTableRow =>
    compileNftTable(JSON.stringify([...OBJECTS, ...rules.map((rule) => ({ rule }))]));
  const meaningOf = (row: NftTableRow): string =>
    JSON.stringify([listNftTable(row), ...[row[4], row[6]].map(({ chains, bases }) => [[...chains], bases])]);
  let listed = [{ ...ruleOf(toPort(22), 0).body, handle: 7 }];
  let table = tableOf(listed);
  for (let round = 1; round <= 100; round++) {
    const chains = CHAINS.filter((_, bit) => (round % 7) & (1 << bit));
    const rules = [
      { set: { op: 'add', elem: SOURCE, set: '@seen' } },
      { mangle: { key: { meta: { key: 'mark' } }, value: 1 } },
      { limit: { rate: 1, per: 'second' } },
      toPort(round >> 2),
      { match: { op: '==', left: SOURCE, right: '@seen' } },
      { mangle: { key: { meta: { key: 'mark' } }, value: 2 } },
      ...[80, 81, 82].map(toPort),
    ]
      .map(ruleOf)
      .filter(({ rank, body }) => chains.includes(body.chain) && round % (rank + 3) > 1);
    const last = Math.max(4, ...listed.map(({ handle }) => handle));
    listed = [
      ...listed.filter(({ chain }) => !chains.includes(chain)),
      ...rules.map(({ body }, place) => ({ ...body, handle: last + 1 + place })),
    ];
    table = rewritten(round % 10 === 0 ? (deserialize(serialize(table)) as NftTableRow) : table, chains, rules);
    assert.equal(meaningOf(table), meaningOf(tableOf(listed)));
  }
});

it.each([10, 100])('compiles only the rule that joins %i others', (count) => {
  const rowsOf = (table: NftTableRow): RuleRow[] => [...table[4].chains.values()].flatMap(({ rules }) => rules);
  const rules = Array.from({ length: count + 1 }, (_, port) => toPort(port)).map(ruleOf);
  const before = rewritten(compileNftTable(JSON.stringify(OBJECTS)), CHAINS, rules.slice(1));
  const known = new Set(rowsOf(before));
  expect(rowsOf(rewritten(before, CHAINS, rules)).filter((row) => !known.has(row))).toHaveLength(1);
});
