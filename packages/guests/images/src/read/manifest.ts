// Follows indexes and manifests, of OCI and of Docker's schema 2, to the image for the lab's platform.

import { isPlainObject } from '@netreel/text';
import { imagePlatform } from '../settings.js';
import { DIGEST } from '../store/store.js';
import type { Chunks } from './compression.js';
import { type Fields, documentBytes, parsed, wrongPlatform } from './document.js';
import type { ImageParts } from './image.js';
import { LIMITS, invalidImage } from './limits.js';

/** Contents by digest: a layout's folder `blobs`, or a repository. */
export interface Blobs {
  manifest(digest: string): Promise<Chunks>;
  blob(digest: string, sizeBytes?: number): Promise<Chunks>;
  /** Absent if all contents are there. An engine saves a whole index, but only the platforms that it has pulled. */
  has?(digest: string): boolean;
}

export type Descriptor = Fields & { readonly digest: string };

/** The first variants of amd64 and arm64. */
const BASELINE = /^(?:v1|v8)?$/;

/** The image of a manifest or an index. */
export async function imageOf(blobs: Blobs, root: unknown): Promise<ImageParts> {
  let document = root;
  for (let count = 0; isPlainObject(document) && 'manifests' in document; count++) {
    if (count === LIMITS.manifests) throw invalidImage(`it has more than ${LIMITS.manifests} nested indexes`);
    const listed = descriptorsOf(document['manifests']);
    const present = listed.filter((entry) => blobs.has?.(entry.digest) ?? true);
    const { digest } = forPlatform(present.length > 0 ? present : listed);
    const what = `the manifest ${digest}`;
    document = parsed(await documentBytes(await blobs.manifest(digest), what, digest), what);
  }
  if (!isPlainObject(document) || document['schemaVersion'] !== 2) {
    throw invalidImage('its manifest is not of schema version 2');
  }
  const [{ digest }] = descriptorsOf([document['config']]) as [Descriptor];
  return {
    configuration: await documentBytes(await blobs.blob(digest), `the configuration ${digest}`, digest),
    layers: descriptorsOf(document['layers'] ?? []).map((layer) => {
      const sizeBytes = Number(layer['size']) || 0;
      return { sizeBytes, open: () => blobs.blob(layer.digest, sizeBytes) };
    }),
  };
}

export function descriptorsOf(list: unknown): readonly Descriptor[] {
  if (Array.isArray(list) && list.every((each) => isPlainObject(each) && DIGEST.test(String(each['digest'])))) {
    return list as Descriptor[];
  }
  throw invalidImage('a manifest or an index has an entry without a SHA-256 digest');
}

/** Such as `linux/arm64`; undefined if the descriptor does not say. Attestations have `unknown/unknown`. */
export function platformOf({ platform }: Descriptor): string | undefined {
  return isPlainObject(platform) ? `${String(platform['os'])}/${String(platform['architecture'])}` : undefined;
}

/** The baseline variant is preferred to one such as `v3`, which needs a newer processor. */
export function forPlatform(entries: readonly Descriptor[]): Descriptor {
  const fitting = entries.filter((entry) => (platformOf(entry) ?? imagePlatform()) === imagePlatform());
  const chosen =
    fitting.find(({ platform }) => isPlainObject(platform) && BASELINE.test(String(platform['variant'] ?? '')))
    ?? fitting[0];
  if (chosen !== undefined) return chosen;
  throw wrongPlatform(
    [...new Set(entries.map((entry) => platformOf(entry)!))].filter((platform) => !platform.startsWith('unknown/')),
  );
}
