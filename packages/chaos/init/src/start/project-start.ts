// Starts a project in this process. Its history stays in memory until the start is over, since the threads of a
// journal would make a copy of the process unsafe.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { BufferedHistory, type RealClients, type Recorder, type RunObserver, recordToEnd } from '@netreel/lab';
import type { ProjectContext } from '@netreel/project';
import type { ReportRedaction } from '@netreel/share';
import { TrialRun } from '@netreel/trials';
import type { Ending } from '@netreel/world';
import type { LabScript, TrialLab } from '../script/trial-lab.js';
import { ContainerExits, type CrashLoop } from './container-exits.js';
import { CpuBudget } from './cpu-budget.js';
import { TrialWatch } from './trial-watch.js';
import type { TrialPlan } from './trial.js';

export type Sample = Parameters<NonNullable<RunObserver['computed']>>;

/** Signals and timers get a turn this often. */
const TURN_MS = 50;

export class ProjectStart {
  readonly trial: TrialRun;
  readonly history: BufferedHistory;
  readonly watch: TrialWatch;
  readonly budget = new CpuBudget();
  /** The CPU time of real programs, until a `KeptStart` takes it. */
  readonly samples: Sample[] = [];
  private readonly exits: ContainerExits;
  private isWatched = true;

  constructor(
    context: ProjectContext,
    private readonly plan: TrialPlan,
    readonly lab: TrialLab,
    redaction: ReportRedaction,
  ) {
    const { scenario } = lab;
    this.history = new BufferedHistory(scenario.lab);
    this.exits = new ContainerExits(
      plan.project.services,
      (text) => context.progress?.(text),
      (pieces) => redaction.maskPieces(pieces),
    );
    this.trial = new TrialRun(scenario, {
      sink: (commit, node) => {
        this.history.sink(commit, node);
        this.watch.committed(commit);
        this.exits.see(commit, node, this.trial.fold);
      },
      computed: (...sample) => {
        if (!this.isWatched) return;
        this.samples.push(sample);
        this.budget.computed(...sample);
        plan.computed?.(...sample);
      },
    });
    this.watch = new TrialWatch(this.trial, plan.project, (node, netns) => this.exits.sent(node, netns));
  }

  get isOver(): boolean {
    return this.lab.results.length === this.lab.scenario.steps.length;
  }

  /** Runs the scenario's steps, and then those of `script`. It stops sooner for a crash loop or a full history. */
  async run(script: LabScript<void>): Promise<CrashLoop | undefined> {
    const { trial, lab, history, exits } = this;
    const { results } = trial.operator;
    for (let turnMs = performance.now(); !this.isOver && !history.isFull;) {
      this.budget.enforce();
      if (trial.advance() !== undefined) break;
      while (lab.results.length < results.length) lab.advance(script, results[lab.results.length]!);
      const loop = exits.loops.pop();
      if (loop !== undefined && this.waitsFor(loop.service)) return loop;
      if (performance.now() - turnMs < TURN_MS) continue;
      await nextTurn();
      this.plan.interruption?.signal.throwIfAborted();
      turnMs = performance.now();
    }
    return undefined;
  }

  /** Runs a script in the started lab, whose history goes to `recorder` from now on. */
  continueWith(script: LabScript<void>, recorder: Recorder, clients: RealClients | undefined): Promise<Ending> {
    const { lab, trial, watch, exits } = this;
    const { maker, world, operator } = trial;
    exits.showsOnlyCrashes = true;
    trial.recordTo((commit, node) => {
      watch.committed(commit);
      exits.see(commit, node, trial.fold);
      recorder.sink(commit, node);
    });
    operator.onResult = (result) => lab.advance(script, result);
    if (clients !== undefined) {
      clients.attach(maker, world);
      clients.onRest = () => lab.resume(script, clients.now);
    }
    lab.resume(script, 0);
    return recordToEnd(world, operator, recorder, clients, this.budget.enforce);
  }

  stopWatching(): void {
    this.isWatched = false;
    this.watch.stop();
  }

  /** The deployment waits for all services. After it, the ports of other services are still worth a visit. */
  private waitsFor(service: string): boolean {
    const { results, scenario } = this.lab;
    return (
      results.length < scenario.compose!.stepCount || this.plan.endpoints.every((each) => each.service === service)
    );
  }
}
