// A program of this machine that stands in a container: its output and its end go into the lab, what the container
// hears comes to it.

import type { OutsideNews } from '@netreel/host';
import type { AnyRecord } from '@netreel/sim';
import type { Entered } from './entered.js';

type Typed = Extract<OutsideNews, { kind: 'typed' }>;

/** So many letters of its output may wait in the lab; then it is not read for a while. */
const WAITING_MAX = 1024 * 1024;

export class RealProgram {
  private entered: Entered | undefined = undefined;
  /** For when it runs. */
  private readonly early: ((entered: Entered) => void)[] = [];
  private typed = 0;
  private written = 0;
  private passed = 0;
  private isOver = false;

  /** `over`: told once that it has ended, or that nobody waits for it any more. */
  constructor(private readonly id: number, readonly node: number, readonly container: string,
    private readonly order: (node: number, body: AnyRecord) => void, private readonly over: () => void) {}

  async run(entered: Entered): Promise<void> {
    this.entered = entered;
    entered.onOutput((stream, _, text) => this.wrote(stream, text));
    for (const action of this.early.splice(0)) action(entered);
    this.end(await entered.ended);
  }

  /** It cannot be started. */
  fail(why: string, status: number): void {
    this.wrote('stderr', `netreel/real: ${why}\n`);
    this.end(status);
  }

  type({ position, text }: Typed): void {
    this.whenRunning(({ input }) => {
      // A node that was executed again tells its last news once more.
      if (position < this.typed) return;
      if (text === null) input!.end();
      else input!.write(text);
      this.typed = position + (text?.length ?? 1);
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.whenRunning((entered) => entered.signal(signal));
  }

  freeze(isFrozen: boolean): void {
    this.whenRunning((entered) => entered.freeze(isFrozen));
  }

  /** The container has passed the first `total` letters on. */
  passedOn(total: number): void {
    this.passed = Math.max(this.passed, total);
    if (this.written - this.passed < WAITING_MAX) this.entered?.resume();
  }

  /** The container needs it no more. */
  leave(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.signal('SIGKILL');
    this.over();
  }

  private whenRunning(action: (entered: Entered) => void): void {
    if (this.entered === undefined) this.early.push(action);
    else action(this.entered);
  }

  private wrote(stream: 'stdout' | 'stderr', text: string): void {
    if (this.isOver || text === '') return;
    this.written += text.length;
    this.order(this.node, { type: 'ProgramWrote', program: this.id, stream, text } as AnyRecord);
    if (this.written - this.passed >= WAITING_MAX) this.entered?.pause();
  }

  private end(status: number): void {
    if (this.isOver) return;
    this.isOver = true;
    this.order(this.node, { type: 'ProgramEnded', program: this.id, status } as AnyRecord);
    this.over();
  }
}
