// A drill: each service under each fault. Every cell has a short run first, and a long one only if the system has not
// recovered by then and still could. A cell is a function of the scenario and its seed, whatever runs it.

import { EXIT, UserError } from '@netreel/errors';
import type { ContainerState, WorkerPool, Verdict } from '@netreel/explore';
import { MILLISECOND, SECOND, writeDuration } from '@netreel/sim';
import { type CaveatGroup, mergeCaveats } from '@netreel/views';
import { serviceImagesOf } from '../images/fidelity.js';
import { type Subject, cellOf, emptyCell, faultMoment, cannotRecover, withDependence } from './cell.js';
import { type Control, STEADY_NS, warmupFor, controlOf, failureLines, fittedTo } from './control.js';
import { DRILL_FAULTS, type DrillFaultName } from './faults.js';
import { SHOWN_WARMUP_NS } from './requests.js';
import type { DrillScript, Timing, Written } from './script.js';
import type { Cell, DrillSettings, DrillTable } from './table.js';
import { type TargetChoice, isNeeded, obstacleTo, targetsOf } from './targets.js';

export interface DrillOptions extends DrillSettings, TargetChoice {
  readonly faults?: readonly DrillFaultName[] | undefined;
  /** Wall time for one run. */
  readonly runTimeMs?: number | undefined;
}

export interface DrillHost {
  readonly pool: WorkerPool;
  /** Ends the drill at once, with the cells that are done. */
  readonly signal?: AbortSignal;
  /** Called when the number of cells is known, and after each cell. */
  advanced?(done: number, all: number): void;
}

export interface DrillResult {
  readonly table: DrillTable;
  /** For each cell of the table, the contents of its scenario file. Cells that share a run share the object. */
  readonly scenarios: readonly (Written | undefined)[];
  /** The texts of the files that those scenarios name. */
  readonly files: Readonly<Record<string, string>>;
}

interface Run {
  readonly content: Written;
  readonly verdict: Verdict;
}

/** The requests of a short run go on for this long after the fault. */
const SHORT_NS = 2 * STEADY_NS;
/** A kill is over at once, but a fault needs a duration to end. */
const INSTANT_NS = MILLISECOND;
/** The most runs that look for a healthy start. */
const CONTROLS_MAX = 4;
/** Without a given limit, the first run may take `firstMs`, and later ones `factor` times what it took. */
const RUN_TIME = { firstMs: 600_000, factor: 40, leastMs: 120_000 } as const;

class Interrupted extends Error {}

export class Drill {
  /** By scenario: the services of one host share the run of its power loss. */
  private readonly runs = new Map<string, Promise<Run>>();
  private readonly interrupted: Promise<undefined>;
  private limitMs: number;

  constructor(private readonly script: DrillScript, private readonly host: DrillHost,
    private readonly options: DrillOptions) {
    this.limitMs = options.runTimeMs ?? RUN_TIME.firstMs;
    this.interrupted = new Promise((resolve) => { host.signal?.addEventListener('abort', () => resolve(undefined)); });
  }

  /** Throws a `UserError` unless the system has proved healthy without a fault. */
  async run(name: string): Promise<DrillResult> {
    const { lastingNs, delayNs, withinNs } = this.options;
    const settings = { lastingNs, delayNs, withinNs };
    const control = await this.findControl().catch((error: unknown) => {
      throw error instanceof Interrupted ? new UserError(EXIT.interrupted, 'interrupted before the first cell') : error;
    });
    const { targets, notes } = targetsOf(control, this.options, this.script.clients);
    const faults = (Object.keys(DRILL_FAULTS) as DrillFaultName[])
      .filter((fault) => this.options.faults?.includes(fault) !== false);
    const subjects = targets.flatMap((target) => faults.map((fault) => ({ target, fault, settings })));
    let count = 0;
    this.host.advanced?.(count, subjects.length);
    // A worker keeps the set-up until the first fault that it meets, and has to repeat it for an earlier one.
    const judged = new Map([...subjects].sort((a, b) => faultMoment(a.fault, control) - faultMoment(b.fault, control))
      .map((subject) => [subject, this.judge(subject, control)]));
    const done = (await Promise.all(subjects.map((subject) => judged.get(subject)!.then((each) => {
      this.host.advanced?.(++count, subjects.length);
      return [each];
    }, (error: unknown) => {
      if (error instanceof Interrupted || this.host.signal?.aborted === true) return [];
      throw error;
    })))).flat();
    const caveats: CaveatGroup[] = [control.verdict, ...done.map(({ run }) => run?.verdict)]
      .flatMap((verdict) => verdict?.caveats ?? []);
    const isOwn = ({ name }: ContainerState): boolean => !this.script.clients.includes(name);
    return { scenarios: done.map(({ run }) => run?.content), files: this.script.written.files,
      table: { name, seed: this.script.written.seed, ...settings, services: targets.map((each) => each.name), faults,
        images: serviceImagesOf(control.seen.containers.filter(isOwn), caveats),
        cells: withDependence(done.map(({ cell }) => cell)), notes, caveats: mergeCaveats(caveats) } };
  }

