// daemon.json and the sysctls that admit packets and sockets.

import { scenarioOf, tracedLab } from './traced-lab.js';

const labOf = (...lines: string[]) => tracedLab(scenarioOf('engine: 28\nhosts: 2', lines));
const outputOf = (...lines: string[]) =>
  labOf(...lines)
    .results.at(-2)!
    .stdout.trim();
const write = (text: string) => `mkdir -p /etc/docker; echo '${text}' > /etc/docker/daemon.json`;
const configure = (keys: object) => `${write(JSON.stringify(keys))}; systemctl restart docker`;
const REBOOT = ['sync', 'fault: { power-loss: host1, for: 1s }', 'wait: 5s'];
const WEB = 'docker run -d --name web --restart always -p 8080:80 nginx';

describe('daemon.json', () => {
  const show = 'docker exec web sh -c "hostname -i; cat /sys/class/net/eth0/mtu; grep ^name /etc/resolv.conf" | xargs';
  const keys = JSON.stringify({
    'bip': '10.9.0.1/24',
    'fixed-cidr': '10.9.0.128/25',
    'mtu': 1400,
    'dns': ['10.1.1.1'],
  });

  it.each([
    ['nothing', [], '172.17.0.2 1500 nameserver 192.168.65.1'],
    ['a restart', ['systemctl restart docker', 'wait: 2s'], '10.9.0.128 1400 nameserver 10.1.1.1'],
    ['a reboot', REBOOT, '10.9.0.128 1400 nameserver 10.1.1.1'],
  ])('after %s', (_, steps, expected) => {
    const { results, trace } = labOf(WEB, write(keys), ...steps, show);
    expect(results.at(-2)!.stdout.trim()).toBe(expected);
    expect(trace('host2', '192.168.65.11:8080').state).toBe('open');
  });

  it.each([
    ['{"mtu":1400,}', 'not a JSON object'],
    ['{"iptables":"false"}', 'iptables: "false" is not true or false'],
    ['{"bip":"10.9.0.0/24"}', "bip is the bridge's own address"],
  ])('%s keeps the daemon down', (text, cause) => {
    const output = outputOf(write(text), 'systemctl restart docker 2>&1 || systemctl is-active docker || :');
    expect(output).toContain(cause);
    expect(output).toMatch(/\ninactive$/);
  });

  it('leaves the old rules with iptables: false, until a reboot', () => {
    const causeAfter = (...steps: string[]) =>
      labOf(configure({ iptables: false }), ...steps, WEB).trace('web', '203.0.113.10:80').cause?.id;
    expect([causeAfter(), causeAfter(...REBOOT)]).toEqual([undefined, 'no-masquerade']);
  });

  it('publishes by rules alone with userland-proxy: false', () => {
    const { trace } = labOf(configure({ 'userland-proxy': false }), WEB, 'docker run -dit --name box busybox');
    const asked = ['host1 127.0.0.1', 'box 172.17.0.1', 'web 172.17.0.1', 'host1 [::1]'].map((each) => each.split(' '));
    expect(asked.map(([from, host]) => trace(from!, `${host}:8080`).state)).toEqual(['open', 'open', 'open', 'closed']);
  });

  it.each([true, false])('switches forwarding on again only with ip-forward: %s', (value) => {
    const steps = ['sysctl -w net.ipv4.ip_forward=0', configure({ 'ip-forward': value })];
    expect(outputOf(...steps, 'sysctl -n net.ipv4.ip_forward')).toBe(String(Number(value)));
  });
});

