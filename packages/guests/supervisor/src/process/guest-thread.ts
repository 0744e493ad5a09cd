// One thread of a guest: runs it from stop to stop, and answers its system calls.

import { KERNEL_NS, type Sys, errnoNumber } from '@netreel/process';
import { MICROSECOND, MILLISECOND, NEVER, type SimTime, formatTime } from '@netreel/sim';
import { type CallName, callName } from '../abi/call-numbers.js';
import { ABI } from '../arch/abi.js';
import { ARCH } from '../arch/current.js';
import {
  type ArgumentIndex,
  type Blocking,
  CallError,
  type Result,
  type Thread,
  type WaitEnd,
  type WaitOptions,
} from '../contract.js';
import { answering } from '../cores/caller.js';
import type { Delay } from '../cores/inspection.js';
import type { TraceeMemory } from '../memory/guest-memory.js';
import { ARGUMENTS, REGISTER, type Registers } from '../real/registers.js';
import type { Finding } from '../real/spin.js';
import { AT_CALL } from '../real/tracee.js';
import { INFO_BYTES, SI, maskIn, signalInfo } from '../signals/info.js';
import { SA } from '../signals/process-signals.js';
import { ThreadSignals } from '../signals/thread-signals.js';
import { ThreadStalls } from '../stalls/thread-stalls.js';
import { type Stop, Walk } from '../stalls/walk.js';
import { READING_CALLS } from '../time/busy-period.js';
import { Calibration } from '../time/calibration.js';
import { MeasuredWork } from '../time/measured-work.js';
import { Readings, UNREAD_PAGE, takenReadings } from '../time/readings.js';
import { callText, resultText, signalText } from '../trace/text.js';
import type { GuestContainer } from './container.js';
import { STOP } from './guest-log.js';
import type { GuestProcess } from './guest-process.js';
import { passInterruptions } from './interruptions.js';
import { unknownCall } from './unknown-call.js';

/** A handler that needs more of a thread than {@link Thread} has. */
export type ThreadHandler = (thread: GuestThread) => Result | Blocking;
/** Such handlers by the name of their call. */
export type ThreadCalls = Readonly<Partial<Record<CallName, ThreadHandler>>>;

/** A thread that spins sleeps in between, each time twice as long. */
const SPIN_SLEEP_NS = { first: 10 * MICROSECOND, most: 100 * MILLISECOND } as const;
const NEVER_READY = (): boolean => false;

/** The real kernel does not know it: it is a set of registers. */
export class GuestThread implements Thread {
  readonly sys: Sys;
  readonly container: GuestContainer;
  readonly signals = new ThreadSignals(this);
  /** The addresses of set_tid_address(2) and set_robust_list(2). */
  clearedAtEnd = 0;
  robustList = 0;
  /** The virtual time that its calls have taken. */
  usedNs = 0;
  /** When its present wait ends at the latest. */
  until: SimTime = NEVER;
  delay: Delay | undefined = undefined;
  private readonly readings = new Readings();
  private readonly calibration: Calibration;
  /** Undefined where computing is free. */
  readonly work: MeasuredWork | undefined;
  /** The thread has stopped at a call, which begins once the work before it is done. */
  private isBeforeCall = false;
  private isAwake = true;
  /** The stops that are left of its turn. */
  private slice = 0;
  private callNumber = 0;
  /** The rest of the present call, while that waits. */
  private waiting: Blocking | undefined = undefined;
  private readonly stalls: ThreadStalls;
  /** The rest of its present stall. */
  private stalling: Blocking<void> | undefined = undefined;
  private returnsNothing = false;
  private spinSleepNs: number = SPIN_SLEEP_NS.first;
  /** The present call as the observer is to see it. */
  private observed: string | undefined = undefined;

  constructor(
    readonly process: GuestProcess,
    public tid: number,
    public name: string,
    public registers: Registers,
  ) {
    this.sys = process.sys;
    this.container = process.container;
    this.calibration = new Calibration(process);
    this.stalls = new ThreadStalls(this.container);
    const meter = process.sys.newCpuMeter(this.container.settings.cutOffs);
    this.work = meter && new MeasuredWork(this, meter);
  }

