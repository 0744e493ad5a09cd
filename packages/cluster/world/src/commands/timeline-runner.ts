// Takes a workload of test commands through one timeline: `first` alone, then the turns of drivers and `anytime` beside
// the faults, and at the end `eventually` or `finally` alone.

import { type AnyRecord, MILLISECOND, NEVER, type RandomStream, type SimTime } from '@netreel/sim';
import type { CommandResult, PendingCall, Session } from '../scenario/session.js';
import {
  type CommandRun,
  type CommandsPlan,
  type CommandsResult,
  type TestCommand,
  type Turn,
  commandName,
  isAlone,
  isDriver,
  timeLimitOf,
} from './plan.js';
import type { CommandRunner } from './runner.js';
import { drawTimeline } from './timeline.js';

/** What a timeline asks of the operator's faults. */
export interface FaultControl {
  /** No fault begins until `release`. With `lifts`, those in force end too. */
  hold(now: SimTime, lifts: boolean): void;
  release(now: SimTime): void;
}

type Phase = 'start' | 'first' | 'work' | 'draining' | 'stopping' | 'last' | 'over';

/** So many parallel drivers run at once at most. */
const PARALLEL_MAX = 8;
/** A command that runs alone is tried again so often while its container is down. */
const RETRY_NS = 500 * MILLISECOND;

export class TimelineRunner implements Session {
  result: CommandResult | undefined;
  /** When `first` has ended. */
  workAt: SimTime | undefined;
  wakeAt: SimTime = NEVER;
  private phase: Phase = 'start';
  /** When the present phase has lasted long enough. */
  private endsAt: SimTime = NEVER;
  private timeline: readonly Turn[] = [];
  /** The turns of drivers and `anytime` that have not begun. */
  private waiting: readonly Turn[] = [];
  /** The command that runs alone, and when to try it next. */
  private alone: { readonly command: TestCommand; retryAt: SimTime } | undefined;
  private now: SimTime = 0;

  /** `newStream` gives the random numbers that hold at the workload's start. */
  constructor(
    private readonly plan: CommandsPlan,
    private readonly lastsNs: number,
    private readonly runner: CommandRunner,
    private readonly faults: FaultControl,
    private readonly newStream: () => RandomStream,
  ) {}

  get commands(): CommandsResult {
    return { timeline: this.timeline, runs: this.runner.runs };
  }

  /** The timeline is drawn only when it is woken, since a seed of the same moment may follow. */
  start(now: SimTime): readonly PendingCall[] {
    this.wakeAt = now;
    this.faults.hold(now, false);
    return [];
  }

  answered(answer: AnyRecord, now: SimTime): readonly PendingCall[] {
    return [...this.runner.answered(answer, now), ...this.wake(now)];
  }

  wake(at: SimTime): readonly PendingCall[] {
    // An answer is known one hop before it arrives.
    const now = (this.now = Math.max(this.now, at));
    const calls: PendingCall[] = [];
    for (let before; before !== this.phase;) {
      before = this.phase;
      calls.push(...this.proceed(now));
    }
    const nextTurnAt = this.waiting.map(({ afterNs }) => this.workAt! + afterNs).find((each) => each > now);
    this.wakeAt = Math.min(this.endsAt, nextTurnAt ?? NEVER, this.alone?.retryAt ?? NEVER);
    return calls.map((call) => ({ ...call, afterNs: (call.afterNs ?? 0) + now - at }));
  }

  private proceed(now: SimTime): PendingCall[] {
    const { phase, runner } = this;
    const isIdle = runner.running.length === 0;
    if (phase === 'start') {
      this.timeline = this.plan.timeline ?? drawTimeline(this.plan, this.lastsNs, this.newStream());
      this.beginAlone('first', this.timeline.find(({ command }) => command.kind === 'first')?.command, now);
    } else if (phase === 'first' || phase === 'last') {
      const calls = this.runAlone(now);
      if (calls !== undefined) return calls;
      this.endAlone(now);
    } else if (phase === 'work') {
      if (now < this.endsAt) return this.startTurns(now);
      this.waiting = [];
      this.faults.hold(now, true);
      this.enter('draining', NEVER);
    } else if (phase === 'draining') {
      const limits = this.awaited().map((command) => timeLimitOf(command, this.plan));
      this.endsAt = this.workAt! + this.lastsNs + Math.max(0, ...limits);
      if (now < this.endsAt) return [];
      this.enter('stopping', NEVER);
      return runner.killAll(limits.length > 0 ? 'timed-out' : 'stopped');
    } else if (phase === 'stopping' && isIdle) {
      this.beginAlone('last', this.lastTurns().find(({ command }) => mayRunLast(command, runner.runs))?.command, now);
    }
    return [];
  }

