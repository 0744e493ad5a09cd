// Standard input, output and errors as sockets, so that the library's streams can lie on them.

import type { StreamSocket } from '@netreel/kernel';
import { bytesOf, textOf } from '@netreel/process';
import { SYSTEM } from '../internals/heap-owners.js';
import type { NodeProcess } from './node-process.js';

export class StandardStream implements StreamSocket {
  onReadable: (() => void) | undefined = undefined;
  onWritable: (() => void) | undefined = undefined;
  /** Taken from the source, and not read yet. */
  private held: Uint8Array | undefined = undefined;
  private hasEnded = false;
  /** A source without end: its next piece takes time. */
  private isPaced = false;

  constructor(private readonly node: NodeProcess, private readonly descriptor: number) {
    if (descriptor === 0) node.sys.stdin.onReadable = () => this.onReadable?.();
  }

  readable(): boolean {
    this.pull();
    return this.held !== undefined || this.hasEnded;
  }

  receive(mostBytes = Number.MAX_SAFE_INTEGER): Uint8Array | undefined {
    this.pull();
    const { held } = this;
    if (held === undefined) return this.hasEnded ? new Uint8Array(0) : undefined;
    this.held = held.length > mostBytes ? held.subarray(mostBytes) : undefined;
    return held.subarray(0, mostBytes);
  }

  send(bytes: Uint8Array): number {
    this.node.write(this.descriptor, SYSTEM.charge(() => textOf(bytes)));
    return bytes.length;
  }

  writable(): boolean { return this.descriptor !== 0; }
  takeError(): undefined { return undefined; }
  shutdown(): undefined { return undefined; }
  close(): void { if (this.descriptor === 0) this.node.sys.stdin.onReadable = undefined; }

  private pull(): void {
    const { stdin } = this.node.sys;
    if (this.descriptor !== 0 || this.held !== undefined || this.hasEnded || this.isPaced) return;
    const text = stdin.takeSome();
    if (text === 'wait') return;
    if (text === undefined) this.hasEnded = true;
    else this.held = bytesOf(text);
    if (stdin.paceNs === undefined) return;
    this.isPaced = true;
    this.node.loop.alarm(this.node.clock.now() + stdin.paceNs, () => {
      this.isPaced = false;
      this.onReadable?.();
    });
  }
}
