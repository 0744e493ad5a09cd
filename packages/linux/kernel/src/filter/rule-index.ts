// Finds the rules of a long chain that a packet may match. Docker writes some for each published port, and a packet
// would be tested against them all. A rule that does not match counts nothing, so leaving it out changes nothing.

import { comparable, valueOf } from './fields.js';
import type { Passage } from './passage.js';
import type { FieldName, Range, RuleRow, Test, Value } from './tables.js';

/** The one value of a field without which a rule does not match. */
interface Key {
  readonly field: FieldName;
  readonly value: Value;
}

/** Shorter chains are walked as fast without an index. */
export const INDEXED_RULES_MIN = 8;
/** Making an index costs about so many walks, and a chain may change after each. */
export const WALKS_BEFORE_INDEX = 16;
/** A key of more rules than these tells too little. */
const SHARING_RULES_MAX = 8;

/** No rule changes these during a walk. */
const KEY_FIELDS: ReadonlySet<FieldName> = new Set(['saddr', 'daddr', 'sport', 'dport']);
/** These only read. Another test may count the packet or draw a number, even if a later one of its rule fails. */
const READING_TESTS: ReadonlySet<Test['kind']> = new Set([
  'in',
  'out',
  'protocol',
  'address',
  'local',
  'ports',
  'state',
  'lookup',
  'always',
]);

/** Valid until its rules change. */
export class RuleIndex {
  /** The places of the rules with each key, ascending. */
  private readonly places = new Map<FieldName, Map<Value, number[]>>();
  /** For each place, the first one from there on whose rule has no key. */
  private readonly keyless: number[] = [];

  constructor(rules: readonly RuleRow[]) {
    const keys = rules.map(keysOf);
    const sharing = Map.groupBy(keys.flat(), nameOf);
    for (const [place, own] of keys.entries()) {
      const key = own.find((each) => sharing.get(nameOf(each))!.length <= SHARING_RULES_MAX);
      if (key === undefined) {
        while (this.keyless.length <= place) this.keyless.push(place);
      } else {
        this.places
          .getOrInsertComputed(key.field, () => new Map())
          .getOrInsert(key.value, [])
          .push(place);
      }
    }
    while (this.keyless.length <= rules.length) this.keyless.push(rules.length);
  }

  /** The first place at or after `from` whose rule may match; the number of rules if there is none. */
  next(from: number, passage: Passage): number {
    let next = this.keyless[from]!;
    if (next === from) return next;
    for (const [field, byValue] of this.places) {
      const place = byValue.get(valueOf(field, passage))?.find((each) => each >= from);
      if (place !== undefined && place < next) next = place;
    }
    return next;
  }
}

const nameOf = ({ field, value }: Key): string => `${field} ${value}`;

function keysOf({ matches }: RuleRow): Key[] {
  const keys: Key[] = [];
  for (const { test, not } of matches) {
    if (!READING_TESTS.has(test.kind) || (test.kind === 'lookup' && test.added !== undefined)) break;
    const key = not ? undefined : keyOf(test);
    if (key !== undefined) keys.push(key);
  }
  return keys;
}

function keyOf(test: Test): Key | undefined {
  switch (test.kind) {
    case 'address':
      if (test.original || test.prefix !== (typeof test.address === 'number' ? 32 : 128)) return undefined;
      return { field: test.side === 'source' ? 'saddr' : 'daddr', value: comparable(test.address) };
    case 'ports':
      if (test.original || test.side === 'either') return undefined;
      return soleKey(test.side === 'source' ? 'sport' : 'dport', test.ranges);
    case 'lookup': {
      const { name, mask } = test.fields[0]!;
      if (!KEY_FIELDS.has(name) || mask !== undefined) return undefined;
      return test.elements.length === 1 ? soleKey(name, [test.elements[0]![0]!]) : undefined;
    }
    default:
      return undefined;
  }
}

function soleKey(field: FieldName, ranges: readonly Range<Value>[]): Key | undefined {
  return ranges.length === 1 && ranges[0]![0] === ranges[0]![1] ? { field, value: ranges[0]![0] } : undefined;
}
