import type { Namespace } from '@netreel/clone';
import { tableChanges } from './table-differences.js';

const link = (name: string, more = {}) => ({ name, mtu: 1500, hasCarrier: true, addresses: ['10.0.0.2/24'], ...more });
const way = (name: string) => ({ family: 4, type: 'unicast', destination: 'default', link: name, table: 'main' });
const PLAIN = { links: [link('eth0')], routes: [way('eth0')], rules: [], sysctls: {}, firewall: {}, files: {} };
const told = (...both: [object, object]) => {
  const [old, now] = both.map((each) => ({ ...PLAIN, ...each }) as unknown as Namespace);
  return tableChanges(old!, now!).map(({ text }) => text);
};

it.each([
  [{ links: [link('eth0', { isDown: true })], routes: [] }, ['eth0 went down'], ['eth0 came up']],
  [{ links: [link('eth0', { mtu: 1400 })] }, ['eth0 got the MTU 1400'], ['eth0 got the MTU 1500']],
  [{ routes: [] }, ['the route default dev eth0 was removed'], ['the route default dev eth0 was added']],
  [
    { links: [link('eth0'), link('veth0a1b2c3')], routes: [way('veth0a1b2c3')] },
    ['veth0a1b2c3 got a route to default', 'the route default dev eth0 no longer applies'],
    ['veth0a1b2c3 lost its addresses and routes', 'the route default dev eth0 applies now'],
  ],
  [
    { firewall: { iptables: ':FORWARD DROP [0:0]' } },
    ['the policy of FORWARD became DROP'],
    ['the policy of FORWARD became ACCEPT'],
  ],
])('tells change %# and its reversal', (changed, there, back) => {
  expect([told({}, changed), told(changed, {})]).toEqual([there, back]);
});

it("does not tell the rules of a container's port on the loopback", () => {
  const rules = [
    '-A PREROUTING -d 127.0.0.1/32 ! -i lo -p tcp -m tcp --dport 9000 -j DROP',
    '-A DOCKER -d 127.0.0.1/32 ! -i docker0 -p tcp -m tcp --dport 9000 -j DNAT --to-destination 172.17.0.2:80',
  ];
  const [old, now] = [[], rules].map(
    (each) => ({ ...PLAIN, firewall: { iptables: each.join('\n') } }) as unknown as Namespace,
  );
  expect(tableChanges(old!, now!, new Set(['172.17.0.2']))).toEqual([{ text: '', ends: ['172.17.0.2', '172.17.0.2'] }]);
});
