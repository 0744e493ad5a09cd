// A process that holds a lab just before its first fault. Each repetition with other faults is a copy of it.

import { type CutOffRows, canFork, prepareFork } from '@netreel/guests';
import { useProcessCopies } from '@netreel/native';
import { readStoredScenario } from '@netreel/scenario';
import { NEVER } from '@netreel/sim';
import type { Scenario, Step } from '@netreel/world';
import { LabProcess } from '../start/lab-process.js';
import { type PortableScenario, isTrustedCopy } from '../start/recorded-lab.js';
import type { TrialRun } from '../trial.js';
import { type RepeatedRun, trialOf } from './repeat.js';
import { type Repetition, repetitionOf } from './repetition.js';
import { type Variant, varied } from './variant.js';

interface RepeatingLab {
  /** Returns whether the process can be copied. */
  setUp(source: PortableScenario, rows: CutOffRows): boolean;
  /** Uses the process up. */
  repeat(variant: Variant): Repetition | undefined;
}

export class SharedSetUp {
  private process: LabProcess<RepeatingLab> | undefined;
  private isUsable = useProcessCopies('', () => undefined);

  constructor(
    private readonly run: RepeatedRun,
    private readonly text: string,
  ) {}

  /** Undefined if the variant needs a start of its own. */
  async repeat(variant: Variant): Promise<Repetition | undefined> {
    if (!this.isUsable || (variant.bugs ?? variant.skipped) !== undefined) return undefined;
    if (this.process === undefined) {
      const { scenario, cutOffs } = this.run;
      const source = { name: scenario.name, lab: scenario.lab, text: this.text };
      this.process = LabProcess.spawn<RepeatingLab>('causes');
      this.process.sendFiles();
      this.isUsable = (await this.process.call('setUp', source, cutOffs?.rows ?? [])) === true;
    }
    const repetition = this.isUsable
      ? await this.process.inCopy({}, (copy) => copy.call('repeat', variant))
      : undefined;
    this.isUsable = repetition !== undefined;
    return repetition;
  }

  async end(): Promise<void> {
    await this.process?.end();
  }
}

/** The other end, in the process. */
export function repeatingLab(): RepeatingLab {
  let scenario: Scenario;
  let trial: TrialRun;
  const isFault = ({ kind }: Step): boolean => kind === 'fault';
  return {
    setUp({ name, text, lab }, rows) {
      scenario = { ...readStoredScenario(name, text, lab), lab };
      trial = trialOf({ scenario, cutOffs: { rows } }, {});
      const step = scenario.steps.findIndex(isFault);
      trial.runUntil(scenario.meanwhile?.find(isFault)?.at ?? NEVER, { step: step < 0 ? undefined : step });
      prepareFork();
      return canFork();
    },
    repeat(variant) {
      const { steps, meanwhile = [] } = varied(scenario, variant);
      trial.replaceSteps(steps, meanwhile);
      const judged = trial.observeToEnd(() => false)!;
      const repetition = repetitionOf(trial.scenario, judged, trial.world.until);
      trial.close();
      return isTrustedCopy(judged) ? repetition : undefined;
    },
  };
}
