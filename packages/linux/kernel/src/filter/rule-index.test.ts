import { RandomStream } from '@netreel/sim';
import { TCP_FLAG } from '@netreel/wire';
import { dropsOf } from '../testing.js';
import { fieldIs } from './elements.js';
import type { Passage } from './passage.js';
import { RuleIndex, WALKS_BEFORE_INDEX } from './rule-index.js';
import { parseRule } from './rule.js';
import { EMPTY_RULE, type RuleRow, type Test } from './tables.js';
import { A, FAR, arrives, deafEnds, filtered, ip } from './testing.js';

const OPTIONS = [
  (n: number) => `-m tcp --dport ${n}`,
  (n: number) => `-m tcp --sport ${n}`,
  (n: number) => `-m tcp ! --dport ${n} -m tcp --sport 3`,
  (n: number) => `-m tcp --dport ${n}:${n + 1}`,
  (n: number) => `-m multiport --ports ${n}`,
  (n: number) => `-m multiport --dports 2,${n}`,
  (n: number) => `-m conntrack --ctorigdstport ${n}`,
  (n: number) => `-s 10.0.0.${n + 1}`,
  (n: number) => `-s 10.0.0.${2 * n}/31`,
  (n: number) => `-d 10.0.1.2 -m tcp --dport ${n}`,
  (n: number) => `-m statistic --mode nth --every 3 --packet 0 -m tcp --dport ${n}`,
];
const TARGETS = ['', '', '', '-j ACCEPT', '-j DROP', '-j RETURN'];

it.each([1, 2, 3])('decides and counts as a walk through all rules does, with seed %i', (seed) => {
  const [indexed, walked] = [false, true].map((dropsIndexes) => {
    const random = new RandomStream(seed, 'rules');
    const number = () => 1 + random.below(12);
    const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!;
    const rule = () => `-p tcp ${pick(OPTIONS)(number())} ${pick(TARGETS)}`.trim();
    const host = filtered(...Array.from({ length: 40 }, () => `filter FORWARD ${rule()}`));
    const { kernel } = host;
    const { rules } = kernel.stack('r')!.filter!;
    deafEnds(host);
    for (let packet = 1; packet <= 300; packet++) {
      if (packet % 100 === 0) expect(kernel.insertRule('r', 'filter', 'FORWARD', rule())).toBeUndefined();
      if (dropsIndexes) rules.walker.rulesChanged();
      arrives(host, 'left', A + number() - 1, number(), FAR, number(), TCP_FLAG.syn);
    }
    const chain = kernel.tables.filters.get('r')!.tables.get('filter')!.get('FORWARD')!;
    return { counted: [chain, ...chain.rules].map((row) => rules.countersOf(row).packets), drops: dropsOf(kernel) };
  });
  expect(indexed).toEqual(walked);
  expect(indexed!.counted.filter((packets) => packets > 0).length).toBeGreaterThan(20);
});

it('tests a packet against the rule of its own port alone', () => {
  const host = filtered(...Array.from({ length: 100 }, (_, at) => `filter FORWARD -p tcp --dport ${8000 + at}`));
  const send = (from: number) => arrives(host, 'left', A, from, FAR, 8050, TCP_FLAG.syn);
  for (let from = 1; from <= WALKS_BEFORE_INDEX + 1; from++) send(from);
  const next = jest.spyOn(RuleIndex.prototype, 'next');
  send(1000);
  expect(next.mock.results.map(({ value }) => value)).toEqual([50, 100]);
  next.mockRestore();
});

it('knows the addresses of both families, and the lookups of nftables', () => {
  const ruleOf = (test: Test): RuleRow => ({
    ...EMPTY_RULE,
    matches: [{ module: '', option: '', value: '', not: false, test }],
  });
  const index = new RuleIndex([
    ruleOf(fieldIs('daddr', [ip('192.168.0.1')])),
    parseRule('-d 192.168.0.2') as RuleRow,
    parseRule('-d fd00::2', 6) as RuleRow,
    ruleOf(fieldIs('daddr', [0], 0xff)),
  ]);
  const targets = [ip('192.168.0.1'), ip('192.168.0.2'), 'fd00::2', 'fd00::3'];
  expect(targets.map((target) => index.next(0, { target } as Passage))).toEqual([0, 1, 2, 3]);
});
