// The pair of projects of each rule, in examples/rules, and the facts that are saved of them.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { CellFacts } from '@netreel/drill';
import { type ProjectFiles, readRuleExample } from '../../../packages/interfaces/cli/src/report/rule/example.js';
import { ROOT } from '../command.js';

export type Files = ProjectFiles;
export type SavedFacts = Record<'failing' | 'mended', readonly CellFacts[]>;

export const EXAMPLE_IDS = readdirSync(join(ROOT, 'examples/rules')).sort();

export function exampleOf(id: string) {
  const example = readRuleExample(ROOT, id);
  return { ...example, mended: { ...example.failing, ...example.changed } };
}

const factsFile = (id: string) => join(ROOT, `test/quick/drill/facts/${id}.json.br`);

export function savedFacts(id: string): SavedFacts {
  return JSON.parse(brotliDecompressSync(readFileSync(factsFile(id))).toString());
}

export function saveFacts(id: string, facts: SavedFacts): void {
  writeFileSync(factsFile(id), brotliCompressSync(JSON.stringify(facts)));
}
