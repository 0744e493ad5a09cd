// Bridges where no recording can speak: engines 27 and 29, which follow moby's source, daemon settings and upgrades.

import { type DaemonSettings, type EngineVersion, SECOND } from '@netreel/sim';
import { parseIpv4 } from '@netreel/wire';
import { TestLab, labOf } from './lab.js';

const MODE = '-o com.docker.network.bridge.gateway_mode_ipv4';

function hosts(engine: EngineVersion, daemon: DaemonSettings = {}) {
  const spec = labOf(2, 1, false);
  const lab = new TestLab({
    ...spec,
    engine,
    nodes: spec.nodes.map((node) => (node.name === 'host1' ? { ...node, daemon } : node)),
  });
  const on =
    (host: string) =>
    (line: string): string => {
      const { stdout, stderr } = lab.shell(host, line);
      return (stdout + stderr).trim();
    };
  return { lab, kernel: lab.host('host1').kernel, shell: on('host1'), neighbour: on('host2') };
}

const asks = (address: string, port = 3306): string => `nc -w 1 ${address} ${port} | grep -c mysql`;
const inBox = (line: string): string => `docker run --rm busybox sh -c '${line}' 2>/dev/null`;
const onHost = (line: string): string => `docker run --rm --net host busybox sh -c '${line}' 2>/dev/null`;

describe('a neighbour with a route to docker0', () => {
  it.each([
    ['27', {}, '1'],
    ['28', {}, '0'],
    ['28', { allowDirectRouting: true }, '1'],
    ['29', {}, '0'],
  ] as const)('on %s with %j reaches a published port %s times', (engine, daemon, times) => {
    const { shell, neighbour } = hosts(engine, daemon);
    shell('docker run -d -p 127.0.0.1:3306:3306 mysql:5.7.8');
    neighbour('ip route add 172.17.0.2 via 192.168.65.11');
    expect(neighbour(onHost(asks('172.17.0.2')))).toBe(times);
  });
});

describe('engine 27', () => {
  it('opens the published ports of a routed network, answers no ping there, and refuses a host port', () => {
    const { shell, neighbour } = hosts('27');
    shell(`docker network create --subnet 10.20.0.0/24 ${MODE}=routed routed`);
    shell('docker run -d --network routed -p 0.0.0.0::3306 mysql:5.7.8');
    neighbour('ip route add 10.20.0.0/24 via 192.168.65.11');
    expect(neighbour(onHost(asks('10.20.0.2')))).toBe('1');
    expect(neighbour('ping -c 1 -W 1 10.20.0.2')).toContain('100% packet loss');
    expect(shell('docker run -d --network routed -p 127.0.0.1:80:80 nginx')).toContain(
      'host port must not be specified in mapping 127.0.0.1:80:80/tcp because NAT is disabled',
    );
    expect(shell(`docker network create ${MODE}=isolated wrong`)).toContain('unknown gateway mode isolated');
  });
});

describe('engine 29', () => {
  it('has no isolation chains, and lets other bridges reach unprotected and published ports only', () => {
    const { shell } = hosts('29');
    shell(`docker network create --subnet 10.20.0.0/24 ${MODE}=nat-unprotected open`);
    shell('docker network create --subnet 10.21.0.0/24 closed');
    shell('docker run -d --network open mysql:5.7.8; docker run -d --network closed -p 3307:3306 mysql:5.7.8');
    expect([asks('10.20.0.2'), asks('10.21.0.2'), asks('192.168.65.11', 3307)].map(inBox).map(shell)).toEqual([
      '1',
      '0',
      '1',
    ]);
    expect(
      shell('iptables -S DOCKER-FORWARD')
        .split('\n')
        .slice(1, 4)
        .map((rule) => rule.split(' ').at(-1)),
    ).toEqual(['DOCKER-CT', 'DOCKER-INTERNAL', 'DOCKER-BRIDGE']);
    expect(shell('iptables -S; iptables -t nat -S')).not.toMatch(/ISOLATION|RETURN/);
  });

  it.each([
    ['28', '0'],
    ['29', '1'],
  ] as const)('%s: a routed network that is not the gateway', (engine, times) => {
    const { shell } = hosts(engine);
    shell(`docker network create --subnet 10.20.0.0/24 ${MODE}=routed routed`);
    shell('docker run -d --name db -p 3306 mysql:5.7.8; docker network connect routed db');
    expect(shell('iptables -S DOCKER | grep -c "10.20.0.2/32.*ACCEPT"')).toBe(times);
  });

  it('gives the IPv4 route to the highest priority, beside a network with both families', () => {
    const { shell } = hosts('29');
    shell('docker network create --subnet 10.4.0.0/24 four; docker network create --ipv6 --subnet fd00:1::/64 both');
    shell('docker run -d --name box --network both --network name=four,gw-priority=1 busybox sleep 60');
    expect(shell('docker exec box sh -c "ip route; ip -6 route"')).toMatch(
      /default via 10\.4\.0\.1 .*default via fd00:1::1 /s,
    );
  });

  it('accepts a marked packet at a port that is not published', () => {
    const { shell, neighbour, kernel } = hosts('29', { acceptedMark: '0x1/0x3', allowDirectRouting: true });
    shell('docker run -d mysql:5.7.8');
    neighbour('ip route add 172.17.0.2 via 192.168.65.11');
    expect(neighbour(onHost(asks('172.17.0.2')))).toBe('0');
    kernel.appendRule('host', 'mangle', 'PREROUTING', '-i eth0 -j MARK --set-mark 5');
    expect(neighbour(onHost(asks('172.17.0.2')))).toBe('1');
  });
});

