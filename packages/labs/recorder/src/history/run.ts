// A run as a history: what its links and faults did to each pair of hosts, and when hosts and containers were down.

import {
  type Downtime,
  type FaultRule,
  type NetworkHistory,
  STRUCK_SUFFIX,
  hostEvents,
  isFrom,
  ruleOf,
} from '@netreel/host';
import { isOutcome, isWorkloadInput, manifestOf, recordsInOrder, type withRun } from '@netreel/lab';
import { DowntimeLog, TableError, windowOf, writeLength } from '@netreel/network-history';
import { type HistoryRecord, type LabSpec, isClusterHost, isRecordIn } from '@netreel/sim';
import { CONTAINERS_NOTE } from './container-gaps.js';
import { RunContainers } from './run-containers.js';
import { type RuleSpan, isAboutPaths, runPaths } from './run-paths.js';

type Journal = Parameters<Parameters<typeof withRun>[4]>[0];

/** Throws a TableError or a UserError. */
export async function runHistory(journal: Journal, run: string): Promise<NetworkHistory> {
  const lab = (await manifestOf(journal, run)).lab as unknown as LabSpec;
  const past = new RunPast(lab);
  for await (const batch of recordsInOrder(journal, run, lab))
    for (const { node, record } of batch) past.see(node, record);
  const summary: unknown = await journal.summary(run);
  const endNs = Math.max(isOutcome(summary) ? summary.virtualNs : 0, past.lastNs + 1);
  const [beganNs, cause] = past.beginning();
  const whole = { format: 'run', lengthNs: endNs, paths: [], notes: [], caveats: [] };
  const { downtimes } = windowOf({ ...whole, downtimes: past.downtimes(beganNs, endNs) }, beganNs, endNs);
  const paths = runPaths(lab, { spans: past.spans, beganNs, endNs, tracesBeganNs: past.tracesBeganNs });
  const names = [
    ...new Set(past.spans.filter(({ rule }) => isLeftOut(rule)).map(({ rule }) => rule.id.split('/')[0]!)),
  ];
  const leftOut =
    'faults that choose their traffic, or act inside of a host or on its disks, names, clocks or programs'
    + (names.length === 0 ? '' : ` (here ${names.slice(0, 10).join(', ')})`);
  if (paths.length + downtimes.length === 0)
    throw new TableError(`${run} has no delay, loss, rate or downtime; a history leaves out ${leftOut}`);
  const notes = [
    ...(beganNs > 0 ? [`It begins with the run's first ${cause}, after ${writeLength(beganNs)}.`] : []),
    'Jitter and bursts of loss count by their means. Each path has a line of its own, also where a link was shared.',
    `Left out: ${leftOut}.`,
    CONTAINERS_NOTE,
  ];
  return { ...whole, lengthNs: endNs - beganNs, paths, downtimes, notes };
}

const isLeftOut = (rule: FaultRule): boolean =>
  !isAboutPaths(rule)
  && !['power-loss', 'pause', 'replay-downtimes'].includes(rule.effect.kind)
  && !(rule.effect.kind === 'container' && rule.effect.action !== 'reset');

class RunPast {
  readonly spans: RuleSpan[] = [];
  lastNs = 0;
  /** Undefined while they wait for a workload. */
  tracesBeganNs: number | undefined;
  private workloadNs: number | undefined;
  /** Every node records every rule, so one is enough. */
  private readonly witness: number;
  private readonly openSpans = new Map<string, RuleSpan>();
  /** By node and id. */
  private readonly rules: readonly Map<string, FaultRule>[];
  private readonly hosts = new DowntimeLog();
  private readonly unpowered = new Set<number>();
  private readonly containers = new RunContainers();

  constructor(private readonly lab: LabSpec) {
    this.witness = lab.nodes.findIndex(isClusterHost);
    this.rules = lab.nodes.map(() => new Map());
    this.tracesBeganNs = lab.underlay.tracesAwaitWorkload ? undefined : 0;
  }

  see(node: number, { at, body }: HistoryRecord): void {
    const [spec, rules] = [this.lab.nodes[node]!, this.rules[node]!];
    this.lastNs = at;
    if (isWorkloadInput(body)) this.workloadNs ??= at;
    if (!isRecordIn(hostEvents, body)) return this.containers.see(at, spec.name, body, rules);
    if (body.type === 'FirstWorkloadBegan') this.workloadNs = this.tracesBeganNs = at;
    else if (body.type === 'FaultAdded') this.change(node, at, ruleOf(body.rule).id, ruleOf(body.rule));
    else if (body.type === 'FaultRemoved') this.change(node, at, body.id);
    else if (body.type === 'PowerReturned') this.unpowered.delete(node);
    else if (body.type === 'PowerLost') {
      this.unpowered.add(node);
      this.containers.gaps.hostEnded(spec.name);
    }
    if (!/^(?:Fault(?:Added|Removed)|Power)/.test(body.type) || !isClusterHost(spec)) return;
    const isPaused = [...rules.values()].some((rule) => rule.effect.kind === 'pause' && isFrom(rule, spec.name));
    this.hosts.note(at, spec.name, '', this.unpowered.has(node) ? 'killed' : isPaused ? 'paused' : 'up');
  }

  /** The set-up ends with the first workload, unless a fault was over by then. */
  beginning(): readonly [ns: number, cause: string] {
    const { workloadNs, spans } = this;
    if (workloadNs !== undefined && spans.every(({ untilNs }) => untilNs > workloadNs)) return [workloadNs, 'workload'];
    return [spans[0]?.fromNs ?? 0, 'fault'];
  }

  downtimes(beganNs: number, endNs: number): Downtime[] {
    const all = [...this.hosts.until(endNs), ...this.containers.gaps.downtimes(beganNs, endNs)];
    return all.sort((one, other) => one.fromNs - other.fromNs);
  }

  /** Without `rule`, the one with this id has ended. */
  private change(node: number, atNs: number, id: string, rule?: FaultRule): void {
    if (rule === undefined) this.rules[node]!.delete(id);
    else this.rules[node]!.set(id, rule);
    if (node !== this.witness || id.endsWith(STRUCK_SUFFIX)) return;
    const open = this.openSpans.get(id);
    if (open !== undefined) open.untilNs = atNs;
    this.openSpans.delete(id);
    if (rule === undefined) return;
    const span = { rule, fromNs: atNs, untilNs: Infinity };
    this.openSpans.set(id, span);
    this.spans.push(span);
  }
}
