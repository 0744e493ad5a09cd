// The command `fault` of a case: what the recording's test bed did to its hosts and its switch.

import type { FaultRule } from '@netreel/host';
import type { AnyRecord } from '@netreel/sim';
import type { TestLab } from '@netreel/testkit';

const ALWAYS = { to: [], traffic: {}, chancePpm: 1e6, count: 0, until: Number.MAX_SAFE_INTEGER };

export function applyFault(lab: TestLab, words: readonly string[]): void {
  for (const { name } of lab.lab.nodes) lab.order(name, inputOf(words));
}

function inputOf([verb, first = '', ...pair]: readonly string[]): AnyRecord {
  const between = { id: 'switch', from: pair, to: pair };
  switch (verb) {
    case 'off':
      return ordered({ id: first, from: [first], effect: { kind: 'power-loss' } });
    case 'on':
      return lifted(first);
    case 'block':
      return ordered({ ...between, traffic: { ports: [Number(first)] }, effect: { kind: 'loss' } });
    case 'mtu':
      return ordered({ ...between, effect: { kind: 'mtu', mtu: Number(first), answers: false } });
    case 'lift':
      return lifted(between.id);
    default:
      throw new Error(`a case has no fault "${verb}"`);
  }
}

const ordered = (rule: Partial<FaultRule>) => ({ type: 'FaultOrdered', rule: { ...ALWAYS, ...rule } });

const lifted = (id: string) => ({ type: 'FaultLifted', id });
