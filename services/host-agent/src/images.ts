// The real images that `netreel cluster prepare` has put into Redis for a run.

import { mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadStoreCode } from '@netreel/images';
import { JournalFault, type ServiceContext } from '@netreel/runtime';

/** Fetches what this machine's store lacks. From then on a name means the image that it meant at the preparation. */
export async function fetchImages({
  manifest: { run, images },
  journal,
  config,
  waits,
}: ServiceContext): Promise<void> {
  if (images === undefined) return;
  const { makeJobStore, openStoreOf, takeParcels } = await loadStoreCode();
  const store = openStoreOf();
  await takeParcels(store, images.parcels, async (parcel) => {
    waits.set('images', { cause: 'redis', reason: 'fetching the images of the run' });
    const bytes = await journal.bundles.read(parcel);
    if (bytes === undefined) throw new JournalFault('damaged', `Redis does not have ${parcel}, a part of a real image`);
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  });
  waits.set('images', undefined);
  // The folder holds only names, and links into the store.
  const folder = join(store.folder, 'agents', `${run}.${config.nodes[0]!}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(dirname(folder), { recursive: true });
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  makeJobStore(store, folder, images.names);
  process.env['NETREEL_IMAGE_STORE'] = folder;
}
