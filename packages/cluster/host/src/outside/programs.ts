// Programs of the user's machine that containers of this host have in place of simulated ones. What such a program
// writes and how it ends are inputs; what it is started with and given leaves the simulation here.

import { DEFAULT_PATH, type EngineTables } from '@netreel/engine';
import type { RealNews, RealProgram, Signal, WantedProgram } from '@netreel/process';
import { type AnyRecord, type Machine, isRecordIn, unreachable } from '@netreel/sim';
import type { OutsideNews, TellOutside } from './news.js';
import { programInputs } from './records.js';

/** What Docker sets where nobody else does: the user's machine has its own. */
const OF_CONTAINERS: ReadonlySet<string> = new Set([DEFAULT_PATH, 'HOME=/root']);

export class OutsidePrograms {
  private readonly running = new Map<number, OutsideProgram>();
  private last: number;

  constructor(
    private readonly machine: Machine,
    private readonly engine: EngineTables,
    private readonly tell: TellOutside,
  ) {
    // A machine that boots again gives none of the numbers that it gave before.
    this.last = machine.now();
  }

  /** Takes an input that is about them; false for any other. */
  takes(input: AnyRecord): boolean {
    if (!isRecordIn(programInputs, input)) return false;
    const program = this.running.get(input.program);
    switch (input.type) {
      case 'ProgramWrote':
        program?.hear({ stream: input.stream === 'stderr' ? 'stderr' : 'stdout', text: input.text });
        return true;
      case 'ProgramEnded':
        program?.hear({ status: input.status });
        return true;
      default:
        return unreachable(input);
    }
  }

  /** One that has the interfaces of a container's namespace; undefined where none may run. */
  start(netns: string, { terminal, env, ...wanted }: WantedProgram): RealProgram | undefined {
    const owner = [...this.engine.containers.values()].find((row) => row.netns === netns && !row.sharesNetns);
    if (owner === undefined || this.machine.lab.realPrograms === undefined) return undefined;
    const id = (this.last = Math.max(this.last + 1, this.machine.now()));
    const window = terminal === undefined ? null : { rows: terminal.rows, columns: terminal.columns };
    this.tell({
      kind: 'program',
      program: id,
      container: owner.id,
      window,
      ...wanted,
      env: env.filter((entry) => !OF_CONTAINERS.has(entry)),
    });
    const program = new OutsideProgram(id, this.tell, () => this.running.delete(id));
    this.running.set(id, program);
    return program;
  }

  /** Numbers of those that run. */
  open(): readonly number[] {
    return [...this.running.keys()];
  }

  /** Containers whose processes stand still, and go on. */
  paused(container: string, isPaused: boolean): void {
    if (this.running.size > 0) this.tell({ kind: 'paused', container, isPaused });
  }
}

class OutsideProgram implements RealProgram {
  onReadable: (() => void) | undefined = undefined;
  private readonly news: RealNews[] = [];
  private heardBytes = 0;
  private toldBytes = 0;
  private given = 0;

  constructor(
    private readonly program: number,
    private readonly tell: TellOutside,
    private readonly over: () => void,
  ) {}

  hear(news: RealNews): void {
    if ('text' in news) this.heardBytes += news.text.length;
    this.news.push(news);
    this.onReadable?.();
  }

  readable(): boolean {
    return this.news.length > 0;
  }

  take(): RealNews | undefined {
    return this.news.shift();
  }

  passedOn(): void {
    if (this.heardBytes === this.toldBytes) return;
    this.toldBytes = this.heardBytes;
    this.tell({ kind: 'passed', program: this.program, total: this.toldBytes });
  }

  write(text: string): void {
    this.say({ kind: 'typed', program: this.program, position: this.given, text });
    this.given += text.length;
  }

  endInput(): void {
    this.say({ kind: 'typed', program: this.program, position: this.given, text: null });
  }

  signal(signal: Signal): void {
    this.say({ kind: 'signalled', program: this.program, signal });
  }

  close(): void {
    this.say({ kind: 'left', program: this.program });
    this.over();
  }

  private say(news: OutsideNews): void {
    this.tell(news);
  }
}
