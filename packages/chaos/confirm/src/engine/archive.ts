// Writes tar archives.

import { Readable } from 'node:stream';
import { type Header, type Pack, pack } from 'tar-stream';

/** Without a type, it is a file. */
export interface Entry extends Partial<Pick<Header, 'type' | 'mode' | 'linkname' | 'uid' | 'gid'>> {
  readonly name: string;
  readonly content?: Uint8Array;
}

export function archiveOf(entries: Iterable<Entry>): NodeJS.ReadableStream {
  const archive = pack();
  fill(archive, entries).catch((error: Error) => archive.destroy(error));
  return Readable.from(archive, { objectMode: false });
}

async function fill(archive: Pack, entries: Iterable<Entry>): Promise<void> {
  for (const { name, content = new Uint8Array(), ...header } of entries) {
    const bytes = Buffer.from(content.buffer, content.byteOffset, content.length);
    await new Promise((resolve) => archive.entry({ ...header, name: name.replace(/^\//, '') }, bytes, resolve));
  }
  archive.finalize();
}
