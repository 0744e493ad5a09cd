// Runs the checked workloads of a scenario or a test: starts them, orders their reads, and collects what their judge
// needs. `FinalReadOrders` decides when.

import { type HistoryPart, joinHistoryParts } from '@netreel/checkers';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, type LabSpec, type SimTime, isRecord, recordOf } from '@netreel/sim';
import type { Order } from '../operator.js';
import { SideEffectLog } from './side-effect-log.js';

/** One checked workload, from its start to its last read. */
export class WorkloadRun {
  calibratedAt: SimTime | undefined = undefined;
  /** When it first handed over its history, after its work. */
  readAt: SimTime | undefined = undefined;
  /** When it last did. */
  lastReadAt: SimTime = 0;
  /** How often its final reads have come to an end while its clients stayed. */
  finalReadCount = 0;
  /** How often its clients have begun or resumed their work on a store that needs no server. */
  localStarts = 0;
  /** Its programs have written the files of that store. */
  isEmbedded = false;
  /** Hears of each order, for clients that run on no node. */
  onOrder: ((order: 'read' | 'settle') => void) | undefined = undefined;
  private readonly parts: string[] = [];

  /** `node` is undefined if its clients are the functions of a test. */
  constructor(
    readonly recordName: string,
    readonly node: number | undefined,
    readonly startedAt: SimTime,
  ) {}

  /** Takes the next part of its history. An empty one ends its calibration. */
  receive(part: string, at: SimTime): void {
    this.calibratedAt ??= at;
    if (part === '') return;
    this.readAt ??= at;
    this.lastReadAt = at;
    this.parts.push(part);
    if ((JSON.parse(part) as HistoryPart).endsFinalReads === true) this.finalReadCount++;
  }

  /** What its clients have handed over, as they would print it. Undefined before the first part. */
  historyText(isInterrupted: boolean): string | undefined {
    return this.parts.length === 0 ? undefined : joinHistoryParts(this.parts, isInterrupted);
  }

  /** `read` asks for reads between two steps, and `settle` for the final ones. */
  order(order: 'read' | 'settle', at: SimTime): Order {
    const type = order === 'read' ? 'FinalReadsDeferred' : 'FinalReadsOrdered';
    this.onOrder?.(order);
    return { node: this.node ?? 0, at, body: recordOf(hostInputs, { type, workload: this.recordName }) };
  }
}

export class WorkloadRunner {
  private readonly runs = new Map<string, WorkloadRun>();
  readonly sideEffects: SideEffectLog;

  constructor(private readonly lab: LabSpec) {
    this.sideEffects = new SideEffectLog(lab);
  }

  /** The orders that go before the command of its clients. */
  start(run: WorkloadRun, targets: readonly string[]): Order[] {
    const { startedAt: at } = run;
    this.runs.set(run.recordName, run);
    const body = recordOf(hostInputs, { type: 'SideEffectsRequested', targets });
    const requests = this.lab.nodes.map((_, node) => ({ node, at, body }));
    return run.node === undefined ? requests : [...requests, run.order('read', at)];
  }

  observe(node: number, record: HistoryRecord): void {
    const { body, at } = record;
    if (isRecord(hostEvents, body, 'InterimHistoryKept')) this.runs.get(body.workload)?.receive(body.history, at);
    else if (isRecord(hostEvents, body, 'SideEffectSeen') && (body.kind === 'local' || body.kind === 'embedded')) {
      const run = this.runs.get(body.subject);
      if (run !== undefined && body.kind === 'local') run.localStarts++;
      else if (run !== undefined) run.isEmbedded = true;
    } else this.sideEffects.observe(node, record);
  }
}
