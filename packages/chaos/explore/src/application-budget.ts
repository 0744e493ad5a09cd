// The budget of a search over an application. It spares the set-up and the judges, and leaves a quiet phase.

import { PATTERNS_FOR_PROGRAMS } from '@netreel/scenario';
import {
  type Application,
  type Budget,
  type Cluster,
  type Pattern,
  REVERSIBLE_OPERATIONS,
  type TargetGroup,
  kindsFor,
  roleOf,
} from '@netreel/schedules';
import type { SimTime } from '@netreel/sim';
import { type Resident, withInventory } from '@netreel/trials';
import type { Step } from '@netreel/world';
import type { ApplicationFacts } from './application-facts.js';
import { timesOf } from './application-times.js';
import { type TargetChoice, chooseTargets, hostsWorkload } from './targets.js';
import { variationsOf } from './variations.js';

export interface ApplicationBudget {
  readonly budget: Budget;
  readonly choice: TargetChoice;
  /** Tell the user what is not drawn. */
  readonly omissions: readonly string[];
}

const IRREVERSIBLE_NOTE =
  'not drawn: operations that lose data or add containers, such as replace, move and scale; '
  + 'name them in explore.operations';

/** `base` is the budget that the file would give to a search for Docker's bugs. */
export function applicationBudget(base: Budget, facts: ApplicationFacts): ApplicationBudget {
  const { source, stated, steps, survey, hasPrograms, outside } = facts;
  const { inventory, servers, embedded } = survey;
  const bounds = { named: stated.targets, hosts: base.hosts, servers, embedded, outside };
  const choice = chooseTargets(source, steps, inventory.residents, bounds);
  const { between, lastingNs, ...times } = timesOf(base, facts);
  const withTargets = base.hosts.filter((host) => choice.targets.some((target) => target.host === host));
  const isNarrow = stated.targets !== undefined || (hasPrograms && withTargets.length > 0);
  const ownHosts = (isNarrow ? withTargets : base.hosts).filter((host) => !choice.sparedHosts.has(host));
  const application: Application = {
    ...variedPartOf(facts, choice, between[0]),
    ...times,
    ownHosts,
    hasPrograms,
    targets: choice.targets.map((each) => ({
      name: each.reference,
      host: each.host,
      ...(choice.occupied.has(each) && { mustRun: true }),
      ...(usesOf(each, survey.uses, facts).length > 0 && { isServer: true }),
      ...routesOf(each, facts),
    })),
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
  const isOperated = !hasPrograms || (stated.kinds?.length === 0 && base.steps.length === 0);
  const budget: Budget = {
    ...base,
    application,
    between,
    lastingNs,
    kinds,
    hosts: hosts.length > 0 ? hosts : withTargets.length > 0 ? withTargets : base.hosts,
    operations: stated.operations ?? (isOperated ? REVERSIBLE_OPERATIONS : []),
    cluster: operatedPartOf(withInventory(base.cluster, inventory), choice),
  };
  const unexpected = missing.filter(({ name }) => stated.kinds !== undefined || name === 'power-loss');
  const omissions = [
    ...unexpected.map((kind) => `not drawn: ${whyNot(kind, base)}`),
    ...(isOperated && stated.operations === undefined ? [IRREVERSIBLE_NOTE] : []),
  ];
  return { budget, choice, omissions };
}

/** The clients of a workload are not under test, and the members of one service are peers. */
function usesOf<Use extends ApplicationFacts['survey']['uses'][number]>(
  { reference }: Resident,
  uses: readonly Use[],
  { steps, survey: { inventory } }: ApplicationFacts,
): Use[] {
  const generators = inventory.residents.filter((each) =>
    steps.some((step) => step.kind === 'command' && hostsWorkload(each, step)),
  );
  return uses.filter(
    ({ client, server }) =>
      server === reference
      && roleOf(client) !== roleOf(server)
      && !generators.some((each) => each.reference === client),
  );
}

function routesOf(resident: Resident, facts: ApplicationFacts): { readonly routes?: readonly string[] } {
  const routes = new Set(usesOf(resident, facts.survey.routes, facts).map(({ request }) => request));
  return routes.size === 0 ? {} : { routes: [...routes].sort() };
}

/** The containers and services that operations may stop. */
function operatedPartOf(cluster: Cluster, { targets, spared, occupied }: TargetChoice): Cluster {
  const isTarget = (name: string, host?: string): boolean => {
    const isNamed = (each: Resident): boolean => each.names.includes(name) && (host ?? each.host) === each.host;
    return targets.some(isNamed) && ![...spared.keys(), ...occupied].some(isNamed);
  };
  return {
    ...cluster,
    containers: cluster.containers.filter(({ name, host }) => isTarget(name, host)),
    services: cluster.services.filter(({ name }) => isTarget(name)),
  };
}

function variedPartOf(facts: ApplicationFacts, choice: TargetChoice, from: SimTime): Partial<Application> {
  const { stated, hasPrograms, ranPrograms, survey, span } = facts;
  const variations = variationsOf(facts, choice, from);
  return {
    ...(ranPrograms && Object.values(variations).flat().length > 0 && { variations }),
    ...(facts.endsWithFinalReads && (stated.quiet ?? stated.lasting) === undefined && { workEndsAt: span.to }),
    hasRealPrograms: survey.inventory.residents.some(({ isReal }) => isReal),
    aimsCrashes: hasPrograms && stated['aimed-crashes'],
  };
}

function groupsOf(
  steps: readonly Step[],
  { targets, occupied }: TargetChoice,
  ownHosts: readonly string[],
): TargetGroup[] {
  return steps.flatMap((step) => {
    const group = step.kind === 'command' ? step.workload?.group : undefined;
    const members = group?.members.map((member) => targets.find(({ names }) => names.includes(member))) ?? [];
    if (group === undefined || members.some((each) => each === undefined || occupied.has(each))) return [];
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
      ? (kind.needs?.[0] ?? (kind.stopsTarget ? 'a target in which no command of the scenario runs' : 'a target'))
      : kind.needsTwoHosts === true && cluster.hosts.length < 2
        ? 'two hosts'
        : kind.needsVictims === undefined
          ? 'a host with only targets'
          : `${kind.needsVictims} hosts with targets`;
  return `${kind.name} needs ${need}`;
}
