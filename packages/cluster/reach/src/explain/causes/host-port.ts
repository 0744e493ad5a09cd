// Nothing listens on a port of a host, although one of its containers has that port.

import { CLUSTER_PORT, HOST_NETNS } from '@netreel/host';
import type { Cause, LossCause } from '../cause.js';
import { endedCause, endedPublisher } from '../ended.js';
import { publishedFix, publishedPortsOf, targetFix } from '../fixes.js';
import { dnsNameOf, listOf } from '../scene.js';

export const hostPort: LossCause = ({ reason, node, netns, isReply, client, packet }, scene) => {
  const tables = scene.host(node);
  if (reason !== 'port-unreachable' || isReply || netns !== HOST_NETNS || tables === undefined) return undefined;
  const { protocol, targetPort: port } = packet;
  const host = scene.nodeName(node);
  if (port === CLUSTER_PORT && tables.swarm.member.role === 'worker') {
    return { id: 'wrong-port', text: `${host} is a worker, and only managers listen on port ${port}`, fixes: [] };
  }
  const ended = endedPublisher(scene, node, protocol, port);
  const server = scene.servers(protocol, port, node).find((each) => each.node === node);
  // A container that has ended before the server began is a leftover.
  const isLeftover = (ended?.container!.diedAt ?? Infinity) < (server?.container!.startedAt ?? 0);
  if (ended !== undefined && !isLeftover) {
    return endedCause(scene, ended, (state) => `${ended.name}, which publishes port ${port} of ${host}, ${state}`);
  }
  if (server === undefined) {
    const removed = tables.engine.removedPublishers.get(`${port}/${protocol}`);
    const text = `${removed}, which published port ${port} of ${host}, has been removed`;
    return removed === undefined ? undefined : { id: 'stopped', text, fixes: [] };
  }
  const isNeighbour = scene.shared(scene.containerAt(client), server).some(({ name }) => name !== 'bridge');
  const fixes = [
    isNeighbour ? targetFix(dnsNameOf(server.container!), port) : publishedFix(scene, client, server, port, protocol),
  ];
  const published = publishedPortsOf(scene, server).filter((each) => each.port === port && each.protocol === protocol);
  return published.length === 0
    ? { id: 'not-published', text: `${server.name} listens on port ${port}, but does not publish it on ${host}`, fixes }
    : {
        id: 'wrong-port',
        text:
          `${host} publishes port ${port} of ${server.name} as `
          + `${listOf(published.map((each) => each.hostPort).sort((a, b) => a - b))}`,
        fixes,
      };
};

export const cause: Cause = { rank: 280, losses: [hostPort] };
