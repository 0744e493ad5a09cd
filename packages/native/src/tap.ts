// The calls of Linux that it takes to have a TAP device: a network interface whose other end is a file. Node.js knows
// neither how to make one nor how to wait for it.

import { closeSync, constants, openSync } from 'node:fs';
import { loadKoffi } from './koffi.js';

export interface TapCalls {
  /** Makes a device of that name in this process' network namespace: the file behind it. */
  make(name: string): number;
  /** A file of another process as one of this one's. */
  fileOf(process: number, file: number): number;
  /** How many bytes came; less than 1 when none waits. */
  read(file: number, into: Uint8Array): number;
  write(file: number, bytes: Uint8Array): number;
  /** Calls back in a turn of the event loop whenever something can be read, until it is told to stop. */
  watch(file: number, readable: () => void): { stop(): void };
}

const DEVICE = '/dev/net/tun';
/** linux/if_tun.h: an Ethernet device, without a head of its own in front of frames, but with that of virtio. */
const FLAGS = 0x0002 | 0x1000 | 0x4000;
const TUNSETIFF = 0x4004_54ca;
const TUNSETOFFLOAD = 0x4004_54d0;
/** The kernel leaves checksums to this end, and long TCP segments of IPv4 uncut. */
const OFFLOAD = 0x01 | 0x02;
/** struct ifreq: a name of 16 bytes, and the flags. */
const REQUEST_BYTES = 40;
const NAME_BYTES = 16;
/** The same on every processor. */
const PIDFD_OPEN = 434;
const PIDFD_GETFD = 438;

let known: TapCalls | null | undefined;

/** Undefined where there are no such devices, or no binding. */
export function tapCalls(): TapCalls | undefined {
  known ??= load() ?? null;
  return known ?? undefined;
}

function load(): TapCalls | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    closeSync(openSync(DEVICE, constants.O_RDWR));
    const foreign = loadKoffi();
    const library = foreign.load('libc.so.6');
    const call = (prototype: string): ((...args: readonly unknown[]) => number) =>
      library.func(prototype) as (...args: readonly unknown[]) => number;
    const request = call('int ioctl(int file, unsigned long request, uint8_t *argument)');
    const set = call('int ioctl(int file, unsigned long request, long value)');
    const system = call('long syscall(long number, long first, long second, long third)');
    const done = (what: string, result: number): number => {
      if (result < 0) throw new Error(`${what}: error ${foreign.errno()}`);
      return result;
    };
    return {
      make: (name) => {
        const file = openSync(DEVICE, constants.O_RDWR | constants.O_NONBLOCK);
        const wanted = Buffer.alloc(REQUEST_BYTES);
        wanted.write(name);
        wanted.writeUInt16LE(FLAGS, NAME_BYTES);
        done(`a TAP device ${name}`, request(file, TUNSETIFF, wanted));
        done(`long segments of ${name}`, set(file, TUNSETOFFLOAD, OFFLOAD));
        return file;
      },
      fileOf: (owner, file) => {
        const handle = done(`process ${owner}`, system(PIDFD_OPEN, owner, 0, 0));
        try {
          return done(`file ${file} of process ${owner}`, system(PIDFD_GETFD, handle, file, 0));
        } finally {
          closeSync(handle);
        }
      },
      read: bytesBy(call('long read(int file, uint8_t *into, size_t length)')),
      write: bytesBy(call('long write(int file, const uint8_t *bytes, size_t length)')),
      watch: (file, readable) => {
        let soon: NodeJS.Immediate | undefined;
        // What the binding calls is outside of Node's own turns, in which promises go on.
        const handle = foreign.node.poll(file, { readable: true }, () => {
          soon ??= setImmediate(() => {
            soon = undefined;
            readable();
          });
        });
        return { stop: () => {
          clearImmediate(soon);
          handle.close();
        } };
      },
    };
  } catch {
    return undefined;
  }
}

function bytesBy(call: (...args: readonly unknown[]) => number): (file: number, bytes: Uint8Array) => number {
  return (file, bytes) => call(file, bytes, bytes.length);
}
