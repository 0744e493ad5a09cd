import { startLab } from 'netreel';
import { expect, test } from 'vitest';

test('the shop is back within two seconds after a cut between its sites', async () => {
  await using lab = await startLab({
    hosts: {
      east1: { network: 'east' },
      east2: { network: 'east' },
      east3: { network: 'east' },
      west1: { network: 'west' },
      west2: { network: 'west' },
    },
    underlay: {
      networks: { east: { subnet: '10.1.0.0/24' }, west: { subnet: '10.2.0.0/24', mtu: 1400 } },
      links: [{ between: ['east', 'west'], latency: '10ms' }],
    },
    swarm: { managers: 3 },
  });
  const [east, west] = [lab.host('east1'), lab.host('west2')];
  const options = '--attachable -o encrypted -o com.docker.network.driver.mtu=1300';
  await east.run(`docker network create -d overlay ${options} shop`);
  await east.run('docker service create --name web --network shop --constraint node.role==manager -p 80:80 nginx');
  await west.run('docker run -dit --name box --network shop busybox');
  await west.run('docker exec box ping -c 1 -s 2000 tasks.web');

  const [mesh] = await Promise.all([
    lab.workload({ name: 'mesh', from: 'router', to: 'http://west1/', for: '30s' }),
    lab.workload({ name: 'overlay', from: 'box', to: 'http://web/', for: '30s' }),
    lab.wait('10s').then(() => lab.fault({ partition: ['east', 'west'], for: '5s' })),
  ]);

  expect(mesh.longestGapSeconds).toBeGreaterThanOrEqual(5);
  await lab.measure({
    mesh: { 'workload': 'mesh', 'take': 'longest-gap', 'at-most': '7s' },
    overlay: { 'workload': 'overlay', 'take': 'longest-gap', 'at-most': '7s' },
  });
}, 60_000);
