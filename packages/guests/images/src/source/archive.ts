// Loads what `docker save`, `podman save` and `buildx --output` write, as an archive or as a folder.

import { statSync } from 'node:fs';
import { type StoredImage, fullReference, referenceFlaw } from '@netreel/engine';
import { mustBeReadable } from '@netreel/errors';
import { isPlainObject } from '@netreel/text';
import type { Chunks } from '../read/compression.js';
import { documentBytes, isTexts, parsed } from '../read/document.js';
import { type ImageParts, type OnProgress, storeImage } from '../read/image.js';
import { LIMITS, about, invalidImage } from '../read/limits.js';
import { type Descriptor, descriptorsOf, imageOf, platformOf } from '../read/manifest.js';
import { checkedName } from '../reference.js';
import { imagePlatform } from '../settings.js';
import { DIGEST, type ImageStore } from '../store/store.js';
import { type Members, chunksOf, membersOfArchive, membersOfFolder } from './members.js';

export interface LoadOptions {
  /** Names the archive's only image, in place of the names that it has. */
  readonly name?: string | undefined;
  /** The store's names stay as they are. */
  readonly keepsNames?: boolean;
  readonly onProgress?: OnProgress | undefined;
}

interface SavedImage {
  readonly names: readonly string[];
  parts(): Promise<ImageParts>;
}

/** Loads an archive or a folder of this machine. */
export function loadPath(store: ImageStore, path: string, options: LoadOptions = {}): Promise<readonly StoredImage[]> {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  if (!isFolder) mustBeReadable(path);
  return about(path, () =>
    isFolder ? loadMembers(store, membersOfFolder(path), options) : loadArchive(store, chunksOf(path), options),
  );
}

export function loadArchive(
  store: ImageStore,
  archive: Chunks,
  options: LoadOptions = {},
): Promise<readonly StoredImage[]> {
  return store.withScratch(async (scratch) => loadMembers(store, await membersOfArchive(archive, scratch), options));
}

async function loadMembers(
  store: ImageStore,
  members: Members,
  { name, keepsNames, onProgress }: LoadOptions,
): Promise<readonly StoredImage[]> {
  const saved = await imagesIn(members);
  if (saved.length === 0) throw invalidImage('it holds no image');
  if (saved.length > LIMITS.manifests) throw invalidImage(`it holds more than ${LIMITS.manifests} images`);
  const loaded = new Map<string, string[]>();
  for (const image of saved) {
    const names = (name === undefined ? image.names : [name]).map(checkedName);
    const id = await about(names[0] ?? 'an image without a name', async () =>
      storeImage(store, await image.parts(), onProgress),
    );
    loaded.set(id, [...new Set([...(loaded.get(id) ?? []), ...names])]);
  }
  if (name !== undefined && loaded.size > 1) {
    throw invalidImage(`it holds ${loaded.size} images, and a name is for one`);
  }
  for (const [id, names] of keepsNames === true ? [] : loaded) for (const each of names) store.setName(each, id);
  return [...loaded].map(([id, names]) => ({ id, names }));
}

/** Since Docker 25 an archive has both lists. Only the index knows the platforms of an image. */
async function imagesIn(members: Members): Promise<readonly SavedImage[]> {
  const list = members('manifest.json') === undefined ? undefined : await documentAt(members, 'manifest.json');
  const index = members('index.json') === undefined ? undefined : await documentAt(members, 'index.json');
  const entries = isPlainObject(index)
    ? descriptorsOf(index['manifests'] ?? []).filter((each) => !isReferrer(each))
    : [];
  const hasPlatforms = entries.some(({ mediaType }) => /index|list/.test(String(mediaType)));
  if (Array.isArray(list) && !hasPlatforms) return list.map((entry) => listedImage(members, entry));
  if (index !== undefined) return indexedImages(members, entries);
  // Podman's format docker-dir has one manifest, and its blobs beside it.
  if (isPlainObject(list)) return [{ names: [], parts: () => imageOf(blobsIn(members, ''), list) }];
  throw invalidImage(
    'it has neither manifest.json nor index.json. Expected what `docker save` writes, '
      + 'or an OCI layout; what `docker export` writes is not an image',
  );
}

/** A signature or an attestation, which containerd lists beside the image that it is about. */
const isReferrer = ({ annotations }: Descriptor): boolean =>
  isPlainObject(annotations) && 'io.containerd.manifest.subject' in annotations;

function listedImage(members: Members, entry: unknown): SavedImage {
  const {
    Config: config,
    Layers: layers,
    RepoTags: tags,
  } = isPlainObject(entry) ? entry : ({} as Record<string, unknown>);
  const [paths, names] = [layers ?? [], tags ?? []];
  if (typeof config !== 'string' || !isTexts(paths) || !isTexts(names)) {
    throw invalidImage('an entry of manifest.json lacks Config, Layers or RepoTags');
  }
  // Docker names the file after its digest.
  const digest = `sha256:${/([^/]*?)(?:\.json)?$/.exec(config)![1]!}`;
  return {
    names,
    parts: async () => ({
      configuration: await documentBytes(opened(members, config), config, DIGEST.test(digest) ? digest : undefined),
      layers: paths.map((path) => ({ sizeBytes: sizeOf(members(path)), open: async () => opened(members, path) })),
    }),
  };
}

/** Entries of one name are the platforms of one image. */
function indexedImages(members: Members, entries: readonly Descriptor[]): readonly SavedImage[] {
  const groups = new Map<string, Descriptor[]>();
  for (const entry of entries) {
    const key = nameOf(entry) ?? (platformOf(entry) === undefined ? entry.digest : imagePlatform());
    groups.set(key, [...(groups.get(key) ?? []), entry]);
  }
  return [...groups.values()].map((manifests) => ({
    names: [nameOf(manifests[0]!) ?? []].flat(),
    parts: () => imageOf(blobsIn(members, 'blobs/sha256/'), { manifests }),
  }));
}

/** The annotation of the specification often holds only a tag, which names no image. */
function nameOf({ annotations }: Descriptor): string | undefined {
  if (!isPlainObject(annotations)) return undefined;
  const name = annotations['io.containerd.image.name'] ?? annotations['org.opencontainers.image.ref.name'];
  return typeof name === 'string' && /[:/]/.test(name) && referenceFlaw(name) === undefined
    ? fullReference(name)
    : undefined;
}

function blobsIn(members: Members, folder: string): Parameters<typeof imageOf>[0] {
  const pathOf = (digest: string): string => folder + digest.slice('sha256:'.length);
  const blob = async (digest: string): Promise<Chunks> => opened(members, pathOf(digest));
  return { blob, manifest: blob, has: (digest) => members(pathOf(digest)) !== undefined };
}

function opened(members: Members, path: string): Chunks {
  const file = members(path);
  if (file === undefined) throw invalidImage(`${path} is missing`);
  return chunksOf(file);
}

const sizeOf = (file: string | undefined): number => (file === undefined ? 0 : statSync(file).size);

const documentAt = async (members: Members, path: string): Promise<unknown> =>
  parsed(await documentBytes(opened(members, path), path), path);
