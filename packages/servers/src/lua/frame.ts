// What a running function has: its locals, those of functions around it, and the values that it was given beyond its
// parameters.

import type { Local } from './tree.js';
import type { Value } from './value.js';

/** A local that outlives its block, or is changed from another function. */
export class Cell {
  constructor(public value: Value) {}
}

export class Frame {
  constructor(readonly slots: (Value | Cell)[], readonly outer: readonly Cell[], readonly rest: readonly Value[]) {}

  begin({ slot, isShared }: Local, value: Value): void {
    this.slots[slot] = isShared ? new Cell(value) : value;
  }
}

/** A compiled expression. */
export type Evaluate = (frame: Frame) => Value;
export type EvaluateAll = (frame: Frame) => readonly Value[];
/** A compiled statement: goes on, leaves the loop, or returns values. */
export type Execute = (frame: Frame) => typeof GO_ON | typeof BREAK | readonly Value[];
export const GO_ON = undefined;
export const BREAK = Symbol('break');
