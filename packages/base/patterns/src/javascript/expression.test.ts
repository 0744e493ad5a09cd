import assert from 'node:assert';
import { javascriptExpression, unlessGivenUp } from './expression.js';

const ours = (source: string, flags: string, text: string, groups: number) =>
  javascriptExpression(source, flags)
    .all(text)
    .map((match) => [match.from, ...Array.from({ length: groups }, (_, number) => match.group(number))]);

function compare(source: string, flags: string, text: string) {
  const groups = new RegExp(`${source}|`, flags).exec('')!.length;
  const native = [...text.matchAll(new RegExp(source, `g${flags}`))].map((match) => [match.index, ...match]);
  assert.deepStrictEqual([source, flags, text, ours(source, flags, text, groups)], [source, flags, text, native]);
}

it.each([
  [String.raw`(?<=\$)\d+(?:\.\d+)?`, '', 'a $10.50 and 7'],
  [String.raw`(?<=(\d+)(\d+))$`, '', '1053'],
  [String.raw`(?<=\1(a))b`, '', 'ab aab'],
  [String.raw`(?<word>\w+) \k<word>`, 'i', 'The the end'],
  ['(z)((a+)?(b+)?(c))*', '', 'zaacbbbcac'],
  [String.raw`(?=(a+))a*b\1`, '', 'baaabac'],
  [String.raw`(.*?)a(?!(a+)b\2c)\2(.*)`, '', 'baaabaac'],
  [String.raw`\p{Lu}.|(?<=😀)x`, 'u', 'É😀x é'],
  ['😀{2}|.', '', '😀\ude00é'],
  [String.raw`\u017f\b`, 'iu', 's K'],
  [String.raw`\8{,1}]\c[\b]\07`, '', '8{,1}]\\c\b\x07'],
  ['^a.$', 'ms', 'a\n\rab\u2028ac'],
  ['^.{100000}$', '', 'x'.repeat(100_000)],
])('finds what JavaScript finds: /%s/%s', compare);

it('agrees with JavaScript on random patterns, also where failures are remembered', () => {
  let state = 1;
  const pick = <Item>(items: readonly Item[]) => items[(state = (state * 48_271) % 2_147_483_647) % items.length]!;
  const quantifier = () => pick(['', '', '*', '+', '?', '{2}', '{0,2}', '{2,}', '*?', '+?', '??', '{1,3}?']);
  const atom = (depth: number): string =>
    depth === 0 || pick([true, false])
      ? pick(['a', 'a', 'b', '.', '[ab]', '\\w', '\\1', '(?:)']) + quantifier()
      : pick([
          () => `(${choice(depth - 1)})${quantifier()}`,
          () => `(?:${choice(depth - 1)})${quantifier()}`,
          () => `(?${pick(['=', '!', '<=', '<!'])}${choice(depth - 1)})`,
          () => pick(['^', '$', '\\b', '\\B']),
        ])();
  const some = (one: () => string, counts: number[]) => Array.from({ length: pick(counts) }, one);
  const choice = (depth: number): string =>
    some(() => some(() => atom(depth), [0, 1, 2, 3]).join(''), [1, 2]).join('|');
  for (let round = 0; round < 1000; round++) {
    const text = some(() => pick([...'aaabbA \n']), [0, 3, 5, 7]).join('');
    // The first choice fails only after enough steps to switch the memory on.
    const source = pick(['', '(?:){600}(?!)|']) + choice(2);
    compare(source, pick(['', 'i', 'm', 's']), text);
  }
});

it.each([
  [String.raw`(?:\w+\s?)+ took (\d+)`, `${'the request was handled '.repeat(200)}, and took 12`, 'and took 12'],
  ['a*a*a*a*a*a*a*a*a*a*b|c', `${'a'.repeat(2000)}c`, 'c'],
  ['(?=(a+)+b)|(?<=b(a|aa)+)|c', `${'a'.repeat(300)}c`, 'c'],
  ['(?:a?){40}a{40}', 'a'.repeat(40), 'a'.repeat(40)],
])('answers where JavaScript would backtrack for years: /%s/', (source, text, found) => {
  expect(javascriptExpression(source).find(text)?.text).toBe(found);
});

it.each([String.raw`(a+)+\1[bc]`, '(?:(?:){9999}){9999999}'])('gives up and says so: /%s/', (source) => {
  expect(unlessGivenUp<unknown>(() => javascriptExpression(source).matches('a'.repeat(60)), String)).toBe(
    `/${source}/ takes too many steps on 60 characters; simplify the pattern`,
  );
});

it('refuses a mistake and a pattern beyond the limits', () => {
  expect(() => javascriptExpression('(')).toThrow('Unterminated group');
  expect(() => javascriptExpression('a'.repeat(70_000))).toThrow('more than 65536 characters');
  expect(() => javascriptExpression(`${'('.repeat(1001)}${')'.repeat(1001)}`)).toThrow('more than 1000 nested groups');
  expect(javascriptExpression(`${'('.repeat(1000)}a${')'.repeat(1000)}`).matches('a')).toBe(true);
});

it('has no group that its pattern lacks', () => {
  expect(
    javascriptExpression(String.raw`^\d+$`, 'm')
      .find('1\nmarker')!
      .group(1),
  ).toBeUndefined();
});
