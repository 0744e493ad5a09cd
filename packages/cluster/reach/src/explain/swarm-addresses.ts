// The addresses by which the nodes of a swarm know each other.

import { type SwarmAddresses, addressesOf } from '@netreel/host';
import type { LabFold } from '@netreel/views';
import type { Address } from '@netreel/wire';
import type { Fix } from './cause.js';
import type { Scene } from './scene.js';

export function swarmAddressesOf({ lab, nodes }: LabFold, node: number): SwarmAddresses {
  const each = nodes[node];
  return addressesOf(each?.kind === 'host' ? each.tables.swarm.member : {}, lab.nodes[node]!);
}

/** The node that has the address on eth0, or else the one that uses it in its swarm. */
export function nodeKnownAs(fold: LabFold, address: Address): number | undefined {
  const nodes = [...fold.lab.nodes.keys()];
  return (
    nodes.find((node) => fold.lab.nodes[node]!.address === address)
    ?? nodes.find((node) => {
      const { advertised, manager, dataPath, local } = swarmAddressesOf(fold, node);
      return [advertised, manager.address, dataPath, local].includes(address);
    })
  );
}

/** Docker cannot change the addresses of a node that is in a swarm. */
export function rejoinFix(scene: Scene, node: number, how: string): Fix {
  const managers = scene.fold.hosts().filter(({ tables }) => tables.swarm.member.role === 'manager');
  const name = scene.nodeName(node);
  if (!managers.some((each) => each.node === node)) {
    return { text: `let ${name} leave the swarm, which stops its tasks, and join ${how}` };
  }
  return managers.length > 1
    ? { text: `demote ${name}, let it leave the swarm, which stops its tasks, and join ${how}` }
    : { text: `recreate the swarm on ${name} ${how}; its services, configs and secrets must then be created again` };
}
