// The containers that have had one name or one slot of a service, and the times at which none of them ran.

import type { Downtime } from '@netreel/host';

export type Attributes = Readonly<Record<string, string>>;

export interface DownSpan {
  readonly state: Downtime['state'];
  readonly fromMs: number;
  /** Infinity if nothing has returned. */
  readonly untilMs: number;
}

interface Absence {
  readonly id: string;
  readonly state: Downtime['state'];
  readonly fromMs: number;
  /** How long it had run; Infinity if the events do not say. */
  readonly ranMs: number;
  /** It has ended by itself, with status 0. */
  readonly isFinished: boolean;
  isRemoved?: true;
}

const SIGKILL = /^(?:9|(?:SIG)?KILL)$/;
/** A signal longer before the end, such as one that reloads a server, has not caused it. */
const STOP_MS_MAX = 120_000;
/** The engine reports what a container did at most so long after its end. */
const LATE_MS_MAX = 2_000;

export class ContainerRuns {
  static readonly ACTIONS = ['start', 'restart', 'kill', 'die', 'stop', 'pause', 'unpause', 'destroy'];
  /** An end was left out as no downtime. */
  hasEndedOnPurpose = false;
  /** The lines that show that a start or an end is missing before them. */
  readonly missed: number[] = [];
  private revived: { readonly id: string; readonly ms: number } | undefined;
  private readonly gaps: DownSpan[] = [];
  /** By id: since when each runs. */
  private readonly running = new Map<string, number>();
  /** By id: the first signal of the latest attempt to end it. */
  private readonly signals = new Map<string, { ms: number; isKill: boolean }>();
  private readonly dead = new Set<string>();
  /** Those of the dead whose `die` has come; `stop` may come before it or after. */
  private readonly died = new Set<string>();
  private absence: Absence | undefined;

  constructor(private readonly isTask: boolean) {}

  /**
   * `kill` and `oom` end nothing by themselves: `die` follows if the main process has ended. Any action that is not
   * among ACTIONS is a sign of life.
   */
  take(ms: number, action: string, id: string, attributes: Attributes, line: number): void {
    // The first check of health may be reported just before its container's start.
    if (action === 'start' && this.revived?.id === id && ms - this.revived.ms < LATE_MS_MAX) this.missed.pop();
    else if (action === 'start' && this.running.has(id)) this.missed.push(line);
    if (action === 'start') this.revived = undefined;
    const startMs = this.missedStartMs(ms, action, id, attributes);
    if (startMs !== undefined) {
      this.note(startMs, 'start', id, {});
      this.missed.push(line);
      this.revived = action === 'die' ? undefined : { id, ms };
    }
    this.note(ms, action, id, attributes);
  }

  /** The latest time at which a container that counts as down must have started. */
  private missedStartMs(
    ms: number,
    action: string,
    id: string,
    { execDuration = '0' }: Attributes,
  ): number | undefined {
    const { absence } = this;
    if (absence === undefined || absence.state === 'paused') return undefined;
    if (action === 'die')
      return this.died.has(id) ? Math.max(absence.fromMs, ms - Number(execDuration) * 1000) : undefined;
    const isSign = ['kill', 'pause'].includes(action) || !ContainerRuns.ACTIONS.includes(action);
    return isSign && ms - absence.fromMs > LATE_MS_MAX ? ms : undefined;
  }

  private note(ms: number, action: string, id: string, { signal = '', exitCode, execDuration }: Attributes): void {
    if (action === 'die') this.died.add(id);
    const sent = this.signals.get(id);
    const cause = sent !== undefined && ms - sent.ms < STOP_MS_MAX ? sent : undefined;
    if (action === 'kill' && cause === undefined) this.signals.set(id, { ms, isKill: SIGKILL.test(signal) });
    else if (action === 'destroy' && this.absence?.id === id) this.absence.isRemoved = true;
    else if (action === 'pause')
      this.absence ??= { id, state: 'paused', fromMs: ms, ranMs: Infinity, isFinished: false };
    else if (action === 'unpause' && this.absence?.state === 'paused') this.close(ms);
    else if (action === 'start' || (action === 'restart' && this.absence?.id === id)) {
      this.close(ms);
      this.running.set(id, ms);
      this.dead.delete(id);
      this.died.delete(id);
    } else if ((action === 'die' || action === 'stop') && !this.dead.has(id)) {
      const ranMs = execDuration === undefined ? ms - (this.running.get(id) ?? -Infinity) : Number(execDuration) * 1000;
      const isAsked = cause !== undefined || action === 'stop';
      const isOrderly = isAsked ? !cause?.isKill : exitCode === '0' || exitCode === '143';
      this.dead.add(id);
      this.running.delete(id);
      this.signals.delete(id);
      if (this.absence?.state === 'paused') this.close(ms);
      // In an update, the successor may have started first.
      if (this.running.size > 0) return;
      const isFinished = !isAsked && exitCode === '0';
      this.absence ??= { id, state: isOrderly ? 'stopped' : 'killed', fromMs: ms, ranMs, isFinished };
    }
  }

  end(): readonly DownSpan[] {
    this.close(Infinity);
    return this.gaps;
  }

  private close(untilMs: number): void {
    if (this.absence === undefined) return;
    const { state, fromMs, ranMs, isFinished, isRemoved } = this.absence;
    this.absence = undefined;
    // A job is absent for longer than it runs. A task that does not return may run on another node.
    const mayBeJob = isFinished || (this.isTask ? untilMs === Infinity && state !== 'paused' : isRemoved);
    if (mayBeJob && untilMs - fromMs >= ranMs) this.hasEndedOnPurpose = true;
    else this.gaps.push({ state, fromMs, untilMs });
  }
}
