import { runTrial } from '@netreel/explore';
import { readScenario } from '@netreel/scenario';

const failuresOf = (text: string): unknown => runTrial(readScenario('hosts.yaml', text)).failures;

it('routes between underlay networks, with the latencies and faults of the two hosts', () => {
  expect(failuresOf(`
coordinator: false
hosts:
  db1: { address: 10.1.2.3, interfaces: { eth1: 172.16.0.5/28 } }
  web1: { network: west, interfaces: { ens4: 172.16.0.6 } }
underlay:
  networks: { west: { subnet: 10.9.0.0/16, gateway: 10.9.0.254 } }
  links: [{ between: [db1, west], latency: 20ms }]
steps:
  - { web1: ip route, expect: { stdout: default via 10.9.0.254 } }
  - { db1: ping -c 2 10.9.0.11, expect: { stdout: ttl=63 time=40. } }
  - { db1: ping -c 1 172.16.0.6, expect: { stdout: ttl=64 } }
  - { db1: docker run --rm busybox wget -qO- http://outside.lab, expect: { stdout: 10.1.2.3 } }
  - db1: docker swarm init --advertise-addr 10.1.2.3 && docker network create -d overlay --attachable net
  - { db1: docker swarm join-token -q worker, save: token }
  - web1: docker swarm join --token \${token} 10.1.2.3:2377
  - web1: docker run -d --name web --network net -p 172.16.0.6:80:80 nginx
  - { db1: docker run --rm --network net busybox wget -qO- http://web, expect: { stdout: nginx }, within: 10s }
  - { router: wget -qO- http://172.16.0.6, expect: { stdout: nginx } }
  - fault: { partition: [[db1], [web1]] }
  - { db1: ping -c 1 -W 1 10.9.0.11, expect: { exit: 1 } }
  - lift: all
  - db1: ip route add 10.9.0.11/32 dev eth0
  - { title: ARP stays in its subnet, db1: ping -c 1 -W 1 10.9.0.11, expect: { exit: 1 } }
`)).toEqual([]);
});
