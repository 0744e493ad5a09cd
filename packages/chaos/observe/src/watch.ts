// Watches one run of a drill from inside its trial. Watching does not change the run.

import { HostNode, type NodeMaker } from '@netreel/host';
import { watchPackets } from '@netreel/lab';
import { hasPower } from '@netreel/reach';
import { MILLISECOND, type SimTime, isClusterHost } from '@netreel/sim';
import { type Judge, type LabFold, liveLab, readLoad } from '@netreel/views';
import type { StepResult, StepRole, Workload, World } from '@netreel/world';
import { type ContainerState, containersOf } from './containers.js';
import { type Downtime, DowntimeWatch, type Listener, listenersOf } from './downtimes.js';
import { type HostEngine, engineOf } from './engines.js';
import { type FailedFlow, FailedFlowWatch } from './failed-flows.js';
import { type DataCall, FileCallLog } from './file-calls.js';
import { type Connection, type Flow, type Refusal, openConnections } from './flows.js';
import { type ObservedGroup, observedGroupOf } from './groups.js';
import { type GrowthObservation, GrowthWatch, type Round } from './growth.js';
import { type HarmObservation, type HarmOrder, HarmWatch } from './harm.js';
import { type ObservedHistory, observedHistoryOf } from './history.js';
import { type Layout, layoutsOf } from './layouts.js';
import { type LogLine, lastLinesOf, newLogLines } from './logs.js';
import { type OutsideObservation, OutsideWatch } from './outside.js';
import { type Activity, type PacketLoss, PacketTally } from './packet-tally.js';
import { type Reach, ReachLog } from './reach.js';
import { type SharedFile, SharedFileWatch } from './shared-files.js';
import { StartReadLog } from './start-reads.js';
import { type Stop, watchStops } from './stops.js';
import { SubscriptionLog } from './subscriptions.js';
import { type SwarmState, swarmOf } from './swarm.js';
import { withoutTests } from './without-tests.js';
import { type FolderWrites, WriteTally } from './writes.js';

type Span = Pick<StepResult, 'startedAt' | 'endedAt'>;

/** When the fault of a run holds. A run without a fault is watched over the same time. */
export interface WatchOrder {
  /** The index of the wait in which it happens, among the scenario's steps. */
  readonly waitIndex: number;
  /** The part of that wait that is watched, if not all of it. */
  readonly span?: Span;
  /** From the start of the wait to the fault. */
  readonly warmupNs: number;
  readonly lastingNs: number;
  /** The moment of the fault's first step, if the run has one. */
  readonly from?: SimTime | undefined;
  /** Asks what each workload reaches. `writers` are names of workloads; `uniqueText` is for `ReachLog`. */
  readonly reach?: { readonly writers: readonly string[]; readonly uniqueText: string };
  readonly harm?: HarmOrder;
  readonly rounds?: readonly Round[] | undefined;
  readonly logsFileCalls?: true;
  readonly listsFiles?: true;
  readonly watchesEngines?: true;
}

/** A workload that began before the wait. */
export interface ObservedWorkload extends Pick<Workload, 'isBare' | 'targets'> {
  readonly name: string;
  /** The host or router that sent its requests. */
  readonly host: string;
  readonly startedAt: SimTime;
  readonly group?: ObservedGroup;
  /** Of a checked workload. */
  readonly history?: ObservedHistory;
  /** Absent if the workload gave no result for each request. */
  readonly load?: NonNullable<ReturnType<typeof readLoad>>;
  readonly reach?: Reach;
}

