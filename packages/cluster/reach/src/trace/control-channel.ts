// Looks for what keeps two daemons from talking, where a cause has found that one has not heard from the other.

import { GOSSIP_PORT, HOST_NETNS, describeFault, isAboutTraffic, isBetween } from '@netreel/host';
import { joinShell } from '@netreel/text';
import type { Channel, Explanation, Fix } from '../explain/cause.js';
import { explainLoss } from '../explain/explain.js';
import { faultFix } from '../explain/fixes.js';
import { type Scene, listOf } from '../explain/scene.js';
import { swarmAddressesOf } from '../explain/swarm-addresses.js';
import { attempt } from '../probe/attempt.js';
import type { RestoredLab } from './restored-lab.js';

/** A copy cannot try the fix of an obstacle, because its daemons do not talk. */
export function withObstacle(lab: RestoredLab, scene: Scene, cause: Explanation): Explanation {
  const { channel } = cause;
  if (channel === undefined || !lab.nodes.has(channel.from) || !lab.nodes.has(channel.to)) return cause;
  const obstacles = blockedPackets(lab, scene, channel);
  const obstacle = obstacles[0] ?? controlFault(scene, channel);
  if (obstacle === undefined) return cause;
  const fixes = obstacle.id === 'swarm-port' ? [openingFix(obstacles, channel)] : obstacle.fixes;
  return {
    ...cause,
    text: `${cause.text}; ${obstacle.text}`,
    fault: obstacle.fault,
    fixes: fixes.length === 0 ? cause.fixes : fixes.map(({ change: _change, ...fix }) => fix),
  };
}

/** Gossip goes both ways by both protocols, and a manager is only called by TCP. */
function blockedPackets(lab: RestoredLab, scene: Scene, { from, to, port }: Channel): Explanation[] {
  const probe = (node: number, peer: number, protocol: 'tcp' | 'udp'): Explanation[] => {
    const sender = scene.residents.find((each) => each.kind === 'host' && each.node === node)!;
    const { advertised, manager } = swarmAddressesOf(scene.fold, peer);
    const [target, targetPort] = port === GOSSIP_PORT ? [advertised, port] : [manager.address, manager.port];
    const { loss } = attempt(lab, scene, { sender, asked: { protocol, target, targetPort }, withHops: true });
    if (loss === undefined) return [];
    const cause = explainLoss(loss, scene);
    // Daemons have no sockets outside a swarm, or in the recording of an earlier release.
    const hasArrived = loss.reason === 'port-unreachable' && loss.node === peer && loss.netns === HOST_NETNS;
    return hasArrived && cause.id !== 'listen-address' ? [] : [cause];
  };
  if (port !== GOSSIP_PORT) return probe(from, to, 'tcp');
  return (['udp', 'tcp'] as const).flatMap((protocol) => [...probe(to, from, protocol), ...probe(from, to, protocol)]);
}

/** A fault that is only about control messages lets every probe pass. */
function controlFault(scene: Scene, { from, to, port }: Channel): Explanation | undefined {
  const [one, other] = [scene.nodeName(from), scene.nodeName(to)];
  const rule = scene.faults(from).find((each) => {
    const { plane, kinds, ports } = each.traffic;
    const isMeant = (plane === 'control' || kinds !== undefined) && ports?.includes(port) !== false;
    return isAboutTraffic(each) && isMeant && isBetween(each, one, other);
  });
  if (rule === undefined) return undefined;
  const text = `a fault strikes messages between the two hosts' daemons (${describeFault(rule)})`;
  return { id: 'fault', subject: [rule.id], text, fault: rule.id, fixes: [faultFix(scene, rule)] };
}

/** The command opens all that is closed on the first host. */
function openingFix(obstacles: readonly Explanation[], { port }: Channel): Fix {
  const commands = obstacles.flatMap(({ id, fixes }) => (id === 'swarm-port' ? (fixes[0]?.command ?? []) : []));
  const { host } = commands[0]!;
  const line = joinShell(
    ' && ',
    commands.map((each) => each.host === host && each.line),
  );
  const hosts = listOf(commands.map((each) => each.host));
  return {
    text: `accept port ${port} from the other host on ${hosts}`,
    keep: obstacles[0]!.fixes[0]?.keep,
    command: { host, line },
  };
}
