// A host's free work in a form that can leave its process.

import type { SimTime } from '@netreel/sim';
import type { FreeWorkObserver } from './fault/activity.js';

/** The arguments of `synced` or of `computed`. */
export type FreeWorkNote = Parameters<FreeWorkObserver['synced']> | Parameters<FreeWorkObserver['computed']>;

export class FreeWorkNotes implements FreeWorkObserver {
  /** Undefined once there were too many. */
  notes: FreeWorkNote[] | undefined = [];

  constructor(private readonly countMax: number) {}

  synced(container: string, at: SimTime): void {
    this.add([container, at]);
  }

  computed(container: string, at: SimTime, ns: number, isBuiltIn: boolean): void {
    this.add([container, at, ns, isBuiltIn]);
  }

  private add(note: FreeWorkNote): void {
    if (this.notes?.length === this.countMax) this.notes = undefined;
    this.notes?.push(note);
  }
}

/** Tells `observer` the notes of all hosts, in the order of time. */
export function replayFreeWork(notes: readonly FreeWorkNote[], observer: FreeWorkObserver): void {
  for (const note of notes.toSorted(([, a], [, b]) => a - b)) {
    if (note.length === 2) observer.synced(...note);
    else observer.computed(...note);
  }
}
