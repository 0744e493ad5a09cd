// A program that runs in namespaces of its own, below the nsenter that brought it there.

import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { constants } from 'node:os';
import type { Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { EXIT, UserError } from '@netreel/errors';
import { signalAll, startedBy } from './process-tree.js';

/** What it left behind may keep its output open: so long without a word, and it counts as ended. Milliseconds. */
const SILENCE_MS = 200;

export class Entered {
  /** Its exit status, once all that it wrote was heard. */
  readonly ended: Promise<number>;
  private openOutputs = this.outputs.length;
  private hasSpoken = false;
  private isPaused = false;

  /** `outputs`: standard output and error; none when they are somebody else's. */
  constructor(private readonly child: ChildProcess, private readonly outputs: readonly Socket[]) {
    child.stdin?.on('error', () => undefined);
    this.ended = new Promise((resolve, reject) => {
      child.on('error', ({ code, message }: NodeJS.ErrnoException) => reject(new UserError(EXIT.missing,
        code === 'ENOENT' ? 'nsenter was not found: install util-linux' : message)));
      child.on('exit', (code, signal) => this.whenSilent(() => {
        for (const output of outputs) output.destroy();
        resolve(code ?? (signal === 'SIGKILL' ? 137 : 143));
      }));
    });
  }

  /** `heard`: bytes, and the same as text that ends with a whole letter. */
  onOutput(heard: (stream: 'stdout' | 'stderr', bytes: Buffer, text: string) => void): void {
    this.outputs.forEach((output, place) => {
      const decoder = new StringDecoder('utf8');
      output.on('data', (bytes: Buffer) => {
        this.hasSpoken = true;
        heard(place === 0 ? 'stdout' : 'stderr', bytes, decoder.write(bytes));
      });
      output.on('close', () => { this.openOutputs--; });
    });
  }

  get input(): Writable | null {
    return this.child.stdin;
  }

  pause(): void {
    this.isPaused = true;
    for (const output of this.outputs) output.pause();
  }

  resume(): void {
    this.isPaused = false;
    for (const output of this.outputs) output.resume();
  }

  /** nsenter waits for the program, and passes nothing on. */
  signal(signal: NodeJS.Signals | number): void {
    const pid = this.child.pid!;
    signalAll(startedBy(pid).slice(0, 1), signal);
    // Where the program stood still nsenter does, too, and would not notice its end.
    if (signal === 'SIGKILL' || signal === constants.signals.SIGKILL) signalAll([pid], 'SIGCONT');
  }

  /** Stops all of its processes, or lets them go on. */
  freeze(isFrozen: boolean): void {
    const pid = this.child.pid!;
    // nsenter stops by itself, and goes on only when it is told.
    if (isFrozen) signalAll(startedBy(pid), 'SIGSTOP');
    else signalAll([pid, ...startedBy(pid)], 'SIGCONT');
  }

  private whenSilent(action: () => void): void {
    if (this.openOutputs === 0) return action();
    this.hasSpoken = false;
    const look = (): void => (this.hasSpoken || this.isPaused ? this.whenSilent(action) : action());
    // Behind a busy moment its output is read before anybody looks.
    const timer = setTimeout(() => setImmediate(look), SILENCE_MS);
    for (const output of this.outputs) {
      output.once('close', () => {
        if (this.openOutputs > 0) return;
        clearTimeout(timer);
        action();
      });
    }
  }
}
