import { NEVER, SECOND, isCaveatEvent } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

/** Connects to an address at which nobody answers, and prints the seconds until the kernel gives up. */
const CONNECT = 'a=$(date +%s); nc 192.168.65.99 9 2>/dev/null; echo $(($(date +%s) - a))';

function silentPeerLab() {
  const lab = new TestLab(labOf(1));
  const type = (line) => {
    const result = lab.command('host1', line, 200 * SECOND);
    return `${result?.stdout}${result?.stderr}`.trim();
  };
  expect(type('ip neigh add 192.168.65.99 lladdr 02:00:00:00:00:99 dev eth0')).toBe('');
  const caveats = () =>
    lab.commits
      .flat()
      .flatMap(({ records }) => records)
      .flatMap(({ body }) => (isCaveatEvent(body) ? [`${body.subject}: ${body.detail}`] : []));
  return { lab, type, caveats };
}

describe('sysctls', () => {
  it('take effect from --sysctl, sysctl -w and /proc/sys, each in its own namespace', () => {
    const { type, caveats } = silentPeerLab();
    expect(type(`docker run --rm --sysctl net.ipv4.tcp_syn_retries=2 busybox sh -c '${CONNECT}'`)).toBe('7');
    expect(
      type(`docker run --rm --privileged busybox sh -c 'echo 1 > /proc/sys/net/ipv4/tcp_syn_retries; ${CONNECT}'`),
    ).toBe('3');
    expect(type(`sysctl -qw net.ipv4.tcp_syn_retries=3; ${CONNECT}`)).toBe('15');
    expect(type(`docker run --rm --network host busybox sh -c '${CONNECT}'`)).toBe('15');
    expect(type(`docker run --rm busybox sh -c '${CONNECT}'`)).toBe('127');
    expect(caveats()).toEqual([]);
  });

  it('take effect in the tasks of a service', () => {
    const { lab, type } = silentPeerLab();
    type('docker swarm init');
    type(`docker service create -d --name s --sysctl net.ipv4.tcp_syn_retries=2 busybox sh -c '${CONNECT}; sleep 99'`);
    lab.wait(15 * SECOND);
    expect(type('docker service logs --raw s')).toBe('7');
  });

  it('choose the congestion control, which new containers inherit', () => {
    const { type, caveats } = silentPeerLab();
    const key = 'net.ipv4.tcp_congestion_control';
    expect(type(`sysctl -qw ${key}=bbr; docker run --rm busybox sysctl -n ${key}`)).toBe('bbr');
    expect(caveats()).toEqual([]);
    expect(type(`docker run --rm --sysctl ${key}=vegas busybox sysctl -n ${key}`)).toBe('vegas');
    expect(caveats()).toEqual([expect.stringContaining('vegas is not simulated, so TCP uses cubic')]);
  });

  it('that are not simulated keep their value with a warning, and a misspelt one is unknown', () => {
    const { type, caveats } = silentPeerLab();
    const keys = ['net.ipv4.tcp_rfc1337', 'net.ipv4.conf.all.arp_ignore', 'vm.dirty_bytes'];
    for (const key of keys) expect(type(`sysctl -qw ${key}=1; sysctl -n ${key}`)).toBe('1');
    expect(type('sysctl -qw net.ipv4.conf.all.forwarding=0; sysctl -n net.ipv4.ip_forward')).toBe('0');
    expect(caveats()).toEqual(keys.map((key) => expect.stringContaining(`${key} has no effect`)));
    expect(type('sysctl net.unix')).toBe('net.unix.max_dgram_qlen = 512');
    expect(type('sysctl net.ipv4.tcp_enc 2>&1; true')).toContain('unknown key');
  });

  it('of a host are lost with its power', () => {
    const { lab, type } = silentPeerLab();
    type('sysctl -w net.ipv4.tcp_retries2=5');
    expect(type('sysctl -a | grep retries2')).toBe('net.ipv4.tcp_retries2 = 5');
    lab.order('host1', {
      type: 'FaultOrdered',
      rule: {
        id: 'x',
        from: ['host1'],
        to: [],
        traffic: {},
        effect: { kind: 'power-loss' },
        chancePpm: 1_000_000,
        count: 0,
        until: NEVER,
      },
    } as never);
    lab.wait(SECOND);
    lab.order('host1', { type: 'FaultLifted', id: 'x' } as never);
    lab.wait(SECOND);
    expect(type('sysctl -n net.ipv4.tcp_retries2')).toBe('15');
  });

  it('keep a container from starting if the kernel refuses the value', () => {
    expect(silentPeerLab().type('docker run --sysctl net.ipv4.tcp_retries2=many busybox true')).toContain(
      'write /proc/sys/net/ipv4/tcp_retries2: invalid argument',
    );
  });

  it('are reported if they have no effect, unless they keep their value', () => {
    const { type, caveats } = silentPeerLab();
    type('docker run --name web --sysctl net.ipv4.tcp_fastopen=3 --sysctl net.ipv4.tcp_rfc1337=0 busybox true');
    type('sysctl -w vm.swappiness=1');
    expect(caveats()).toEqual([
      'container web: sysctl net.ipv4.tcp_fastopen has no effect',
      expect.stringContaining('sysctl vm.swappiness has no effect'),
    ]);
  });
});
