// The budget of a search over an application. It spares the set-up and the judges, and leaves a quiet phase.

import { type ExploreShape, PATTERNS_FOR_PROGRAMS, type ScenarioSource } from '@netreel/scenario';
import {
  type Application,
  type Budget,
  GRAIN_NS,
  type Moment,
  type Pattern,
  REVERSIBLE_OPERATIONS,
  type TargetGroup,
  hasFaults,
  kindsFor,
} from '@netreel/schedules';
import { SECOND, type SimTime, writeDuration } from '@netreel/sim';
import { type FaultSpan, type SurveyResult, withInventory } from '@netreel/trials';
import type { Step } from '@netreel/world';
import { type TargetChoice, chooseTargets } from './targets.js';
import { describeVariations, variationsOf } from './variations.js';

/** What the file says, and what its runs without faults have shown. */
export interface ApplicationFacts {
  readonly source: ScenarioSource;
  readonly stated: ExploreShape;
  readonly steps: readonly Step[];
  readonly span: FaultSpan;
  readonly survey: SurveyResult;
  readonly hasPrograms: boolean;
  /** Whether programs ran that are no imitations, and what they did. */
  readonly ranPrograms: boolean;
  readonly moments: readonly Moment[];
  /** Whether nothing but the final reads of workloads looks at the lab's end. These wait for all faults. */
  readonly endsWithFinalReads: boolean;
  /** The names of outside services. */
  readonly outside: readonly string[];
}

export interface ApplicationBudget {
  readonly budget: Budget;
  /** How much longer the scenario's wait must be, to keep the quiet phase. */
  readonly longerWaitNs: number;
  /** Tell the user what is hit, and what is not. */
  readonly notes: readonly string[];
}

/** The longest default fault of a program is this many times the shortest. */
const LENGTHS_RATIO = 32;
const NAMES_SHOWN = 12;
const IRREVERSIBLE_NOTE =
  'not drawn: operations that lose data or add containers, such as replace, move and scale; '
  + 'name them in explore.operations';

/** `base` is the budget that the file would give to a search for Docker's bugs. */
export function applicationBudget(base: Budget, facts: ApplicationFacts): ApplicationBudget {
  const {
    source,
    stated,
    steps,
    survey: { inventory },
    hasPrograms,
    outside,
  } = facts;
  const choice = chooseTargets(source, steps, inventory.residents, {
    named: stated.targets,
    hosts: base.hosts,
    outside,
  });
  const { between, lastingNs, healedAt, longerWaitNs } = timesOf(base, facts);
  const withTargets = base.hosts.filter((host) => choice.targets.some((target) => target.host === host));
  const isNarrow = stated.targets !== undefined || (hasPrograms && withTargets.length > 0);
  const ownHosts = (isNarrow ? withTargets : base.hosts).filter((host) => !choice.sparedHosts.has(host));
  const application: Application = {
    ...variedPartOf(facts, choice),
    ownHosts,
    healedAt,
    hasPrograms,
    targets: choice.targets.map(({ reference, host }) => ({ name: reference, host })),
    outside: outside.filter((name) => stated.targets?.includes(name) ?? true).map((name) => ({ name, host: 'router' })),
    groups: groupsOf(steps, choice, ownHosts),
    clocks: { stepNs: stated.clocks?.step ?? 0, driftPpm: stated.clocks?.drift ?? 0 },
  };
  // A fault of a host's network reaches all its containers.
  const hosts = stated.targets !== undefined ? ownHosts : isNarrow ? withTargets : base.hosts;
  const wanted = stated.kinds === undefined && hasPrograms ? programKinds(base.kinds) : base.kinds;
  const kinds = kindsFor(wanted, base.cluster.hosts.length, application).filter(
    (kind) => 'drawFor' in kind || hosts.length >= (kind.needsVictims ?? 1),
  );
  const missing = wanted.filter((kind) => !kinds.includes(kind));
  if (stated.kinds !== undefined && wanted.length > 0 && kinds.length === 0) {
    throw source.error(['explore', 'kinds'], missing.map((kind) => whyNot(kind, base)).join('; '));
  }
  const cluster = withInventory(base.cluster, inventory);
  const isTarget = (name: string, host?: string): boolean =>
    choice.targets.some((each) => each.names.includes(name) && (host ?? each.host) === each.host)
    && ![...choice.spared.keys()].some((each) => each.names.includes(name) && (host ?? each.host) === each.host);
  const isOperated = !hasPrograms || (stated.kinds?.length === 0 && base.steps.length === 0);
  const budget: Budget = {
    ...base,
    application,
    between,
    lastingNs,
    kinds,
    hosts: hosts.length > 0 ? hosts : withTargets.length > 0 ? withTargets : base.hosts,
    operations: stated.operations ?? (isOperated ? REVERSIBLE_OPERATIONS : []),
    cluster: {
      ...cluster,
      containers: cluster.containers.filter(({ name, host }) => isTarget(name, host)),
      services: cluster.services.filter(({ name }) => isTarget(name)),
    },
  };
  const unexpected = missing.filter(({ name }) => stated.kinds !== undefined || name === 'power-loss');
  return {
    budget,
    longerWaitNs,
    notes: [
      ...notesOf(choice, budget),
      ...unexpected.map((kind) => `not drawn: ${whyNot(kind, base)}`),
      ...(isOperated && stated.operations === undefined ? [IRREVERSIBLE_NOTE] : []),
      ...(longerWaitNs > 0 ? [`the wait is ${writeDuration(longerWaitNs)} longer, for a quiet phase at its end`] : []),
    ],
  };
}

