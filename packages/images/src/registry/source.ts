// A name's registry, and its mirrors before it, as sources.

import { parseReference } from '@netreel/engine';
import type { UserMachine } from '../docker-config.js';
import type { EngineClient } from '../engine/client.js';
import { documentBytes, parsed } from '../read/document.js';
import { type OnProgress, storeImage } from '../read/image.js';
import { imageOf } from '../read/manifest.js';
import { remoteName } from '../reference.js';
import { type ImageSource, SourceError } from '../resolve/resolution.js';
import { forbiddenText, mayAsk } from '../settings.js';
import { DIGEST, type ImageStore, digestOf } from '../store/store.js';
import { Repository } from './repository.js';

interface RegistryOptions {
  readonly machine: UserMachine;
  /** The user's engine, which knows its mirrors. */
  readonly engine: EngineClient | undefined;
  readonly onProgress: OnProgress | undefined;
}

export async function registrySources(store: ImageStore, name: string, options: RegistryOptions):
  Promise<readonly ImageSource[]> {
  const remote = remoteName(name);
  return [{ source: 'registry', address: remote.registry, fetch: async () => {
    if (!mayAsk(remote.registry)) throw new SourceError('not-asked', forbiddenText(remote.registry));
    return pull(store, new Repository(remote), name, options.onProgress);
  } }];
}

async function pull(store: ImageStore, repository: Repository, name: string, onProgress?: OnProgress):
  ReturnType<ImageSource['fetch']> {
  const { version } = remoteName(name);
  const digest = DIGEST.test(version) ? version : undefined;
  const manifest = await documentBytes(await repository.manifest(version), 'its manifest', digest);
  const parts = await imageOf(repository, parsed(manifest, 'its manifest'));
  const isCopied = !store.has(digestOf(parts.configuration));
  const id = await storeImage(store, parts, onProgress);
  for (const each of [name, `${parseReference(name).repository}@${digestOf(manifest)}`]) store.setName(each, id);
  return { id, isCopied };
}
