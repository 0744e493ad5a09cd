// A container has joined another one's namespace, which that one has left by a restart, a stop or its removal.

import { joinShell, operands, sh } from '@netreel/text';
import { composeServiceOf, projectOf } from '../../fix/compose.js';
import type { Resident } from '../../parties.js';
import type { Cause, Explanation, LossCause, Place } from '../cause.js';
import { type Scene, isLoopback, isSamePlace } from '../scene.js';

function fromOldNamespace({ client }: { readonly client: Place }, scene: Scene): Explanation | undefined {
  const guest = scene.stranded.find((each) => isSamePlace(each, client));
  return guest && explanationOf(guest, scene);
}

const oldNamespace: LossCause = (loss, scene) => {
  const { protocol, targetPort } = loss.packet;
  const listens = (place: Place | undefined): boolean =>
    place !== undefined && scene.listeners(place).some((row) => row.protocol === protocol && row.port === targetPort);
  const server = loss.reason === 'port-unreachable' && !loss.isReply ? scene.containerAt(loss) : undefined;
  const guest = scene.stranded.find((each) => {
    const owner = ownerOf(each, scene);
    if (isSamePlace(each, loss.client)) return !isLoopback(loss.asked.target) || listens(owner);
    if (server?.node !== each.node || !listens(each)) return false;
    // Docker keeps only the id of a removed owner.
    return owner === undefined ? projectOf(each) === projectOf(server) : owner === server;
  });
  return guest && explanationOf(guest, scene);
};

function ownerOf(guest: Resident, scene: Scene): Resident | undefined {
  const [, typed] = guest.container!.spec.host.networkMode.split('container:');
  if (typed === undefined) return undefined;
  const near = [...scene.containers, ...scene.stoppedContainers()].filter(({ node }) => node === guest.node);
  return (
    near.find((each) => each.container!.name === typed) ?? near.find((each) => each.container!.id.startsWith(typed))
  );
}

function explanationOf(guest: Resident, scene: Scene): Explanation {
  const owner = ownerOf(guest, scene);
  const id = 'old-namespace';
  const fact = `${guest.name} is still in the old network namespace of`;
  if (owner === undefined) {
    const service = composeServiceOf(guest);
    const how =
      service === undefined ? '' : `: ${sh`docker compose up -d --force-recreate --no-deps ${operands(service)}`}`;
    const fixes = [{ text: `recreate ${guest.name}, since a restart looks for the removed container${how}` }];
    return { id, subject: [guest.name], text: `${fact} a container that has been removed or recreated`, fixes };
  }
  const isRunning = scene.containers.includes(owner);
  const start = !isRunning && sh`docker start ${owner.container!.name}`;
  const fix = {
    text: `${isRunning ? '' : `start ${owner.name}, and `}restart ${guest.name}`,
    command: {
      host: scene.nodeName(guest.node),
      line: joinShell(' && ', [start, sh`docker restart ${guest.container!.name}`]),
    },
    keep: `each restart of ${owner.name} undoes it, so restart ${guest.name} after it`,
  };
  return {
    id,
    subject: [guest.name],
    text: `${fact} ${owner.name}, which has ${isRunning ? 'restarted' : 'stopped'} since`,
    fixes: [fix],
  };
}

export const cause: Cause = { rank: 34, losses: [oldNamespace], lookups: [fromOldNamespace] };
