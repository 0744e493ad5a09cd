// Records the runs of a sweep one after the other, and holds the start that they share where that pays.

import { debuglog } from 'node:util';
import { type Outcome, type RecordingContext, type RunObserver, recordRun, runAndRecord } from '@netreel/lab';
import { useProcessCopies } from '@netreel/native';
import { NEVER, type SimTime } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { beginningKeysOf } from './beginning.js';
import { LabProcess } from './lab-process.js';
import { type PortableScenario, type RecordedLab, fetchRun } from './recorded-lab.js';
import { SweepTimings, hasGuests } from './run-timings.js';
import type { CopyTimes, StartHint } from './start-plan.js';

interface Stage {
  readonly key: string;
  readonly process: LabProcess<RecordedLab>;
  /** From the lab's beginning. */
  readonly cpuTimeMs: number;
}

const debug = debuglog('netreel');

export class HeldStart {
  /** One for each of a hint's `steps`. A later stage is a copy of the one before. */
  private readonly stages: Stage[] = [];
  private readonly timings = new SweepTimings();

  /** Has the outcome of `runAndRecord`. A copy's steps are reported at its end. */
  async record(
    context: RecordingContext,
    { scenario, text, hint }: { readonly scenario: Scenario; readonly text: string; readonly hint: StartHint },
    observer: RunObserver,
  ): Promise<{ readonly outcome: Outcome; readonly copied?: CopyTimes }> {
    let restMs = 0;
    const startedMs = Date.now();
    const source = { name: scenario.name, lab: scenario.lab, text };
    const stage = await this.stageFor(scenario, source, hint);
    const fill = await stage?.process.inCopy({}, async (copy) => {
      const recorded = await copy.call('record', source);
      if (recorded === undefined) return undefined;
      restMs = recorded.cpuTimeMs;
      debug('a run continued a start of %d ms for %d ms', Math.round(stage.cpuTimeMs), Math.round(restMs));
      this.timings.addCopy(stage.cpuTimeMs, restMs);
      return fetchRun(scenario, recorded, () => copy.call('nextBatch'));
    });
    if (fill === undefined) {
      if (stage !== undefined) this.timings.addFailure();
      await this.release();
      return { outcome: await runAndRecord(context, scenario, text, this.timing(observer, hint)) };
    }
    const outcome = await recordRun(context, { scenario, text, startedMs }, async (recorder) => {
      const lived = await fill(recorder);
      for (const result of lived.results) observer.result(result);
      observer.simulated?.(lived.windows);
      return lived;
    });
    return { outcome, copied: { startMs: stage!.cpuTimeMs, restMs } };
  }

  /** Ends all but the first `kept` stages. */
  async release(kept = 0): Promise<void> {
    await this.stages.splice(kept)[0]?.process.end();
  }

  private async stageFor(scenario: Scenario, source: PortableScenario, hint: StartHint): Promise<Stage | undefined> {
    const { stages } = this;
    const keys = beginningKeysOf(scenario);
    const until = Math.min(hint.until ?? NEVER, scenario.meanwhile?.[0]?.at ?? NEVER);
    const wanted = hint.steps.flatMap((step) => (keys[step] ? { step, key: `${keys[step]} ${until}` } : []));
    await this.release(stages.filter(({ key }, index) => key === wanted[index]?.key).length);
    const pays = this.timings.prefersCopy(stages.length > 0 ? Infinity : hint.runsLeft, hasGuests(scenario.lab));
    if (!pays || !useProcessCopies('', () => undefined)) return undefined;
    for (const { step, key } of wanted.slice(stages.length)) {
      const last = stages.at(-1);
      const process = last === undefined ? LabProcess.spawn<RecordedLab>('runs') : await last.process.copy({});
      if (process === undefined) break;
      if (last === undefined) process.sendFiles();
      debug('a start is held before step %d', step + 1);
      const cpuTimeMs = (await process.call('runTo', source, step, until)) ?? 0;
      stages.push({ key, process, cpuTimeMs: cpuTimeMs + (last?.cpuTimeMs ?? 0) });
    }
    return stages.at(-1);
  }

  /** Times the start and the rest of a cold run. */
  private timing(observer: RunObserver, { steps, until = NEVER }: StartHint): RunObserver {
    const [beganMs, usage] = [performance.now(), process.cpuUsage()];
    let sharedUntilMs = beganMs;
    let sharedUntil: SimTime = 0;
    return {
      ...observer,
      // A wait is reported when it begins.
      committed: (commit, node) => {
        if (commit.until <= sharedUntil) sharedUntilMs = performance.now();
        observer.committed?.(commit, node);
      },
      result: (result) => {
        const isInTurn = result.step.kind !== 'command' || !result.step.background;
        if (result.index < steps.at(-1)! && isInTurn && result.startedAt < until) {
          sharedUntilMs = performance.now();
          sharedUntil = Math.min(result.endedAt, until);
        }
        observer.result(result);
      },
      simulated: (windows) => {
        const [nowMs, { user, system }] = [performance.now(), process.cpuUsage(usage)];
        const coreShare = Math.min(1, (user + system) / 1000 / (nowMs - beganMs));
        this.timings.addCold((sharedUntilMs - beganMs) * coreShare, (nowMs - sharedUntilMs) * coreShare);
        observer.simulated?.(windows);
      },
    };
  }
}
