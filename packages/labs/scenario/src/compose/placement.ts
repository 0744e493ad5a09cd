// Spreads the containers of a project over hosts. The result depends only on the project and the order of the hosts.

import { isJob, replicasOf } from '@netreel/compose';
import { EXIT, UserError } from '@netreel/errors';
import { choices, didYouMean } from '@netreel/text';
import type { Snapshot } from './snapshot.js';
import { type Tie, tiesOf } from './ties.js';

export type Wishes = Readonly<Record<string, readonly string[]>>;

/** The host of each container, by service. */
export type Placement = ReadonlyMap<string, readonly string[]>;

/** Containers that go to one host: those of tied services, or one replica of a free one. */
interface Unit {
  readonly containers: readonly (readonly [service: string, place: number])[];
  readonly ties: readonly Tie[];
}

/** The hosts that have a container of these services. */
export const hostsOf = (placement: Placement, services: readonly string[]): readonly string[] => [
  ...new Set(services.flatMap((name) => placement.get(name)!)),
];

/** Wishes come first; then each unit goes to the host with the fewest containers of its service, and of all. */
export function place(snapshot: Snapshot, hosts: readonly string[], wishes: Wishes = {}): Placement {
  const names = Object.keys(snapshot.project.services);
  for (const [name, wanted] of Object.entries(wishes)) {
    if (!names.includes(name)) wrong(`no service ${name} in the project${didYouMean(name, names)}`);
    const unknown = wanted.find((host) => !hosts.includes(host));
    if (unknown !== undefined) wrong(`no host ${unknown} in this scenario; there are ${choices(hosts)}`);
  }
  const placement = new Map(names.map((name): [string, string[]] => [name, []]));
  const load = new Map(hosts.map((host) => [host, 0]));
  const units = unitsOf(snapshot, wishes).map((unit) => ({ ...unit, wish: wishOf(unit, wishes) }));
  for (const unit of [...units.filter(({ wish }) => wish), ...units.filter(({ wish }) => !wish)]) {
    const siblings = placement.get(unit.containers[0]![0])!;
    const cost = (host: string): number => siblings.filter((each) => each === host).length * 1e6 + load.get(host)!;
    const host = unit.wish ?? hosts.reduce((best, each) => (cost(each) < cost(best) ? each : best));
    for (const [service, index] of unit.containers) placement.get(service)![index] = host;
    load.set(host, load.get(host)! + weightOf(snapshot, unit));
  }
  return placement;
}

/** The sets of containers that may each have a host of their own, as the service of each container. */
export const separableUnits = (snapshot: Snapshot): readonly (readonly string[])[] =>
  unitsOf(snapshot, {}).map(({ containers }) => containers.map(([service]) => service));

const weightOf = ({ project, onDemand }: Snapshot, { containers }: Unit): number =>
  containers.filter(([name]) => !isJob(project, name) && !onDemand.includes(name)).length;

function wishOf({ containers, ties }: Unit, wishes: Wishes): string | undefined {
  const wanted = new Set(
    containers.flatMap(([name, index]) =>
      Object.hasOwn(wishes, name) ? [wishes[name]![index % wishes[name]!.length]!] : [],
    ),
  );
  if (wanted.size > 1) {
    wrong(
      `the containers of ${[...new Set(containers.map(([name]) => name))].join(', ')} need one host, as they ${[
        ...new Set(ties.map(({ reason }) => reason)),
      ].join(' and ')}`,
    );
  }
  return [...wanted][0];
}

function unitsOf(snapshot: Snapshot, wishes: Wishes): readonly Unit[] {
  const { services } = snapshot.project;
  const isOverruled = (tie: Tie): boolean => !tie.isStrict && tie.services.every((name) => Object.hasOwn(wishes, name));
  const ties = tiesOf(snapshot).filter((tie) => !isOverruled(tie));
  const seen = new Set<string>();
  return Object.keys(services).flatMap((first): readonly Unit[] => {
    if (seen.has(first)) return [];
    const group = new Set([first]);
    const own = new Set<Tie>();
    for (const name of group) {
      seen.add(name);
      for (const tie of ties.filter((each) => !own.has(each) && each.services.includes(name))) {
        own.add(tie);
        for (const other of tie.services) group.add(other);
      }
    }
    const containers = [...group].flatMap((name) =>
      Array.from({ length: replicasOf(services[name]!) }, (_, index) => [name, index] as const),
    );
    return own.size > 0 && containers.length > 0
      ? [{ containers, ties: [...own] }]
      : containers.map((container) => ({ containers: [container], ties: [] }));
  });
}

function wrong(problem: string): never {
  throw new UserError(EXIT.wrong, `placement: ${problem}`);
}
