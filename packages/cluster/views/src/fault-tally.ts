// What each fault of a run has met. No single host knows that, since each sees only its own part.

import {
  type FaultRule,
  STRUCK_SUFFIX,
  describeTarget,
  hostEvents,
  isAboutTraffic,
  isBetween,
  nextRecordedHits,
  ruleOf,
  targetsOf,
} from '@netreel/host';
import { gossipEvents } from '@netreel/networkdb/records';
import { type AnyRecord, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';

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

/** When a rule first met any message, held one back, and met more than a keep-alive, an order, and work. */
interface FirstHits {
  hitAt: SimTime;
  heldBackAt: SimTime;
  controlAt: SimTime;
  orderAt: SimTime;
  workAt: SimTime;
}

const NO_HITS: Readonly<FirstHits> = {
  hitAt: NEVER,
  heldBackAt: NEVER,
  controlAt: NEVER,
  orderAt: NEVER,
  workAt: NEVER,
};

/** The gossip of `observer` has begun to suspect `member` at `suspectedAt`, which had a consequence at `at`. */
interface Sign {
  readonly observer: string;
  readonly member: string;
  readonly suspectedAt: SimTime;
  readonly at: SimTime;
}

/** One rule on one node. */
interface Count extends FirstHits {
  readonly fault: Fault;
  readonly rule: FaultRule;
  /** The rule that has added this one, or else this one. */
  readonly origin: FaultRule;
  hits: number;
  endedAt: SimTime;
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
  'EndpointMissed',
] as const;

/** The rules of one fault have the ids `FAULT` or `FAULT/PART`. */
export const faultIdOf = (rule: string): string => rule.split('/')[0]!;

/** The result does not depend on the order in which the nodes are read. */
export class FaultTallies {
  /** By id and beginning, since a later fault may have the same id. */
  private readonly faults = new Map<string, Fault>();
  /** By node and rule: the latest. */
  private readonly counts = new Map<string, Count>();
  private readonly suspicions: Sign[] = [];
  /** By observer and member. */
  private readonly suspectedSince = new Map<string, SimTime>();
  /** By observer, member and time: when the suspicion began. It may run out after the fault that caused it. */
  private readonly deaths = new Map<string, SimTime>();
  private readonly missedEndpoints: Sign[] = [];
  /** When a host has had an answer from the swarm's store. */
  private readonly consultations: SimTime[] = [];
  private readonly links = new Map<string, Pick<FirstHits, 'hitAt' | 'workAt'>>();
  private firstWorkloadAt = 0;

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
        if (body.hasHeldBack) count.heldBackAt = Math.min(count.heldBackAt, at);
        if (!body.isKeepAliveOnly) count.controlAt = Math.min(count.controlAt, at);
        if (body.hasMetOrder) count.orderAt = Math.min(count.orderAt, at);
        if (!body.isControlOnly || aimsAtControl(count.rule)) count.workAt = Math.min(count.workAt, at);
      });
    } else if (isRecord(hostEvents, body, 'FaultTargetFound')) {
      update(body.rule, ({ fault }) => fault.foundTargets.add(body.target));
    } else if (isRecord(hostEvents, body, 'OutageMet')) {
      update(body.rule, ({ fault }) => noteOutageMet(fault, body.until));
    } else if (isRecord(hostEvents, body, 'LinkOutageMet')) {
      const first = this.links.getOrInsert(body.link, { hitAt: at, workAt: NEVER });
      if (!body.isControlOnly) first.workAt = at;
    } else if (isRecord(hostEvents, body, 'StoreConsulted')) {
      this.consultations.push(at);
    } else if (isRecord(hostEvents, body, 'EndpointMissed')) {
      const suspectedAt = this.deaths.get(`${node} ${body.node} ${body.failedAt}`) ?? body.failedAt;
      this.missedEndpoints.push(this.signOf(node, body.node, suspectedAt, at));
    } else if (isRecord(hostEvents, body, 'FirstWorkloadBegan')) {
      this.firstWorkloadAt = at;
    } else if (isRecord(gossipEvents, body, 'MemberStateChanged')) {
      this.memberChanged(node, body.node, body.state, at);
    }
  }

  private memberChanged(observer: number, member: number, state: string, at: SimTime): void {
    const key = `${observer} ${member}`;
    if (state !== 'suspect' && state !== 'dead') return void this.suspectedSince.delete(key);
    const since = this.suspectedSince.getOrInsert(key, at);
    if (since === at) this.suspicions.push(this.signOf(observer, member, at, at));
    if (state === 'dead') this.deaths.set(`${key} ${at}`, since);
  }

  /** In the order in which they began. */
  all(): FaultTally[] {
    const links = [...this.links].map(([id, { hitAt, workAt }]): FaultTally => {
      const parts = [{ kind: 'traffic', rules: [id], hitAt, controlAt: workAt, workAt }];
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
    const count = { fault, rule, origin: parent?.rule ?? rule, hits: 0, endedAt: NEVER, ...NO_HITS };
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
    const first = (time: keyof FirstHits): SimTime => least(counts.map((count) => count[time]));
    const heldBackAt = first('heldBackAt');
    const endedAt = counts.reduce((latest, count) => Math.max(latest, count.endedAt), 0);
    const firstCaused = (signs: readonly Sign[]): SimTime =>
      least(
        signs
          .filter(({ suspectedAt }) => heldBackAt <= suspectedAt && suspectedAt <= endedAt)
          .filter(({ observer, member }) => counts.some(({ rule }) => isBetween(rule, observer, member)))
          .map(({ at }) => at),
      );
    // Apart from orders and missed endpoints, harm to the control plane shows only in answers of the swarm's store.
    const harmedAt = Math.min(first('controlAt'), firstCaused(this.suspicions));
    const consultedAt = least(this.consultations.filter((at) => at >= harmedAt));
    const workAt = Math.min(first('workAt'), firstCaused(this.missedEndpoints));
    return { kind, rules, hitAt: first('hitAt'), controlAt: Math.min(workAt, first('orderAt'), consultedAt), workAt };
  }

  private signOf(observer: number, member: number, suspectedAt: SimTime, at: SimTime): Sign {
    const { nodes } = this.lab;
    return { observer: nodes[observer]!.name, member: nodes[member]!.name, suspectedAt, at };
  }
}

const least = (times: readonly SimTime[]): SimTime => times.reduce((a, b) => Math.min(a, b), NEVER);

/** The key `faults` of a run's summary. */
export function summariseFaults(tallies: readonly FaultTally[]): { readonly faults?: readonly FaultHits[] } {
  const faults = tallies.flatMap(({ id, hits, isLowerBound, isControlOnly, isOfLink }) =>
    isOfLink ? [] : { id, hits, ...(isLowerBound && { isLowerBound }), ...(isControlOnly && { isControlOnly }) },
  );
  return faults.length > 0 ? { faults } : {};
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
