// One program: its memory, its threads, what it has open. The kernel below it answers its calls; a thread runs until it
// has to wait, and then the next one does.

import { constants } from 'node:os';
import { NEVER, type SimTime } from '@netreel/sim';
import { CallLog, type Child, type CutOff, type CutOffs, type Description, FileSystem, type GuestLoop, type Signal,
  type Sys, absolutePath, bytesOf } from '@netreel/process';
import type { Answer } from '../calls/call.js';
import { ERRORS } from '../calls/errors.js';
import { TABLE } from '../calls/table.js';
import type { Interpreter } from '../code/interpreter.js';
import { LIBRARY_FOLDER } from '../files/library.js';
import { NAMES } from '../thread/calls.js';
import type { Job } from '../thread/body.js';
import { Seat, type Stop } from '../thread/seat.js';
import { ProgramThread } from './program-thread.js';
import { Signals } from './signals.js';
import { Space } from './space.js';

/** 128 and the number of SIGXCPU, of SIGABRT. */
const NEVER_WAITS_STATUS = 152;
const BROKEN_STATUS = 134;
/** What it may write before others have a chance to take it. */
const WRITTEN_AT_ONCE = 65_536;

const SIGNALS: ReadonlyMap<number, Signal> = new Map(Object.entries(constants.signals)
  .map(([name, number]) => [number, name as Signal]));

let programs = 0;

export class PythonProcess implements GuestLoop {
  onReadable: (() => void) | undefined = undefined;
  readonly space: Space;
  readonly threads: ProgramThread[] = [];
  readonly signals = new Signals(this);
  /** By pid, the children that were not waited for yet. */
  readonly children = new Map<number, Child>();
  /** By pid, the statuses of children that a thread has waited for and is about to fetch. */
  readonly waitStatuses = new Map<number, number>();
  readonly files: FileSystem;
  readonly environment: Uint8Array[];
  status: number | undefined = undefined;
  /** It watches the clock without an end: since when, and when it will look again. */
  looked: { readonly since: SimTime; readonly until: SimTime } | undefined = undefined;
  /** Room for threads, by its place in memory. */
  readonly stacks: number[] = [];
  readonly onEnd = new Set<() => void>();
  readonly digest: CallLog;
  private readonly alarms = new Set<{ readonly at: SimTime; readonly wake: () => void }>();
  private readonly number = ++programs;
  private isAwake = false;
  /** Descriptions that a call waits for, each with the end of its subscription. */
  private readonly awaited = new Map<Description, () => void>();
  /** A thread whose call is answered, and that goes on before any other: it may hold the interpreter's lock. */
  private interrupted: ProgramThread | undefined = undefined;
  private written = 0;
  private isExhausted = false;
  private threadsMade = 0;
  private last = 0;

  constructor(readonly sys: Sys, private readonly python: Interpreter, private readonly words: readonly string[],
    cutOffs: CutOffs) {
    this.space = new Space(python.memories.take());
    this.digest = new CallLog(sys, cutOffs, () => this.program);
    sys.files.mount(LIBRARY_FOLDER, python.library);
    this.files = new FileSystem(sys);
    this.environment = [...sys.env].map(([name, value]) => bytesOf(`${name}=${value}\0`));
    this.addThread({ words });
  }

  // --- its threads ---

  addThread(what: Pick<Job, 'words' | 'begin'>): number {
    const number = ++this.threadsMade;
    const seat = Seat.take(this.number);
    const job: Job = { program: this.number, thread: number, module: this.python.module, memory: this.space.memory,
      ...what };
    this.threads.push(new ProgramThread(number, seat, stackOf(job), () => seat.begin(job, this.sys)));
    return number;
  }

  /** All that can be done at this moment. */
  turn(): void {
    this.isAwake = false;
    this.digest.moment(this.sys.now());
    for (const alarm of [...this.alarms]) {
      if (alarm.at > this.sys.now()) continue;
      this.alarms.delete(alarm);
      alarm.wake();
    }
    while (this.status === undefined && !this.mustPass) {
      const thread = this.interrupted ?? this.nextThread();
      this.interrupted = undefined;
      if (thread === undefined) return;
      this.run(thread);
    }
  }

  /** In turn, the next one that has something to do. */
  private nextThread(): ProgramThread | undefined {
    const { threads } = this;
    for (let step = 1; step <= threads.length; step++) {
      const place = (this.last + step) % threads.length;
      const thread = threads[place]!;
      if (thread.waits !== undefined) this.tryAgain(thread);
      if (thread.waits !== undefined) continue;
      this.last = place;
      return thread;
    }
    return undefined;
  }

  private tryAgain(thread: ProgramThread): void {
    const waits = thread.waits!;
    let answer = waits.attempt();
    if (answer === undefined && waits.until !== undefined && waits.until <= this.sys.now()) answer = waits.late ?? 0;
    if (answer === undefined && thread === this.threads[0] && this.signals.arePending) answer = waits.interrupted;
    if (answer === undefined) return;
    thread.waits = undefined;
    thread.answer = answer;
  }

