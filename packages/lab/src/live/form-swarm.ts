// The steps of `up --swarm`: the first host becomes a swarm's manager, and all others join it as workers.

import { readScenario } from '@netreel/scenario';
import type { LabSpec } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import type { Step } from '@netreel/world';

export function swarmSteps({ nodes }: LabSpec): readonly Step[] {
  const hosts = nodes.filter(({ kind }) => kind === 'host');
  const manager = hosts[0]!;
  const steps = [{ [manager.name]: 'docker swarm init' },
    { [manager.name]: 'docker swarm join-token -q worker', save: 'netreel_join_token' },
    ...hosts.slice(1).map(({ name }) =>
      ({ [name]: `docker swarm join --token \${netreel_join_token} ${formatIpv4(manager.address)}:2377` }))];
  return readScenario('--swarm', JSON.stringify({ hosts: hosts.map(({ name }) => name), coordinator: false, steps }))
    .steps;
}
