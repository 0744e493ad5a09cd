// Faults that hit the leader of a workload's group. When one is due, all hosts and the router are asked: the group's
// clients name the leader, and the hosts name their members. The fault follows one hop of the underlay later.

import type { FaultRule } from '@netreel/host';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { type AnyRecord, type LabSpec, type RecordNamed, type SimTime, isRecord, recordOf } from '@netreel/sim';
import type { Order } from '../operator.js';
import type { FaultStep } from './spec.js';

const LEADER_SUFFIX = ':leader';

/** What a fault writes in place of a container or a host. It is also the leader's row in a drill. */
export const leaderName = (group: string): string => `${group}${LEADER_SUFFIX}`;
/** Undefined for any other name. */
export const groupOfLeader = (name: string): string | undefined =>
  name.endsWith(LEADER_SUFFIX) ? name.slice(0, -LEADER_SUFFIX.length) : undefined;

type Report = RecordNamed<typeof hostEvents, 'LeaderReported'>;

interface Question {
  readonly step: FaultStep;
  readonly index: number;
  readonly leader: string | undefined;
  /** By the node's name. */
  readonly reports: Map<string, Report>;
}

export class LeaderFaults {
  /** Oldest first. */
  private readonly open: Question[] = [];
  private readonly asked: readonly number[];

  constructor(private readonly lab: LabSpec) {
    this.asked = lab.nodes.flatMap(({ kind }, node) => (kind === 'host' || kind === 'router' ? node : []));
  }

  get isWaiting(): boolean {
    return this.open.length > 0;
  }

  /** `leader` is the answer of clients that run on no node. */
  ask(step: FaultStep, index: number, at: SimTime, leader?: string): Order[] {
    const { fault, group, members } = step.leader!;
    this.open.push({ step, index, leader, reports: new Map() });
    return this.asked.map((node) => ({
      node,
      at,
      body: recordOf(hostInputs, { type: 'LeaderAsked', fault, group, members }),
    }));
  }

  /** After the last report, returns the step with the rules for the member that leads, or with none. */
  take(node: number, report: AnyRecord): Pick<Question, 'step' | 'index'> | undefined {
    if (!isRecord(hostEvents, report, 'LeaderReported')) return undefined;
    const { name } = this.lab.nodes[node]!;
    const question = this.open.find(({ step, reports }) => step.leader!.fault === report.fault && !reports.has(name));
    if (question === undefined) return undefined;
    question.reports.set(name, report);
    if (question.reports.size < this.asked.length) return undefined;
    this.open.splice(this.open.indexOf(question), 1);
    const reports = this.asked
      .map((each) => this.lab.nodes[each]!.name)
      .map((host) => ({ host, ...question.reports.get(host)! }));
    const member = question.leader ?? reports.find(({ leader }) => leader !== '')?.leader ?? '';
    const hosts = reports
      .filter(({ members }) => (members as readonly string[]).includes(member))
      .map(({ host }) => host);
    const { step, index } = question;
    if (hosts.length === 0) return { index, step: { ...step, rules: [] } };
    const rules = step.rules.flatMap((rule) => aimedAt(rule, leaderName(step.leader!.group), member, hosts));
    return { index, step: { ...step, rules, leader: { ...step.leader!, member } } };
  }
}

/** The rule with the member, or its hosts, in place of `name`. The leader leaves the other side of a cut. */
function aimedAt(rule: FaultRule, name: string, member: string, hosts: readonly string[]): FaultRule[] {
  const side = (own: readonly string[], other: readonly string[]): string[] =>
    own.flatMap((each) => (each === name ? hosts : other.includes(name) && hosts.includes(each) ? [] : each));
  const [from, to] = [side(rule.from, rule.to), side(rule.to, rule.from)];
  const peers = rule.inside?.peers?.filter((peer) => rule.inside!.container !== name || peer !== member);
  // An empty list would mean everybody.
  const hasLostAll = (left: readonly string[] = [], before: readonly string[] = []): boolean =>
    left.length === 0 && before.length > 0;
  if (hasLostAll(from, rule.from) || hasLostAll(to, rule.to) || hasLostAll(peers, rule.inside?.peers)) return [];
  const placed = { ...rule, from, to, ...(peers && { inside: { ...rule.inside!, peers } }) };
  return [JSON.parse(JSON.stringify(placed), (_, value: unknown) => (value === name ? member : value)) as FaultRule];
}
