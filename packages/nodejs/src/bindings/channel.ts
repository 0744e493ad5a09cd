// The IPC channel between a program and a child that it forked. It carries bytes, and handles beside them.

import { type StreamSocket, UnixSocket } from '@netreel/kernel';
import type { NodeProcess } from '../process/node-process.js';
import type { PassedHandle } from './handle.js';

export interface ChannelEnd {
  readonly socket: StreamSocket;
  readonly incoming: PassedHandle[];
  readonly outgoing: PassedHandle[];
}

/** By container and pid: the child's end, until the child opens it. */
const waiting = new WeakMap<object, Map<number, ChannelEnd>>();

/** Returns the parent's end, and what to call when the child has ended. */
export function openChannel({ sys }: NodeProcess, pid: number): readonly [near: ChannelEnd, childEnded: () => void] {
  const [near, far] = UnixSocket.pair();
  const end: ChannelEnd = { socket: far, incoming: [], outgoing: [] };
  const ends = waiting.get(sys.memoryGroup) ?? new Map<number, ChannelEnd>();
  waiting.set(sys.memoryGroup, ends.set(pid, end));
  return [{ socket: near, incoming: end.outgoing, outgoing: end.incoming }, () => {
    if (ends.delete(pid)) far.close();
    dropIncoming(end);
  }];
}

/** The end that this program's parent left for it. */
export function takeChannel({ sys }: NodeProcess): ChannelEnd | undefined {
  const ends = waiting.get(sys.memoryGroup);
  const end = ends?.get(sys.pid);
  ends?.delete(sys.pid);
  return end;
}

/** Closes the handles that will never be received. */
export function dropIncoming({ incoming }: ChannelEnd): void {
  for (const { descriptor } of incoming.splice(0)) descriptor.close();
}
