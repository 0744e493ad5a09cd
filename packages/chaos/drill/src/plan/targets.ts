// Chooses the rows of a drill.

import { EXIT, UserError } from '@netreel/errors';
import type { ContainerState } from '@netreel/observe';
import { didYouMean } from '@netreel/text';
import { type Control, hasFinished, runningOf } from '../facts/control.js';
import type { DrillFaultName } from '../facts/drill-plan.js';
import type { RunFacts } from '../facts/facts.js';
import { byService } from '../facts/services.js';
import { type Target, hostsOf, serviceOfRow, servicesOf } from '../facts/subject.js';
import { faultFor } from './columns/all.js';
import { allGroupTargetsOf, isChosen, isRepresented, namesOfGroupRow } from './group-targets.js';
import { allHostTargetsOf, hostTargetsOf } from './host-targets.js';

/** What the command line and the scenario's `explore` key allow. */
export interface TargetChoice {
  /** Rows, containers, slots such as `web.1`, or labels as `key=value`. All rows if absent. */
  readonly services?: readonly string[] | undefined;
  readonly excluded?: readonly string[] | undefined;
  /** The hosts that may be hit, with their containers. All if absent. */
  readonly hosts?: readonly string[] | undefined;
}

export interface ChosenTargets {
  readonly targets: readonly Target[];
  /** One for each service that is left out for a reason of the drill's. */
  readonly notes: readonly string[];
}

const isAmong = (names: readonly string[], containers: readonly ContainerState[]): boolean =>
  containers.some((each) => [...each.names, ...each.labels].some((name) => names.includes(name)));

/**
 * Whether the drill cannot do without these containers of one service. A plain one may have exited
 * on purpose.
 */
export function isNeeded(
  { services, excluded = [] }: TargetChoice,
  run: RunFacts,
  containers: readonly ContainerState[],
): boolean {
  if (isAmong(excluded, containers)) return false;
  if (services !== undefined && isAmong(services, containers)) return true;
  // The row of a host or of the swarm stands for all services.
  if (services?.every((name) => isAmong([name], run.containers) || run.outside.services.includes(name))) return false;
  return containers.some(({ owner, status }) => owner !== 'none' || (status !== 'exited' && status !== 'created'));
}

/** `clients` send the requests. */
export function targetsOf(control: Control, choice: TargetChoice, clients: readonly string[]): ChosenTargets {
  const hostRows = allHostTargetsOf(control, choice);
  const groupRows = allGroupTargetsOf(control);
  const otherRows = [
    ...control.outside.services,
    ...new Set(groupRows.flatMap(namesOfGroupRow)),
    ...hostRows.map(({ name }) => name),
  ];
  mustBeAmong(choice.services ?? [], runningOf(control), otherRows);
  mustBeAmong(choice.excluded ?? [], control.containers, otherRows);
  const services: Target[] = [];
  const notes = leftOutNotes(control, choice);
  for (const target of serviceTargetsOf(control, choice)) {
    const barred = hostsOf(target).find((host) => choice.hosts?.includes(host) === false);
    if (isAmong(clients, target.containers)) {
      notes.push(`${target.name} sends the requests, and is spared`);
    } else if (barred !== undefined) {
      notes.push(`${target.name} is spared, since explore.hosts leaves out ${barred}`);
    } else {
      services.push(target);
    }
  }
  services.push(...outsideTargetsOf(control, choice));
  const hasOwnRow = (target: Target): boolean =>
    choice.services !== undefined || !isRepresented(control, target, groupRows);
  const targets = [
    ...services.flatMap((target) => [target, ...replicaOf(target, services)]).filter(hasOwnRow),
    ...groupRows.filter((target) => isChosen(target, choice)),
    ...hostTargetsOf(control, services, choice),
  ];
  if (targets.length > 0) return { targets, notes };
  throw new UserError(EXIT.wrong, ['there is no running service or named container to drill', ...notes].join('; '));
}

/** Those of `faults` that this kind of row has. */
export const columnsOf = (target: Target, faults: readonly DrillFaultName[]): DrillFaultName[] =>
  faults.filter((name) => faultFor(target, name) !== undefined);

function serviceTargetsOf(control: Control, { services, excluded = [] }: TargetChoice): Target[] {
  const running = runningOf(control);
  const labelled = (label: string): string[] => [
    ...byService(running.filter(({ labels }) => labels.includes(label))).keys(),
  ];
  const chosen =
    services?.flatMap((name) => (name.includes('=') ? labelled(name) : [name]))
    ?? control.wanted.map(({ service }) => service);
  return [...new Set(chosen)]
    .map((name): Target => ({ name, kind: 'service', containers: running.filter(({ names }) => names.includes(name)) }))
    .filter(({ containers }) => containers.length > 0 && !isAmong(excluded, containers));
}

/** The tasks of a global service have no numbers; the rows of their nodes cover them. */
function replicaOf({ name: service, containers }: Target, others: readonly Target[]): Target[] {
  const slots = containers
    .flatMap(({ names }) => names)
    .filter((each) => each !== service && serviceOfRow(each) === service);
  const [name] = slots.sort();
  if (name === undefined || slots.length < 2 || others.some((each) => each.name === name)) {
    return [];
  }
  return [{ name, kind: 'replica', containers: containers.filter(({ names }) => names.includes(name)) }];
}

function outsideTargetsOf({ outside }: Control, { services, excluded = [] }: TargetChoice): Target[] {
  return outside.services
    .filter((name) => services?.includes(name) !== false && !excluded.includes(name))
    .map((name) => ({ name, kind: 'outside', containers: [] }));
}

function leftOutNotes(control: Control, choice: TargetChoice): string[] {
  const finished = [...byService(control.containers.filter(({ owner }) => owner !== 'none'))].filter(
    ([, containers]) => containers.every(hasFinished) && isNeeded(choice, control, containers),
  );
  return [
    ...control.ignored.map((trouble) => `left out, since even without a fault ${trouble}`),
    ...finished.map(([service]) => `${service} has exited with status 0 before the fault, and is left out`),
  ];
}

function mustBeAmong(
  names: readonly string[],
  containers: readonly ContainerState[],
  otherRows: readonly string[],
): void {
  const unknown = names.find((name) => !isAmong([name], containers) && !otherRows.includes(name));
  if (unknown === undefined) return;
  const rows = [...servicesOf({ containers }).sort(), ...otherRows];
  throw new UserError(
    EXIT.wrong,
    `no service ${JSON.stringify(unknown)} is running; there are ${rows.join(', ') || 'none'}`
      + didYouMean(unknown, rows),
  );
}
