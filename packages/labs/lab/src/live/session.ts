// One run of a live lab, in the process that drives it: its steps, its clock, its faults and its end.

import { LiveLoop, type Pace, wallClock } from '@netreel/runtime';
import { type LabSpec, MICROSECOND } from '@netreel/sim';
import { summariseFaults } from '@netreel/views';
import type { Scenario } from '@netreel/world';
import type { Outside } from '@netreel/outside';
import type { LabPast } from '../fork/lab-past.js';
import type { Outcome } from '../outcome.js';
import type { PlayedSteps } from '../state-files.js';
import type { ControlHandlers } from './control-server.js';
import type { LabStatus } from './control.js';
import { FaultRegistry } from './fault-registry.js';
import type { HistoryGauge } from './history-gauge.js';
import type { LabEvents, LiveLab } from './lab.js';
import { LivePackets, progressOf } from './live-packets.js';
import { type OutsideOptions, meetOutside } from './meet-outside.js';
import { playSteps } from './play-steps.js';

export interface SessionOptions {
  readonly mode: 'embedded' | 'processes';
  readonly pace: Pace;
  /** Without it published ports stay inside of the lab. */
  readonly outside?: OutsideOptions;
  /** All hosts are in one swarm from the beginning. */
  readonly swarm?: boolean;
  /** The lab ends when its history has so many bytes. */
  readonly historyBytesMax?: number;
}

/** Beside real programs: a frame crosses a bridge in 20 us. */
const MEETING_WINDOW_NS = 50 * MICROSECOND;
/** A host's process that was killed re-executes its past: the end of the lab does not wait for all of it. */
const LAST_WINDOW_MS = 3_000;
const GAUGE_MS = 1_000;

/** `planned` as a lab that goes live now. Its dates begin at the wall clock's, and go on in virtual time. */
export function liveSpec(planned: LabSpec, { mode, pace, outside }: SessionOptions): LabSpec {
  const spec = { epochSeconds: Math.floor(Date.parse(wallClock.date()) / 1000), ...planned, isLive: true };
  if (pace === 'max' || outside === undefined) return spec;
  // Over processes each window costs more than a short one gains.
  return { ...spec, realPrograms: outside.real ?? [], ...(mode === 'embedded' && { windowNs: MEETING_WINDOW_NS }) };
}

export class LiveSession {
  steps: PlayedSteps | undefined;
  outside: Outside | undefined;
  /** What `start` is doing. */
  activity = 'gathers its nodes and reads its history';
  private readonly faults: FaultRegistry;
  private readonly packets: LivePackets | undefined;
  private loop!: LiveLoop;
  private gaugeTimer: NodeJS.Timeout | undefined;
  private running: Promise<void> = Promise.resolve();
  private isFinishing = false;

  constructor(
    private readonly lab: LiveLab,
    private readonly scenario: Scenario,
    private readonly options: SessionOptions,
    private readonly gauge: HistoryGauge,
    private readonly events: LabEvents,
  ) {
    const names = scenario.lab.nodes.map(({ name }) => name);
    this.packets = lab.watchPackets && new LivePackets(lab.watchPackets.bind(lab), names);
    this.faults = new FaultRegistry(lab, scenario.lab);
  }

  /** Resolves when the steps have run and the lab follows its clock. */
  async start(past?: LabPast): Promise<void> {
    const { lab, scenario, options, faults } = this;
    if (past !== undefined) faults.notePast(past);
    // Published ports open once there is a clock for their traffic.
    const early: Parameters<LiveLab['onOutside']>[] = [];
    lab.onOutside = (...news) => void early.push(news);
    this.steps = await playSteps(lab, scenario, faults, options.swarm ?? false, (activity) => {
      this.activity = activity;
    });
    this.activity = 'opens its Docker APIs';
    await lab.store?.();
    this.watchHistory();
    const loop = (this.loop = new LiveLoop(lab, options.pace, () => wallClock.nowMs()));
    lab.clock = () => loop.now();
    lab.onInput = () => loop.wake();
    this.outside = meetOutside(lab, scenario.lab, options, () => loop.stoodNs, this.events.notice);
    for (const news of early) lab.onOutside(...news);
    this.running = loop.run();
    this.running.catch((error: Error) => {
      if (!this.isFinishing) this.events.fail(error);
    });
  }

