// What somebody who is not root may change: files have no owners here, so whatever lies in or below a folder that is
// open to all (/tmp, a volume made so) counts as one's own, and everything else as root's.

import { STAND_IN_FILE, type SimTime, UNOWNED_FILE } from '@netreel/sim';
import type { Credentials, FileStat, FileTree, TextSource } from './contract.js';

const DENIED = 'Permission denied';
const OTHERS_WRITE = 0o002;
const OTHERS_READ = 0o004;

/** A tree as whoever has these credentials finds it. */
export function filesFor({ files, credentials }: { files: FileTree; credentials: Credentials }): FileTree {
  return mayWriteAnywhere({ files, credentials }) ? files : new UnprivilegedFiles(files);
}

/** Stand-ins and simulated servers do not know which folders the real image gives to its user. */
export function mayWriteAnywhere({ files, credentials }: { files: FileTree; credentials: Credentials }): boolean {
  return credentials.uid === 0 || [STAND_IN_FILE, UNOWNED_FILE].some((path) => files.stat(path) !== undefined);
}

class UnprivilegedFiles implements FileTree {
  constructor(private readonly whole: FileTree) {}

  read(path: string): string | undefined {
    return this.mayRead(path) ? this.whole.read(path) : undefined;
  }

  write(path: string, content: string): string | undefined {
    return this.isOwn(path) ? this.whole.write(path, content) : DENIED;
  }

  append(path: string, text: string): string | undefined {
    return this.isOwn(path) ? this.whole.append(path, text) : DENIED;
  }

  bytes(path: string, from?: number, to?: number): Uint8Array | undefined {
    return this.mayRead(path) ? this.whole.bytes(path, from, to) : undefined;
  }

  digest(path: string): string | undefined {
    return this.mayRead(path) ? this.whole.digest?.(path) : undefined;
  }

  installPackages(folder: string): boolean {
    return this.isOwn(folder) && this.whole.installPackages?.(folder) === true;
  }

  writeBytes(path: string, at: number, bytes: Uint8Array): string | undefined {
    return this.isOwn(path) ? this.whole.writeBytes(path, at, bytes) : DENIED;
  }

  resize(path: string, sizeBytes: number): string | undefined {
    return this.isOwn(path) ? this.whole.resize(path, sizeBytes) : DENIED;
  }

  copy(from: string, to: string): string | undefined {
    return this.mayRead(from) && this.isOwn(to) ? this.whole.copy(from, to) : DENIED;
  }

  move(from: string, to: string): string | undefined {
    return this.isOwn(from) && this.isOwn(to) ? this.whole.move(from, to) : DENIED;
  }

  setTime(path: string, modifiedAt: SimTime): string | undefined {
    return this.isOwn(path) ? this.whole.setTime(path, modifiedAt) : DENIED;
  }

  trouble(path: string): string | undefined {
    return this.whole.trouble(path) ?? (this.mayRead(path) ? undefined : DENIED);
  }

  list(path: string): readonly string[] | undefined {
    return this.whole.list(path);
  }

  endless(path: string): TextSource | undefined {
    return this.whole.endless?.(path);
  }

  stat(path: string): FileStat | undefined {
    return this.whole.stat(path);
  }

  /** Whoever may write to it may connect. */
  socketAt(path: string): string | undefined {
    return ((this.whole.stat(path)?.mode ?? 0) & OTHERS_WRITE) === 0 ? undefined : this.whole.socketAt?.(path);
  }

  makeFolder(path: string): string | undefined {
    return this.isOwn(path) ? this.whole.makeFolder(path) : DENIED;
  }

  remove(path: string): string | undefined {
    return this.isOwn(path) ? this.whole.remove(path) : DENIED;
  }

  setMode(path: string, mode: number): string | undefined {
    return this.isOwn(path) ? this.whole.setMode(path, mode) : 'Operation not permitted';
  }

  readLink(path: string): string | undefined {
    return this.whole.readLink(path);
  }

  makeLink(path: string, target: string): string | undefined {
    return this.isOwn(path) ? this.whole.makeLink(path, target) : DENIED;
  }

  get holdsPrograms(): boolean {
    return this.whole.holdsPrograms === true;
  }

  private mayRead(path: string): boolean {
    const mode = this.whole.stat(path)?.mode ?? 0o777;
    return (mode & OTHERS_READ) !== 0 || this.isOwn(path);
  }

  private isOwn(path: string): boolean {
    for (let at = path; ; at = at.slice(0, Math.max(at.lastIndexOf('/'), 1))) {
      if (((this.whole.stat(at)?.mode ?? 0) & OTHERS_WRITE) !== 0) return true;
      if (at.length <= 1) return false;
    }
  }
}
