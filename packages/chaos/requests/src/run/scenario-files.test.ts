import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { scenarioFiles } from './scenario-files.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-batch-'));
const inside = (name: string): string => join(folder, name);
const found = (names: string[], exclude: string[] = []): string[] =>
  scenarioFiles(names.map(inside), exclude.map(inside)).map((file) => relative(folder, file));

beforeAll(() => {
  for (const file of ['a.yaml', '[x]/b.YML', 'parts/c.yaml', 'node_modules/d.yaml', '.ci/e.yaml', 'f.txt']) {
    mkdirSync(dirname(inside(file)), { recursive: true });
    writeFileSync(inside(file), '');
  }
});
afterAll(() => rmSync(folder, { recursive: true }));

it('expands folders and patterns, each file once', () => {
  expect(found(['a.yaml', '.'])).toEqual(['a.yaml', '[x]/b.YML', 'parts/c.yaml']);
  expect(found(['**/*.yaml'])).toEqual(['a.yaml', 'parts/c.yaml']);
  expect(found(['.'], ['[x]', '**/c.*'])).toEqual(['a.yaml']);
});

it('refuses a pattern without a match, and an empty batch', () => {
  expect(() => found(['a.yaml', '*.ymal'])).toThrow('*.ymal: no scenario files found');
  expect(() => found(['a.yaml'], ['.'])).toThrow('leaves no scenario files');
});
