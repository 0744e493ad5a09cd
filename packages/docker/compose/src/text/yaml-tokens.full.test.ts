import { readYaml } from './yaml-documents.js';
import { offsetBeyond } from './yaml-tokens.js';

it.each(['a: b', '"a": "b"', "'a': 'b'", 'a: *b', 'a: []', 'a: {}', 'a: |\n  "b"', '-\n-'])(
  'counts %j as two keys and values',
  (line) => {
    const text = `${line}\n`.repeat(3);
    expect([offsetBeyond(text, 6), offsetBeyond(text, 4)]).toEqual([undefined, 2 * (line.length + 1)]);
  },
);

it('refuses a text with too many quoted values', () => {
  expect(readYaml(`[${'"",'.repeat(500_000)}]`, {})).toMatchObject({ problem: 'more than 500000 keys and values' });
});
