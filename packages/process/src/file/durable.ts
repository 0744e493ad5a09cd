// Writes that survive a power loss, for simulated programs. Each function returns a refusal, or undefined.

import type { FileTree } from '../file-tree.js';

/** fsync(2) by path. `isBackground`: another thread does it, so a slow disk does not hold up the program. */
export function syncFile(files: FileTree, path: string, isBackground = false): string | undefined {
  const inode = files.open(path);
  if (typeof inode === 'string') return inode;
  try {
    return inode.sync(isBackground);
  } finally {
    inode.close();
  }
}
