// What each fault of a run has met. No single host knows that, since each sees only its own part.

import { engineEvents } from '@netreel/engine';
import {
  type FaultRule,
  STRUCK_SUFFIX,
  describeTarget,
  hostEvents,
  isAboutTraffic,
  nextRecordedHits,
  ruleOf,
  targetsOf,
} from '@netreel/host';
import { type AnyRecord, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { swarmServiceOf } from './swarm-service.js';

/** A fault's hits, as reports show them. */
export interface FaultHits {
  readonly id: string;
  /** The messages, lookups, calls, files, containers and hosts that it has met. */
  readonly hits: number;
  /** It was in force at the end, so its last hits may be missing. */
  readonly isLowerBound?: true;
  /** All were messages of the control plane. */
  readonly isControlOnly?: true;
}

export type TargetState = 'awaited' | 'stopped' | 'absent';

export interface FaultTally extends FaultHits {
  /** It stands for the outages in the trace of the link that `id` describes. Their hits are not counted. */
  readonly isOfLink?: true;
  /** When it began. */
  readonly at: SimTime;
  /** Each kind of its effects. All effects on traffic are one. */
  readonly parts: readonly FaultPart[];
  /** Such as `container web`. */
  readonly missedTargets: readonly { readonly target: string; readonly state: TargetState }[];
  /** Of a replay whose outages met no work: where the first lies in its history, and what they missed. */
  readonly missedOutage?: { readonly firstNs: number; readonly missed: 'traffic' | 'workload' };
}

export interface FaultPart {
  readonly kind: string;
  readonly rules: readonly string[];
  /** NEVER without a hit. */
  readonly hitAt: SimTime;
  /** From when on a command can show its hits. */
  readonly controlAt: SimTime;
  /** From when on a workload can. */
  readonly workAt: SimTime;
}

interface Fault {
  readonly id: string;
  readonly at: SimTime;
  readonly counts: Count[];
  readonly targets: Set<string>;
  readonly foundTargets: Set<string>;
  /** Of a replay: where its first outage or downtime lies in the history. */
  firstOutageNs?: number;
  /** Of a replay: the end of its last downtime, or of the last outage that traffic met. */
  metUntil?: SimTime;
}

/** When something first met any message, more than a keep-alive, and work. */
interface FirstHits {
  hitAt: SimTime;
  controlAt: SimTime;
  workAt: SimTime;
  endedAt: SimTime;
}

const NO_HITS: Readonly<FirstHits> = { hitAt: NEVER, controlAt: NEVER, workAt: NEVER, endedAt: NEVER };

/** One rule on one node. */
interface Count extends FirstHits {
  readonly fault: Fault;
  readonly rule: FaultRule;
  /** The rule that has added this one, or else this one. */
  readonly origin: FaultRule;
  hits: number;
}

export const FAULT_RECORDS = [
  'FaultAdded',
  'FaultRemoved',
  'FaultTargetFound',
  'FaultMet',
  'OutageMet',
  'LinkOutageMet',
  'StoreConsulted',
  'FirstWorkloadBegan',
  'MemberStateChanged',
  'ContainerCreated',
  'NetworkCreated',
  'AgentRowWritten',
  'WeaveRouterBegan',
  'RaftMembershipBegan',
] as const;

/** The rules of one fault have the ids `FAULT` or `FAULT/PART`. */
export const faultIdOf = (rule: string): string => rule.split('/')[0]!;

/** The result does not depend on the order in which the nodes are read. */
export class FaultTallies {
  /** By id and beginning, since a later fault may have the same id. */
  private readonly faults = new Map<string, Fault>();
  /** By node and rule: the latest. */
  private readonly counts = new Map<string, Count>();
  /** When gossip has suspected a member, and declared one dead. */
  private readonly suspicions: SimTime[] = [];
  private readonly deaths: SimTime[] = [];
  /** When a host has had an answer from the swarm's store. */
  private readonly consultations: SimTime[] = [];
  private readonly links = new Map<string, FirstHits>();
  private firstWorkloadAt = 0;
  /** The hosts on which some container or its traffic depends on the control plane. */
  private readonly dependents = new Set<string>();
  private readonly managers = new Set<string>();

  constructor(private readonly lab: Pick<LabSpec, 'nodes'>) {}

  see(body: AnyRecord, at: SimTime, node: number): void {
    // A lab that goes on from its journal has rules that were added before.
    const update = (rule: string, change: (count: Count) => unknown): void => {
      const count = this.counts.get(`${node} ${rule}`);
      if (count !== undefined) change(count);
    };
    if (isRecord(hostEvents, body, 'FaultAdded')) {
      this.add(ruleOf(body.rule), at, node);
    } else if (isRecord(hostEvents, body, 'FaultRemoved')) {
      update(body.id, (count) => (count.endedAt = at));
    } else if (isRecord(hostEvents, body, 'FaultMet')) {
      update(body.rule, (count) => {
        // Histories before format 11 have only the first hit.
        count.hits = body.hits || 1;
        count.hitAt = Math.min(count.hitAt, at);
        if (!body.isKeepAliveOnly || aimsAtControl(count.rule)) count.controlAt = Math.min(count.controlAt, at);
        if (!body.isControlOnly || aimsAtControl(count.rule)) count.workAt = Math.min(count.workAt, at);
      });
    } else if (isRecord(hostEvents, body, 'FaultTargetFound')) {
      update(body.rule, ({ fault }) => fault.foundTargets.add(body.target));
    } else if (isRecord(hostEvents, body, 'OutageMet')) {
      update(body.rule, ({ fault }) => noteOutageMet(fault, body.until));
    } else if (isRecord(hostEvents, body, 'LinkOutageMet')) {
      const first = this.links.getOrInsert(body.link, { ...NO_HITS, hitAt: at });
      if (!body.isControlOnly) first.workAt = at;
    } else if (isRecord(hostEvents, body, 'StoreConsulted')) {
      this.consultations.push(at);
    } else if (usesControlPlane(body)) {
      this.dependents.add(this.lab.nodes[node]!.name);
    } else if (body.type === 'RaftMembershipBegan') {
      this.managers.add(this.lab.nodes[node]!.name);
    } else if (isRecord(hostEvents, body, 'FirstWorkloadBegan')) {
      this.firstWorkloadAt = at;
    } else if (body.type === 'MemberStateChanged' && 'state' in body) {
      if (body.state === 'suspect') this.suspicions.push(at);
      if (body.state === 'dead') this.deaths.push(at);
    }
  }

  /** In the order in which they began. */
  all(): FaultTally[] {
    const links = [...this.links].map(([id, first]): FaultTally => {
      const parts = [{ kind: 'traffic', rules: [id], ...this.visibleFrom([first], false) }];
      return { id, isOfLink: true, hits: 0, at: this.firstWorkloadAt, parts, missedTargets: [] };
    });
    const faults = [...this.faults.values()].map((fault) => this.tallyOf(fault));
    return [...faults, ...links].sort((a, b) => a.at - b.at || (a.id < b.id ? -1 : 1));
  }

  private add(rule: FaultRule, at: SimTime, node: number): void {
    const { id, effect, until } = rule;
    const isStruck = id.endsWith(STRUCK_SUFFIX);
    const parent = isStruck ? this.counts.get(`${node} ${id.slice(0, -STRUCK_SUFFIX.length)}`) : undefined;
    const fault = parent?.fault ?? this.faultOf(faultIdOf(id), at);
    const count = { fault, rule, origin: parent?.rule ?? rule, hits: 0, ...NO_HITS };
    this.counts.set(`${node} ${id}`, count);
    // The strike after a file call is the hit that its rule has counted.
    if (count.origin === rule || count.origin.effect.kind !== 'after-file-calls') fault.counts.push(count);
    for (const target of targetsOf(rule)) fault.targets.add(describeTarget(target));
    if (parent !== undefined) noteOutageMet(fault, until);
    if ('firstOutageNs' in effect)
      fault.firstOutageNs = Math.min(fault.firstOutageNs ?? Infinity, effect.offsetNs + effect.firstOutageNs!);
  }

  private faultOf(id: string, at: SimTime): Fault {
    const key = `${id} ${at}`;
    if (!this.faults.has(key))
      this.faults.set(key, { id, at, counts: [], targets: new Set(), foundTargets: new Set() });
    return this.faults.get(key)!;
  }

  private tallyOf({ id, at, counts, targets, foundTargets, firstOutageNs, metUntil }: Fault): FaultTally {
    const hits = counts.reduce((sum, count) => sum + count.hits, 0);
    const isOpen = (count: Count): boolean => count.endedAt === NEVER && nextRecordedHits(count.hits) > count.hits + 1;
    const parts = [...Map.groupBy(counts, ({ origin }) => kindOfPart(origin))]
      .map(([kind, some]) => this.partOf(kind, some))
      .sort((a, b) => (a.kind < b.kind ? -1 : 1));
    const stateOf = (target: string): TargetState =>
      (['awaited', 'stopped'] as const).find((each) => foundTargets.has(`${each} ${target}`)) ?? 'absent';
    const missesOutages = firstOutageNs !== undefined && (metUntil ?? 0) <= this.firstWorkloadAt;
    return {
      id,
      hits,
      ...(counts.some(isOpen) && { isLowerBound: true }),
      ...(hits > 0 && counts.every(({ workAt }) => workAt === NEVER) && { isControlOnly: true }),
      at,
      parts,
      missedTargets: [...targets.difference(foundTargets)].sort().map((target) => ({ target, state: stateOf(target) })),
      ...(missesOutages && {
        missedOutage: { firstNs: firstOutageNs, missed: metUntil === undefined ? 'traffic' : 'workload' },
      }),
    };
  }

  private partOf(kind: string, counts: readonly Count[]): FaultPart {
    const rules = [...new Set(counts.map(({ rule }) => rule.id))].sort();
    const concernsContainers = counts.some(({ rule, hitAt }) => hitAt < NEVER && this.liesBetweenDependents(rule));
    return { kind, rules, ...this.visibleFrom(counts, concernsContainers) };
  }

  /** Whether each end of the rule has a host whose containers depend on the control plane, or a manager of such. */
  private liesBetweenDependents({ from, to }: FaultRule): boolean {
    const matters = (host: string): boolean => this.dependents.has(host) || this.managers.has(host);
    return this.dependents.size > 0 && [from, to].every((end) => end.length === 0 || end.some(matters));
  }

  /**
   * Harm to the control plane shows in a later answer of the swarm's store. It shows in other commands and in workloads
   * only if it concerns containers. A suspicion changes no table that containers use.
   */
  private visibleFrom(
    counts: readonly FirstHits[],
    concernsContainers: boolean,
  ): Pick<FaultPart, 'hitAt' | 'controlAt' | 'workAt'> {
    const least = (times: readonly SimTime[]): SimTime => times.reduce((a, b) => Math.min(a, b), NEVER);
    const hitAt = least(counts.map((count) => count.hitAt));
    const endedAt = counts.reduce((latest, count) => Math.max(latest, count.endedAt), 0);
    const during = (times: readonly SimTime[]): SimTime[] => times.filter((at) => hitAt <= at && at <= endedAt);
    const deathAt = least(during(this.deaths));
    const harmedAt = least([deathAt, ...counts.map((count) => count.controlAt)]);
    const noticedAt = least([harmedAt, ...during(this.suspicions)]);
    const consultedAt = least(this.consultations.filter((at) => at >= noticedAt));
    const workAt = least([...counts.map((count) => count.workAt), concernsContainers ? deathAt : NEVER]);
    return { hitAt, controlAt: least([workAt, consultedAt, concernsContainers ? harmedAt : NEVER]), workAt };
  }
}

/** The key `faults` of a run's summary. */
export function summariseFaults(tallies: readonly FaultTally[]): { readonly faults?: readonly FaultHits[] } {
  const faults = tallies.flatMap(({ id, hits, isLowerBound, isControlOnly, isOfLink }) =>
    isOfLink ? [] : { id, hits, ...(isLowerBound && { isLowerBound }), ...(isControlOnly && { isControlOnly }) },
  );
  return faults.length > 0 ? { faults } : {};
}

/** A task, a network that spans hosts, or an agent of a network plugin. */
function usesControlPlane(body: AnyRecord): boolean {
  if (isRecord(engineEvents, body, 'ContainerCreated')) return swarmServiceOf(body.spec) !== undefined;
  if (isRecord(engineEvents, body, 'NetworkCreated')) return body.scope !== 'local' && !body.ingress;
  return body.type === 'AgentRowWritten' || body.type === 'WeaveRouterBegan';
}

/** A replay's downtimes belong to the same history as its paths. */
const kindOfPart = (rule: FaultRule): string =>
  isAboutTraffic(rule) || rule.effect.kind === 'replay-downtimes' ? 'traffic' : rule.effect.kind;

/** A control message fits such a selector only if the fault means it. */
const aimsAtControl = ({ from, to, traffic: { plane, kinds, about, ports } }: FaultRule): boolean =>
  (plane ?? kinds ?? about ?? ports) !== undefined || [from, to].some((end) => end.join() === 'overlay');

function noteOutageMet(fault: Fault, until: SimTime): void {
  fault.metUntil = Math.max(fault.metUntil ?? 0, until);
}
