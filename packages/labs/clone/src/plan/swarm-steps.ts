// The steps that form a swarm and place its tasks.

import { csvFields } from '@netreel/text';
import { type Cluster, type Service, type SwarmNode, byName, hasOption, splitPair, valuesOf } from '../cluster.js';
import { HIDDEN } from '../privacy/vocabulary.js';
import { type Step, createNetwork, docker, dockerLine, wordsOf } from './commands.js';
import { boundAddresses } from './scenario-file.js';

/** Where swarm commands run: the leader, or another manager while that is away. */
export function managingHost({ nodes, hosts }: Cluster): string {
  const rank = ({ name, isDown, isLeader }: SwarmNode): number =>
    isDown || hosts.some((host) => host.name === name && (host.contact === 'lost' || host.swarmState === 'inactive'))
      ? 2
      : isLeader
        ? 0
        : 1;
  return nodes.filter(({ role }) => role === 'manager').sort((a, b) => rank(a) - rank(b))[0]?.name ?? '';
}

export function formSwarm(cluster: Cluster): Step[] {
  const manager = managingHost(cluster);
  if (manager === '') return [];
  const settings = cluster.hosts.find(({ options }) => options.length > 0)?.options ?? [];
  const nodes = [...cluster.nodes].sort(byName);
  return [
    docker(manager, 'swarm', 'init', ...advertising(cluster, manager, true), ...wordsOf(settings)),
    ...ownIngress(cluster, manager),
    ...joinSwarm(
      cluster,
      manager,
      nodes.filter(({ name }) => name !== manager),
    ),
    ...nodes.flatMap((node) => labelNode(manager, node)),
  ];
}

export const renewSwarm = (cluster: Cluster, manager: string): Step =>
  docker(manager, 'swarm', 'init', '--force-new-cluster', ...advertising(cluster, manager, true));

/** A host that was read may have any interfaces. Of the others, only the first manager has to choose. */
function advertising(cluster: Cluster, name: string, isFirst = false): string[] {
  const host = cluster.hosts.find((each) => each.name === name);
  if (host?.machine !== undefined && host.address !== '') return ['--advertise-addr', host.address];
  return isFirst && host && boundAddresses(cluster, host).length > 0 ? ['--advertise-addr', 'eth0'] : [];
}

export function joinSwarm(cluster: Cluster, manager: string, nodes: readonly SwarmNode[]): Step[] {
  if (nodes.length === 0) return [];
  return [
    { ...docker(manager, 'info', '--format', '{{.Swarm.NodeAddr}}'), save: 'manager' },
    ...[...new Set(nodes.map(({ role }) => role))]
      .sort()
      .flatMap((role) => [
        { ...docker(manager, 'swarm', 'join-token', '-q', role), save: 'token' },
        ...nodes
          .filter((node) => node.role === role)
          .map(({ name }) => ({
            [name]: [
              dockerLine(['swarm', 'join', ...advertising(cluster, name)]),
              '--token ${token} ${manager}:2377',
            ].join(' '),
          })),
      ]),
  ];
}

export const labelNode = (manager: string, node: SwarmNode): Step[] =>
  node.options.length === 0
    ? []
    : [
        docker(
          manager,
          'node',
          'update',
          ...valuesOf(node, 'label').flatMap((each) => ['--label-add', each]),
          node.name,
        ),
      ];

export const setAvailability = (manager: string, node: string, availability: string): Step =>
  docker(manager, 'node', 'update', '--availability', availability, node);

function ownIngress({ networks }: Cluster, manager: string): Step[] {
  const ingress = networks.find((network) => hasOption(network, 'ingress'));
  if (ingress?.name === 'ingress' && valuesOf(ingress, 'subnet')[0] === '10.0.0.0/24' && !hasOption(ingress, 'opt')) {
    return [];
  }
  return [
    { [manager]: 'echo y | docker network rm ingress' },
    { wait: '2s' },
    ...(ingress === undefined ? [] : [createNetwork(manager, ingress)]),
  ];
}

/** Secrets and configs are never read; services get placeholders. `created` remembers those that exist. */
export function createFiles(manager: string, service: Service, created: Set<string>): Step[] {
  return ['secret', 'config'].flatMap((kind) =>
    valuesOf(service, kind).flatMap((value) => {
      const line = `echo ${HIDDEN} | ${dockerLine([kind, 'create', splitPair(csvFields(value)[0]!)[1], '-'])}`;
      if (created.has(line)) return [];
      created.add(line);
      return [{ [manager]: line }];
    }),
  );
}
