import { readScenario } from '@netreel/scenario';
import { runTrial } from '@netreel/trials';

const failuresOf = (text: string): unknown => runTrial(readScenario('hosts.yaml', text)).failures;

it('routes between underlay networks, with the latencies and faults of the two hosts', () => {
  expect(
    failuresOf(`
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
`),
  ).toEqual([]);
});

it('applies daemon settings, per host and for all', () => {
  expect(
    failuresOf(`
began: 2026-03-01 14:00+01:00
daemon: { default-address-pools: [{ base: 10.200.0.0/16, size: 24 }] }
hosts: { a: { daemon: { bip: 10.9.0.5/24, icc: false, mtu: 1400 } }, b: { daemon: { live-restore: true } } }
steps:
  - { a: date, expect: { stdout: 'Mar  1 13:00:00 UTC 2026' } }
  - { a: docker run -d --name one nginx && docker exec one ip a, expect: { stdout: '/mtu 1400.*10.9.0.1\\/24/s' } }
  - { a: docker run --rm busybox ping -c 1 -W 1 10.9.0.1, expect: { exit: 1 } }
  - { b: docker network create net && ip route, expect: { stdout: '/10.200.0.0.24 dev docker0.*10.200.1.0/s' } }
  - b: docker run -d --name web --network net -p 80:80 --health-cmd 'sleep 2' --health-interval 1s nginx
  - b: docker run -d --name job --network net busybox sleep 3 && docker exec -d web sleep 8
  - fault: { kill-engine: b, for: 5s }
  - wait: 6s
  - b: systemctl restart docker && sleep 10
  - { b: docker exec web wget -qO- http://web && wget -qO- http://127.0.0.1, expect: { stdout: nginx } }
  - { b: docker ps -a, expect: { stdout: '/Exited \\(0\\).*Up 1\\d seconds \\(healthy/s' } }
  - { b: docker swarm init, expect: { exit: 1, stderr: incompatible with swarm mode } }
`),
  ).toEqual([]);
});

it("gives the daemon's log options to the containers that use its driver", () => {
  const config = (options: string) =>
    `docker inspect -f "{{json .HostConfig.LogConfig}}" $(docker create ${options} busybox)`;
  const steps = Object.entries({
    '': '{"Type":"local","Config":{"max-size":"1m"}}',
    '--log-opt max-size=5m': '{"Type":"local","Config":{"max-size":"5m"}}',
    '--log-driver json-file': '{"Type":"json-file","Config":{}}',
  }).map(([options, stdout]) => ({ host1: config(options), expect: { stdout } }));
  const daemon = { 'log-driver': 'local', 'log-opts': { 'max-size': '1m' } };
  expect(failuresOf(JSON.stringify({ hosts: 1, daemon, steps }))).toEqual([]);
});

it("reads the daemon's settings for IPv6 and the firewall", () => {
  const read = (daemon: string, engine = 29) =>
    readScenario('hosts.yaml', `hosts: 1\nengine: ${engine}\ndaemon: { ${daemon} }\nsteps: [{ wait: 1s }]`);
  expect(
    read(`ipv6: true, fixed-cidr-v6: 'fd00:1:0::5/64', bridge-accept-fwmark: 16/0xff,
    default-address-pools: [{ base: 'fd00:2::/48', size: 64 }]`).lab.nodes.find(({ daemon }) => daemon)?.daemon,
  ).toEqual({
    ipv6: true,
    fixedCidr6: 'fd00:1::/64',
    acceptedMark: '0x10/0xff',
    addressPools6: [{ network: 'fd00:2::', prefix: 48, size: 64 }],
  });
  expect(() => read('allow-direct-routing: true', 27)).toThrow('it came with 28.2');
  expect(() => read('ipv6: true', 26)).toThrow('give fixed-cidr-v6');
  expect(() => read('firewall-backend: nftables', 28)).toThrow('nftables came with 29.0');
  expect(() => read('default-address-pools: [{ base: 10.0.0.0/8, size: 64 }]')).toThrow('at most 30 for IPv4');
});