/** What a run showed. Containers, logs and losses are those at the end of the wait, before any later step. */
export interface Observation {
  readonly waitAt: SimTime;
  readonly faultAt: SimTime;
  readonly workloads: readonly ObservedWorkload[];
  readonly containers: readonly ContainerState[];
  /** False if a check under `always` was untrue, and its `within` not yet over. */
  readonly isSettled: boolean;
  readonly activity: readonly Activity[];
  readonly logs: readonly LogLine[];
  readonly losses: readonly PacketLoss[];
  /** In the second half of the time after the fault; absent if there are none. */
  readonly failedFlows?: readonly FailedFlow[];
  /** The number of packets that faults dropped. */
  readonly faultedPackets: number;
  readonly flows: readonly Flow[];
  readonly connections: readonly Connection[];
  readonly refusals: readonly Refusal[];
  /** Of a run with a fault; absent if there are none. */
  readonly downtimes?: readonly Downtime[];
  readonly swarm: SwarmState | undefined;
  readonly writes: readonly FolderWrites[];
  /** Absent if there are none. */
  readonly sharedFiles?: readonly SharedFile[];
  readonly stops: readonly Stop[];
  readonly outside: OutsideObservation;
  /** From the fault on, if they were asked for. */
  readonly fileCalls?: readonly DataCall[];
  /** If they were asked for. */
  readonly engines?: readonly HostEngine[];
  /** If they were asked for. */
  readonly layouts?: readonly Layout[];
  /** The commands that began with the fault or deploy a version after that, and have ended. */
  readonly commands: readonly Pick<StepResult, 'exit' | 'stderr'>[];
  /** The last lines of what the first step that failed has printed. */
  readonly failedOutput: readonly string[];
  /** Its trails go on to the end of the run. */
  readonly harm?: HarmObservation;
  /** Of a soak. */
  readonly growth?: GrowthObservation;
}

export interface WatchedLab {
  readonly world: World;
  readonly maker: NodeMaker;
  readonly judge: Judge;
  readonly subscriptions: SubscriptionLog;
  /** No workload starts before this time. */
  readonly workloadsAt: () => SimTime;
  /** Grows as steps end. */
  readonly results: readonly StepResult[];
}

export const isDeployment = (role: StepRole | undefined): boolean => role === 'rollout' || role === 'engine-upgrade';

/** A fault begins at a multiple of this, so that its moment reads well. */
const GRAIN_NS = 100 * MILLISECOND;

export class DrillWatch {
  private resultsSeen = 0;
  private begun:
    | {
        readonly wait: Span;
        readonly faultAt: SimTime;
        readonly tally: PacketTally;
        readonly failures: FailedFlowWatch;
        readonly sharing: SharedFileWatch;
        readonly starts: StartReadLog;
        readonly unwatch: readonly (() => void)[];
      }
    | undefined;
  private readonly writes = new WriteTally();
  private readonly fileCalls = new FileCallLog();
  private readonly stops: Stop[] = [];
  private seen: Omit<Observation, 'workloads' | 'failedOutput'> | undefined;
  private readonly outside: OutsideWatch;
  private harm: HarmWatch | undefined;
  private growth: GrowthWatch | undefined;
  private ports: DowntimeWatch | undefined;
  private readonly reach: ReachLog | undefined;
  private endHarm: (() => void) | undefined;
  private endEarlyReach: (() => void) | undefined;

  constructor(
    private readonly order: WatchOrder,
    private readonly lab: WatchedLab,
  ) {
    this.outside = new OutsideWatch(lab.maker, lab.world, (...call) => this.harm?.call(...call));
    this.reach = order.reach && new ReachLog(() => this.fold(), order.reach.uniqueText);
  }

  /** Undefined before the end of the wait. */
  get containers(): Observation['containers'] | undefined {
    return this.seen?.containers;
  }

  /** Called before each window, with the time of the next work. */
  before(next: SimTime): void {
    const { results, workloadsAt } = this.lab;
    if (this.order.harm && !this.harm && workloadsAt() <= next + GRAIN_NS) this.watchHarm(this.order.harm);
    if (this.reach && !this.begun && workloadsAt() <= next + GRAIN_NS) this.endEarlyReach ??= this.watchEarlyReach();
    const { span } = this.order;
    if (span && !this.begun && next >= span.startedAt) this.begin(span);
    while (!span && !this.begun && this.resultsSeen < results.length) {
      const result = results[this.resultsSeen++]!;
      if (result.index === this.order.waitIndex) this.begin(result);
    }
    if (this.begun && !this.seen) this.outside.before(next);
    if (!this.seen) this.ports?.before(next);
    this.harm?.before(next);
    this.growth?.before(next);
    if (this.begun !== undefined && next >= this.begun.wait.endedAt) this.look();
  }

