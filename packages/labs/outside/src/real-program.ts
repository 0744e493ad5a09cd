// A real program that runs as a container's process. Its output and exit status become inputs of the lab, and it
// receives the container's input and signals.

import type { OutsideNews } from '@netreel/host';
import { programInputs } from '@netreel/host/records';
import { type AnyRecord, recordOf } from '@netreel/sim';
import type { NamespacedProcess } from './namespaced-process.js';

type Typed = Extract<OutsideNews, { kind: 'typed' }>;

/** Reading pauses while this many characters of output wait in the lab. */
const WAITING_MAX = 1024 * 1024;

export class RealProgram {
  private child: NamespacedProcess | undefined = undefined;
  /** Actions that wait for the program to start. */
  private readonly early: ((child: NamespacedProcess) => void)[] = [];
  private typed = 0;
  private written = 0;
  private passed = 0;
  private isOver = false;

  /** `over` is called once, when the program has ended or the container no longer waits for it. */
  constructor(
    private readonly id: number,
    readonly node: number,
    readonly container: string,
    private readonly order: (node: number, body: AnyRecord) => void,
    private readonly over: () => void,
  ) {}

  async run(child: NamespacedProcess): Promise<void> {
    this.child = child;
    child.onOutput((stream, _, text) => this.wrote(stream, text));
    for (const action of this.early.splice(0)) action(child);
    this.end(await child.ended);
  }

  /** Reports that the program could not be started. */
  fail(why: string, status: number): void {
    this.wrote('stderr', `netreel/real: ${why}\n`);
    this.end(status);
  }

  type({ position, text }: Typed): void {
    this.whenRunning(({ input }) => {
      // A re-executed node repeats its last messages.
      if (position < this.typed) return;
      if (text === null) input!.end();
      else input!.write(text);
      this.typed = position + (text?.length ?? 1);
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.whenRunning((child) => child.signal(signal));
  }

  freeze(isFrozen: boolean): void {
    this.whenRunning((child) => child.freeze(isFrozen));
  }

  /** The container has consumed the first `total` characters of output. */
  passedOn(total: number): void {
    this.passed = Math.max(this.passed, total);
    if (this.written - this.passed < WAITING_MAX) this.child?.resume();
  }

  /** Kills the program because its container no longer needs it. */
  leave(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.signal('SIGKILL');
    this.over();
  }

  private whenRunning(action: (child: NamespacedProcess) => void): void {
    if (this.child === undefined) this.early.push(action);
    else action(this.child);
  }

  private wrote(stream: 'stdout' | 'stderr', text: string): void {
    if (this.isOver || text === '') return;
    this.written += text.length;
    this.order(this.node, recordOf(programInputs, { type: 'ProgramWrote', program: this.id, stream, text }));
    if (this.written - this.passed >= WAITING_MAX) this.child?.pause();
  }

  private end(status: number): void {
    if (this.isOver) return;
    this.isOver = true;
    this.order(this.node, recordOf(programInputs, { type: 'ProgramEnded', program: this.id, status }));
    this.over();
  }
}
