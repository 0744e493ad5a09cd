// What an observer hears of containers' programs. Observing changes nothing in a history.

import {
  type ContainerRow,
  type FileCall,
  type FileContent,
  type FileUseKind,
  HOST_TREE,
  type WriteState,
  volumeTree,
} from '@netreel/engine';
import type { SimTime } from '@netreel/sim';

/** One file call that changes or syncs something, or one send on a TCP or UDP socket. */
export interface Activity {
  /** By the lab's clock. */
  readonly at: SimTime;
  readonly host: string;
  /** Its name. */
  readonly container: string;
  readonly kind: 'file' | 'send';
  /** The call and its path, such as `fsync /data/log`; or the peer's port and the first bytes, such as `80 GET /`. */
  readonly label: string;
  /** The bytes of both are valid only during the observer's call. */
  readonly file?: {
    readonly call: FileCall;
    readonly path: string;
    readonly written?: FileContent | undefined;
    /** Of a rename. */
    readonly source?: string | undefined;
  };
  /** Of a write on ext4: how far it had come when the power failed, once that has happened. */
  readonly atPowerLoss?: (() => WriteState | undefined) | undefined;
  readonly send?: { readonly localPort: number; readonly remotePort: number; readonly bytes: Uint8Array };
}

/** It runs inside the call that it hears of, and must not act on the lab. */
export type ActivityObserver = (activity: Activity) => void;

/** A fault of the disk has let a file call fail. It must not act on the lab either. */
export type RefusedWriteObserver = (container: ContainerRow, at: SimTime, isFull: boolean) => void;

/** What a container's programs do with one file. `path` and a rename's `source` are within `tree`. */
export interface FileUse {
  /** By the lab's clock. */
  readonly at: SimTime;
  readonly host: string;
  readonly container: ContainerRow;
  readonly kind: FileUseKind;
  readonly tree: string;
  readonly path: string;
  readonly source?: string | undefined;
}

/** It runs inside the call that it hears of, and must not act on the lab. */
export type FileUseObserver = (use: FileUse) => void;

const LABEL_BYTES = 48;

/** The path that the container's programs use. `path` is within `tree`. */
export function pathInContainer({ spec }: ContainerRow, tree: string, path: string): string {
  for (const { type, name, source, target, storage } of spec.mounts) {
    const root = type === 'bind' ? source.replace(/\/$/, '') : '';
    const isIn =
      type === 'bind'
        ? tree === (storage ?? HOST_TREE) && `${path}/`.startsWith(`${root}/`)
        : tree === (storage ?? volumeTree(name));
    if (isIn) return `${target}${path.slice(root.length).replace(/\/$/, '')}`;
  }
  return path;
}

/** A byte that is no printable ASCII stands as a dot. */
export function sendLabel(remotePort: number, bytes: Uint8Array): string {
  return `${remotePort} ${String.fromCharCode(...bytes.subarray(0, LABEL_BYTES)).replace(/[^ -~]/g, '.')}`;
}

/** Hears of work that takes no virtual time, with its container's name. */
export interface FreeWorkObserver {
  synced(container: string, at: SimTime): void;
  computed(container: string, at: SimTime, ns: number, isBuiltIn: boolean): void;
}