  /** Ends the trails, so that another watch can take over. */
  close(): void {
    this.endHarm?.();
  }

  /** Undefined if the run did not reach the end of the wait. `partOf` narrows a workload's result to the span. */
  observation(partOf = (workload: ObservedWorkload) => workload): Observation | undefined {
    this.before(this.lab.world.until);
    if (this.seen === undefined) return undefined;
    const { waitAt, faultAt } = this.seen;
    const workloads = observedWorkloadsOf(this.lab.results, waitAt)
      .map(partOf)
      .map((workload) => {
        const { name, load, history } = workload;
        const seen = load && this.reach?.ofWorkload(load, this.order.reach!.writers.includes(name), faultAt);
        // A checked workload proves its writes by reading, also if no text or file shows them.
        const written = seen?.written.length === 0 ? seen.reached.slice(0, 1) : seen?.written;
        const reach = history && seen ? { ...seen, written: written!, unchecked: [] } : seen;
        return { ...workload, ...(reach && { reach }) };
      });
    const failed = this.lab.results.find(
      ({ step, complaints }) => step.kind === 'command' && step.workload === undefined && complaints.length > 0,
    );
    const failedOutput = failed ? [failed.stdout, failed.stderr].flatMap(lastLinesOf) : [];
    const tests = workloads.flatMap(({ load }) => (load?.isSerial ? load.target : []));
    return {
      ...this.seen,
      ...withoutTests(this.seen, tests),
      workloads,
      failedOutput,
      ...(this.harm && { harm: this.harm.end(workloads) }),
      ...(this.growth && { growth: this.growth.end() }),
    };
  }

  private watchHarm(order: HarmOrder): void {
    const { maker, world, subscriptions } = this.lab;
    const parts = { fold: () => this.fold(), hosts: () => this.hosts(), subscriptions };
    const harm = (this.harm = new HarmWatch(order, parts, this.order.from));
    maker.onActivity = (activity) => harm.activity(activity);
    // Only the later watch of `begin` hears of the packets that faults drop.
    this.endHarm = watchPackets(maker, world, harm, 0);
  }

  /** A write that is made once comes before the wait. */
  private watchEarlyReach(): () => void {
    const { maker, world } = this.lab;
    maker.onActivity = (activity) => {
      this.harm?.activity(activity);
      this.reach!.activity(activity);
    };
    return watchPackets(maker, world, new PacketTally(() => this.fold(), 0, this.reach), 0);
  }

  private begin(wait: Span): void {
    this.endEarlyReach?.();
    const faultAt = Math.ceil((wait.startedAt + this.order.warmupNs) / GRAIN_NS) * GRAIN_NS;
    const faultEndsAt = faultAt + this.order.lastingNs;
    const failures = new FailedFlowWatch(() => this.fold(), (faultEndsAt + wait.endedAt) / 2);
    const tally = new PacketTally(() => this.fold(), faultEndsAt, this.reach, failures);
    const { maker, world } = this.lab;
    const from = this.order.from ?? faultAt;
    const { rounds } = this.order;
    this.growth =
      rounds
      && new GrowthWatch(
        rounds,
        faultAt,
        () => this.fold(),
        () => this.hosts(),
      );
    if (this.order.from !== undefined) this.ports = new DowntimeWatch(() => this.listeners());
    const { harm } = this;
    harm?.schedule(wait.startedAt, faultEndsAt);
    maker.onActivity = (activity) => {
      const { at, container, file } = activity;
      harm?.activity(activity);
      this.reach?.activity(activity);
      if (file === undefined || at < from) return;
      this.writes.see(container, file.call, file.path, at);
      if (this.order.logsFileCalls) this.fileCalls.see(activity);
    };
    const sharing = new SharedFileWatch(wait.startedAt);
    const earlier = this.hosts().flatMap(({ live }) => [...live.tables.engine.containers.values()]);
    const starts = new StartReadLog(from, earlier);
    maker.onFileUse = (use) => {
      sharing.see(use);
      starts.see(use);
      harm?.fileUse(use);
    };
    this.begun = {
      wait,
      faultAt,
      tally,
      failures,
      sharing,
      starts,
      unwatch: [
        watchPackets(maker, world, tally, from),
        () => {
          maker.onActivity = harm && ((activity) => harm.activity(activity));
          maker.onFileUse = undefined;
        },
        ...this.hosts().map(({ node, live }) => watchStops(live, () => world.machines[node]!.now(), this.stops)),
      ],
    };
  }

