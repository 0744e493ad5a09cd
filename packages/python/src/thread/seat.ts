// A thread of the machine on which threads of Python programs run, one after the other. It runs only while the
// simulator waits for it, so what it does is as certain as a call.

import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers';
import { MessageChannel, type MessagePort, Worker, receiveMessageOnPort } from 'node:worker_threads';
import type { Sys } from '@netreel/process';
import { epochSeconds } from '@netreel/sim';
import { CALLS, REDIRECTED_FROM, SETS_ERRNO } from './calls.js';
import { LIMITS } from './limits.js';
import { type Job, type ThreadData, threadCode } from './body.js';
import { BLOCK_BYTES, BROKEN, ENDED, PLACES, REAL_PLACES, THREAD } from './places.js';

/** Where that cannot be told, time itself has to do. */
const PASSED_MS_MAX = 300_000;
const LOOK_MS = 500;
/** Below the stack of its own that a program has in its memory: one of its calls takes several times as much here. */
const STACK_MB = 64;

/** What a thread came to: a call of the system, its end, or a limit of the machine. */
export type Stop = { readonly call: number } | { readonly ended: number } | { readonly broken: string } | 'computes';

/** After so long without a program a thread ends. Jest loads the package anew for each test file, and a thread keeps
 * its copy alive. */
const IDLE_MS = 1000;

type Clocks = Pick<Sys, 'now' | 'wallTime'>;
/** For a thread that runs no code of a program. */
const NO_CLOCKS: Clocks = { now: () => 0, wallTime: () => 0 };

const free: Seat[] = [];
let idle: NodeJS.Timeout | undefined;

export class Seat {
  /** How many were made. */
  static count = 0;
  readonly numbers: Int32Array;
  private readonly reals: Float64Array;
  private readonly worker: Worker;
  private readonly port: MessagePort;
  /** A program whose code is here already. */
  private knows = -1;

  private constructor() {
    Seat.count++;
    const block = new SharedArrayBuffer(BLOCK_BYTES);
    this.numbers = new Int32Array(block);
    this.reals = new Float64Array(block);
    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    const data: ThreadData = { block, at: PLACES, reals: REAL_PLACES, calls: CALLS, port: port2,
      redirected: REDIRECTED_FROM, setsErrno: SETS_ERRNO.map((name) => CALLS[name]) };
    this.worker = new Worker(threadCode(), { eval: true, env: {}, execArgv: [], stdin: false,
      workerData: data, transferList: [port2], trackUnmanagedFds: false, resourceLimits: { stackSizeMb: STACK_MB } });
    this.worker.on('error', () => undefined);
    this.worker.unref();
    port1.unref();
  }

  /** One that knows the program's code, if there is any. */
  static take(program: number): Seat {
    const place = free.findIndex((seat) => seat.knows === program);
    const seat = free.splice(place < 0 ? free.findIndex((each) => each.knows === -1) : place, 1)[0];
    return seat ?? new Seat();
  }

  /** What it was given is done. */
  release(): void {
    free.push(this);
  }

  /** No program will come back to what it knows. */
  static forget(program: number): void {
    for (const seat of free) if (seat.knows === program) seat.begin({ program: -1, thread: 0 }, NO_CLOCKS);
    idle = idle?.refresh() ?? setTimeout(() => Seat.endIdle(), IDLE_MS).unref();
  }

  private static endIdle(): void {
    for (const seat of free.splice(0)) {
      if (seat.knows === -1) void seat.worker.terminate();
      else free.push(seat);
    }
  }

  /** Begins something, up to its first call. */
  begin(job: Job, clocks: Clocks): Stop {
    this.knows = job.program;
    this.numbers.fill(0, PLACES.call, PLACES.task);
    this.port.postMessage(job);
    return this.run(clocks);
  }

  /** `signal`: what it has to heed first, and by which function. */
  answer(value: number, clocks: Clocks, signal = 0, handler = 0): Stop {
    const { numbers } = this;
    numbers[PLACES.answer] = value;
    numbers[PLACES.signal] = signal;
    numbers[PLACES.handler] = handler;
    return this.run(clocks);
  }

  /** Gives up what it was doing, in the middle of a call. */
  abandon(): void {
    this.numbers[PLACES.over] = 1;
    const stop = this.run(NO_CLOCKS);
    if (stop !== 'computes' && 'ended' in stop) this.release();
  }

  private run(clocks: Clocks): Stop {
    const { numbers, reals } = this;
    reals[REAL_PLACES.now] = clocks.now();
    reals[REAL_PLACES.wallTime] = clocks.wallTime();
    reals[REAL_PLACES.epoch] = epochSeconds();
    Atomics.store(numbers, PLACES.turn, THREAD);
    Atomics.notify(numbers, PLACES.turn);
    if (!this.hasStopped()) {
      void this.worker.terminate();
      return 'computes';
    }
    const call = numbers[PLACES.call]!;
    if (call === ENDED) return { ended: numbers[PLACES.answer]! };
    return call === BROKEN ? { broken: String(receiveMessageOnPort(this.port)?.message) } : { call };
  }

  /** False when it computes without end. */
  private hasStopped(): boolean {
    const { numbers } = this;
    let since: { readonly at: number; readonly computedMs: number | undefined } | undefined;
    while (Atomics.load(numbers, PLACES.turn) === THREAD) {
      if (Atomics.wait(numbers, PLACES.turn, THREAD, LOOK_MS) !== 'timed-out') continue;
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
      const stat = readFileSync(`/proc/self/task/${this.numbers[PLACES.task]!}/schedstat`, 'latin1');
      return Number(stat.split(' ')[0]) / 1e6;
    } catch {
      return undefined;
    }
  }
}
