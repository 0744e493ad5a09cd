// A watchdog thread that interrupts a step which computes for long or allocates much. The interrupted thread decides
// whether the step is terminated. CPU time counts and wall time does not: a busy machine ends no program.

import { readlinkSync } from 'node:fs';
import { debuglog } from 'node:util';
import { Worker, isMainThread } from 'node:worker_threads';
import { keepInCopies } from '@netreel/native';
import { slotExpression, slots } from './inspector.js';

/** CPU time that one step may take. */
const COMPUTED_MS_MAX = 10_000;
/** Where the system does not report a thread's CPU time, wall time counts, divided by this. */
const WALL_FACTOR = 30;

const LOOK_MS = 20;
/** A step is interrupted after this much CPU time, or growth of the process. */
const INTERRUPT_MS = 250;
const INTERRUPT_BYTES = 16 * 1_048_576;

const HANDLER = Symbol.for('netreel.watched');
/** The file of the stack frame between the handler and the interrupted code. */
export const INTERRUPT_FILE = 'node:internal/interrupt';

/** Shared words: the step's number, odd while it lasts; the state of an interrupt; whether CPU time is exempt; the
 * state of a pause for a fork. */
const STEP = 0;
const STATE = 1;
const EXEMPT = 2;
const PAUSE = 3;
const [IDLE, TERMINATE] = [0, 1];
const [RUNNING, PAUSING, PAUSED] = [0, 1, 2];

/** Source text, as it has to run from the bundled command too. No session stays open: `process.exit` would wait
 * for it. */
const WATCHER = `
const { readFileSync } = require('node:fs');
const { Session } = require('node:inspector');
const { parentPort, workerData: { seen, task } } = require('node:worker_threads');
const spent = () => {
  try {
    return Number(readFileSync(task + '/schedstat', 'latin1').split(' ')[0]) / 1e6;
  } catch {
    return performance.now() / ${WALL_FACTOR};
  }
};
function post(method, parameters) {
  const session = new Session();
  session.connectToMainThread();
  session.post(method, parameters);
  session.disconnect();
}
parentPort.on('message', () => {
  if (Atomics.compareExchange(seen, ${PAUSE}, ${PAUSING}, ${PAUSED}) !== ${PAUSING}) return;
  Atomics.notify(seen, ${PAUSE});
  Atomics.wait(seen, ${PAUSE}, ${PAUSED});
});
let step = 0, before = 0, computed = 0, computedThen = 0, resident = 0;
setInterval(() => {
  if (Atomics.load(seen, ${STATE}) === ${TERMINATE}) {
    post('Runtime.terminateExecution');
    Atomics.store(seen, ${STATE}, ${IDLE});
    Atomics.notify(seen, ${STATE});
    return;
  }
  const now = Atomics.load(seen, ${STEP});
  if (now % 2 === 0) return;
  const [total, rss, isExempt] = [spent(), process.memoryUsage.rss(), Atomics.load(seen, ${EXEMPT}) > 0];
  if (now !== step) [step, computed, computedThen, resident] = [now, 0, 0, rss];
  else if (!isExempt) computed += total - before;
  before = total;
  if (isExempt || (computed - computedThen < ${INTERRUPT_MS} && rss - resident < ${INTERRUPT_BYTES})) return;
  [computedThen, resident] = [computed, rss];
  post('Runtime.evaluate', { expression: "${slotExpression(HANDLER)}(" + [step, computed > ${COMPUTED_MS_MAX}]
    + ")\\n//# sourceURL=${INTERRUPT_FILE}" });
}, ${LOOK_MS});`;

/** Runs in the middle of a step, and returns whether to terminate it. `isOverdue`: it has used up its CPU time.
 * It must run no regular expression. The step may be in one, and a second one would use the backtrack stack that the
 * first goes on with: V8 has one for each thread. */
type Handler = (isOverdue: boolean) => boolean;

export class Watch {
  private seen!: Int32Array;
  private thread!: Worker;
  private readonly onInterrupt: (step: number, isOverdue: boolean) => void;
  private depth = 0;

  /** Undefined in worker threads, which another thread cannot interrupt. */
  static start(handler: Handler): Watch | undefined {
    return isMainThread ? new Watch(handler) : undefined;
  }

  private constructor(handler: Handler) {
    this.onInterrupt = (step, isOverdue) => {
      const { seen } = this;
      if (step !== seen[STEP] || seen[EXEMPT] !== 0 || !handler(isOverdue)) return;
      // Interrupts that are queued already must not ask again.
      Atomics.add(seen, STEP, 2);
      // Terminating from here would end this handler only. The watchdog's request is dispatched right after it.
      Atomics.store(seen, STATE, TERMINATE);
      Atomics.wait(seen, STATE, TERMINATE);
    };
    this.restart();
    keepInCopies(this);
  }

  /** The words are new too, because V8 still lists a lost thread as waiting on the old ones. */
  restart(): void {
    this.seen = new Int32Array(new SharedArrayBuffer(16));
    this.thread = new Worker(WATCHER, {
      eval: true,
      env: {},
      execArgv: [],
      trackUnmanagedFds: false,
      workerData: { seen: this.seen, task: taskOfThread() },
    });
    this.thread.unref();
  }

  pause(withinMs: number): boolean {
    Atomics.store(this.seen, PAUSE, PAUSING);
    this.thread.postMessage('pause');
    return Atomics.wait(this.seen, PAUSE, PAUSING, withinMs) !== 'timed-out';
  }

  resume(): void {
    Atomics.store(this.seen, PAUSE, RUNNING);
    Atomics.notify(this.seen, PAUSE);
  }

  begin(): void {
    // Another build of this package has a watchdog of its own.
    slots[HANDLER] = this.onInterrupt;
    if (this.depth++ === 0) Atomics.add(this.seen, STEP, 1);
  }

  end(): void {
    if (--this.depth === 0) Atomics.add(this.seen, STEP, 1);
    // Termination skips `finally`.
    this.seen[EXEMPT] = 0;
  }

  /** `action` is not interrupted, and its CPU time does not count for the step. */
  exempt<T>(action: () => T): T {
    Atomics.store(this.seen, EXEMPT, 1);
    try {
      return action();
    } finally {
      Atomics.store(this.seen, EXEMPT, 0);
    }
  }
}

/** Where Linux reports this thread's CPU time. */
function taskOfThread(): string | undefined {
  try {
    return `/proc/${readlinkSync('/proc/thread-self')}`;
  } catch (error) {
    debuglog('netreel')('programs are limited by wall time, not by CPU time: %s', error);
    return undefined;
  }
}
