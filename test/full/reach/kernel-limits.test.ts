// A full table of connection tracking and TCP's search for an MTU, as tools and traces show them.

import { scenarioOf, tracedLab } from './traced-lab.js';

const HOSTS = 'hosts: [host1, host2]\nunderlay: { latency: 5ms }';

describe('nf_conntrack_max', () => {
  const after = (requests: number, ...lines: string[]) =>
    tracedLab(
      scenarioOf(HOSTS, [
        'docker run -d --name web -p 80:80 nginx',
        'sysctl -w net.netfilter.nf_conntrack_max=5; conntrack -F',
        `host2: for n in $(seq ${requests}); do curl -s -m 0.5 -o /dev/null host1 && echo ok; done | wc -l`,
        ...lines,
      ]),
    );

  it('drops the flows beyond it, which the tools show and a trace mends', () => {
    const { results, trace } = after(8, 'sysctl -n net.netfilter.nf_conntrack_count; conntrack -S; dmesg -t');
    expect(results[2]!.stdout.trim()).toBe('5');
    expect(results[3]!.stdout).toMatch(/^5\ncpu=0 .* drop=3 early_drop=0 .*\n(.*table full, dropping packet\n){3}$/);
    expect(trace('host2', 'host1:80')).toMatchObject({
      state: 'closed',
      cause: { id: 'flow-table-full', text: expect.stringContaining('nf_conntrack_max=5') },
      fixes: [{ tried: { state: 'open' } }],
    });
  });

  it('lets a trace pass while there is room', () => {
    expect(after(4).trace('host2', 'host1:80').state).toBe('open');
  });
});

describe('tcp_mtu_probing', () => {
  const behindBlackHole = (mode: number, mtu: number, ...lines: string[]) =>
    tracedLab(
      scenarioOf(HOSTS, [
        'mkdir /www; head -c 3000000 /dev/zero > /www/f',
        `docker run -d --name web -p 80:80 --sysctl net.ipv4.tcp_mtu_probing=${mode} `
          + '-v /www:/usr/share/nginx/html nginx',
        `fault: { mtu: ${mtu}, from: host1, to: host2 }`,
        ...lines,
      ]),
    );

  it.each([
    [0, 1400, 0, 20],
    [1, 1400, 3_000_000, 3],
    [2, 1400, 3_000_000, 0],
    [1, 900, 3_000_000, 7],
  ])('of %i behind an MTU of %i delivers %i bytes after %i s', (mode, mtu, bytes, seconds) => {
    const get = 'host2: curl -s -m 20 -o /dev/null -w "%{size_download} %{time_total}" host1/f; true';
    const { stdout } = behindBlackHole(mode, mtu, get).results.at(-2)!;
    expect(stdout.split(' ').map((word) => Math.floor(Number(word)))).toEqual([bytes, seconds]);
  });

  it('is named as what gets a connection through', () => {
    expect(behindBlackHole(1, 1400).trace('host2', 'host1:80')).toMatchObject({
      state: 'partial',
      cause: { id: 'mtu', text: expect.stringMatching(/because web.* has net.ipv4.tcp_mtu_probing=1/) },
    });
  });
});
