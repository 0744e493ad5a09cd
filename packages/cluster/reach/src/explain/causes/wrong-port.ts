// The packet reaches its server, which listens on other ports or on none.

import { HOST_NETNS } from '@netreel/host';
import { placeOf } from '../../fix/change.js';
import { composeText, keepInStack, serviceEntry } from '../../fix/compose.js';
import { type Resident, serviceOf } from '../../parties.js';
import type { Cause, Fix, Loss, LossCause } from '../cause.js';
import { fixOf, publishedPortsOf, targetFix } from '../fixes.js';
import { type Scene, isSamePlace, listOf } from '../scene.js';

const wrongPort: LossCause = (loss, scene) => {
  const {
    reason,
    isReply,
    asked,
    packet: { protocol, targetPort: port },
  } = loss;
  if (reason !== 'port-unreachable' || isReply) return undefined;
  const server = scene.containerAt(loss);
  const name = scene.nameOf(loss);
  const listeners = scene.listeners(loss);
  const ports = [...new Set(listeners.filter((row) => row.protocol === protocol).map((row) => row.port))].sort(
    (a, b) => a - b,
  );
  const published =
    server === undefined ? [] : publishedPortsOf(scene, server).filter((each) => each.protocol === protocol);
  const throughHost = scene.holders(asked.target, loss.node)[0]?.netns === HOST_NETNS && loss.netns !== HOST_NETNS;
  const outer = published.find(({ hostPort }) => hostPort === port);
  if (outer !== undefined && !throughHost && ports.includes(outer.port)) {
    const own = `on its own address it listens on ${outer.port}`;
    const text = `${port} is the port that ${name} publishes on its host; ${own}`;
    return { id: 'wrong-port', text, fixes: [targetFix('', outer.port)] };
  }
  const other = listeners.find((row) => row.port === port);
  if (other !== undefined) {
    return {
      id: 'wrong-protocol',
      text: `${name} listens on port ${port}/${other.protocol}, and not on ${port}/${protocol}`,
      fixes: [],
    };
  }
  if (ports.length === 0 || server === undefined) {
    const any = ports.length === 0 ? ', or on any other' : '';
    return {
      id: 'no-listener',
      text: `nothing in ${name} listens on port ${port}/${protocol}${any}`,
      fixes: [],
      ...(server
        && listeners.length === 0
        && loss.netns !== HOST_NETNS
        && !isSamePlace(loss, loss.client) && { absent: server.name }),
    };
  }
  const listens = `${name} listens on ${listOf(ports)}`;
  if (!throughHost) {
    return {
      id: 'wrong-port',
      subject: [name, port],
      text: `${listens}, and not on port ${port}`,
      fixes: ports.length === 1 ? [targetFix('', ports[0]!)] : [],
    };
  }
  const text = `the published port ${asked.targetPort} leads to port ${port}, but ${listens}`;
  const unpublished = ports.filter((each) => !published.some((one) => one.port === each));
  if (unpublished.length === 0) {
    const advice = `if port ${asked.targetPort} is needed, make ${name} listen on ${port}; else stop publishing it`;
    return { id: 'wrong-port', text, fixes: [{ text: advice }] };
  }
  return { id: 'wrong-port', text, fixes: ports.length === 1 ? [redirectFix(loss, scene, server, ports[0]!)] : [] };
};

/** Leads the published port to the one on which the server listens. */
function redirectFix({ asked, packet }: Loss, scene: Scene, server: Resident, port: number): Fix {
  const service = serviceOf(server);
  const { [`${packet.targetPort}/${packet.protocol}`]: moved, ...others } = server.container!.spec.host.portBindings;
  if (service !== undefined || moved === undefined) {
    const change = service === undefined ? `recreate ${server.name}` : `update the service ${service}`;
    const mapping = `${asked.targetPort}:${port}${packet.protocol === 'udp' ? '/udp' : ''}`;
    return {
      text: `${change}, with port ${asked.targetPort} published to its port ${port}`,
      compose: service && composeText(serviceEntry(server, { key: 'ports', value: [mapping] })),
      keep: keepInStack(server),
    };
  }
  const portBindings = { ...others, [`${port}/${packet.protocol}`]: moved };
  return fixOf(scene, { kind: 'publish', place: placeOf(server), portBindings });
}

export const cause: Cause = { rank: 300, losses: [wrongPort] };
