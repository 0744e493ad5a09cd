// The members of a tar stream, one after another.

import { once } from 'node:events';
import { type Header, extract } from 'tar-stream';
import type { Chunks } from './compression.js';
import { LIMITS, invalidImage } from './limits.js';

export interface Member {
  readonly header: Header & { readonly pax?: Readonly<Record<string, string>> | null };
  readonly content: Chunks;
}

/** Calls `take` for each member. It need not read the content. */
export async function readTar(chunks: Chunks, take: (member: Member) => Promise<void>): Promise<void> {
  // @ts-expect-error The library's types lack this option, which its README describes.
  const tar = extract({ allowUnknownFormat: true });
  // The parser's errors have no code, so all others are noted where they arise.
  const foreign = new Set<unknown>();
  const feeding = feed(chunks, tar).catch((error: Error) => {
    foreign.add(error);
    tar.destroy(error);
  });
  let count = 0;
  try {
    for await (const entry of tar) {
      if (++count > LIMITS.entries) throw new Error(`it has more than ${LIMITS.entries} members`);
      await take({ header: entry.header, content: entry } as Member);
      entry.resume();
    }
  } catch (error) {
    const isParsers = !foreign.has(error) && (error as Error).constructor === Error && !('code' in (error as Error));
    throw isParsers ? invalidImage(`not a valid tar archive: ${(error as Error).message}`) : error;
  } finally {
    await feeding;
  }
}

async function feed(chunks: Chunks, tar: ReturnType<typeof extract>): Promise<void> {
  const closed = new AbortController();
  tar.on('error', () => undefined).on('close', () => closed.abort());
  for await (const chunk of chunks) {
    if (closed.signal.aborted) return;
    if (!tar.write(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length))) {
      await once(tar, 'drain', { signal: closed.signal }).catch(() => undefined);
    }
  }
  tar.end(undefined);
}

/** The names of a member's path, without `.` and `..`. Refuses a path that leaves the archive. */
export function namesOf(path: string): string[] {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..' && names.pop() === undefined) throw invalidImage(`the path ${path} leaves the archive`);
    if (!['', '.', '..'].includes(name)) names.push(name);
  }
  if (Buffer.byteLength(path) > LIMITS.pathBytes || names.length > LIMITS.pathDepth) {
    throw invalidImage(
      `the path ${path.slice(0, 60)}… has more than ${LIMITS.pathBytes} bytes ` + `or ${LIMITS.pathDepth} names`,
    );
  }
  return names;
}