describe('sysctls', () => {
  it.each([
    ['route-localnet', 'iptables -t nat -I PREROUTING -p tcp --dport 80 -j DNAT --to-destination 127.0.0.1', ':80'],
    ['pings-ignored', 'sysctl -w net.ipv4.icmp_echo_ignore_all=1', ''],
  ])('trace names %s, and its fix works', (id, line, port) => {
    const { cause, fixes } = labOf('docker run -d --network host nginx', line).trace('host2', `192.168.65.11${port}`);
    expect([cause?.id, fixes[0]?.tried?.state]).toEqual([id, 'open']);
  });

  it('the fix for route_localnet drops packets that are sent to loopback addresses directly', () => {
    const dnat = 'iptables -t nat -I PREROUTING -p tcp --dport 80 -j DNAT --to-destination 127.0.0.1';
    const { fixes } = labOf('docker run -d --network host nginx', dnat).trace('host2', '192.168.65.11:80');
    expect(outputOf(fixes[0]!.command!.line, 'iptables -t raw -S')).toContain('-d 127.0.0.0/8 -i eth0 -j DROP');
  });

  it('trace names bridge-nf-call-iptables where an answer skips NAT, and both fixes work', () => {
    const { cause, fixes } = labOf(
      configure({ 'userland-proxy': false }),
      'docker network create net; docker run -d --name web --network net -p 8080:80 nginx',
      'docker run -dit --name box --network net busybox; sysctl -w net.bridge.bridge-nf-call-iptables=0',
    ).trace('box', '192.168.65.11:8080');
    expect([cause?.id, ...fixes.map(({ tried }) => tried?.state)]).toEqual(['bridged-answer', 'open', 'open']);
  });

  it('a strict rp_filter drops what comes by the other interface', () => {
    const head = 'hosts: { host1: { interfaces: { eth1: 10.5.0.2/24 } } }';
    const { trace } = tracedLab(scenarioOf(head, [WEB, 'sysctl -w net.ipv4.conf.all.rp_filter=1']));
    expect(trace('outside', '192.168.65.11:8080').state).toBe('open');
    expect(trace('outside', '10.5.0.2:8080')).toMatchObject({
      cause: { id: 'reverse-path' },
      fixes: [{ tried: { state: 'open' } }],
    });
  });

  it.each([
    ['--user 1000', false],
    ['--user 1000 --network host', true],
    ['--user 1000 --sysctl net.ipv4.ip_unprivileged_port_start=81', true],
    ['--cap-drop NET_BIND_SERVICE --network host', true],
    ['--network host', false],
  ])('port 80 with %s', (options, isDenied) => {
    expect(outputOf(`docker run ${options} busybox httpd -p 80 2>&1 || :`).includes('Permission denied')).toBe(
      isDenied,
    );
  });

  it('ip_nonlocal_bind lets a port be published before its address is there', () => {
    const publish = 'docker run -d -p 192.168.65.200:80:80 nginx';
    const steps = [
      `! ${publish}`,
      'sysctl -w net.ipv4.ip_nonlocal_bind=1',
      publish,
      'ip addr add 192.168.65.200/24 dev eth0',
    ];
    expect(labOf(...steps).trace('host2', '192.168.65.200:80').state).toBe('open');
  });

  it.each([
    [1, 'closed'],
    [0, 'open'],
  ])('with bridge-nf-call-iptables=%i a bridge is %s', (value, state) => {
    const steps = [WEB, 'docker run -dit --name box busybox', 'iptables -I DOCKER-USER -j DROP'];
    const { trace } = labOf(...steps, `sysctl -w net.bridge.bridge-nf-call-iptables=${value}`);
    expect(trace('box', '172.17.0.2:80').state).toBe(state);
  });
});

it("a host masquerades itself at its bridge's address, and answers at that of a link that is down", () => {
  const spare = 'ip link add spare type dummy; ip address add 10.7.0.1/24 dev spare';
  const { trace } = labOf(WEB, 'docker run -d --network host nginx', spare);
  expect(trace('host1', '172.17.0.1:80').path).toMatchObject([{ state: 'open', clientAddress: '192.168.65.11' }]);
  expect(trace('host1', '172.17.0.1').state).toBe('open');
  expect(trace('web', '10.7.0.1:80').state).toBe('open');
});