  // --- Thread ---

  get memory(): TraceeMemory {
    return this.process.space.memory;
  }
  int(index: ArgumentIndex): number {
    return this.registers.words[2 * ARGUMENTS[index]!]!;
  }
  long(index: ArgumentIndex): number {
    return this.registers.get(ARGUMENTS[index]!);
  }

  *wait(
    isReady: () => boolean,
    { sources = [], until = NEVER }: WaitOptions = {},
    heedsSignals = true,
  ): Blocking<WaitEnd> {
    const endOf = (): WaitEnd | undefined =>
      isReady()
        ? 'ready'
        : until <= this.container.clock.now
          ? 'timeout'
          : heedsSignals && this.signals.settle() !== undefined
            ? 'signal'
            : undefined;
    let end = endOf();
    if (end !== undefined) return end;
    this.calibration.waited();
    if (until < NEVER) this.sys.wakeObserver?.waits(this, this.container.clock.now, until);
    const subscriptions = sources.map((source) => source.subscribe(() => this.wake()));
    try {
      for (this.until = until; end === undefined; end = endOf()) {
        this.isAwake = false;
        yield;
      }
      if (end === 'timeout') this.sys.wakeObserver?.timedOut(this);
      return end;
    } finally {
      this.until = NEVER;
      this.isAwake = true;
      for (const unsubscribe of subscriptions) unsubscribe();
    }
  }

  *fallBehind(cause: Delay['cause'], lengthNs: number): Blocking<void> {
    const { clock, settings } = this.container;
    this.delay = { cause, at: this.labTime, lengthNs };
    if (cause === 'stall') settings.observer?.inspector?.stalled(this.delay.at, this.sys.trueNow());
    yield* this.wait(NEVER_READY, { until: clock.now + lengthNs }, false);
    this.delay = undefined;
  }

  wake(): void {
    this.sys.wakeObserver?.wakes(this);
    this.isAwake = true;
    this.process.wake();
  }

  maskDuringCall(address: number): void {
    if (address !== 0) this.signals.maskDuringCall(maskIn(this.memory.read(address, 8)));
  }

  raise(signal: number): void {
    const { process } = this;
    process.signals.send(signalInfo(signal, SI.USER, process.pid, process.identity.uid.real), this);
  }

  pendingSignals(): bigint {
    return this.signals.pending.set | this.process.signals.pending.set;
  }
  takeSignal(wanted: bigint): Buffer | undefined {
    return this.signals.take(wanted);
  }
  digest(bytes: Uint8Array): void {
    this.process.log.content(bytes);
  }
  unsupported(what: string): void {
    this.container.reportUnsupported(this, what);
  }

  // --- for the supervisor's own handlers ---

  /** The present call has set all registers itself. */
  keepRegisters(): void {
    this.returnsNothing = true;
  }

  /** Makes the present call again after the handlers of pending signals. */
  repeatCall(): Result {
    this.keepRegisters();
    this.registers.set(REGISTER.NUMBER, this.callNumber);
    this.registers.set(REGISTER.PC, this.registers.get(REGISTER.PC) - ABI.callBytes);
    return 'ERESTART';
  }

  /** Lets others run after the present call. */
  endTurn(): void {
    this.slice = 0;
  }

  /** Tells the lab's observer of a signal that is delivered. */
  observe(info: Buffer): void {
    if (this.isObserved) this.report(signalText(info));
  }

  /** Gives up the call in which it waits. */
  abandonCall(): void {
    const { waiting } = this;
    this.waiting = undefined;
    this.work?.abandon();
    waiting?.return(undefined);
  }

  // --- running ---

  canRun(now: SimTime): boolean {
    return (this.isAwake || this.until <= now) && this.work?.isComputing !== true;
  }

