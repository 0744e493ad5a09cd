// The containers that a name in a fault stands for.

import type { ContainerRow, EngineTables } from '@netreel/engine';

/** Docker's short id. A shorter prefix could be part of a name. */
const ID_PREFIX_MIN = 12;
export const TASK_NAME_LABEL = 'com.docker.swarm.task.name';

/** Whether `reference` is a container's name or id, its service in a swarm or Compose project, or `SERVICE.SLOT`. */
export function isNamed(
  { id, name, spec: { labels } }: Pick<ContainerRow, 'id' | 'name' | 'spec'>,
  reference: string,
): boolean {
  return (
    reference === name
    || (reference.length >= ID_PREFIX_MIN && id.startsWith(reference))
    || serviceNamesOf(labels).includes(reference)
  );
}

/** On the tasks that the scenario key `stack` deploys: their service's name in the stack file. */
export const STACK_SERVICE_LABEL = 'netreel.stack.service';

/** The names by which a fault reaches a container with these labels, beside its own. Service and slot come first. */
export function serviceNamesOf(labels: { readonly [key: string]: unknown }): readonly string[] {
  const task = labels[TASK_NAME_LABEL];
  const isTask = typeof task === 'string';
  const services = isTask
    ? [labels[STACK_SERVICE_LABEL], labels['com.docker.swarm.service.name']]
    : [labels['com.docker.compose.service']];
  const slot = isTask ? task.split('.').at(-2) : labels['com.docker.compose.container-number'];
  return services
    .filter((name) => typeof name === 'string')
    .flatMap((name) => (typeof slot === 'string' ? [name, `${name}.${slot}`] : [name]));
}

/** The running containers that `reference` stands for. */
export function containersNamed(tables: EngineTables, reference: string): readonly ContainerRow[] {
  return [...tables.containers.values()].filter((row) => row.netns !== '' && isNamed(row, reference));
}

/** The same with the stopped ones. A swarm never starts a stopped task again, so those are left out. */
export function containersEvenIfStopped(tables: EngineTables, reference: string): readonly ContainerRow[] {
  return [...tables.containers.values()].filter(
    (row) => isNamed(row, reference) && (row.netns !== '' || row.spec.labels[TASK_NAME_LABEL] === undefined),
  );
}
