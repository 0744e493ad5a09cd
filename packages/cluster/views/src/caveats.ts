// What the verdict of a run or a search does not cover, gathered from the records of all nodes.

import { engineEvents } from '@netreel/engine';
import {
  type AnyRecord,
  type Caveat,
  type CaveatDoubt,
  type CaveatEvent,
  type CaveatKind,
  type Commit,
  DOUBT_LASTS_NS,
  type Doubted,
  type LabSpec,
  type SimTime,
  caveatEvents,
  isCaveatEvent,
  isRecord,
  worded,
} from '@netreel/sim';
import { FAULT_RECORDS, FaultTallies, type FaultTally, type TargetState } from './fault-tally.js';
import { MissedLeaders, missedFaults } from './missed-faults.js';
import { swarmServiceOf } from './swarm-service.js';

/** Equal caveats of a run, with everything that they concern. */
export interface CaveatGroup {
  /** With its things, from the table of caveats. The runs of earlier releases have neither. */
  readonly id?: string;
  readonly things?: readonly string[];
  readonly kind: CaveatKind;
  readonly detail: string;
  /** Such as `container db on host1` or `service web`; at most 100 of them. */
  readonly subjects: readonly string[];
  /** The number of subjects, those beyond the list included. */
  readonly count: number;
  /** The subjects that are containers, with the same limit. */
  readonly containers?: readonly ContainerOnHost[];
  /** For a fault without effect: the state of its target. */
  readonly missedTarget?: TargetState;
  /** Set for a replay whose outages all missed the work. */
  readonly isMissedOutage?: true;
  /** Set on a low-level caveat of a run that has measures or has failed. Summaries then name it. */
  readonly mayMatter?: true;
  /** Set if it makes the checks undecided that it concerns. */
  readonly doubt?: GroupDoubt;
}

export interface GroupDoubt extends CaveatDoubt {
  /** When the first of the caveats arose. */
  readonly at: SimTime;
  /** The nodes that reported them. */
  readonly nodes: readonly string[];
  /** By node: since when what they have touched has been there. Absent where the history does not say. */
  readonly reached?: Readonly<Record<string, SimTime>>;
  /** Of a doubt that concerns only its own time: when it held, and where. */
  readonly spans?: readonly DoubtSpan[];
}

export interface DoubtSpan {
  readonly node: string;
  readonly from: SimTime;
  readonly until: SimTime;
}

interface ContainerOnHost {
  readonly host: string;
  readonly name: string;
}

const SUBJECTS_MAX = 100;
const GROUPS_MAX = 1000;
/** For one node. The last span then covers all later ones. */
const SPANS_MAX = 100;
const TYPES: ReadonlySet<string> = new Set([
  'CaveatReported',
  'DoubtArrived',
  'LeaderReported',
  'ContainerCreated',
  ...FAULT_RECORDS,
]);

/** Follows a history. The result does not depend on the order in which the nodes are read. */
export class CaveatCollector {
  /** By node, subject, sentence and doubt. */
  private readonly reported = new Map<string, CaveatGroup>();
  /** By sentence and doubt. */
  private readonly arrivals = new Map<string, Record<string, SimTime>>();
  /** By node and container: the service of a swarm's task. */
  private readonly services = new Map<string, string>();
  private readonly tallies: FaultTallies;
  private readonly leaders = new MissedLeaders();

  constructor(private readonly lab: LabSpec) {
    this.tallies = new FaultTallies(lab);
  }

  /** Whether {@link see} needs this record. */
  static watches({ type }: AnyRecord): boolean {
    return TYPES.has(type);
  }

  /** Takes in a commit of the node with this index. */
  see({ records }: Commit, node: number): void {
    const { name } = this.lab.nodes[node]!;
    for (const { body, at } of records) {
      if (!TYPES.has(body.type)) continue;
      if (isCaveatEvent(body)) this.report(body, name, at);
      else if (isRecord(caveatEvents, body, 'DoubtArrived')) {
        const key = `${body.detail}\n${body.doubts}`;
        this.arrivals.set(key, { [name]: body.since, ...this.arrivals.get(key) });
      } else if (isRecord(engineEvents, body, 'ContainerCreated')) {
        const service = swarmServiceOf(body.spec);
        if (service !== undefined) this.services.set(`${name}\n${body.name}`, service);
      }
      this.tallies.see(body, at, node);
      this.leaders.see(body);
    }
  }

  groups(): readonly CaveatGroup[] {
    const reported = [...this.reported.values()].map(({ doubt, ...group }): CaveatGroup => {
      const arrivals = doubt?.reached && this.arrivals.get(`${group.detail}\n${doubt.checks}`);
      return {
        ...group,
        ...(doubt && { doubt: { ...doubt, ...(arrivals && { reached: earliest([doubt.reached!, arrivals]) }) } }),
      };
    });
    return mergeCaveats([...reported, ...missedFaults(this.faults()), ...this.leaders.caveats()]);
  }

  faults(): readonly FaultTally[] {
    return this.tallies.all();
  }

  private report(event: CaveatEvent, node: string, at: SimTime): void {
    const key = [node, event.subject, event.detail, event.doubts].join('\n');
    const group = this.reported.get(key) ?? groupOf(event, node, at, this.services.get(`${node}\n${event.container}`));
    const lastsNs = group.doubt && DOUBT_LASTS_NS[group.doubt.checks];
    if (lastsNs === undefined) return void this.reported.set(key, group);
    const spans = joinedSpans([...(group.doubt!.spans ?? []), { node, from: at, until: at + lastsNs }], lastsNs);
    this.reported.set(key, { ...group, doubt: { ...group.doubt!, spans } });
  }
}

