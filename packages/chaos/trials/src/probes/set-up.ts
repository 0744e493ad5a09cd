// How the set-up of a trial went, whose random numbers differ from those of the run without faults.

import type { SimTime } from '@netreel/sim';
import { isForeground } from '../fault-span.js';
import type { Probe, ProbedLab } from './probe.js';

export interface SetUpResult {
  /** Absent if the trial ended first. */
  readonly endedAt?: SimTime;
  readonly hasFailed: boolean;
}

/** `steps` is the number of the set-up's steps. */
export const setUpProbe = ({ results }: ProbedLab, steps: number): Probe<SetUpResult> => ({
  end() {
    const own = results.filter((each) => each.index < steps && isForeground(each));
    const hasEnded = own.some(({ index, exit }) => index === steps - 1 && exit >= 0);
    return {
      ...(hasEnded && { endedAt: own.at(-1)!.endedAt }),
      hasFailed: own.some(({ complaints }) => complaints.length > 0),
    };
  },
});