describe('a published UDP port', () => {
  it.each([
    ['27', '172.17.0.1'],
    ['28', '192.168.65.11'],
  ] as const)('on %s answers another bridge from %s', (engine, from) => {
    const { lab, shell, kernel } = hosts(engine);
    shell('docker network create app; docker run -d --name server --network app -p 5000:5000/udp busybox sleep 60');
    shell('docker run -d --name client busybox sleep 60');
    const socketIn = (name: string) =>
      kernel.sockets(lab.host('host1').tables.engine.containersByName.get(name)!.netns).udp();
    const [server, client] = [socketIn('server'), socketIn('client')];
    server.bind(0, 5000);
    server.onReadable = () => {
      const { source, sourcePort, payload } = server.receive()!;
      server.sendTo(source, sourcePort, payload);
    };
    client.sendTo(parseIpv4('192.168.65.11')!, 5000, Uint8Array.of(1));
    lab.wait(SECOND);
    expect(client.receive()?.source).toBe(parseIpv4(from));
  });
});

describe("the daemon's IPv6", () => {
  it("takes docker0's subnet from the default pools, and host-gateway has both families", () => {
    const { shell } = hosts('28', { ipv6: true, addressPools6: [{ network: 'fd00:9::', prefix: 62, size: 64 }] });
    expect(shell('docker run --rm --add-host up:host-gateway busybox grep -w up /etc/hosts')).toBe(
      '172.17.0.1\tup\nfd00:9::1\tup',
    );
    shell('docker network create --ipv6 --subnet fd00:9:0:2::/63 wide; docker network create --ipv6 next');
    expect(shell('docker network inspect -f "{{(index .IPAM.Config 1).Subnet}}" next')).toBe('fd00:9:0:1::/64');
    expect(shell('docker network create --ipv6 last')).toContain('Error response');
  });

  it('leaves networks open to each other without ip6tables', () => {
    const { shell } = hosts('28', { ipv6: true, fixedCidr6: 'fd00:1::/64', ip6tables: false });
    shell('docker network create --ipv6 --subnet fd00:2::/64 two; docker run -d --network two nginx; sleep 3');
    expect(shell(inBox('ping -c 1 -W 3 fd00:2::2'))).toContain('1 packets received');
  });

  it('is set on a host by iproute2', () => {
    const { shell } = hosts('28');
    shell('ip addr add fd00:65::11/64 dev eth0 nodad; ip route add fd00:7::/48 via fd00:65::12');
    expect(shell('ip -6 route | grep fd00')).toBe(
      'fd00:7::/48 via fd00:65::12 dev eth0 metric 1024 pref medium\n'
        + 'fd00:65::/64 dev eth0 proto kernel metric 256 pref medium',
    );
    shell('ip -6 route del fd00:7::/48');
    expect(shell('ip route get fd00:7::1')).toBe('RTNETLINK answers: Network is unreachable');
  });
});

describe('a daemon that starts', () => {
  const RULES = 'iptables -S; iptables -t nat -S; iptables -t raw -S';
  const SET_UP =
    'docker network create -o com.docker.network.bridge.name=app0 app;docker run -d --network app -p 80:80 nginx';

  it("writes flushed rules and deleted chains anew, and keeps the user's", () => {
    const { shell, kernel } = hosts('28', { liveRestore: true });
    shell(SET_UP);
    kernel.appendRule('host', 'filter', 'DOCKER-USER', '-s 10.9.9.9 -j DROP');
    const before = shell(RULES);
    shell('iptables -F FORWARD; iptables -t nat -F');
    kernel.deleteChain('host', 'nat', 'DOCKER');
    expect(shell('docker run -d -p 81:80 nginx')).toContain('iptables: No chain/target/match by that name.');
    expect(shell('docker network create other')).toContain('Failed to Setup IP tables');
    shell('systemctl restart docker');
    expect(shell(RULES)).toBe(before);
  });
});
