import { Steps } from '../effort.js';
import { goExpression } from './expression.js';
import { FileMatch } from './file-match.js';

const steps = (): Steps => new Steps(1_000_000);

describe("Go's regular expressions", () => {
  it.each([
    ['^/?web\\d+$', 'web12'],
    ['(?i)WEB', 'my-web'],
    ['a{2,3}?b', 'xaab'],
    ['[[:alpha:]\\d]+', '7'],
    ['\\Qa.b\\E', 'xa.b'],
    ['\\x41|\\pL', 'é'],
    ['(?P<name>a|b)c', 'bc'],
  ])('%s finds something in %s', (source, text) => {
    expect(goExpression(source)?.matches(text, steps())).toBe(true);
  });

  it.each(['[z-a]', '(a', 'a**', '*', '(?=a)', '\\1', 'a{1001}', '\\q', '[a'])('%s is none', (source) => {
    expect(goExpression(source)).toBeUndefined();
  });
});

describe('file patterns', () => {
  it.each([
    ['*.txt', 'a.txt'],
    ['[a-c]?', 'bx'],
    ['re[^d]is', 'redis', false],
    ['*', 'a/b', false],
    ['a\\*', 'a*'],
    ['[z-a]', 'b', false],
  ])('%s and %s', (pattern, name, matches = true) => {
    expect(FileMatch.of(pattern)?.matches(name, steps())).toBe(matches);
  });

  it.each(['re[dis', '[]a]', '[a-]', 'a\\', '[-a]'])('%s is none', (pattern) => {
    expect(FileMatch.of(pattern)).toBeUndefined();
  });
});
