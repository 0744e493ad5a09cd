// What all calls about files have in common: the tree, the paths that lead into it, and the errors of what does not.

import { type FileTree, followedPath, mayWriteAnywhere } from '@netreel/process';
import { foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import { type Asked, FileErrors } from './errors.js';
import { fullPath, typedPath } from './names.js';
import { OpenFiles } from './open-files.js';
import { type SeenStat, Stats } from './stats.js';

/** A path that was given to a call. */
export interface Place {
  readonly typed: string;
  readonly path: string;
}

const OTHERS_WRITE = 0o002;

export class Places {
  readonly errors: FileErrors;
  readonly stats: Stats;
  readonly open = new OpenFiles();

  constructor(readonly node: NodeProcess) {
    this.errors = new FileErrors(node.realm, foreign(node.native('uv')));
    this.stats = new Stats(node);
  }

  get tree(): FileTree {
    return this.node.sys.files;
  }

  at(given: unknown): Place {
    const typed = typedPath(given);
    return { typed, path: fullPath(this.node, typed) };
  }

  /** What is there, links followed. */
  seen(path: string): SeenStat | undefined {
    const found = this.tree.stat(path);
    if (found === undefined || !path.startsWith('/dev/') || found.kind !== 'file') return found;
    return this.tree.endless?.(path) !== undefined || path === '/dev/null' ? { ...found, kind: 'device' } : found;
  }

  /** The same of a link itself. */
  seenItself(path: string): SeenStat | undefined {
    const target = this.tree.readLink(path);
    return target === undefined ? this.seen(path)
      : { kind: 'link', mode: 0o777, sizeBytes: Buffer.byteLength(target), modifiedAt: 0 };
  }

  /** Throws where a path leads to nothing. */
  mustBe(path: string, asked: Asked): SeenStat {
    return this.seen(path) ?? this.lost(path, asked);
  }

  lost(path: string, asked: Asked): never {
    this.errors.check(this.tree.trouble(path) ?? 'No such file or directory', asked);
    throw new Error('unreachable');
  }

  realPath(path: string): string {
    return followedPath(this.tree, path);
  }

  /** Whether this program may write there: what is open to all, or lies below it, is one's own. */
  mayWrite(path: string): boolean {
    if (mayWriteAnywhere(this.node.sys)) return true;
    for (let at = path; ; at = at.slice(0, Math.max(at.lastIndexOf('/'), 1))) {
      if (((this.tree.stat(at)?.mode ?? 0) & OTHERS_WRITE) !== 0) return true;
      if (at.length <= 1) return false;
    }
  }
}
