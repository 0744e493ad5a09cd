// The files that a client sends along with a build.

import { store } from '../file/change.js';
import { virtualTime } from '../file/copy.js';
import { folderNode, namesOf, nodeAt, type FolderNode } from '../file/node.js';
import { type ArchiveEntry, contentOf } from '../file/tar.js';

/** The tree of an archive. */
export function contextTree(entries: readonly ArchiveEntry[]): FolderNode {
  const root = folderNode(0o755, 0);
  const contents = new Map(entries.map((entry) => [entry.name, entry]));
  for (const entry of entries) {
    const { name, kind, mode, seconds, target } = entry;
    if (name === '') continue;
    makeFolders(root, namesOf(name).slice(0, -1));
    const content = kind === 'link' ? target : kind === 'folder' ? ''
      : contentOf(kind === 'hardlink' ? contents.get(target) ?? entry : entry);
    store(root, { path: name, kind: kind === 'hardlink' ? 'file' : kind, mode, content }, virtualTime(seconds));
  }
  return root;
}

/** An archive need not name the folders that its files are in. */
function makeFolders(root: FolderNode, names: readonly string[]): void {
  if (nodeAt(root, names) !== undefined) return;
  makeFolders(root, names.slice(0, -1));
  store(root, { path: names.join('/'), kind: 'folder', mode: 0o755, content: '' }, 0);
}