  private enter(phase: Phase, endsAt: SimTime): void {
    this.phase = phase;
    this.endsAt = endsAt;
  }

  /** `eventually` waits only for the commands that have not yet shown that they can end. */
  private awaited(): TestCommand[] {
    const { running, runs } = this.runner;
    if (this.lastTurns()[0]?.command.kind !== 'eventually') return running;
    const ended = new Set(runs.filter(({ ending }) => ending === 'exited').map(({ command }) => commandName(command)));
    return running.filter((command) => !ended.has(commandName(command)));
  }

  private lastTurns(): Turn[] {
    return this.timeline.filter(({ command }) => isAlone(command) && command.kind !== 'first');
  }

  private beginAlone(phase: 'first' | 'last', command: TestCommand | undefined, now: SimTime): void {
    this.enter(phase, now + this.plan.timeoutNs);
    this.alone = command && { command, retryAt: now };
  }

  /** Undefined once the command is over. One that has not ended by itself is tried again until its time is up. */
  private runAlone(now: SimTime): PendingCall[] | undefined {
    const { alone, runner } = this;
    const isLate = now >= this.endsAt || this.endsAt === NEVER;
    if (runner.running.length > 0) {
      if (!isLate) return [];
      this.endsAt = NEVER;
      return runner.killAll('timed-out');
    }
    if (alone === undefined || isLate) return undefined;
    if (alone.retryAt === NEVER) {
      if (runner.runs.at(-1)!.ending !== 'unstarted') return undefined;
      alone.retryAt = now + RETRY_NS;
    }
    if (now < alone.retryAt) return [];
    alone.retryAt = NEVER;
    return runner.start(alone.command, now);
  }

  /** No driver follows a `first` that has failed. */
  private endAlone(now: SimTime): void {
    const hasFailed = this.alone !== undefined && !hasSucceeded(this.runner.runs.at(-1));
    this.alone = undefined;
    this.workAt ??= now;
    this.faults.release(now);
    if (this.phase === 'last' || hasFailed) {
      this.enter('over', NEVER);
      this.result = { exit: 0, stdout: '', stderr: '' };
      return;
    }
    this.enter('work', now + this.lastsNs);
    this.waiting = this.timeline.filter(({ command }) => !isAlone(command));
  }

  /** Drivers begin in their order, so that a serial one is not passed for ever. */
  private startTurns(now: SimTime): PendingCall[] {
    const calls: PendingCall[] = [];
    let isBlocked = false;
    this.waiting = this.waiting.filter(({ command, afterNs }) => {
      const isDue = this.workAt! + afterNs <= now && !(isBlocked && isDriver(command));
      if (isDue && mayRunBeside(command, this.runner.running)) {
        calls.push(...this.runner.start(command, now));
        return false;
      }
      isBlocked ||= isDriver(command);
      return true;
    });
    return calls;
  }
}

const hasSucceeded = (run: CommandRun | undefined): boolean => run?.ending === 'exited' && run.exit === 0;

function mayRunBeside(command: TestCommand, running: readonly TestCommand[]): boolean {
  const drivers = running.filter(isDriver);
  if (command.kind === 'anytime') return !running.includes(command);
  if (command.kind !== 'parallel') return drivers.length === 0;
  return drivers.length < PARALLEL_MAX && drivers.every(({ kind }) => kind === 'parallel');
}

/** `eventually` needs a driver that has begun. `finally` needs one that has ended, and no command that was cut off. */
function mayRunLast({ kind }: TestCommand, runs: readonly CommandRun[]): boolean {
  const begun = runs.filter(({ ending }) => ending !== 'unstarted');
  const hasDriver = begun.some(({ command }) => isDriver(command));
  return hasDriver && (kind === 'eventually' || begun.every(({ ending }) => ending === 'exited'));
}
