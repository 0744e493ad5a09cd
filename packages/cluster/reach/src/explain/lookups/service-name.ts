// The name is that of a swarm's service, which Docker's DNS server has missed, or which has no task yet.

import type { LookupCause } from '../cause.js';
import { targetFix } from '../fixes.js';
import { knownBug } from '../known-bug.js';
import { withoutTasks } from '../no-task.js';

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
  const wanted = name.toLowerCase().replace(/^tasks\.|\.$/g, '');
  const service = [...(scene.swarmStore()?.services.values() ?? [])].find((each) => each.name.toLowerCase() === wanted);
  return service === undefined || failure === 'try-again' ? undefined : withoutTasks(scene, service, 'no name');
};