  private run(thread: ProgramThread): void {
    const { begin } = thread;
    thread.begin = undefined;
    let stop = begin?.() ?? this.resume(thread);
    for (;;) {
      if (stop === 'computes') return this.neverWaits(thread);
      if ('broken' in stop) return this.broke(thread, stop.broken);
      if ('ended' in stop) return this.endThread(thread, stop.ended);
      this.space.renew();
      const answer = this.answer(thread, stop.call);
      if (this.status !== undefined || thread.hasEnded) return;
      if (typeof answer !== 'number') {
        thread.waits = answer;
        return;
      }
      thread.answer = answer;
      if (this.mustPass) {
        this.interrupted = thread;
        return;
      }
      stop = this.resume(thread);
    }
  }

  private resume(thread: ProgramThread): Stop {
    const signal = thread === this.threads[0] ? this.signals.take() : undefined;
    return thread.seat.answer(thread.answer, this.sys, signal?.number, signal?.handler);
  }

  private answer(thread: ProgramThread, number: number): Answer {
    const name = NAMES.get(number)!;
    if (this.sys.usesProcessor(1)) this.isExhausted = true;
    const answer = TABLE[name]?.(this, thread.given, thread) ?? (TABLE[name] === undefined ? -ERRORS.ENOSYS : 0);
    this.digest.number(number ^ (typeof answer === 'number' ? answer << 8 : 0));
    const foreseen = this.digest.recordedCutOff;
    if (foreseen !== undefined && this.status === undefined) this.cutOff(foreseen);
    return answer;
  }

  endThread(thread: ProgramThread, status: number): void {
    thread.seat.release();
    this.forget(thread);
    if (thread.stack === undefined) this.status ??= status & 255;
  }

  /** It ends in the middle of a call. */
  leave(thread: ProgramThread): void {
    thread.seat.abandon();
    this.forget(thread);
  }

  private forget(thread: ProgramThread): void {
    thread.hasEnded = true;
    this.threads.splice(this.threads.indexOf(thread), 1);
    if (thread.stack !== undefined) this.stacks.push(thread.stack);
  }

  // --- waiting ---

  wake(): void {
    this.isAwake = true;
    this.onReadable?.();
  }

  soon(action: () => void): void {
    this.alarm(0, action);
    this.wake();
  }

  alarm(at: SimTime, wake: () => void): () => void {
    const alarm = { at, wake };
    this.alarms.add(alarm);
    return () => { this.alarms.delete(alarm); };
  }

  /** Wakes the program at the next change of the description. Returns what a call that has to wait answers. */
  wakeOn(description: Description): undefined {
    if (this.awaited.has(description)) return;
    this.awaited.set(description, description.subscribe(() => {
      this.awaited.get(description)?.();
      this.awaited.delete(description);
      this.wake();
    }));
  }

  readable(): boolean { return this.isAwake; }

  get nextAt(): SimTime {
    let next = NEVER;
    for (const { waits } of this.threads) if (waits?.until !== undefined && waits.until < next) next = waits.until;
    for (const { at } of this.alarms) if (at < next) next = at;
    return next;
  }

  /** Time has to pass before it goes on: others take what it wrote, or have the processor. */
  get mustPass(): boolean { return this.isExhausted || this.written > WRITTEN_AT_ONCE; }

  takeExhausted(): boolean {
    const { isExhausted } = this;
    this.isExhausted = false;
    this.written = 0;
    return isExhausted;
  }

  // --- what it does ---

  wrote(bytes: Uint8Array): void {
    this.written += bytes.length;
    this.digest.bytes(bytes);
  }

  heard(bytes: Uint8Array): void {
    this.digest.bytes(bytes);
  }

  absolute(path: string): string { return absolutePath(this.sys.cwd, path); }
  signalOf(number: number): Signal | undefined { return SIGNALS.get(number); }

  draw(size: number): Uint8Array {
    return Uint8Array.from({ length: size }, () => this.sys.draws.word() >>> 24);
  }

  // --- its end ---

  private neverWaits(thread: ProgramThread): void {
    thread.hasEnded = true;
    this.cutOff({ limit: 'time', place: this.program });
  }

  private cutOff(cutOff: CutOff): void {
    this.digest.markEnd(cutOff);
    this.status = NEVER_WAITS_STATUS;
    this.sys.stderr(`python: ended, as the program never waits: ${cutOff.place}\n`);
  }

  private broke(thread: ProgramThread, reason: string): void {
    thread.hasEnded = true;
    this.status = BROKEN_STATUS;
    this.sys.stderr(`python: Fatal error: ${reason}\n`);
  }

  /** Nothing of it runs any more. */
  close(): void {
    for (const action of this.onEnd) action();
    this.release();
    for (const unsubscribe of this.awaited.values()) unsubscribe();
    this.digest.markEnd();
  }

  /** Gives its threads and its memory to other programs. Does not touch the simulation. */
  release(): void {
    for (const { seat, begin, hasEnded } of this.threads) {
      if (hasEnded) continue;
      if (begin === undefined) seat.abandon();
      else seat.release();
    }
    Seat.forget(this.number);
    this.python.memories.giveBack(this.space.memory);
  }

  private get program(): string {
    const file = this.words.slice(1).find((word) => !word.startsWith('-'));
    return file === undefined || this.words.includes('-c') ? '-c' : this.absolute(file);
  }
}

/** Undefined for the first thread of a program. */
const stackOf = ({ begin }: Job): number | undefined => (begin === undefined ? undefined : begin[2] - begin[3]);