function groupOf(event: CaveatEvent, node: string, at: SimTime, service: string | undefined): CaveatGroup {
  const { id, things, kind, detail, subject, container, doubts, remedy } = event;
  // Earlier releases called the waits of PGlite by the checks that they doubted.
  const checks = (doubts === 'isolation' ? 'waits' : doubts) as Doubted;
  return {
    ...(id && { id, things }),
    kind: kind as CaveatKind,
    detail,
    subjects: [service !== undefined ? `service ${service}` : subject === '' ? node : `${subject} on ${node}`],
    count: 1,
    ...(container && { containers: [{ host: node, name: container }] }),
    ...(doubts && { doubt: { checks, remedy, at, nodes: [node], ...(id && { reached: { [node]: at } }) } }),
  };
}

/** For a caveat that a view finds, and no node reports. Its doubt holds from `at` on. */
export function caveatGroup(caveat: Caveat, subjects: readonly string[], at: SimTime = 0): CaveatGroup {
  const { doubt, ...words } = worded(caveat);
  return { ...words, subjects, count: subjects.length, ...(doubt && { doubt: { ...doubt, at, nodes: [] } }) };
}

/** By node and time. Those that are at most `gapNs` apart become one. */
function joinedSpans(all: readonly DoubtSpan[], gapNs = 0): DoubtSpan[] {
  const byNode = Map.groupBy(all, ({ node }) => node);
  return [...byNode.keys()].sort().flatMap((node) => {
    const spans: DoubtSpan[] = [];
    for (const span of byNode.get(node)!.sort((a, b) => a.from - b.from)) {
      const last = spans.at(-1);
      if (last === undefined || (span.from > last.until + gapNs && spans.length < SPANS_MAX)) spans.push(span);
      else spans[spans.length - 1] = { ...last, until: Math.max(last.until, span.until) };
    }
    return spans;
  });
}

function earliest(all: readonly Readonly<Record<string, SimTime>>[]): Record<string, SimTime> {
  const entries = all.flatMap((each) => Object.entries(each)).sort(([, a], [, b]) => b - a);
  // Of two entries for one node the last one stays.
  return Object.fromEntries([...new Map(entries)].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Joins groups that say the same, such as those of several runs. Sorted, with stand-ins first. */
export function mergeCaveats(groups: readonly CaveatGroup[]): readonly CaveatGroup[] {
  const equal = new Map<string, CaveatGroup[]>();
  for (const group of groups) {
    const key = `${group.kind === 'stand-in' ? '' : group.kind}\n${group.detail}`;
    if (!equal.has(key)) equal.set(key, []);
    equal.get(key)!.push(group);
  }
  return [...equal.keys()]
    .sort()
    .map((key) => joined(equal.get(key)!))
    .filter(({ doubt }, place) => place < GROUPS_MAX || doubt !== undefined);
}

function joined(groups: readonly CaveatGroup[]): CaveatGroup {
  const { kind, detail, missedTarget, isMissedOutage } = groups[0]!;
  const doubt = joinedDoubt(groups.flatMap((group) => group.doubt ?? []));
  const ids = groups.filter((group) => group.id && group.doubt?.checks === doubt?.checks);
  const [{ id, things } = groups[0]!] = ids.sort((a, b) => (a.id! < b.id! ? -1 : 1));
  const subjects = [...new Set(groups.flatMap((group) => group.subjects))].sort();
  const count = groups.reduce((most, group) => Math.max(most, group.count), subjects.length);
  const byName = new Map(
    groups
      .flatMap(({ containers = [] }) => containers)
      .map((container) => [`${container.name} ${container.host}`, container]),
  );
  const containers = [...byName.keys()]
    .sort()
    .slice(0, SUBJECTS_MAX)
    .map((key) => byName.get(key)!);
  return {
    ...(id && { id, things: things! }),
    kind,
    detail,
    subjects: subjects.slice(0, SUBJECTS_MAX),
    count,
    ...(containers.length > 0 && { containers }),
    ...(missedTarget && { missedTarget }),
    ...(isMissedOutage && { isMissedOutage }),
    ...(doubt && { doubt }),
  };
}

/** One setting may have doubted only timing at first, and answers later. The doubt that concerns more checks stands. */
function joinedDoubt(all: readonly GroupDoubt[]): GroupDoubt | undefined {
  const widest = all.filter(({ checks }) => checks === 'answers');
  const doubts = (widest.length > 0 ? widest : all).toSorted((a, b) => a.at - b.at || (a.checks < b.checks ? -1 : 1));
  if (doubts.length === 0) return undefined;
  const nodes = [...new Set(doubts.flatMap((each) => each.nodes))].sort();
  const reached = doubts.flatMap((each) => (each.reached ? [each.reached] : []));
  const spans = joinedSpans(doubts.flatMap((each) => each.spans ?? []));
  return {
    ...doubts[0]!,
    nodes,
    ...(reached.length > 0 && { reached: earliest(reached) }),
    ...(spans.length > 0 && { spans }),
  };
}

/** The caveats that say that a stand-in ran in one of these containers. */
export function standInsOf(caveats: readonly CaveatGroup[], wanted: readonly ContainerOnHost[]): CaveatGroup[] {
  return caveats.filter(
    ({ kind, containers = [] }) =>
      kind === 'stand-in'
      && containers.some(({ host, name }) => wanted.some((each) => each.host === host && each.name === name)),
  );
}

/** One line, such as `a stand-in ran for mongo:7 (container db on host1)`, that names at most `most` subjects. */
export function describeCaveat({ detail, subjects, count }: CaveatGroup, most = SUBJECTS_MAX): string {
  const shown = subjects.slice(0, most);
  return `${detail} (${shown.join(', ')}${count > shown.length ? ` and ${count - shown.length} more` : ''})`;
}
