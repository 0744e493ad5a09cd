// The connections by which the published ports of a lab are meant to be used.

import { HOST_NETNS } from '@netreel/host';
import type { LabFold } from '@netreel/views';
import { formatIpv4 } from '@netreel/wire';
import { withheldPortsOf } from '../explain/causes/internal-port.js';
import { publishedPortsOf } from '../explain/fixes.js';
import { Scene } from '../explain/scene.js';
import { isLoopback } from './target.js';
import type { Asked } from './trace.js';

export interface PublishedConnection extends Asked {
  readonly owner: string;
  /** The address for clients on the internet; absent for a port on the loopback. */
  readonly outer?: string;
  /** Its owner has named no port of the host, as in `-p 80`, so clients are unlikely to know it. */
  readonly isChosenByDocker?: boolean;
}

/** Each comes from the port's own host. A port for all addresses is asked over IPv4. */
export function publishedConnections(tables: LabFold): PublishedConnection[] {
  const scene = new Scene(tables);
  const connection = (owner: string, node: number, bound: string, port: number, name: string): PublishedConnection => {
    const { address, name: from } = tables.lab.nodes[node]!;
    const isAny = bound === '0.0.0.0';
    const target = {
      protocol: name === 'udp' ? 'udp' : 'tcp',
      host: isAny ? formatIpv4(address) : bound,
      port,
    } as const;
    const outer = isAny ? formatIpv4(publicAddressOf(scene, address)) : bound;
    return { owner, from, target, ...(!isLoopback(bound) && { outer }) };
  };
  const own = scene.containers
    .filter(({ container, netns }) => !container!.sharesNetns || netns === HOST_NETNS)
    .flatMap((each) =>
      [...publishedPortsOf(scene, each), ...withheldPortsOf(scene, each)]
        .filter(
          (port, _, all) =>
            port.hostAddress !== '::' || !all.some((other) => other !== port && other.hostPort === port.hostPort),
        )
        .map(({ hostAddress, hostPort, protocol, port }) => ({
          ...connection(each.name, each.node, hostAddress === '::' ? '::1' : hostAddress, hostPort, protocol),
          isChosenByDocker: !each.container!.spec.host.portBindings[`${port}/${protocol}`]?.some((one) => one.hostPort),
        })),
    );
  const services = [...(scene.swarmStore()?.services.values() ?? [])];
  const members = tables.hosts().filter(({ tables: { swarm } }) => swarm.member.role !== '');
  const mesh = services.flatMap(({ name, endpoint }) =>
    (endpoint?.ports ?? [])
      .filter(({ mode }) => mode !== 'host')
      .flatMap(({ published, protocol }) =>
        members.map(({ node }) => connection(name, node, '0.0.0.0', published, protocol)),
      ),
  );
  return [...own, ...mesh];
}

/** The address itself, unless a site maps a public one to it. */
export const publicAddressOf = (scene: Scene, address: number): number =>
  scene
    .sites()
    .flatMap((site) => site.publicAddresses ?? [])
    .find(({ target }) => target === address)?.address ?? address;
