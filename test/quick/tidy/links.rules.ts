import { anchorsOf, checkAnchors, checkLinks, checkPaths, withFolders } from './links.js';
import { expectNone, files, read } from './tree.js';

const pages = files.filter((path) => path.endsWith('.md'));

it('every link of every page leads somewhere', () => {
  const known = withFolders(files);
  expectNone(pages.flatMap((path) => checkLinks(path, read(path), known)));
});

it('every link to a heading finds it', () => {
  const anchors = new Map(pages.map((path) => [path, anchorsOf(read(path))]));
  expectNone(pages.flatMap((path) => checkAnchors(path, read(path), anchors)));
});

it('every file that a page names is there', () => {
  const known = withFolders(files);
  expectNone(pages.flatMap((path) => checkPaths(path, read(path), known)));
});

describe('the check itself', () => {
  const known = withFolders(['docs/adr/0001-x.md', 'README.md']);
  const check = (text: string): string[] => checkLinks('docs/a.md', text, known);

  it('follows links from the page', () => {
    expect(check('[a](adr/0001-x.md) [b](../README.md#top) [c](adr/) [d](https://example.org/x) [e](#here)'))
      .toEqual([]);
  });

  it.each(['[a](adr/0002-y.md)', '[a](README.md)', '![a](b.png)', '[a]: nowhere.md'])('finds the dead link in %s',
    (text) => {
    expect(check(`\n${text}`)).toEqual([expect.stringContaining('docs/a.md:2: ')]);
  });

  it.each([
    ['packages/a/README.md', '`src/x/y.ts` `y.ts` `src/x/` `packages/b/src/z.ts`', 0],
    ['packages/a/README.md', '`src/z.ts` `z.ts` `src/gone` `packages/b/src/y.ts`', 4],
    ['CONTRIBUTING.md', '`y.ts` `z.ts` `gone.ts`', 1],
    ['docs/labs/library.md', '`my.test.ts` `packages/gone`', 1],
  ])('checks the paths in %s: %s', (page, text, count) => {
    expect(checkPaths(page, text, withFolders(['packages/a/src/x/y.ts', 'packages/b/src/z.ts']))).toHaveLength(count);
  });

  it.each([['#1-the-key-x', 0], ['../docs/a.md#1-the-key-x', 0], ['a.md#gone', 1], ['#comment', 1]])(
    'checks the anchor of %s', (target, count) => {
      const anchors = new Map([['docs/a.md', anchorsOf('## 1. The key `x`\n```sh\n# comment\n```\n')]]);
      expect(checkAnchors('docs/a.md', `[a](${target})`, anchors)).toHaveLength(count);
    });

  it('code is no link', () => expect(check('`[a](b.md)`\n```\n[a](b.md)\n```')).toEqual([]));
});
