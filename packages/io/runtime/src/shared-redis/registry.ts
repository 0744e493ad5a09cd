// The processes that use a folder's Redis, and its address. Each user locks an empty file in the subfolder `users`.

import { randomBytes } from 'node:crypto';
import { closeSync, constants, openSync, readFileSync, readdirSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { type FileLock, tryLock, makeFolder } from '@netreel/errors';

export interface Endpoint {
  readonly port: number;
  readonly password: string;
}

const ENDPOINT_BYTES = 128;

export class UserRegistry {
  private readonly folder: string;
  private readonly endpointFile: string;
  private readonly name = `${randomBytes(8).toString('hex')}.lock`;
  private lock: FileLock | undefined;

  constructor(dataDir: string) {
    this.folder = join(dataDir, 'users');
    this.endpointFile = join(dataDir, 'endpoint.json');
    makeFolder(this.folder, 0o700);
  }

  enter(): void {
    // `hasOthers` of another process may hold a new file for a moment.
    while (this.lock === undefined) this.lock = tryLock(join(this.folder, this.name));
  }

  leave(): void {
    this.lock?.release();
    this.lock = undefined;
  }

  /** Deletes the files of dead users. */
  hasOthers(): boolean {
    return readdirSync(this.folder).some((name) => {
      if (name === this.name) return false;
      const abandoned = tryLock(join(this.folder, name));
      abandoned?.release();
      return abandoned === undefined;
    });
  }

  /** Of the server that was started last. */
  endpoint(): Endpoint | undefined {
    return readJson<Endpoint>(this.endpointFile);
  }

  /** The file keeps its size and its block, so a full disk does not stop the server from starting. */
  publish(endpoint: Endpoint): void {
    const file = openSync(this.endpointFile, constants.O_WRONLY | constants.O_CREAT, 0o600);
    try {
      writeSync(file, JSON.stringify(endpoint).padEnd(ENDPOINT_BYTES));
    } finally {
      closeSync(file);
    }
  }
}

/** Undefined if the file is missing or empty. */
function readJson<T>(path: string): T | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as T;
  } catch {
    return undefined;
  }
}
