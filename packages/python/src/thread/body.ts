// What runs in a thread of the machine for each thread of a Python program. Its code is taken as text, so it names
// nothing outside of itself. The program gets the functions made here and no others: there is no way from it to the
// machine.

import type { PLACES, REAL_PLACES } from './places.js';

/* eslint-disable @typescript-eslint/no-explicit-any -- it has no types of WebAssembly, and no imports */

export interface ThreadData {
  readonly block: SharedArrayBuffer;
  readonly at: typeof PLACES;
  readonly reals: typeof REAL_PLACES;
  /** By name, the number of each call that the simulator answers. */
  readonly calls: Readonly<Record<string, number>>;
  readonly port: any;
  /** The first number of the functions of Python's module that were redirected. */
  readonly redirected: number;
  /** The numbers of the calls in `SETS_ERRNO`. */
  readonly setsErrno: readonly number[];
}

/** What a thread is to do next. Without a module: to forget what it knows. */
export interface Job {
  /** Which program it is: its next thread finds all made already. */
  readonly program: number;
  /** By which number the program tells its threads apart. */
  readonly thread: number;
  readonly module?: any;
  readonly memory?: any;
  /** The command line of a new program; or the function that a thread of it begins with, and where its stack ends. */
  readonly words?: readonly string[];
  readonly begin?: readonly [routine: number, argument: number, stackTop: number, stackBytes: number];
}

export class ThreadBody {
  private readonly numbers: Int32Array;
  private readonly times: Float64Array;
  /** Thrown through the program when it has to end. */
  private readonly over = { isOver: true };
  private readonly own: Record<string, (...given: any[]) => unknown>;
  private exported: any;
  private memory: any;
  private known = -1;
  private looks = 0;
  private identity = 0;

  constructor(private readonly data: ThreadData) {
    this.numbers = new Int32Array(data.block);
    this.times = new Float64Array(data.block);
    this.own = { ...this.clocks(), ...this.inHere() };
  }

  /** Takes one job after the other. */
  live(receive: (port: any) => { readonly message: Job }, task: number): never {
    const { numbers, data: { at, port } } = this;
    numbers[at.task] = task;
    for (;;) {
      while (Atomics.load(numbers, at.turn) === 0) Atomics.wait(numbers, at.turn, 0);
      this.looks = 0;
      const job = receive(port).message;
      try {
        numbers[at.answer] = this.run(job);
        numbers[at.call] = -1;
      } catch (error) {
        numbers[at.call] = error === this.over ? -1 : -2;
        if (error !== this.over) port.postMessage(String((error as Error)?.message ?? error));
      }
      Atomics.store(numbers, at.turn, 0);
      Atomics.notify(numbers, at.turn);
    }
  }

  private run(job: Job): number {
    if (job.program !== this.known) {
      this.known = job.program;
      this.memory = job.memory;
      this.exported = job.module === undefined ? undefined : this.make(job.module);
    }
    const { exported, memory } = this;
    this.identity = job.thread;
    if (exported === undefined) return 0;
    if (job.words === undefined) {
      const [routine, argument, stackTop, stackBytes] = job.begin!;
      exported.emscripten_stack_set_limits(stackTop, stackTop - stackBytes);
      // The compiler counts on a multiple of 16.
      exported.__stack_pointer.value = stackTop - stackTop % 16;
      exported.__indirect_function_table.get(routine)(argument);
      return 0;
    }
    exported.__wasm_call_ctors();
    const places = [...job.words.map((word) => this.put(word)), 0];
    const list = exported.malloc(places.length * 4);
    new Uint32Array(memory.buffer).set(places, list / 4);
    return exported.Py_BytesMain(job.words.length, list);
  }

  private make(module: any): any {
    const wasm = (globalThis as any).WebAssembly;
    const { own, data: { calls } } = this;
    const imports: Record<string, Record<string, unknown>> = {};
    for (const { module: room, name, kind } of wasm.Module.imports(module)) {
      const target = imports[room] ??= {};
      if (kind === 'memory') target[name] = this.memory;
      else if (kind === 'global') target[name] = new wasm.Global({ value: 'i32', mutable: true }, 0);
      else if (own[name] !== undefined) target[name] = own[name];
      else if (calls[name] !== undefined) target[name] = (...given: number[]) => this.ask(calls[name]!, given);
      // Ways from Python to JavaScript, which a program does not have.
      else target[name] = () => null;
    }
    return new wasm.Instance(module, imports).exports;
  }

  /** A text in the program's memory, ended by a zero. */
  private put(text: string): number {
    const bytes = new TextEncoder().encode(`${text}\0`);
    const place = this.exported.malloc(bytes.length);
    new Uint8Array(this.memory.buffer).set(bytes, place);
    return place;
  }

