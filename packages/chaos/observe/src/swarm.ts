// A swarm at one moment, as its best informed manager knows it.

import { STACK_SERVICE_LABEL } from '@netreel/host';
import { leaderOf, raftMembersOf } from '@netreel/reach';
import {
  type Placement,
  type RestartRule,
  type ServicePort,
  type ServiceRow,
  type StoreTables,
  type UpdateRule,
  isWanted,
  listAt,
  placementOf,
  replicasOf,
  restartRuleOf,
  tableAt,
  taskTemplate,
  textAt,
  updateRuleOf,
} from '@netreel/swarm';
import type { LabFold } from '@netreel/views';
import { VXLAN_PORT } from '@netreel/wire';

export interface SwarmState {
  readonly nodes: readonly { readonly host: string; readonly role: 'manager' | 'worker'; readonly isReady: boolean }[];
  /** Undefined without a quorum. */
  readonly leader: string | undefined;
  readonly dataPathPort: number;
  readonly services: readonly SwarmService[];
}

export interface SwarmService {
  /** Its name in a drill. */
  readonly name: string;
  /** Its name in Docker's commands. */
  readonly fullName: string;
  /** Undefined for a global service. */
  readonly replicas: number | undefined;
  readonly placement: Placement;
  readonly restart: RestartRule;
  readonly update: UpdateRule;
  /** Empty before the first update. */
  readonly updateState: string;
  readonly ports: readonly ServicePort[];
  /** The named volumes and binds that it may write. `isLocal`: the service's definition hints at no sharing. */
  readonly storage: readonly { readonly type: string; readonly target: string; readonly isLocal: boolean }[];
  /** The number of its tasks that run or are meant to. */
  readonly wantedTasks: number;
  /** Why a task has no node; empty if all have one. */
  readonly pendingReason: string;
}

function storeOf(fold: LabFold): StoreTables | undefined {
  return raftMembersOf(fold)
    .map(({ tables }) => tables.swarm.store)
    .sort((a, b) => b.version - a.version)[0];
}

export function swarmOf(fold: LabFold): SwarmState | undefined {
  const store = storeOf(fold);
  if (store === undefined) return undefined;
  return {
    nodes: [...store.nodes.values()]
      .sort((a, b) => a.index - b.index)
      .map(({ index, spec, state }) => ({
        host: fold.lab.nodes[index]!.name,
        role: spec.Role,
        isReady: state === 'ready',
      })),
    leader: leaderOf(fold)?.name,
    dataPathPort: store.cluster?.dataPathPort || VXLAN_PORT,
    services: [...store.services.values()].map((row) => serviceOf(store, row)),
  };
}

/** The service with this virtual address; empty for none. */
export function serviceAt(fold: LabFold, address: unknown): string {
  const row = [...(storeOf(fold)?.services.values() ?? [])].find(({ endpoint }) =>
    endpoint?.addresses.some((each) => each.address === address),
  );
  return row === undefined ? '' : nameOf(row);
}

const nameOf = ({ name, spec }: ServiceRow): string =>
  textAt(tableAt(taskTemplate(spec), 'ContainerSpec', 'Labels'), STACK_SERVICE_LABEL, name);

function serviceOf({ tasks }: StoreTables, row: ServiceRow): SwarmService {
  const { id, spec, updateStatus } = row;
  const template = taskTemplate(spec);
  const wanted = [...tasks.values()].filter((task) => task.service === id && isWanted(task));
  return {
    name: nameOf(row),
    fullName: row.name,
    replicas: replicasOf(spec),
    ports: row.endpoint?.ports ?? [],
    placement: placementOf(template),
    restart: restartRuleOf(template),
    update: updateRuleOf(spec, 'UpdateConfig'),
    updateState: textAt(updateStatus ?? {}, 'State'),
    storage: storageOf(row),
    wantedTasks: wanted.length,
    pendingReason: wanted.find(({ status }) => status.state === 'pending')?.status.error ?? '',
  };
}

/** A stack labels the volumes that it creates. An external one, or one with options, may be on a file server. */
function storageOf({ spec }: ServiceRow): SwarmService['storage'] {
  const isOfStack = 'com.docker.stack.namespace' in tableAt(spec, 'Labels');
  return listAt(tableAt(taskTemplate(spec), 'ContainerSpec'), 'Mounts')
    .filter((mount) => mount['ReadOnly'] !== true && textAt(mount, 'Source') !== '')
    .map((mount) => {
      const type = textAt(mount, 'Type', 'volume');
      const has = (...path: string[]): boolean => Object.keys(tableAt(mount, 'VolumeOptions', ...path)).length > 0;
      return {
        type,
        target: textAt(mount, 'Target'),
        isLocal: type === 'volume' && !has('DriverConfig', 'Options') && (!isOfStack || has('Labels')),
      };
    });
}
