// What the verdict of a run or a search does not cover, gathered from the records of all nodes.

import { describeTarget, hostEvents, ruleOf, targetsOf } from '@netreel/host';
import { type AnyRecord, type CaveatKind, type Commit, type LabSpec, isCaveatEvent, isRecord } from '@netreel/sim';

/** Equal caveats of a run, with everything that they concern. */
export interface CaveatGroup {
  readonly kind: CaveatKind;
  readonly detail: string;
  /** Such as `container db on host1`; at most 100 of them. */
  readonly subjects: readonly string[];
  /** The number of subjects, those beyond the list included. */
  readonly count: number;
  /** The subjects that are containers, with the same limit. */
  readonly containers?: readonly ContainerOnHost[];
  /** For a fault without effect: the state of its target. */
  readonly missedTarget?: keyof typeof MISSES;
  /** Set on a low-level caveat of a run that has measures or has failed. Summaries then name it. */
  readonly mayMatter?: true;
}

interface ContainerOnHost {
  readonly host: string;
  readonly name: string;
}

const MISSES = {
  awaited: 'the container made too few file calls',
  stopped: 'the container was not running',
  absent: 'nothing had this name',
} as const;

const SUBJECTS_MAX = 100;
const GROUPS_MAX = 1000;
const TYPES: ReadonlySet<string> = new Set(['CaveatReported', 'FaultAdded', 'FaultTargetFound', 'LeaderReported']);

/** Follows a history. The result does not depend on the order in which the nodes are read. */
export class CaveatCollector {
  private readonly reported: CaveatGroup[] = [];
  /** No single host knows that a fault's target exists nowhere. */
  private readonly named = new Set<string>();
  private readonly found = new Set<string>();

  /** By the leader that a fault has asked for: the names that clients gave, and the members that hosts had. */
  private readonly leaders = new Map<string, { readonly named: string[]; readonly found: string[] }>();

  constructor(private readonly lab: LabSpec) {}

  /** Whether {@link see} needs this record. */
  static watches({ type }: AnyRecord): boolean {
    return TYPES.has(type);
  }

  /** Takes in a commit of the node with this index. */
  see({ records }: Commit, node: number): void {
    for (const { body } of records) if (TYPES.has(body.type)) this.take(body, this.lab.nodes[node]!.name);
  }

  groups(): readonly CaveatGroup[] {
    const missed = [...this.named]
      .filter((target) => !this.found.has(target))
      .map((target): CaveatGroup => {
        const state = (['awaited', 'stopped'] as const).find((each) => this.found.has(`${each} ${target}`)) ?? 'absent';
        return {
          kind: 'no-effect',
          subjects: [target],
          count: 1,
          missedTarget: state,
          detail: `a fault had no effect, as ${MISSES[state]}`,
        };
      });
    const leaderless = [...this.leaders]
      .filter(([, { named, found }]) => !named.some((member) => found.includes(member)))
      .map(([subject, { named }]): CaveatGroup => ({
        kind: 'no-effect',
        subjects: [subject],
        count: 1,
        detail: `a fault had no effect, as ${named.length > 0 ? 'no host had the leader' : 'no leader was known'}`,
      }));
    return mergeCaveats([...this.reported, ...missed, ...leaderless]);
  }

  private take(body: AnyRecord, node: string): void {
    if (isCaveatEvent(body)) {
      const subject = body.subject === '' ? node : `${body.subject} on ${node}`;
      this.reported.push({
        kind: body.kind as CaveatKind,
        detail: body.detail,
        subjects: [subject],
        count: 1,
        ...(body.container && { containers: [{ host: node, name: body.container }] }),
      });
    } else if (isRecord(hostEvents, body, 'LeaderReported')) {
      const { fault, group, leader, members } = body;
      const subject = missKey(fault, `group ${group}`);
      const { named = [], found = [] } = this.leaders.get(subject) ?? {};
      this.leaders.set(subject, { named: named.concat(leader || []), found: found.concat(members as string[]) });
    } else if (isRecord(hostEvents, body, 'FaultAdded')) {
      const rule = ruleOf(body.rule);
      for (const target of targetsOf(rule)) this.named.add(missKey(rule.id, describeTarget(target)));
    } else if (isRecord(hostEvents, body, 'FaultTargetFound')) {
      this.found.add(missKey(body.rule, body.target));
    }
  }
}

/** The rules of one fault have the ids `FAULT/PART`. */
const missKey = (rule: string, target: string): string => `${target} of ${rule.split('/')[0]!}`;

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
    .slice(0, GROUPS_MAX)
    .map((key) => joined(equal.get(key)!));
}

function joined(groups: readonly CaveatGroup[]): CaveatGroup {
  const { kind, detail, missedTarget } = groups[0]!;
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
    kind,
    detail,
    subjects: subjects.slice(0, SUBJECTS_MAX),
    count,
    ...(containers.length > 0 && { containers }),
    ...(missedTarget && { missedTarget }),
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
