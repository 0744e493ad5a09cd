import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ResultCache } from './result-cache.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-cache-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('takes no more when it is full, and is empty the next time', () => {
  const open = () => new ResultCache<string>(join(folder, 'cache.jsonl'), 'build', 100);
  const keys = ['a', 'b', 'c'];
  const cache = open();
  for (const key of keys) {
    cache.keep(key, key.repeat(60));
    cache.flush();
  }
  expect(keys.filter((key) => cache.recall(key))).toEqual(['a', 'b']);
  expect(open().recall('a')).toBeUndefined();
});