  /** Runs the thread for at most so many stops. Returns false if it has to wait. */
  run(stops: number): boolean {
    const { process } = this;
    if (this.isStalled()) return false;
    for (this.slice = stops; this.slice-- > 0 && process.isRunning;) {
      if (this.waiting !== undefined) this.answer();
      else if (this.isBeforeCall) this.beginCall();
      else this.runToStop();
      if (this.waiting === undefined && this.work?.isComputing !== true && !this.isStalled()) continue;
      process.log.waits();
      return false;
    }
    return true;
  }

  private runToStop(): void {
    const { process, registers, work } = this;
    if (this.signals.hasPending) this.signals.deliver();
    if (!process.isRunning || process.limits.endIfOver()) return;
    const { tracee } = process.space;
    const page = tracee.machine.shared.words;
    const payer = work === undefined && process.sys.cpuPayer?.isReplaying === false ? process.sys.cpuPayer : undefined;
    if (payer !== undefined) tracee.beginMeasuring();
    this.readings.offer(page, process, work === undefined ? process.log.recordedCharge?.readings : work.begin());
    const { longestStallNs } = process.sys;
    const isPlain = longestStallNs === 0 && work === undefined && payer === undefined && this.readings.isSteady;
    if (isPlain && !process.offers.isEmpty && !this.isObserved) process.offerAnswers(page, this.slice);
    const stop = (longestStallNs > 0 && this.stalls.walksAfterCall ? this.walk() : undefined) ?? this.runFreely();
    if (stop === 'ended') return;
    work?.settle(page, stop === 'spins');
    const paidNs = payer === undefined ? 0 : tracee.endMeasuring() + KERNEL_NS.call;
    if (stop !== 'spins') payer?.add(paidNs);
    this.passTime(page);
    if (stop === 'spins') return this.sleepInSpin();
    if (stop === 'stalls') return this.stall('after');
    this.spinSleepNs = SPIN_SLEEP_NS.first;
    if (stop !== AT_CALL) return this.fault(Buffer.from(tracee.signalInfo().subarray(0, INFO_BYTES)));
    this.callNumber = ARCH.callNumber(registers);
    this.isBeforeCall = true;
    if (longestStallNs > 0 && this.stalls.atCall(this.callNumber, registers, longestStallNs)) this.stall('before');
    else if (work?.isComputing !== true) this.beginCall();
  }

  /** Lets the time of a stop pass, with that of the readings and the work before it. */
  private passTime(page: Int32Array): void {
    const { process } = this;
    const computedNs =
      this.work !== undefined ? 0 : this.calibration.settle(page) + process.busyPeriod.settle(takenReadings(page));
    process.charge(this, this.readings.settle(page) + computedNs);
    if (computedNs > 0 || process.busyPeriod.hasSlowReadings) process.preempt(this);
  }

  /** Counts a call that the guest has answered as the stop that it would have been. */
  passAnsweredCall(number: number): void {
    this.passTime(UNREAD_PAGE);
    this.readings.offer(UNREAD_PAGE, this.process);
    this.slice--;
    this.spinSleepNs = SPIN_SLEEP_NS.first;
    this.callNumber = number;
  }

  private runFreely(): Stop {
    try {
      const first = this.process.space.tracee.resume(this.registers);
      return first === AT_CALL ? first : passInterruptions(this, first);
    } finally {
      this.process.offers.settle(this);
    }
  }

  private walk(): Stop | 'stalls' | undefined {
    return this.stalls.afterCall(new Walk(this.process.space, this.registers, (stop) => passInterruptions(this, stop)));
  }

  private stall(side: 'before' | 'after'): void {
    const { process } = this;
    const [ns, address] = [this.stalls.begin(process.sys.longestStallNs), this.registers.get(REGISTER.PC)];
    process.log.call(this, STOP.stall, address);
    process.sys.threadStalled();
    this.stalling = this.fallBehind('stall', ns);
    if (!this.isObserved) return;
    this.report(
      `--- stalls for ${formatTime(ns)} ${side} ${callName(this.callNumber)}, at 0x${address.toString(16)} ---`,
    );
  }

