// What a host's volumes and containers hold, in a form in which two runs can be compared.

import { createHash } from 'node:crypto';
import { type EngineTables, type FolderNode, containerTree, textIn, volumeTree } from '@netreel/engine';

const NO_FILES = 'no files';

/** Names and summaries, such as `volume data` and `2 files, digest 1f3a9c0e`. Dates of files are left out. */
export function storedFiles({ volumes, containers, trees }: EngineTables): (readonly [string, string])[] {
  const summaryOf = (tree: string): string => {
    const hash = createHash('sha256');
    const count = addFiles(trees.get(tree), '', (text) => hash.update(`${text.length} ${text}`));
    if (count === 0) return NO_FILES;
    return `${count} ${count === 1 ? 'file' : 'files'}, digest ${hash.digest('hex').slice(0, 8)}`;
  };
  return [
    ...[...volumes.values()].map(
      ({ name, storage = volumeTree(name) }) => [`volume ${name}`, summaryOf(storage)] as const,
    ),
    ...[...containers.values()]
      .map(({ id, name }) => [`written in container ${name}`, summaryOf(containerTree(id))] as const)
      .filter(([, summary]) => summary !== NO_FILES),
  ];
}

function addFiles(folder: FolderNode | undefined, path: string, add: (text: string) => void): number {
  let count = 0;
  for (const [name, node] of [...(folder?.entries ?? [])].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (node.kind === 'folder') count += addFiles(node, `${path}/${name}`, add);
    if (node.kind !== 'file') continue;
    const { content } = node;
    add(`${path}/${name}`);
    add(typeof content === 'object' && 'digest' in content ? content.digest : textIn(content));
    count++;
  }
  return count;
}
