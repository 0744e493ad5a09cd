import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { RULES, UNEXPLAINED } from '@netreel/drill';
import { ruleText } from './text.js';

const ROOT = join(__dirname, '../../../../../..');

it.each([...RULES.map(({ id }) => id), UNEXPLAINED])('the text of %s names only pages that exist', (id) => {
  const text = ruleText(ROOT, id);
  const pages = [...text.matchAll(/\(([^()\n]+\.md[^()\n]*)\)/g)].map(([, page]) => page!);
  expect(pages).not.toEqual([]);
  expect(pages.filter((page) => !page.startsWith(ROOT) || !existsSync(page))).toEqual([]);
});

it.each(RULES.map(({ id }) => id))('the text of %s has a command and a change, but not the notes for tests', (id) => {
  const text = ruleText(ROOT, id);
  expect(text).toMatch(/^ {4}netreel drill [^]*^The fixed project\n[^]*^ {4}[-+]/m);
  expect(text).not.toContain('# Evidence against');
});

it('shows a fix as a diff with three lines of context', () => {
  expect(ruleText(ROOT, 'anonymous-volume').split('The fixed project\n\n')[1]).toBe(`compose.yaml:

         restart: always
         ports: ["6379:6379"]
         command: redis-server --appendonly yes
    +    volumes: [data:/data]
    +volumes:
    +  data: {}
`);
});

it('says whether a rule can fail a drill', () => {
  expect(ruleText(ROOT, 'stale-address')).toContain('fails the drill only if a test has failed for this reason');
  expect(ruleText(ROOT, 'cold-cache')).toContain('fails the drill only with `--strict`');
});
