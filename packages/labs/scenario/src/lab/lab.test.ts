import { formatIpv4 } from '@netreel/wire';
import { readScenario } from '../read.js';

const addresses = (text: string): Record<string, string> =>
  Object.fromEntries(readScenario('lab.yaml', text).lab.nodes.map(({ name, address }) => [name, formatIpv4(address)]));

it('numbers 244 hosts in each default subnet', () => {
  expect(addresses('hosts: 10000\ncoordinator: false')).toMatchObject({
    router: '192.168.65.1',
    host1: '192.168.65.11',
    host244: '192.168.65.254',
    host245: '192.168.66.11',
    host10000: '192.168.105.250',
  });
});

it('assigns only addresses that the file does not use', () => {
  expect(
    addresses(
      'underlay: { subnet: 10.1.0.0/16 }\nhosts: { a: ~, b: { address: 10.1.0.11 }, c: { address: 10.1.0.1 } }',
    ),
  ).toEqual({ a: '10.1.0.12', b: '10.1.0.11', c: '10.1.0.1', router: '10.1.0.2', overlay: '10.1.0.3' });
});

it.each([
  ['{ a: { address: 10.1.2.3 }, b: { address: 10.1.2.3 } }', '1:50: 10.1.2.3 already belongs to a'],
  ['{ a: { address: 10.1.2.3/16 }, b: { address: 10.1.2.4/24 } }', '10.1.2.0/24 overlaps 10.1.0.0/16'],
  ['{ a: { address: 10.1.2.255 } }', 'broadcast address'],
  ['{ a: { address: 10.1.2 } }', 'is not an IPv4 address'],
  ['{ a: { address: 127.0.0.1 } }', 'loopback'],
  ['{ a: { adress: 10.1.2.3 } }', 'did you mean address'],
  ['{ a: { network: west } }', 'underlay.networks has no "west"'],
  ['9\nunderlay: { subnet: 10.0.0.0/29 }', 'no free address for host6'],
  ['1\nunderlay: { subnet: 10.0.0.7/24 }', 'the subnet is 10.0.0.0/24'],
  ['1\nunderlay: { gateway: 10.0.0.1 }', 'is not in 192.168.65.0/24'],
  ['2001', 'need coordinator: false'],
])('refuses hosts: %s', (hosts, message) => {
  expect(() => addresses(`hosts: ${hosts}`)).toThrow(message);
});
