// The name is that of a swarm's service, which Docker's DNS server has missed, or which has no task yet.

import { CLUSTER_PORT } from '@netreel/host';
import { posixWord } from '@netreel/text';
import type { LookupCause } from '../cause.js';
import { targetFix } from '../fixes.js';
import { knownBug } from '../known-bug.js';

export const missedAlias: LookupCause = ({ client, name, port }, scene) => {
  for (const { network } of scene.attachments(scene.containerAt(client))) {
    const rows = scene.host(client.node)!.oldNames.get(network.id);
    const vip = rows?.find(({ unknown }) => unknown?.includes(name))?.vip;
    const service = scene.servicesAt(network, vip)[0];
    if (service === undefined) continue;
    const bug = knownBug(scene, client.node, 'old-service-names-stay');
    const fact = `${scene.nodeName(client.node)} has kept the names that ${service} had before its update`;
    return { id: 'stale-name', text: `${fact}, and lacks ${name}${bug}`, fixes: [targetFix(service, port)] };
  }
  return undefined;
};

export const serviceWithoutTasks: LookupCause = ({ name, failure }, scene) => {
  const store = scene.swarmStore();
  const wanted = name.toLowerCase().replace(/^tasks\.|\.$/g, '');
  const service = [...(store?.services.values() ?? [])].find((each) => each.name.toLowerCase() === wanted);
  if (store === undefined || service === undefined || failure === 'try-again') return undefined;
  const tasks = [...store.tasks.values()].filter((each) => each.service === service.id && each.desired === 'running');
  if (tasks.some(({ status }) => status.state === 'running')) return undefined;
  const [task] = tasks;
  const error = task === undefined || task.status.error === '' ? '' : `: ${task.status.error}`;
  const state = task === undefined ? '' : `; its task is ${task.status.state}${error}`;
  const nodes = [...store.nodes.values()];
  const absent = task && nodes.find(({ id, state }) => (task.node === '' ? state === 'down' : id === task.node));
  const manager = absent && scene.host(absent.index)?.swarm.member.managers.find((each) => each !== absent.index);
  return {
    id: 'no-task',
    text: `the service ${service.name} has no running task, and so no name${state}`,
    fixes: [{ text: `see what keeps its tasks from running: docker service ps --no-trunc ${posixWord(service.name)}` }],
    ...(manager !== undefined && { channel: { from: absent!.index, to: manager, port: CLUSTER_PORT } }),
  };
};
