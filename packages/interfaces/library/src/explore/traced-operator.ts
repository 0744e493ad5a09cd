// The operator of a function's lab in a search. It notes the function's lines and waits as the steps of a scenario, so
// the search can tell its set-up, its judges and the room for faults.

import type { WrittenStep } from '@netreel/schedules';
import { type SimTime, writeDuration } from '@netreel/sim';
import type { Author, CommandStep, Step, StepResult } from '@netreel/world';
import { type Call, LabOperator } from '../lab-operator.js';
import type { PlannedLab } from '../options.js';
import { HEAD } from '../steps.js';

/** Which call of `wait` lasts longer than the function has asked for. */
export interface LongerWait {
  readonly place: number;
  readonly ns: number;
}

interface Traced {
  readonly step: Step;
  readonly startedAt: SimTime;
  endedAt(): SimTime;
}

export class TracedOperator extends LabOperator {
  private readonly trace: Traced[] = [];
  private waits = 0;

  constructor(
    planned: PlannedLab,
    private readonly longer: LongerWait,
  ) {
    super(planned);
  }

  override type(call: Call<CommandStep>, author: Author, limitNs?: number): void {
    const { host, command } = call.step;
    const step: Step = { ...HEAD, kind: 'command', host, command, background: false };
    this.trace.push({ step, startedAt: this.now, endedAt: () => call.judgedAt ?? call.result?.endedAt ?? Infinity });
    super.type(call, author, limitNs);
  }

  override endOfWait(asked: number): SimTime {
    const ns = asked + (this.waits++ === this.longer.place ? this.longer.ns : 0);
    const endsAt = super.endOfWait(ns);
    this.trace.push({ step: { ...HEAD, kind: 'wait', ns }, startedAt: this.now, endedAt: () => endsAt });
    return endsAt;
  }

  /** The calls so far. A line that was still running when a wait began is in the background. */
  tracedResults(): StepResult[] {
    const waits = this.trace.filter(({ step }) => step.kind === 'wait');
    return this.trace.map(({ step, startedAt, endedAt: endOf }, index) => {
      const endedAt = endOf();
      const background = waits.some((wait) => wait.startedAt >= startedAt && wait.startedAt < endedAt);
      return {
        step: step.kind === 'command' ? { ...step, background } : step,
        index,
        startedAt,
        endedAt,
        exit: 0,
        stdout: '',
        stderr: '',
        complaints: [],
      };
    });
  }

  /** The same as a scenario writes them. They are never run, and the exit status spares them the syntax check. */
  tracedSteps(): WrittenStep[] {
    return this.tracedResults().map(({ step, startedAt, endedAt }) =>
      step.kind === 'command'
        ? { [step.host]: step.command, background: step.background, expect: { exit: 1 } }
        : { wait: writeDuration(endedAt - startedAt) },
    );
  }
}
