// The simulator's handle on a worker thread, which runs one Python thread after another. The worker runs only while
// the simulator waits for it, so it is as deterministic as a function call.

import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers';
import { MessageChannel, type MessagePort, Worker, receiveMessageOnPort } from 'node:worker_threads';
import { threadCpuNs } from '@netreel/native';
import { type CpuSink, KERNEL_NS, type Sys } from '@netreel/process';
import { epochSeconds } from '@netreel/sim';
import { CALLS, REDIRECTED_FROM, SETS_ERRNO } from './calls.js';
import { LIMITS } from './limits.js';
import { type ThreadTask, type ThreadData, threadCode } from './body.js';
import { BLOCK_BYTES, TRAPPED, ENDED, SLOTS, FLOAT_SLOTS, THREAD } from './slots.js';

/** The limit in wall time, where the system does not report a thread's CPU time. */
const PASSED_MS_MAX = 300_000;
const HANDOVER_NS_MAX = 20_000;
const POLL_MS = 500;
/** A WebAssembly call takes several times as much native stack as it takes of the program's own stack. */
const STACK_MB = 64;

/** Why a thread stopped running: a system call, its exit, a trap, or the CPU limit. */
export type ThreadStop =
  | { readonly call: number }
  | { readonly ended: number }
  | { readonly trapped: string }
  | 'overdue';

/** A worker ends after this time without a program. Jest loads the package anew for each test file, and a worker
 * keeps its copy alive. */
const IDLE_MS = 1000;

type Clocks = Pick<Sys, 'now' | 'wallTime'>;
/** For a thread that runs no code of a program. */
const NO_CLOCKS: Clocks = { now: () => 0, wallTime: () => 0 };

const free: ThreadHandle[] = [];
let idle: NodeJS.Timeout | undefined;

export class ThreadHandle {
  /** How many workers were ever started. */
  static count = 0;
  readonly numbers: Int32Array;
  private readonly floats: Float64Array;
  private readonly worker: Worker;
  private readonly port: MessagePort;
  /** The program whose module instance the worker holds, or -1. */
  private program = -1;
  /** The least CPU time of a turn, which is that of handing the turn over. */
  private handoverNs = HANDOVER_NS_MAX;

  private constructor() {
    ThreadHandle.count++;
    const block = new SharedArrayBuffer(BLOCK_BYTES);
    this.numbers = new Int32Array(block);
    this.floats = new Float64Array(block);
    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    const data: ThreadData = {
      block,
      slots: SLOTS,
      floats: FLOAT_SLOTS,
      calls: CALLS,
      port: port2,
      redirected: REDIRECTED_FROM,
      setsErrno: SETS_ERRNO.map((name) => CALLS[name]),
    };
    this.worker = new Worker(threadCode(), {
      eval: true,
      env: {},
      execArgv: [],
      stdin: false,
      workerData: data,
      transferList: [port2],
      trackUnmanagedFds: false,
      resourceLimits: { stackSizeMb: STACK_MB },
    });
    this.worker.on('error', ({ message }: Error) =>
      process.emitWarning(`a worker thread for Python failed: ${message}`),
    );
    this.worker.unref();
    port1.unref();
  }

  /** Takes a free worker, preferably one that holds the program's module instance. */
  static take(program: number): ThreadHandle {
    const place = free.findIndex((handle) => handle.program === program);
    const handle = free.splice(place < 0 ? free.findIndex((each) => each.program === -1) : place, 1)[0];
    return handle ?? new ThreadHandle();
  }

  /** Returns the worker to the free ones. */
  release(): void {
    free.push(this);
  }

  /** Makes the free workers drop the module instances of a program that has ended. */
  static forget(program: number): void {
    for (const handle of free) if (handle.program === program) handle.begin({ program: -1, thread: 0 }, NO_CLOCKS);
    idle = idle?.refresh() ?? setTimeout(() => ThreadHandle.endIdle(), IDLE_MS).unref();
  }

  private static endIdle(): void {
    for (const handle of free.splice(0)) {
      if (handle.program === -1) void handle.worker.terminate();
      else free.push(handle);
    }
  }

  /** Starts a task, and runs it until it stops. */
  begin(task: ThreadTask, clocks: Clocks): ThreadStop {
    this.program = task.program;
    this.numbers.fill(0, SLOTS.call, SLOTS.threadId);
    this.port.postMessage(task);
    return this.run(clocks);
  }

  /** Returns `value` from the pending system call. With a `signal`, the thread calls `handler` first. */
  answer(value: number, clocks: Clocks, signal = 0, handler = 0): ThreadStop {
    const { numbers } = this;
    numbers[SLOTS.result] = value;
    numbers[SLOTS.signal] = signal;
    numbers[SLOTS.handler] = handler;
    return this.run(clocks);
  }

  /** Adds the CPU time of the thread's `turn` to `meter`. */
  measured(meter: CpuSink, turn: () => ThreadStop): ThreadStop {
    if (meter.isReplaying) return turn();
    const tid = this.numbers[SLOTS.threadId]!;
    const beforeNs = threadCpuNs(tid);
    const stop = turn();
    const usedNs = threadCpuNs(tid) - beforeNs;
    if (usedNs > 0) this.handoverNs = Math.min(this.handoverNs, usedNs);
    meter.add(usedNs - this.handoverNs + KERNEL_NS.call);
    return stop;
  }

  /** Unwinds the thread from within its pending system call. */
  abandon(): void {
    this.numbers[SLOTS.unwind] = 1;
    const stop = this.run(NO_CLOCKS);
    if (stop !== 'overdue' && 'ended' in stop) this.release();
  }

  private run(clocks: Clocks): ThreadStop {
    const { numbers, floats } = this;
    floats[FLOAT_SLOTS.now] = clocks.now();
    floats[FLOAT_SLOTS.wallTime] = clocks.wallTime();
    floats[FLOAT_SLOTS.epoch] = epochSeconds();
    Atomics.store(numbers, SLOTS.turn, THREAD);
    Atomics.notify(numbers, SLOTS.turn);
    if (!this.hasStopped()) {
      void this.worker.terminate();
      return 'overdue';
    }
    const call = numbers[SLOTS.call]!;
    if (call === ENDED) return { ended: numbers[SLOTS.result]! };
    return call === TRAPPED ? { trapped: String(receiveMessageOnPort(this.port)?.message) } : { call };
  }

  /** Waits for the thread's turn to end. False when the thread passes the CPU limit instead. */
  private hasStopped(): boolean {
    const { numbers } = this;
    let since: { readonly at: number; readonly computedMs: number | undefined } | undefined;
    while (Atomics.load(numbers, SLOTS.turn) === THREAD) {
      if (Atomics.wait(numbers, SLOTS.turn, THREAD, POLL_MS) !== 'timed-out') continue;
      const computedMs = this.computedMs();
      const now = Date.now();
      since ??= { at: now, computedMs };
      const spentMs = computedMs === undefined ? undefined : computedMs - (since.computedMs ?? 0);
      if (spentMs === undefined ? now - since.at > PASSED_MS_MAX : spentMs > LIMITS.computedMs) return false;
    }
    return true;
  }

  private computedMs(): number | undefined {
    try {
      const stat = readFileSync(`/proc/self/task/${this.numbers[SLOTS.threadId]!}/schedstat`, 'latin1');
      return Number(stat.split(' ')[0]) / 1e6;
    } catch (error) {
      // Only Linux reports a thread's CPU time, and only while the thread lives.
      if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
      return undefined;
    }
  }
}
