// Chooses the services of a drill, and says which faults cannot be applied to one.

import { EXIT, UserError } from '@netreel/errors';
import type { ContainerState } from '@netreel/explore';
import { didYouMean } from '@netreel/scenario';
import { writeDuration } from '@netreel/sim';
import { votersOf, swarmServiceOf } from '../cluster/tasks.js';
import { UPDATE_MAX_NS, rollingUpdate } from '../cluster/update.js';
import { outsideTargetsOf, withoutCalls } from '../outside/faults.js';
import { byService, isRunning } from './services.js';
import { type Control, hasFinished } from './control.js';
import { faultOf } from './rows.js';
import { type Subject, type Target, hostsOf } from './subject.js';

/** What the command line and the scenario's `explore` key allow. */
export interface TargetChoice {
  /** Services, containers, slots such as `web.1`, or labels as `key=value`. All services if absent. */
  readonly services?: readonly string[] | undefined;
  readonly excluded?: readonly string[] | undefined;
  /** The hosts that may be hit, with their containers. All if absent. */
  readonly hosts?: readonly string[] | undefined;
}

const isAmong = (names: readonly string[], containers: readonly ContainerState[]): boolean =>
  containers.some((each) => [...each.names, ...each.labels].some((name) => names.includes(name)));

/** Whether the drill cannot do without these containers of one service. A plain one may have exited on purpose. */
export function isNeeded({ services, excluded = [] }: TargetChoice, containers: readonly ContainerState[]): boolean {
  if (isAmong(excluded, containers)) return false;
  if (services !== undefined) return isAmong(services, containers);
  return containers.some(({ owner, status }) => owner !== 'none' || (status !== 'exited' && status !== 'created'));
}

/** The rows of the table, and a note for each service that is left out for a reason of the drill's. */
export function targetsOf(control: Control, choice: TargetChoice, clients: readonly string[]):
  { readonly targets: readonly Target[]; readonly notes: readonly string[] } {
  const { containers: all } = control.seen;
  const running = all.filter((each) => isRunning(each) && control.wanted.has(each.service));
  const isInside = (name: string): boolean => !control.seen.outside.services.includes(name);
  const services = choice.services?.filter(isInside) ?? [...control.wanted.keys()];
  const excluded = choice.excluded?.filter(isInside) ?? [];
  mustBeAmong(services, running);
  mustBeAmong(excluded, all);
  const labelled = (label: string): string[] =>
    [...byService(running.filter(({ labels }) => labels.includes(label))).keys()];
  const chosen = [...new Set(services.flatMap((name) => (name.includes('=') ? labelled(name) : [name])))]
    .map((name): Target => ({ name, kind: 'service', containers: running.filter(({ names }) => names.includes(name)) }))
    .filter(({ containers }) => !isAmong(excluded, containers));
  const targets: Target[] = [];
  const notes = control.ignored.map((trouble) => `left out, since even without a fault ${trouble}`);
  for (const [service, containers] of byService(all.filter(({ owner }) => owner !== 'none'))) {
    if (containers.every(hasFinished) && isNeeded(choice, containers)) {
      notes.push(`${service} has exited with status 0 before the fault, and is left out`);
    }
  }
  for (const target of chosen) {
    const barred = hostsOf(target).find((host) => choice.hosts?.includes(host) === false);
    if (isAmong(clients, target.containers)) notes.push(`${target.name} sends the requests, and is spared`);
    else if (barred !== undefined) notes.push(`${target.name} is spared, since explore.hosts leaves out ${barred}`);
    else targets.push(target);
  }
  targets.push(...outsideTargetsOf(control, choice));
  if (targets.length > 0) return { targets, notes };
  throw new UserError(EXIT.wrong, ['there is no running service or named container to drill', ...notes].join('; '));
}

function mustBeAmong(names: readonly string[], containers: readonly ContainerState[]): void {
  const unknown = names.find((name) => !isAmong([name], containers));
  if (unknown === undefined) return;
  const services = [...new Set(containers.map(({ service }) => service))].sort();
  throw new UserError(EXIT.wrong, `no service ${JSON.stringify(unknown)} is running; there are ${
    services.join(', ') || 'none'}${didYouMean(unknown, services)}`);
}

/** Why this fault cannot be applied to the target; undefined if it can. */
export function obstacleTo(subject: Subject, canPause: boolean): string | undefined {
  const { fault, target, control: { seen } } = subject;
  if (target.kind === 'outside') return withoutCalls(subject);
  if (fault === 'idle' && !canPause) return 'a workload with operations cannot pause';
  if (fault === 'redeploy' && target.kind === 'service') return obstacleToRedeploy(subject);
  const { hits } = faultOf(subject);
  if (hits === 'processes') return undefined;
  if (hits !== 'hosts') {
    return target.containers.every(({ hasOwnNetwork }) => hasOwnNetwork) ? undefined
      : `${target.name} uses the network of its host or of another container`;
  }
  const hosts = target.kind === 'cluster' ? votersOf(seen) : hostsOf(target);
  const sender = seen.workloads.find(({ host }) => hosts.includes(host));
  return sender && `the requests of ${sender.name} are sent on ${sender.host}, and would end with it; ` +
    'send them from the router or from another host';
}

function obstacleToRedeploy(subject: Subject): string | undefined {
  const { target: { name }, plan } = subject;
  const service = swarmServiceOf(subject);
  if (service?.name === name || service?.fullName === name) {
    return rollingUpdate(subject).reactionNs!.usual <= UPDATE_MAX_NS ? undefined
      : `its update takes longer than ${writeDuration(UPDATE_MAX_NS)}`;
  }
  return plan.project?.services.some((each) => each.name === name) ? undefined
    : 'only a whole service of the key compose, or of a swarm, can be redeployed';
}
