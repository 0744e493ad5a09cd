// Turns the actions of a command's processes into a few side effects.

import type { Action, Tracer } from '@netreel/process';
import { MILLISECOND, type Machine, type SimTime } from '@netreel/sim';
import type { SideEffect } from './kinds.js';

/** One `reached` stands for all that follows within this time, or within an eighth of the time since the first. */
const SPAN_MIN_NS = MILLISECOND;

export class CommandTracer implements Tracer {
  private firstAt: SimTime | undefined = undefined;
  private coveredUntil: SimTime = -1;
  private isServer = false;
  private hasSignalled = false;

  constructor(
    readonly call: number,
    private readonly machine: Pick<Machine, 'trueNow'>,
    private readonly emit: (effect: SideEffect) => void,
  ) {}

  note(action: Action): void {
    const { call } = this;
    if (this.isServer) return;
    if (action === 'sent' || action === 'stored') this.noteContact();
    else if (action === 'listened') {
      this.isServer = true;
      this.emit({ kind: 'served', call });
    } else if (action === 'signalled' && !this.hasSignalled) {
      this.hasSignalled = true;
      this.emit({ kind: 'disturbed', call });
    }
  }

  private noteContact(): void {
    const now = this.machine.trueNow();
    if (now <= this.coveredUntil) return;
    this.firstAt ??= now;
    const forNs = Math.max(SPAN_MIN_NS, Math.floor((now - this.firstAt) / 8));
    this.coveredUntil = now + forNs;
    this.emit({ kind: 'reached', call: this.call, forNs });
  }
}