function variedPartOf(facts: ApplicationFacts, choice: TargetChoice): Partial<Application> {
  const { stated, steps, moments, ranPrograms, survey, span } = facts;
  const variations = variationsOf(stated, steps, choice, moments);
  return {
    ...(ranPrograms && Object.values(variations).flat().length > 0 && { variations }),
    ...(facts.endsWithFinalReads && (stated.quiet ?? stated.lasting) === undefined && { workEndsAt: span.to }),
    hasRealPrograms: survey.inventory.residents.some(({ isReal }) => isReal),
    aimsCrashes: ranPrograms && stated['aimed-crashes'],
  };
}

function groupsOf(steps: readonly Step[], { targets }: TargetChoice, ownHosts: readonly string[]): TargetGroup[] {
  return steps.flatMap((step) => {
    const group = step.kind === 'command' ? step.workload?.group : undefined;
    const members = group?.members.map((member) => targets.find(({ names }) => names.includes(member))) ?? [];
    if (group === undefined || members.includes(undefined)) return [];
    return [{ ...group, hasOwnHosts: members.every((member) => ownHosts.includes(member!.host)) }];
  });
}

function programKinds(forHosts: readonly Pattern[]): readonly Pattern[] {
  return [
    ...PATTERNS_FOR_PROGRAMS.filter(({ isOptional }) => isOptional !== true),
    ...forHosts.flatMap((kind) => {
      const weight = 'draw' in kind ? kind.weightForPrograms : undefined;
      return weight === undefined ? [] : [{ ...kind, weight }];
    }),
  ];
}

function whyNot(kind: Pattern, { cluster }: Budget): string {
  const need =
    'drawFor' in kind
      ? (kind.needs?.[0] ?? 'a target')
      : kind.needsTwoHosts === true && cluster.hosts.length < 2
        ? 'two hosts'
        : kind.needsVictims === undefined
          ? 'a host with only targets'
          : `${kind.needsVictims} hosts with targets`;
  return `${kind.name} needs ${need}`;
}

const up = (ns: number): number => Math.ceil(ns / GRAIN_NS) * GRAIN_NS;
const down = (ns: number): number => Math.floor(ns / GRAIN_NS) * GRAIN_NS;

/**
 * By default the last third of the span is quiet, or a fifth if no step follows. Faults begin in the first three
 * quarters of the rest.
 */
function timesOf(
  base: Budget,
  { stated, span, survey, hasPrograms }: ApplicationFacts,
): Pick<Budget, 'between' | 'lastingNs'> & { readonly healedAt: SimTime; readonly longerWaitNs: number } {
  const from = up(survey.readyAt);
  const quietNs = stated.quiet ?? (span.to - from) / (span.hasFinalSteps ? 3 : 5);
  const isInWait = span.wait !== undefined && (span.hasFinalSteps || span.to <= span.wait[1]);
  // A workload that ends before the wait does leaves the rest of the wait to the quiet phase.
  const calmAt = Math.min(
    span.to - (stated.quiet === undefined ? (span.to - from) / 5 : 0),
    (isInWait ? span.wait[1] : span.to) - quietNs,
  );
  const wishedAt = Math.max(down(calmAt), from + SECOND);
  const [first, last] = stated.between ?? [from, from + down(((wishedAt - from) * 3) / 4)];
  // Who names only times within the set-up wants faults there.
  const between = [last >= from ? Math.max(first, from) : first, last] as const;
  const longestNs = Math.max(wishedAt - between[0], SECOND);
  const lastingNs = stated.lasting ?? (hasPrograms ? [up(longestNs / LENGTHS_RATIO), longestNs] : base.lastingNs);
  const healedAt = Math.max(wishedAt, last + (stated.lasting?.[1] ?? (stated.between === undefined ? 0 : SECOND)));
  const lackingNs = isInWait ? healedAt + quietNs - span.wait[1] : 0;
  return { between, lastingNs, healedAt, longerWaitNs: Math.max(Math.ceil(down(lackingNs) / SECOND), 0) * SECOND };
}

function notesOf({ targets, spared }: TargetChoice, budget: Budget): string[] {
  const { between, application } = budget;
  const list = (names: readonly string[]): string => {
    const unique = [...new Set(names)];
    const more = unique.length - NAMES_SHOWN;
    return unique.slice(0, NAMES_SHOWN).join(', ') + (more > 0 ? ` and ${more} more` : '');
  };
  const { variations } = application!;
  const varied = variations ? [`some runs have ${describeVariations(variations, list).join('; ')}`] : [];
  if (!hasFaults(budget))
    return variations ? ['no faults are drawn', ...varied] : ['nothing is drawn: the runs differ only in seeds'];
  const reasons = [...new Set(spared.values())].map(
    (reason) =>
      `${list([...spared].filter(([, each]) => each === reason).map(([{ reference }]) => reference))} (${reason})`,
  );
  const hit = [...targets.map(({ reference }) => reference), ...application!.outside!.map(({ name }) => name)];
  return [
    `faults hit ${list(hit) || 'no container'} from ${writeDuration(
      between[0],
    )} on, and are over at ${writeDuration(application!.healedAt)}`,
    ...(reasons.length === 0 ? [] : [`spared: ${reasons.join('; ')}`]),
    ...varied,
  ];
}
