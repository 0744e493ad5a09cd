// The operator of a function's lab in a search. It notes the function's lines and waits as the steps of a scenario, so
// the search can tell its set-up, its judges and the room for faults.

import type { WrittenStep } from '@netreel/schedules';
import { type SimTime, writeDuration } from '@netreel/sim';
import type { Step, StepResult } from '@netreel/world';
import { LabOperator } from '../lab-operator.js';
import type { PlannedLab } from '../options.js';

/** Which call of `wait` lasts longer than the function has asked for. */
export interface LongerWait {
  readonly place: number;
  readonly ns: number;
}

interface Call {
  readonly step: Step;
  readonly startedAt: SimTime;
  endedAt: SimTime;
}

const HEAD = { line: 0, title: '' } as const;

export class TracedOperator extends LabOperator {
  private readonly trace: Call[] = [];
  private waits = 0;

  constructor(
    private readonly planned: PlannedLab,
    private readonly longer: LongerWait,
  ) {
    super(planned.lab, planned.files);
  }

  override type(...[node, command, author, limitNs, end, detachment]: Parameters<LabOperator['type']>): void {
    const host = this.planned.lab.nodes[node]!.name;
    const call: Call = {
      step: { ...HEAD, kind: 'command', host, command, background: false },
      startedAt: this.until,
      endedAt: Infinity,
    };
    this.trace.push(call);
    super.type(
      node,
      command,
      author,
      limitNs,
      (result) => {
        call.endedAt = this.until;
        end(result);
      },
      detachment,
    );
  }

  override wait(asked: number, end: () => void): void {
    const ns = asked + (this.waits++ === this.longer.place ? this.longer.ns : 0);
    this.trace.push({ step: { ...HEAD, kind: 'wait', ns }, startedAt: this.until, endedAt: this.until + ns });
    super.wait(ns, end);
  }

  /** The calls so far. A line that was still running when a wait began is in the background. */
  results(): StepResult[] {
    const waits = this.trace.filter(({ step }) => step.kind === 'wait');
    return this.trace.map(({ step, startedAt, endedAt }, index) => {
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
  steps(): WrittenStep[] {
    return this.results().map(({ step, startedAt, endedAt }) =>
      step.kind === 'command'
        ? { [step.host]: step.command, background: step.background, expect: { exit: 1 } }
        : { wait: writeDuration(endedAt - startedAt) },
    );
  }
}