  private ask(call: number, given: readonly (number | bigint)[]): number {
    const { numbers, data: { at } } = this;
    // It may come here once more while it gives up.
    if (numbers[at.over] !== 0) throw this.over;
    numbers[at.call] = call;
    let place: number = at.first;
    for (const value of given) {
      if (typeof value === 'bigint') {
        numbers[place++] = Number(BigInt.asIntN(32, value));
        numbers[place++] = Number(value >> 32n);
      } else {
        numbers[place++] = value;
      }
    }
    Atomics.store(numbers, at.turn, 0);
    Atomics.notify(numbers, at.turn);
    while (Atomics.load(numbers, at.turn) === 0) Atomics.wait(numbers, at.turn, 0);
    this.looks = 0;
    if (numbers[at.over] !== 0) throw this.over;
    const answer = numbers[at.answer]!;
    const signal = numbers[at.signal]!;
    numbers[at.signal] = 0;
    if (signal !== 0) this.exported.__indirect_function_table.get(numbers[at.handler])(signal);
    return answer;
  }

  /** Looks at the clock cost nothing, until there are very many at one moment: then each takes time. */
  private looked(): void {
    const looksFree = 10_000;
    if (++this.looks <= looksFree) return;
    this.ask(this.data.calls['look']!, []);
    this.looks = looksFree;
  }

  private clocks(): ThreadBody['own'] {
    const { times, data: { reals } } = this;
    return {
      clock_time_get: (clock: number, _precision: bigint, target: number) => {
        this.looked();
        const time = clock === 0 ? BigInt(times[reals.epoch]!) * 1_000_000_000n + BigInt(times[reals.wallTime]!)
          : BigInt(times[reals.now]!);
        new DataView(this.memory.buffer).setBigInt64(target >>> 0, time, true);
        return 0;
      },
      emscripten_get_now: () => {
        this.looked();
        return times[reals.now]! / 1e6;
      },
      emscripten_date_now: () => {
        this.looked();
        return times[reals.epoch]! * 1000 + Math.floor(times[reals.wallTime]! / 1e6);
      },
    };
  }

  /** What needs the program's own functions, or is not worth a way to the simulator. */
  private inHere(): ThreadBody['own'] {
    const { calls } = this.data;
    return {
      _PyEM_TrampolineCall_JS: (routine: number, first: number, second: number, third: number) =>
        this.exported.__indirect_function_table.get(routine)(first, second, third),
      __call_sighandler: (routine: number, signal: number) =>
        this.exported.__indirect_function_table.get(routine)(signal),
      emscripten_resize_heap: (wanted: number) => this.grow(wanted >>> 0),
      getaddrinfo: (name: number, service: number, hints: number, target: number) => {
        const sizeBytes = 4096;
        const list = this.exported.malloc(sizeBytes);
        const answer = this.ask(calls['getaddrinfo']!, [name, service, hints, target, list, sizeBytes]);
        if (answer !== 0) this.exported.free(list);
        return answer;
      },
      __syscall_recvfrom: (descriptor: number, ...given: number[]) => (descriptor <= this.data.redirected
        ? this.redirected(descriptor, given) : this.ask(calls['__syscall_recvfrom']!, [descriptor, ...given])),
    };
  }

  private redirected(call: number, given: readonly number[]): number {
    switch (call) {
      case this.data.calls['PyThread_get_thread_ident']:
      case this.data.calls['PyThread_get_thread_ident_ex']: return this.identity;
      case this.data.calls['freeaddrinfo']:
        this.exported.free(given[0]);
        return 0;
      case this.data.calls['PyThread_start_joinable_thread']: {
        const stackBytes = 1_048_576;
        const stack = this.ask(this.data.calls['stack']!, []) || this.exported.malloc(stackBytes);
        return stack === 0 ? -1 : this.ask(call, [...given.slice(0, 4), stack, stackBytes]);
      }
      default: {
        const result = this.ask(call, given);
        return this.data.setsErrno.includes(call) ? this.withErrno(result) : result;
      }
    }
  }

  private withErrno(result: number): number {
    if (result >= 0) return result;
    new DataView(this.memory.buffer).setInt32(this.exported.__errno_location() >>> 0, -result, true);
    return -1;
  }

  private grow(wanted: number): number {
    const pageBytes = 65_536;
    const before = this.memory.buffer.byteLength;
    const pages = Math.ceil(Math.max(wanted, Math.floor(before * 1.2)) / pageBytes);
    if (this.ask(this.data.calls['grow']!, [pages]) !== 0) return 0;
    try {
      this.memory.grow(pages - before / pageBytes);
      return 1;
    } catch {
      return 0;
    }
  }
}

/** The same as text, ready to run. */
export const threadCode = (): string => `
const { workerData, receiveMessageOnPort } = require('node:worker_threads');
let task = 0;
try { task = Number(require('node:fs').readlinkSync('/proc/thread-self').split('/').at(-1)); } catch {}
new (${ThreadBody.toString()})(workerData).live(receiveMessageOnPort, task);`;