  private isStalled(): boolean {
    if (this.stalling?.next().done === true) this.stalling = undefined;
    return this.stalling !== undefined;
  }

  private beginCall(): void {
    this.isBeforeCall = false;
    this.work?.called(this.callNumber);
    if (this.isObserved) this.observed = callText(this, this.callNumber);
    this.answer();
  }

  /** The thread has used another tick of CPU time, and so many since its last stop. */
  tick(ticks: number): Finding | 'ended' {
    const { offers, limits, space } = this.process;
    offers.settle(this);
    (this.work ?? this.calibration).tick(space.tracee.machine.shared.words, this.callNumber, ticks);
    return limits.tick(this, ticks);
  }

  private fault(info: Buffer): void {
    const isPlayed = ARCH.emulateInstruction(this, info);
    this.callNumber = isPlayed ? STOP.instruction : STOP.fault;
    this.process.log.call(this, this.callNumber, info[0]!);
    if (!isPlayed) this.signals.force(info);
  }

  private sleepInSpin(): void {
    const until = this.container.clock.now + this.spinSleepNs;
    this.spinSleepNs = Math.min(2 * this.spinSleepNs, SPIN_SLEEP_NS.most);
    this.callNumber = STOP.spin;
    this.keepRegisters();
    if (this.isObserved) this.report(`--- spins at 0x${this.registers.get(REGISTER.PC).toString(16)} ---`);
    this.waiting = this.sleep(until);
  }

  *sleep(until: SimTime): Blocking {
    yield* this.wait(NEVER_READY, { until });
    return 0;
  }

  /** Begins the present call, or goes on with it. */
  private answer(): void {
    let result: Result;
    answering.thread = this;
    const outer = this.sys.wakeObserver?.enter(this);
    try {
      const answer = this.waiting ?? (this.container.handlers[this.callNumber] ?? unknownCall)(this);
      if (typeof answer === 'object') {
        const step = answer.next();
        this.waiting = step.done === true ? undefined : answer;
        if (step.done !== true) return;
        result = step.value;
      } else {
        result = answer;
      }
    } catch (error) {
      this.waiting = undefined;
      if (!(error instanceof CallError)) throw error;
      result = error.errno;
    } finally {
      answering.thread = undefined;
      this.sys.wakeObserver?.enter(outer);
    }
    this.finishCall(result ?? 0);
  }

  private finishCall(result: NonNullable<Result>): void {
    const { signals } = this;
    const isInterrupted = result === 'EINTR' || result === 'ERESTART';
    if (result === 'ERESTART' && !this.returnsNothing && ((signals.settle()?.flags ?? SA.RESTART) & SA.RESTART) !== 0) {
      this.repeatCall();
    }
    const value = typeof result === 'number' ? result : -errnoNumber(result === 'ERESTART' ? 'EINTR' : result);
    if (!this.returnsNothing) this.registers.set(REGISTER.RESULT, value);
    this.process.log.call(this, this.callNumber, value);
    this.process.offers.heard(this, this.callNumber, value);
    if (value > 0 && READING_CALLS.has(this.callNumber)) this.process.hasRead();
    if (this.observed !== undefined) this.report(`${this.observed} = ${resultText(result, this.returnsNothing)}`);
    this.observed = undefined;
    this.returnsNothing = false;
    if (isInterrupted) signals.deliver();
    else signals.restoreMask();
  }

  private get isObserved(): boolean {
    return this.container.settings.observer?.wants(this.sys.container, this.sys.trueNow()) === true;
  }

  /** The container's clock may be wrong, and runs ahead of the lab's. */
  get labTime(): SimTime {
    return this.sys.trueNow() + this.container.clock.now - this.sys.now();
  }

  private report(text: string): void {
    const { sys, container } = this;
    container.settings.observer!.called({ at: this.labTime, container: sys.container ?? '', tid: this.tid, text });
  }
}
