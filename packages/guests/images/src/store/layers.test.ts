import { readFileSync, rmSync } from 'node:fs';
import { configurationOf, loadBytes, savedArchive, tarOf, temporaryStore } from '../testing.js';
import { layerFinderOf } from './layers.js';
import { type ImageStore, digestOf } from './store.js';

const kept = temporaryStore();
const deleted = temporaryStore();

/** A layer of its own that has the file `shared`. */
async function sourceIn(store: ImageStore, name: string) {
  const layer = await tarOf([{ name }, { name: 'shared', text: 'the same' }]);
  await loadBytes(store, await savedArchive(name, configurationOf([layer]), [layer]));
  return layerFinderOf(store.folder).find(digestOf(layer))!;
}

// Engines keep one reader for each content, whichever layer has it.
test("a layer's reader finds a file in another store once its own is deleted", async () => {
  await sourceIn(kept(), 'first');
  const source = await sourceIn(deleted(), 'second');
  rmSync(deleted().folder, { recursive: true });
  const digits = digestOf('the same').slice('sha256:'.length);
  expect(readFileSync(source.realPath(digits), 'utf8')).toBe('the same');
  expect(Buffer.from(source.read(digits, 4, 8)).toString()).toBe('same');
});
