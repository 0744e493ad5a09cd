import { type Inventory, needsInventory, readInventory, withNames } from '@netreel/lab';
import { liveKnown, readFault } from './fault.js';

const id = (digit: string): string => digit.repeat(64);
const container = (name: string, digit: string): object => ({ Id: id(digit), Names: [`/other/${name}`, `/${name}`] });
const network = (Name: string, Driver: string, digit: string, Options: object = {}): object => ({
  Id: id(digit),
  Name,
  Driver,
  Options,
});

const underlay = { sites: [], interfaces: ['eth0'], taken: [] };
const known = liveKnown({ hosts: { host1: '', host2: '' }, nodes: ['host1', 'host2', 'router'], underlay });
const host1 = readInventory(
  'host1',
  [container('web', 'a')] as never,
  [
    network('bridge', 'bridge', '1', { 'com.docker.network.bridge.name': 'docker0' }),
    network('lan', 'bridge', '2'),
  ] as never,
);
const host2 = readInventory(
  'host2',
  [container('box', 'b'), container('db', 'c')] as never,
  [network('phys', 'macvlan', '3', { parent: 'eth0.10' })] as never,
);

/** What becomes of a fault that was typed: the text of the refusal, or the names in it. */
function typed(written: Readonly<Record<string, unknown>>, lab: readonly (Inventory | string)[] = [host1, host2]) {
  const found = withNames(readFault(written, known), lab);
  return 'problem' in found ? found.problem : found;
}

describe('a fault of a live lab', () => {
  it('names containers that there are, on the hosts that it is for', () => {
    expect(typed({ kill: 'web' })).toMatchObject({ kill: ['web'] });
    expect(typed({ kill: 'wbe' })).toBe('no container "wbe" in this lab; there are web, box, db');
    expect(typed({ freeze: 'web', from: 'host2' })).toBe('no container "web" on host2; there are box, db');
    expect(typed({ dns: 'stale', container: ['box', 'bix'] })).toBe(
      'no container "bix" in this lab; there are web, box, db',
    );
  });

  it('names networks that any host knows, and links of the hosts that it is for', () => {
    expect(typed({ loss: '5%', network: 'lan', from: 'host2' })).toMatchObject({ network: ['lan'] });
    expect(typed({ loss: '5%', network: 'ov' })).toBe('no network "ov" in this lab; there are bridge, lan, phys');
    for (const link of ['eth0', 'docker0', `br-${'2'.repeat(12)}`, 'eth0.10', 'db']) {
      expect(typed({ 'link-down': link })).toMatchObject({ 'link-down': [link] });
    }
    expect(typed({ 'link-down': 'eth1', 'from': 'host2' })).toBe(
      'no link or container "eth1" on host2; there are eth0, docker0, eth0.10, box, db',
    );
  });

  it('may name them by ids as lists show them', () => {
    expect(typed({ kill: 'a'.repeat(12), network: id('2') })).toMatchObject({ kill: ['web'], network: ['lan'] });
    expect(typed({ kill: 'aaa' })).toMatch(/^no container "aaa"/);
  });

  it('is taken as typed where an engine cannot say: it is down, or plugins make links of their own', () => {
    expect(typed({ kill: 'any' }, [host1, 'host2'])).toMatchObject({ kill: ['any'] });
    expect(typed({ kill: 'any', from: 'host1' }, [host1, 'host2'])).toBe('no container "any" on host1; there is web');
    const woven = readInventory('host1', [], [network('w', 'weave', '4')] as never);
    expect(typed({ 'link-down': 'weave' }, [woven])).toMatchObject({ 'link-down': ['weave'] });
  });

  it('tells a dozen of many names', () => {
    const crowd = readInventory('host1', Array.from({ length: 15 }, (_, n) => container(`c${n}`, 'd')) as never, []);
    expect(typed({ kill: 'x1' }, [crowd])).toMatch(/; there are c0, c1, .*, c11 and 3 more$/);
    expect(typed({ kill: 'x1' }, [readInventory('host1', [], [])])).toMatch(/; there are none$/);
  });

  it('asks no engine when it names nothing of theirs', () => {
    expect(
      [{ loss: '5%' }, { 'power-loss': 'host1' }, { exhaust: 'ports' }, { mtu: 900, network: 'lan' }].map((written) =>
        needsInventory(readFault(written, known)),
      ),
    ).toEqual([false, false, false, true]);
  });

  it('speaks of this lab and of the nodes in it, and lasts', () => {
    expect(() => readFault({ loss: '5%', to: 'overlay' }, known)).toThrow(
      '--to: no host "overlay" in this lab; there are host1, host2, router',
    );
    for (const none of ['0', 0, '0s'])
      expect(() => readFault({ loss: '5%', for: none }, known)).toThrow(
        '--for: the duration must be above zero; without one, the fault stays until it is lifted',
      );
  });
});