  /** Runs the scenario without a fault, and moves the fault later until the system has started by then. */
  private async findControl(): Promise<Control> {
    const { lastingNs, withinNs, runTimeMs } = this.options;
    let timing: Timing = { warmupNs: SHOWN_WARMUP_NS + SECOND, lastingNs,
      afterNs: Math.min(SHORT_NS, withinNs + STEADY_NS), tailNs: 2 * SECOND, leadsNs: new Map() };
    for (let attempt = 1; ; attempt++) {
      const startedMs = performance.now();
      const { verdict } = await this.runOnce(timing);
      this.limitMs = runTimeMs ?? Math.max(RUN_TIME.leastMs, RUN_TIME.factor * (performance.now() - startedMs));
      const control = this.controlOf(timing, verdict);
      if (control === undefined) throw this.unhealthy(failureLines(verdict));
      const { seen, problems } = control;
      const fitted = fittedTo(timing, seen);
      const warmupNs = Math.max(warmupFor(seen) ?? Infinity, SHOWN_WARMUP_NS + SECOND);
      const next = { ...fitted, warmupNs: Math.min(warmupNs, withinNs + SHOWN_WARMUP_NS) };
      const hasLeads = [...fitted.leadsNs].every(([name, ns]) => ns === (timing.leadsNs.get(name) ?? 0));
      const isLast = attempt === CONTROLS_MAX || this.runs.has(JSON.stringify(this.script.content(next)));
      if (problems.length > 0) {
        if (isLast || verdict.failures.some(({ at }) => at < seen.waitAt)) throw this.unhealthy(problems);
      } else if (isLast || (hasLeads && next.warmupNs >= timing.warmupNs)) return { ...control, timing: fitted };
      timing = next;
    }
  }

  private async judge(subject: Subject, control: Control): Promise<{ readonly cell: Cell; readonly run?: Run }> {
    const { target, fault, settings } = subject;
    const obstacle = obstacleTo(fault, target, control);
    if (obstacle !== undefined) return { cell: emptyCell(subject, control, 'skipped', [obstacle]) };
    const row = DRILL_FAULTS[fault];
    const injection = { at: faultMoment(fault, control), fault: { ...row.written(target, settings),
      for: writeDuration(row.isInstant === true ? INSTANT_NS : settings.lastingNs), id: 'drill' } };
    const short = await this.runOnce(control.timing, injection);
    const cell = cellOf(subject, control, short.verdict);
    const { observation: seen } = short.verdict;
    const isFinal = seen === undefined || cell.state === 'check-failed'
      || (cell.state === 'not-recovered' ? cannotRecover(cell, seen) : seen.isSettled);
    if (isFinal) return { cell, run: short };
    const timing = { ...control.timing, afterNs: settings.withinNs + STEADY_NS };
    const [usual, long] = await Promise.all([this.runOnce(timing), this.runOnce(timing, injection)]);
    const longControl = this.controlOf(timing, usual.verdict);
    if (longControl?.problems.length === 0) return { cell: cellOf(subject, longControl, long.verdict), run: long };
    const problems = (longControl?.problems ?? failureLines(usual.verdict))
      .map((each) => `a longer run fails even without a fault: ${each}`);
    return { cell: emptyCell(subject, control, 'unfinished', problems), run: long };
  }

  private runOnce(timing: Timing, injection?: Parameters<DrillScript['content']>[1]): Promise<Run> {
    const content = this.script.content(timing, injection);
    const key = JSON.stringify(content);
    if (!this.runs.has(key)) this.runs.set(key, this.execute(content, timing));
    return this.runs.get(key)!;
  }

  private async execute(content: Written, { warmupNs, lastingNs }: Timing): Promise<Run> {
    const { pool, signal } = this.host;
    const job = { scenario: content, files: this.script.written.files, limitMs: this.limitMs,
      drill: { waitIndex: this.script.waitIndex, warmupNs, lastingNs } };
    const report = await Promise.race([this.interrupted, pool.run(job, () => signal?.aborted !== true)]);
    if (report === undefined) throw new Interrupted();
    if ('refused' in report) throw new UserError(EXIT.wrong, `the scenario cannot be drilled: ${report.refused}`);
    return { content, verdict: report };
  }

  private controlOf(timing: Timing, verdict: Verdict): Control | undefined {
    return controlOf(timing, verdict, (containers) => isNeeded(this.options, containers));
  }

  private unhealthy(problems: readonly string[]): UserError {
    const hint = this.script.hasOwnFaults ? 'The scenario has faults of its own, which a drill keeps.'
      : 'Mend that first. --within gives a slow start more time, and --exclude leaves a broken service out.';
    const listed = [...new Set(problems)].map((each) => `  ${each}`);
    const lines = ['the system is not healthy even without a fault:', ...listed, hint];
    return new UserError(EXIT.failed, lines.join('\n'));
  }
}
