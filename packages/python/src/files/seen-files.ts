// The container's tree of files as a Python program sees it: with the standard library, read-only. What the container
// has at the same place itself goes first.

import type { FileTree } from '@netreel/process';
import type { Library } from './library.js';

export function withLibrary(tree: FileTree, library: Library): FileTree {
  const isThere = (path: string): boolean => tree.stat(path) !== undefined;
  const seen: Partial<FileTree> = {
    bytes: (path, from, to) => (isThere(path) ? undefined : library.read(path)?.subarray(from, to))
      ?? tree.bytes(path, from, to),
    list: (path) => {
      const own = library.list(path);
      return own === undefined ? tree.list(path) : [...new Set([...own, ...tree.list(path) ?? []])].sort();
    },
    stat: (path) => tree.stat(path) ?? library.stat(path),
    trouble: (path) => (!isThere(path) && library.stat(path) !== undefined ? undefined : tree.trouble(path)),
  };
  return new Proxy(tree, { get: (target, name) => {
    const own = seen[name as keyof FileTree];
    if (own !== undefined) return own;
    const value = Reflect.get(target, name, target) as unknown;
    return typeof value === 'function' ? (value as () => unknown).bind(target) : value;
  } });
}
