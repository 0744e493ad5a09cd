// What was found in a folder the last time it was read, beside the bundles: one that is as it was is not read again,
// and of another one only the files that changed.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentHash } from '@netreel/protocol';
import { Digests } from './digests.js';
import { type Path } from './names.js';
import type { Signature } from './signature.js';

interface Found {
  readonly signature: string;
  /** Of the folder's bundle. */
  readonly digest: string;
}

export class FolderMemory {
  private readonly file: string;
  private lastDigests: Digests | undefined = undefined;

  constructor(private readonly directory: string, folder: Path) {
    this.file = join(directory, contentHash(Buffer.from(folder)).slice(0, 32));
  }

  /** Undefined when it was never read, or could change unnoticed then. */
  found(): Found | undefined {
    try {
      return JSON.parse(readFileSync(`${this.file}.json`, 'utf8')) as Found;
    } catch {
      return undefined;
    }
  }

  /** Loaded only for a folder that has changed. */
  get digests(): Digests {
    return this.lastDigests ??= new Digests(`${this.file}.files`);
  }

  keep({ hash, isSettled }: Signature, digest: string): void {
    this.digests.save();
    if (!isSettled) return;
    mkdirSync(this.directory, { recursive: true });
    const draft = `${this.file}.${process.pid}`;
    writeFileSync(draft, JSON.stringify({ signature: hash, digest } satisfies Found));
    renameSync(draft, `${this.file}.json`);
  }
}
