// The JSON documents of the image specification, checked as far as Netreel uses them.

import { isPlainObject } from '@netreel/text';
import { SourceError } from '../resolve/resolution.js';
import { imagePlatform } from '../settings.js';
import { DIGEST, type ImageStore, digestOf } from '../store/store.js';
import type { Chunks } from './compression.js';
import { LIMITS, invalidImage } from './limits.js';

export type Fields = Readonly<Record<string, unknown>>;

export const isTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((each) => typeof each === 'string');
const isText = (value: unknown): boolean => typeof value === 'string';

/** Reads a document whole. With `digest` it must have that one. */
export async function documentBytes(chunks: Chunks, what: string, digest?: string): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of chunks) {
    sizeBytes += chunk.length;
    if (sizeBytes > LIMITS.documentBytes) throw invalidImage(`${what} has more than ${LIMITS.documentBytes} bytes`);
    parts.push(chunk);
  }
  const bytes = Buffer.concat(parts);
  if (digest !== undefined && digestOf(bytes) !== digest) {
    throw invalidImage(`${what} has the digest ${digestOf(bytes)}`);
  }
  return bytes;
}

export function parsed(bytes: Buffer, what: string): unknown {
  try {
    return JSON.parse(bytes.toString());
  } catch {
    throw invalidImage(`${what} is not JSON`);
  }
}

/** The members that an engine reads, each with its test. All may be absent or null. */
const SETTINGS: Readonly<Record<string, (value: unknown) => boolean>> = {
  User: isText,
  WorkingDir: isText,
  StopSignal: isText,
  Env: isTexts,
  Cmd: isTexts,
  Entrypoint: isTexts,
  Shell: isTexts,
  OnBuild: isTexts,
  ExposedPorts: isPlainObject,
  Volumes: isPlainObject,
  Labels: (value) => isPlainObject(value) && isTexts(Object.values(value)),
  Healthcheck: (value) =>
    isPlainObject(value)
    && isTexts(value['Test'] ?? [])
    && ['Interval', 'Timeout', 'StartPeriod', 'StartInterval', 'Retries'].every(
      (key) => Number.isInteger(value[key] ?? 0) && Number(value[key] ?? 0) >= 0,
    ),
};

/** Checks an image's configuration, and returns the digests of its layers. */
export function layersIn(configuration: unknown): readonly string[] {
  if (!isPlainObject(configuration) || !isPlainObject(configuration['rootfs'])) {
    throw invalidImage('its configuration is not that of a container image');
  }
  const { rootfs } = configuration;
  const platform = platformIn(configuration);
  if (platform !== imagePlatform()) throw wrongPlatform([platform]);
  const layers = rootfs['diff_ids'] ?? [];
  if (!isTexts(layers) || !layers.every((layer) => DIGEST.test(layer))) {
    throw invalidImage('rootfs.diff_ids of its configuration is not a list of SHA-256 digests');
  }
  if (layers.length > LIMITS.layers) throw invalidImage(`it has more than ${LIMITS.layers} layers`);
  const wrong = mistypedMember(configuration);
  if (wrong !== undefined) throw invalidImage(`${wrong} of its configuration has the wrong type`);
  return layers;
}

function platformIn({ os, architecture }: Fields): string {
  return `${String(os ?? 'linux')}/${String(architecture ?? 'amd64')}`;
}

/** The platform of a stored image, unless labs run it. Machines of both architectures may share a store. */
export function foreignPlatform(store: ImageStore, id: string): string | undefined {
  const platform = platformIn(JSON.parse(store.configuration(id)) as Fields);
  return platform === imagePlatform() ? undefined : platform;
}

function mistypedMember({ config, created, history }: Fields): string | undefined {
  const settings = config ?? {};
  if (!isPlainObject(settings)) return 'config';
  if (!isText(created ?? '')) return 'created';
  if (Array.isArray(history) && !history.every(isPlainObject)) return 'history';
  return Object.keys(SETTINGS).find((key) => (settings[key] ?? null) !== null && !SETTINGS[key]!(settings[key]));
}

/** The error for an image that exists only for these platforms. */
export function wrongPlatform(platforms: readonly string[]): Error {
  return new SourceError(
    'wrong-platform',
    `it is for ${platforms.join(', ') || 'no platform'}, `
      + `and labs run ${imagePlatform()}; build or pull it with --platform ${imagePlatform()}`,
  );
}
