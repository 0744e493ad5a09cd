// A name or a balancer leads to a server that it should not lead to, whether or not that one answers.

import type { NetworkRow } from '@netreel/engine';
import { liveRecords } from '@netreel/networkdb';
import { formatAddress } from '@netreel/wire';
import { serviceOf } from '../../parties.js';
import type { Answer, Cause, WrongAnswer } from '../cause.js';
import { targetFix } from '../fixes.js';
import { outlivedRecord } from '../gossip.js';
import { knownBug } from '../known-bug.js';
import { type Scene, dnsNameOf } from '../scene.js';

type Check = (answer: Answer, network: NetworkRow, scene: Scene) => WrongAnswer | undefined;

function wrongAnswer(answer: Answer, scene: Scene): WrongAnswer | undefined {
  for (const { network } of scene.attachments(scene.containerAt(answer.client))) {
    for (const check of [oldName, removedContainer, removedFromWeave, sharedVirtualAddress]) {
      const found = check(answer, network, scene);
      if (found !== undefined) return found;
    }
  }
  return stoppingTask(answer, scene);
}

const oldName: Check = ({ client: { node }, name, address, port, server }, network, scene) => {
  const rows = scene.host(node)!.oldNames.get(network.id) ?? [];
  if (!rows.some((row) => row.address === address && row.names.includes(name))) return undefined;
  const isOfContainer = scene.holders(address, node).some((each) => scene.containerAt(each) !== undefined);
  const [ofService, ofContainer] = (['old-service-names-stay', 'merged-changes-misread'] as const).map((bug) =>
    knownBug(scene, node, bug),
  );
  const bug = isOfContainer ? ofContainer || ofService : ofService || ofContainer;
  const newName = server && dnsNameOf(server.container!);
  const owner = newName === undefined ? 'which it no longer stands for' : `which belongs to ${newName}`;
  const isService = [...(scene.swarmStore()?.services.values() ?? [])].some((each) => each.name === name);
  const otherName = isService ? `tasks.${name}` : newName;
  const forget = { text: `reboot ${scene.nodeName(node)}, so that it forgets the old name` };
  return {
    id: 'stale-name',
    text: `${scene.nodeName(node)} still answers ${name} with ${formatAddress(address)}, ${owner}${bug}`,
    fixes: otherName === undefined || otherName === name ? [forget] : [targetFix(otherName, port), forget],
  };
};

const removedContainer: Check = ({ client, name, address, server }, network, scene) => {
  const outlived = outlivedRecord(scene, client.node, network, address, name);
  // A container that was started again may have its old name and address.
  const isRight = scene
    .attachments(server)
    .some(({ endpoint }) => endpoint.names.some((each) => each.toLowerCase() === name));
  return outlived === undefined || isRight ? undefined : { ...outlived, isOtherServer: true };
};

const removedFromWeave: Check = ({ client: { node }, name, address, server }, network, scene) => {
  if (network.driver !== 'weave' || server?.container!.name === name) return undefined;
  const { names, peers } = scene.host(node)!.plugins.weave;
  const row = [...names.values()].find((each) => !each.gone && each.name === name && each.address === address);
  const origin = row && peers.get(row.origin)?.node;
  if (origin === undefined || scene.host(origin)!.engine.endpoints.has(row!.endpoint)) return undefined;
  // A router that knows of the removal has yet to tell the others.
  const isForgotten = !scene.host(origin)!.plugins.weave.names.has(row!.endpoint);
  const bug = isForgotten ? knownBug(scene, origin, 'names-of-an-earlier-life') : '';
  const belief = `Weave on ${scene.nodeName(node)} still answers with ${formatAddress(address)}`;
  const text = `${name} is gone from ${scene.nodeName(origin)}, but ${belief}${bug}`;
  return { id: 'stale-name', text, fixes: [], isOtherServer: true };
};

const sharedVirtualAddress: Check = ({ client, name, address, server }, network, scene) => {
  const reached = server && serviceOf(server);
  const services = reached === undefined ? [] : scene.servicesAt(network, address);
  const meant = services.find((each) => each.toLowerCase() === name);
  if (meant === undefined || meant === reached || !services.includes(reached!)) return undefined;
  const bug = knownBug(scene, client.node, 'service-addresses-untold');
  const fact = `the services ${meant} and ${reached!} both have the virtual address ${formatAddress(address)}`;
  return {
    id: 'duplicate-address',
    text: `${fact}, and ${reached!} gets the requests${bug}`,
    fixes: [{ text: `remove the service ${reached!} and create it again, which keeps only its named volumes` }],
    isOtherServer: true,
  };
};

function stoppingTask({ server, balancer }: Answer, scene: Scene): WrongAnswer | undefined {
  if (balancer === undefined || server?.container!.binding !== 'disabled') return undefined;
  const { gossip } = scene.host(balancer.node)!;
  const isHeard = scene
    .attachments(server, true)
    .some(({ network, endpoint }) =>
      liveRecords(gossip, network.id).some((each) => each.endpoint === endpoint.id && each['disabled'] === true),
    );
  const bug = isHeard ? knownBug(scene, balancer.node, 'stopping-tasks-let-in') : '';
  return {
    id: 'stopping-task',
    text: `${server.name} is stopping, but ${scene.nameOf(balancer)} still gives it new connections${bug}`,
    fixes: [{ text: `let the program of ${server.name} serve requests until it exits` }],
  };
}

export const cause: Cause = { rank: 400, answers: [wrongAnswer] };
