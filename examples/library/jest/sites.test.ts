import { afterEach, expect, test } from '@jest/globals';
import { type Lab, type LabOptions, startLab } from 'netreel';

const SITES: LabOptions = {
  hosts: {
    office1: { network: 'office' },
    office2: { network: 'office' },
    cloud1: { network: 'cloud' },
    cloud2: { network: 'cloud' },
    cloud3: { network: 'cloud' },
  },
  underlay: {
    networks: { office: { subnet: '10.1.0.0/24', mtu: 1400 }, cloud: { subnet: '10.2.0.0/24' } },
    links: [{ between: ['office', 'cloud'], latency: 15 }],
  },
  swarm: { managers: ['cloud1', 'cloud2', 'cloud3'] },
};

let lab: Lab;
afterEach(() => lab.end());

test('a cut of four seconds costs the office less than six', async () => {
  lab = await startLab(SITES);
  const [cloud, office] = [lab.host('cloud1'), lab.host('office2')];
  const options = '--attachable -o encrypted -o com.docker.network.driver.mtu=1300';
  await cloud.run(`docker network create -d overlay ${options} shop`);
  await cloud.run('docker service create --name web --network shop --constraint node.role==manager -p 80:80 nginx');
  await office.run('docker run --rm --network shop busybox ping -c 1 -s 2000 tasks.web');

  const visits = lab.workload({ from: 'router', to: 'http://office1/', for: '20s', availability: { atLeast: '70%' } });
  await lab.wait('5s');
  const cut = await lab.fault({ partition: ['office', 'cloud'] });
  await lab.wait('4s');
  await cut.lift();

  const { longestGapSeconds } = await visits;
  expect(longestGapSeconds).toBeGreaterThan(3);
  expect(longestGapSeconds).toBeLessThan(6);
}, 60_000);
