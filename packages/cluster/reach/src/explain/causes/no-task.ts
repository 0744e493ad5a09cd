// A service of a swarm has no running task.

import { CLUSTER_PORT } from '@netreel/host';
import { operands, sh } from '@netreel/text';
import { serviceOf } from '../../parties.js';
import type { Cause, Explanation, LookupCause } from '../cause.js';
import { hasPower, withoutLeader } from '../leader.js';
import type { Scene } from '../scene.js';

/** Undefined if a task runs. `consequence` is what the client has met. */
export function withoutTasks(
  scene: Scene,
  { id, name }: { readonly id: string; readonly name: string },
  consequence: string,
): Explanation | undefined {
  const store = scene.swarmStore()!;
  const leaderless = withoutLeader(scene);
  // Without a leader, the store keeps the tasks of a node that is gone.
  const powered = new Set(scene.fold.hosts().flatMap((host) => (hasPower(host) ? host.node : [])));
  if (
    leaderless !== undefined
    && !scene.containers.some((each) => serviceOf(each) === name && powered.has(each.node))
  ) {
    return {
      id: 'no-leader',
      subject: [],
      text: `the service ${name} has no running task, and so ${consequence}; none is started, because ${leaderless}`,
      fixes: [{ text: 'bring back more than half of the managers' }],
    };
  }
  const tasks = [...store.tasks.values()].filter((each) => each.service === id && each.desired === 'running');
  if (tasks.some(({ status }) => status.state === 'running')) return undefined;
  const [task] = tasks;
  const error = task === undefined || task.status.error === '' ? '' : `: ${task.status.error}`;
  const state = task === undefined ? '' : `; its task is ${task.status.state}${error}`;
  const nodes = [...store.nodes.values()];
  const absent = task && nodes.find((each) => (task.node === '' ? each.state === 'down' : each.id === task.node));
  const manager = absent && scene.host(absent.index)?.swarm.member.managers.find((each) => each !== absent.index);
  return {
    id: 'no-task',
    subject: [name],
    text: `the service ${name} has no running task, and so ${consequence}${state}`,
    fixes: [{ text: `see what keeps its tasks from running: ${sh`docker service ps --no-trunc ${operands(name)}`}` }],
    ...(manager !== undefined && { channel: { from: absent!.index, to: manager, port: CLUSTER_PORT } }),
  };
}

const serviceWithoutTasks: LookupCause = ({ name, failure }, scene) => {
  const wanted = name.toLowerCase().replace(/^tasks\.|\.$/g, '');
  const service = [...(scene.swarmStore()?.services.values() ?? [])].find((each) => each.name.toLowerCase() === wanted);
  return service === undefined || failure === 'try-again' ? undefined : withoutTasks(scene, service, 'no name');
};

export const cause: Cause = { rank: 350, lookups: [serviceWithoutTasks] };