  private look(): void {
    if (this.seen !== undefined) return;
    const { wait, faultAt, tally, failures, sharing, starts, unwatch } = this.begun!;
    const fold = this.fold();
    for (const each of unwatch) each();
    const { from = faultAt } = this.order;
    const commands = this.lab.results.filter(
      ({ step }) => step.kind === 'command' && (step.at === from || (isDeployment(step.role) && step.at! > from)),
    );
    const failedFlows = failures.finish(wait.endedAt);
    const downtimes = this.ports?.downtimes ?? [];
    const sharedFiles = sharing.all();
    this.seen = {
      waitAt: wait.startedAt,
      faultAt,
      isSettled: this.lab.judge.rest(wait.endedAt),
      containers: this.hosts().flatMap(({ name, live }) =>
        containersOf(name, live, from).map((each) => starts.addTo(each, live)),
      ),
      activity: tally.activity(),
      losses: tally.losses(),
      ...(failedFlows.length > 0 && { failedFlows }),
      faultedPackets: tally.faultedPackets,
      flows: tally.flows.all(),
      connections: openConnections(fold),
      writes: this.writes.all(),
      ...(sharedFiles.length > 0 && { sharedFiles }),
      ...(this.order.logsFileCalls && { fileCalls: this.fileCalls.all() }),
      ...(this.order.watchesEngines && { engines: this.hosts().map(({ name, live }) => engineOf(name, live, from)) }),
      ...(this.order.listsFiles && { layouts: layoutsOf(this.hosts()) }),
      refusals: tally.flows.refusals,
      ...(downtimes.length > 0 && { downtimes }),
      swarm: swarmOf(fold),
      outside: this.outside.between(wait.startedAt, wait.endedAt),
      logs: newLogLines(fold, wait.startedAt, faultAt),
      stops: this.stops.filter(({ signalledAt }) => signalledAt >= from),
      commands: commands.map(({ exit, stderr }) => ({ exit, stderr })),
    };
  }

  private listeners(): Listener[] {
    const { nodes } = this.lab.maker;
    return this.hosts().flatMap(({ node, name }) => listenersOf(name, () => nodes.get(node) as HostNode));
  }

  private hosts(): { node: number; name: string; live: HostNode }[] {
    return this.fold()
      .hosts()
      .filter(hasPower)
      .filter(({ node }) => isClusterHost(this.lab.world.lab.nodes[node]!))
      .map(({ node, name }) => ({ node, name, live: this.lab.maker.nodes.get(node) as HostNode }));
  }

  private fold(): LabFold {
    return liveLab(this.lab.world.lab, this.lab.maker.nodes);
  }
}

/** The results of the workloads that began before the wait, in the order of their steps. */
export function observedWorkloadsOf(results: readonly StepResult[], waitAt: SimTime): ObservedWorkload[] {
  return [...results]
    .sort((a, b) => a.index - b.index)
    .flatMap(({ step, startedAt, endedAt, stdout }) => {
      if (step.kind !== 'command' || step.workload === undefined || startedAt > waitAt) return [];
      const load = readLoad(stdout);
      const { name, isBare, targets } = step.workload;
      return {
        name,
        host: step.host,
        startedAt,
        ...(load && { load }),
        ...(isBare && { isBare }),
        ...(targets && { targets }),
        ...observedHistoryOf(step.workload, stdout, endedAt),
        ...observedGroupOf(step.workload, stdout),
      };
    });
}
