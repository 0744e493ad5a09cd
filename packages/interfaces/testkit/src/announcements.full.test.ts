import { SECOND } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

/** A lab of a newer engine with `client` and `server` on a network of both families. */
function dualStack(options = ''): (line: string) => string {
  const lab = new TestLab({ ...labOf(1, 1, false), engine: '28' });
  const shell = (line: string): string => {
    const { stdout, stderr } = lab.shell('host1', line);
    return stdout + stderr;
  };
  shell(`docker network create --subnet 10.1.0.0/24 --ipv6 --subnet fd00::/64 ${options} app`);
  for (const name of ['client', 'server']) shell(`docker run -d --name ${name} --network app busybox sleep 600`);
  lab.wait(3 * SECOND);
  return shell;
}

const pingAcrossRestart = (address: string): string =>
  `docker exec client ping -c 1 ${address} >/dev/null; `
  + `docker restart -t 0 server >/dev/null; docker exec client ping -q -c 3 ${address}`;

describe('a container that restarts with a new MAC', () => {
  it.each(['10.1.0.3', 'fd00::3'])('is reached at %s at once', (address) => {
    expect(dualStack()(pingAcrossRestart(address))).toContain('3 packets received');
  });

  it('is not reached where the network has switched announcements off', () => {
    expect(dualStack('-o com.docker.network.advertise_addr_nmsgs=0')(pingAcrossRestart('10.1.0.3'))).toContain(
      '0 packets received',
    );
  });

  it('is announced three times, a second apart', () => {
    const seen = dualStack()(
      'docker run -d --name tap --network container:client nicolaka/netshoot tcpdump -lntt arp'
        + ' >/dev/null 2>&1; sleep 1; docker restart -t 0 server; sleep 5; docker logs tap',
    );
    const times = [...seen.matchAll(/^([\d.]+) ARP, Request who-has 10.1.0.3 .*tell 10.1.0.3/gm)].map(([, at]) => +at!);
    expect(times.map((at) => Math.round(at - times[0]!))).toEqual([0, 1, 2]);
  });
});

test('options of announcements are checked', () => {
  expect(dualStack()('docker network create -o com.docker.network.advertise_addr_ms=5 odd')).toContain(
    'com.docker.network.advertise_addr_ms must be in the range 100 to 2000',
  );
});
