// What the process that keeps a namespace is told, and where it and the lab meet inside of it.

import type { RealInterface } from '@netreel/host';

export interface KeeperOrder {
  readonly interfaces: readonly RealInterface[];
  /** Of the default route; empty for none. */
  readonly gateway: string;
  readonly hostname: string;
  /** What programs there find in place of this machine's own files. */
  readonly files: { readonly [path: string]: string };
}

/** What an interface is there: a TAP device, or where there are none one of the kernel's vxlan devices. */
export type Carrier = 'tap' | 'vxlan';

/** Where the kernel's vxlan devices listen, and where they send. */
export const VXLAN_PORT = 64_789;
export const FRAMES_PORT = 64_790;

/** By the names that sockets are sent under: frames out of the namespace and into it, and questions for names. */
export type KeptSocket = 'frames' | 'back' | 'names';

/** The last word before a program may run: by interface, the files behind its TAP devices. */
export interface KeeperReady {
  readonly taps: readonly number[];
}
