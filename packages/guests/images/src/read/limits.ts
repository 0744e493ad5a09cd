// What an image may hold, and the error for one that is wrong. docs/reference/limits.md states the same numbers.

import { UserError } from '@netreel/errors';
import { SourceError } from '../resolve/resolution.js';

export const LIMITS = {
  /** Of an archive, and of one layer, after decompression. */
  unpackedBytes: 32 * 2 ** 30,
  /** Of an archive, and of one layer. */
  entries: 1_000_000,
  /** Docker's own limit is 125. */
  layers: 128,
  /** Of a manifest, an index or a configuration. */
  documentBytes: 8 * 2 ** 20,
  /** Indexes and manifests that are read for one archive or name. */
  manifests: 1000,
  /** PATH_MAX of Linux. */
  pathBytes: 4096,
  pathDepth: 256,
} as const;

/** An archive or an image that cannot be used. */
export const invalidImage = (why: string): SourceError => new SourceError('invalid', why);

/** Puts `subject` before the message of every such error of `work`. */
export async function about<T>(subject: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof SourceError) throw new SourceError(error.kind, `${subject}: ${error.message}`);
    throw error instanceof UserError ? new UserError(error.exit, `${subject}: ${error.message}`) : error;
  }
}
