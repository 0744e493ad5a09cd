// What a run without faults shows about the span in which faults are to come: when the servers are up, and what runs.

import { CallWatch, EMBEDDED_DNS, HostNode, type LiveNode } from '@netreel/host';
import { type HistoryRecord, MILLISECOND, type SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import { type Inventory, inventoryOf, referenceOf } from './inventory.js';
import type { Probe, ProbedLab } from './probe.js';
import { type RouteUse, Routes } from './routes.js';
import { type ServerUse, ServerUses, isConnecting } from './server-uses.js';

export interface SurveyResult {
  /** The last time in the first half of the span at which a container began to listen, or became healthy. */
  readonly readyAt: SimTime;
  /** Those containers, by their names in a fault. */
  readonly servers: readonly string[];
  readonly uses: readonly ServerUse[];
  readonly routes: readonly RouteUse[];
  /** The workloads whose own programs have written their store's files, and have reached no server. */
  readonly embedded: readonly string[];
  /** At the end of the span. */
  readonly inventory: Inventory;
}

const SAMPLE_EVERY_NS = 100 * MILLISECOND;

export const surveyProbe = (
  { fold, maker, world, results }: ProbedLab,
  span: readonly [SimTime, SimTime],
): Probe<SurveyResult> => {
  const routes = new Routes(span[0]);
  CallWatch.add(maker, world.machines, [routes]);
  return new Survey(span, fold, maker.nodes, results, routes);
};

class Survey {
  /** By id: the container's name in a fault. */
  private readonly ready = new Map<string, string>();
  private readyAt: SimTime;
  private sampledAt: SimTime = 0;
  private inventory: Inventory | undefined;
  private uses: ServerUses | undefined;
  readonly watches = isConnecting;

  constructor(
    private readonly span: readonly [SimTime, SimTime],
    private readonly fold: LabFold,
    private readonly nodes: ReadonlyMap<number, LiveNode>,
    private readonly results: ProbedLab['results'],
    private readonly routes: Routes,
  ) {
    [this.readyAt] = span;
  }

  see(node: number, record: HistoryRecord): void {
    this.uses?.see(node, record);
  }

  /** Called before each window. All before `now` has been executed, and nothing happens until `next`. */
  before(now: SimTime, next: SimTime): void {
    const [from, to] = this.span;
    if (next >= from) this.uses ??= new ServerUses(this.fold, now);
    if (next >= to) this.inventory ??= inventoryOf(this.fold);
    if (now > (from + to) / 2 || next - this.sampledAt < SAMPLE_EVERY_NS) return;
    this.sampledAt = next;
    const { size } = this.ready;
    for (const node of this.nodes.values()) if (node instanceof HostNode) this.sample(node);
    if (this.ready.size > size) this.readyAt = Math.max(this.readyAt, now);
  }

  end(): SurveyResult {
    return {
      readyAt: this.readyAt,
      servers: [...this.ready.values()],
      uses: this.uses?.all() ?? [],
      routes: this.routes.all(),
      embedded: this.results.flatMap(({ step, isEmbedded }) =>
        isEmbedded && step.kind === 'command' ? step.workload!.name : [],
      ),
      inventory: this.inventory ?? inventoryOf(this.fold),
    };
  }

  private sample({ kernel, tables }: HostNode): void {
    for (const row of tables.engine.containers.values()) {
      const { id, netns, health } = row;
      if (netns === '' || this.ready.has(id) || health?.status === 'starting') continue;
      if (acceptsConnections(kernel, netns) || health?.status === 'healthy') this.ready.set(id, referenceOf(row));
    }
  }
}

const LOOPBACK = 0x7f00_0001;

/** The loopback does not count: a database that is being initialised may listen there. */
export const acceptsConnections = (kernel: HostNode['kernel'], netns: string): boolean =>
  [...(kernel.stack(netns)?.listeners() ?? [])].some(
    (socket) => 'accept' in socket && socket.localAddress !== EMBEDDED_DNS && socket.localAddress !== LOOPBACK,
  );
