// The points at which measured limits ended programs in a recorded run. A re-execution ends the same programs at the
// same points, and no others, whatever its own machine would measure.

import type { Commit, SimTime } from '@netreel/sim';

export interface CutOff {
  /** `heap`: the program's own `--max-old-space-size`. */
  readonly limit: 'time' | 'memory' | 'heap';
  /** For `time` the file and line, as far as known. For `memory` which limit it was. */
  readonly place: string;
}

/** The same as plain data, which passes between threads. */
export type CutOffRows = readonly (readonly [program: string, cutOff: CutOff])[];

export class CutOffs {
  private readonly known: Map<string, CutOff>;

  /** `until`: the end of the recorded past. */
  constructor(rows: CutOffRows = [], private until: SimTime = 0) {
    this.known = new Map(rows);
  }

  get rows(): CutOffRows { return [...this.known]; }

  /** For a run that leaves the recorded one at `at`. */
  forkedAt(at: SimTime): CutOffs {
    return new CutOffs(this.rows, at);
  }

  /** Takes a recorded commit before it is re-executed. */
  learn({ records, until }: Pick<Commit, 'records' | 'until'>): void {
    this.until = Math.max(this.until, until);
    for (const { body } of records) {
      if (body.type !== 'ProgramMarked') continue;
      const { calls, digest, limit, place } = body as unknown as CutOff & { calls: number; digest: number };
      if (limit) this.known.set(`${calls}/${digest}`, { limit, place });
    }
  }

  /** Whether this moment lies in the recorded past. */
  covers(at: SimTime): boolean {
    return at < this.until;
  }

  /** Of the program that has made so many calls, with this digest. */
  at(calls: number, digest: number): CutOff | undefined {
    return this.known.size === 0 ? undefined : this.known.get(`${calls}/${digest}`);
  }
}
