// The rows of a drill's table, and the faults of each kind of row.

import { CLUSTER_FAULTS, NODE_FAULTS } from '../cluster/faults.js';
import { clusterTargetsOf, runningOf } from '../cluster/targets.js';
import { OUTSIDE_FAULTS } from '../outside/faults.js';
import type { Control } from './control.js';
import { HOST_FAULTS, REPLICA_FAULTS, SERVICE_FAULTS } from './faults.js';
import { type DrillFault, type DrillFaultName, type DrillFaults, type DrillPlan, type Subject, type Target,
  type TargetKind, hostsOf } from './subject.js';
import type { TargetChoice } from './targets.js';

export interface Row {
  readonly target: Target;
  readonly faults: readonly DrillFaultName[];
}

const FAULTS_BY_KIND: Readonly<Record<TargetKind, DrillFaults>> = {
  service: SERVICE_FAULTS,
  replica: REPLICA_FAULTS,
  host: HOST_FAULTS,
  node: NODE_FAULTS,
  cluster: CLUSTER_FAULTS,
  outside: OUTSIDE_FAULTS,
};

export const faultOf = ({ target, fault }: Subject): DrillFault => FAULTS_BY_KIND[target.kind][fault]!;

export function rowsOf(control: Control, services: readonly Target[], faults: readonly DrillFaultName[],
  options: DrillPlan & TargetChoice): Row[] {
  const isFull = options.full !== undefined;
  const targets = !isFull ? services : [
    ...services.flatMap((target) => [target, ...replicaOf(target, services)]),
    ...hostTargetsOf(control, services),
    ...clusterTargetsOf(control, services, options),
  ];
  // Where hosts have rows, a power loss is theirs.
  const has = ({ kind }: Target, fault: DrillFaultName): boolean =>
    fault in FAULTS_BY_KIND[kind] && !(isFull && kind === 'service' && fault === 'power-loss');
  return targets.map((target) => ({ target, faults: faults.filter((fault) => has(target, fault)) }))
    .filter((row) => row.faults.length > 0);
}

/** The tasks of a global service have no numbers; the rows of their nodes cover them. */
function replicaOf({ name: service, containers }: Target, others: readonly Target[]): Target[] {
  const slots = containers.flatMap(({ names }) => names)
    .filter((each) => each !== service && serviceOfRow(each) === service);
  const [name] = slots.sort();
  if (name === undefined || slots.length < 2 || others.some((each) => each.name === name)) return [];
  return [{ name, kind: 'replica', containers: containers.filter(({ names }) => names.includes(name)) }];
}

/** A row may be one slot of a service, such as `web.1`. */
export const serviceOfRow = (row: string): string => row.replace(/\.\d+$/, '');

function hostTargetsOf(control: Control, services: readonly Target[]): Target[] {
  const hosts = [...new Set(services.flatMap(hostsOf))].sort()
    .filter((name) => control.seen.swarm?.nodes.some(({ host }) => host === name) !== true);
  return hosts.map((name) => ({ name, kind: 'host',
    containers: runningOf(control).filter((each) => each.host === name) }));
}
