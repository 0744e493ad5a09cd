// Changes of a host's own files, as its events tell them to whoever types on it.

import { engineEvents, textIn, unpacked } from '@netreel/engine';
import { type AnyRecord, isRecordIn } from '@netreel/sim';

export interface HostFileChange {
  readonly path: string;
  /** `mode`: of what is there; `more`: at the end of a file; `gone`: removed; `other`: only the host can tell. */
  readonly kind: 'file' | 'folder' | 'link' | 'mode' | 'more' | 'gone' | 'other';
  readonly mode: number;
  /** A file's content, or what is new of it; a link's target. */
  readonly text: string;
}

/** Undefined for every other event. */
export function hostFileChange(event: AnyRecord): HostFileChange | undefined {
  if (!isRecordIn(engineEvents, event)) return undefined;
  switch (event.type) {
    case 'FileStored':
      return {
        path: event.path,
        kind: event.kind as HostFileChange['kind'],
        mode: event.mode,
        text: textIn(unpacked(event.content)),
      };
    case 'FileGrown':
      return { path: event.path, kind: 'more', mode: 0, text: textIn(unpacked(event.added)) };
    case 'FileRemoved':
      return { path: event.path, kind: 'gone', mode: 0, text: '' };
    case 'FilePatched':
      return { path: event.path, kind: 'other', mode: 0, text: '' };
    case 'FileMoved':
    case 'FileLinked':
      return { path: event.to, kind: 'other', mode: 0, text: '' };
    default:
      return undefined;
  }
}
