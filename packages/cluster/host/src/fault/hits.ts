// Counts what each fault rule meets on one node. A run can end at any moment, so the count is recorded whenever it has
// grown by a quarter, and in full when the rule goes.

import { type Machine, recordOf } from '@netreel/sim';
import { hostEvents } from '../records.js';
import type { FaultRule } from './rule.js';

/** The count that a node records next after `hits`. */
export const nextRecordedHits = (hits: number): number => hits + 1 + Math.floor(hits / 4);

/**
 * `work` is all but the control plane's messages. Of those, an `order` is about containers, and `control` is what is
 * neither that nor a keep-alive.
 */
export type HitKind = 'keep-alive' | 'control' | 'order' | 'work';

const FLAGS = {
  'keep-alive': undefined,
  'control': 'hasMetControl',
  'order': 'hasMetOrder',
  'work': 'hasMetWork',
} as const;

/** The hits of one rule. */
export class Hits {
  /** It has met something else than the control plane's messages. */
  hasMetWork = false;
  private hasMetOrder = false;
  private hasMetControl = false;
  private hasHeldBack = false;
  private count = 0;
  private recorded = 0;
  private next = 1;

  constructor(
    private readonly machine: Machine,
    private readonly rule: FaultRule,
  ) {}

  add(kind: HitKind): void {
    const flag = FLAGS[kind];
    const isFirstOfKind = flag !== undefined && !this[flag];
    if (isFirstOfKind) this[flag] = true;
    if (++this.count >= this.next || isFirstOfKind) this.emit();
  }

  /** The rule has lost a message, or delayed it long enough for a timeout. That matters only until it meets work. */
  noteHeldBack(): void {
    if (this.hasHeldBack || this.hasMetWork || this.count === 0) return;
    this.hasHeldBack = true;
    this.emit();
  }

  record(): void {
    if (this.count > this.recorded) this.emit();
  }

  private emit(): void {
    const { count, hasMetWork, hasMetOrder, hasMetControl, hasHeldBack } = this;
    this.recorded = count;
    this.next = nextRecordedHits(count);
    this.machine.emit(
      recordOf(hostEvents, {
        type: 'FaultMet',
        rule: this.rule.id,
        hits: count,
        isControlOnly: !hasMetWork,
        isKeepAliveOnly: !hasMetWork && !hasMetOrder && !hasMetControl,
        hasHeldBack,
        hasMetOrder,
      }),
    );
  }
}