  /** Returns nothing if a node has not executed the last window. The history is whole without a summary, too. */
  async finish(): Promise<Outcome | undefined> {
    const { lab } = this;
    this.isFinishing = true;
    clearInterval(this.gaugeTimer);
    this.loop.stop();
    const patience = setTimeout(() => lab.abandon?.(), LAST_WINDOW_MS);
    const isWhole = await this.running.then(
      () => true,
      () => false,
    );
    clearTimeout(patience);
    this.outside?.end();
    this.packets?.end();
    const realBytes = this.outside?.figures().sentBytes ?? 0;
    const { run, seed, createdAt } = lab.manifest;
    const { until, records, frames, history, caveats, faults } = await lab.close();
    if (!isWhole) return undefined;
    return {
      run,
      seed,
      mode: this.options.mode,
      verdict: 'held',
      virtualNs: until,
      wallMs: Date.now() - Date.parse(createdAt),
      events: records,
      frames,
      history,
      checks: [],
      caveats,
      ...summariseFaults(faults),
      ...(realBytes === 0 ? {} : { realBytes }),
    };
  }

  status(): Promise<LabStatus> {
    return this.stored({
      virtualNs: this.lab.clock(),
      faults: this.faults.active(),
      ports: this.outside?.ports() ?? [],
      outside: this.outside?.figures() ?? null,
      history: this.gauge.read(wallClock.nowMs()),
    });
  }

  /** The requests about the lab itself. */
  labHandlers(): ControlHandlers {
    const { lab, faults } = this;
    return {
      state: () => this.stored(lab.manifest.run),
      packets: () =>
        this.stored(this.packets?.take(progressOf(lab)) ?? refuse('the packets of this lab are in other processes')),
      progress: () => this.stored(progressOf(lab)),
      step: ({ windows }) => {
        this.loop.step(windows);
        return null;
      },
      shell: ({ shell }) => lab.shells.answer(shell).finally(lab.onInput),
      fault: async ({ faults: request, isRepeated }) => {
        const trouble = faults.carryOut(request, isRepeated);
        if (trouble !== undefined) refuse(trouble);
        const table = faults.lines().join('\n');
        if (request.add !== undefined || request.lift !== undefined) await lab.inputsStored?.();
        return table;
      },
    };
  }

  /** The requests that act on the machine of this process. */
  machineHandlers(): ControlHandlers {
    const outside = (): Outside =>
      this.outside ?? refuse('real programs need --pace 1x: at pace max the lab does not wait for them');
    const node = (host: string): number => this.scenario.lab.nodes.findIndex(({ name }) => name === host);
    return {
      attach: ({ host, container, rootless }) => outside().processes.attach(node(host), container, rootless),
      expect: async ({ host, container, machine, port }) => {
        await outside().machines.expect(node(host), container, machine, port);
        return null;
      },
      join: ({ host, container }) => outside().machines.joined(node(host), container),
    };
  }

  /** Whoever asks may read the history next. A failure of the append ends the lab with its next window. */
  private async stored<T>(answer: T): Promise<T> {
    await this.lab.store?.().catch(() => undefined);
    return answer;
  }

  /** Warns once when room runs short, and ends the lab in good order at its limit. */
  private watchHistory(): void {
    let hasWarned = false;
    this.gaugeTimer = setInterval(() => {
      const { bytes, limitBytes, warning } = this.gauge.read(wallClock.nowMs());
      if (warning !== null && !hasWarned) this.events.notice(warning);
      hasWarned = warning !== null;
      if (limitBytes === null || bytes < limitBytes) return;
      clearInterval(this.gaugeTimer);
      this.events.end(`the history of ${this.lab.manifest.run} has reached --max-history and is kept whole`);
    }, GAUGE_MS).unref();
  }
}

function refuse(reason: string): never {
  throw new Error(reason);
}
