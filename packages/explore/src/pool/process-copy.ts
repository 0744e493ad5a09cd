// A copy of this process that answers questions, one after the other, while this one waits. It has all that this one
// had in memory when it was made, and nothing that it does is seen here.

import { closeSync, readFileSync } from 'node:fs';
import { type SystemCalls, forkProcess } from '@netreel/native';
import { readFrame, writeFrame } from './frames.js';

/** More than any run takes. A program of a user's that computes without end is ended by whoever lives it again. */
const WORK_S_MAX = 120;
/** A copy has no watchdog for users' programs. One that grows by this much is killed, and its run is repeated. */
const GROWTH_KIB_MAX = 1_048_576;
const LOOK_MS = 100;
/** A copy waits for nothing but its own copy, at which it looks as often. One that sleeps for longer waits for a lock
 * that another thread held when it was forked. It is killed too. */
const ASLEEP_LOOKS_MAX = 20;

export class ProcessCopy {
  private constructor(private readonly system: SystemCalls, private readonly process: number,
    private readonly line: number) {}

  /** `answer` is called there for each question. */
  static of(system: SystemCalls, answer: (question: string) => string): ProcessCopy {
    const [here, there] = system.socketPair();
    const copy = forkProcess(system);
    if (copy !== 0) {
      closeSync(there);
      return new ProcessCopy(system, copy, here);
    }
    // Nothing of Node's own end may run here: it would wait for threads that a copy does not have.
    try {
      system.endWithParent();
      system.limitWork(WORK_S_MAX);
      closeSync(here);
      for (let question = readFrame(there); question !== undefined; question = readFrame(there)) {
        writeFrame(there, answer(question.toString()));
      }
      system.exit(0);
    } catch {
      // Whoever lives it again will have the same error, and can tell of it.
      system.exit(1);
    }
    throw new Error('a process goes on after its end');
  }

  /** Undefined when the copy died of it. */
  ask(question: string): string | undefined {
    try {
      writeFrame(this.line, question);
      this.awaitAnswer();
      return readFrame(this.line)?.toString();
    } catch {
      // The line broke.
      return undefined;
    }
  }

  end(): void {
    closeSync(this.line);
    this.system.waitFor(this.process);
  }

  private awaitAnswer(): void {
    for (let asleep = 0, sleepsBefore = NaN; !this.system.awaitReadable(this.line, LOOK_MS);) {
      const { residentKib, isAsleep, sleeps } = statusOf(this.process);
      asleep = isAsleep && sleeps === sleepsBefore ? asleep + 1 : 0;
      sleepsBefore = sleeps;
      if (asleep > ASLEEP_LOOKS_MAX || residentKib - statusOf('self').residentKib > GROWTH_KIB_MAX) {
        process.kill(this.process, 'SIGKILL');
      }
    }
  }
}

function statusOf(pid: number | 'self'): { residentKib: number; isAsleep: boolean; sleeps: number } {
  const status = readFileSync(`/proc/${pid}/status`, 'latin1');
  return { residentKib: Number(/^VmRSS:\s*(\d+)/m.exec(status)?.[1]), isAsleep: /^State:\s*S/m.test(status),
    sleeps: Number(/^voluntary_ctxt_switches:\s*(\d+)/m.exec(status)?.[1]) };
}
