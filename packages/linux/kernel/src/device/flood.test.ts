import { MILLISECOND, SECOND } from '@netreel/sim';
import { BROADCAST_MAC } from '@netreel/wire';
import { attach, done, dropsOf, ethernetFrame, kernelUnderTest, linkOf, transmit, watchFrames } from '../testing.js';
import type { VethDevice } from './veth.js';

const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'];

/** A bridge with a namespace for each name. Each notes the first byte of a payload, and overwrites it. */
function crowd(breaking = '') {
  const host = kernelUnderTest();
  const { kernel } = host;
  done(kernel.addNetns('host'));
  const bridge = done(kernel.addBridge({ netns: 'host', name: 'br0' }));
  done(kernel.setUp(bridge));
  const links = NAMES.map((name, place) => attach(kernel, 'host', 'br0', name, 0x0a00_0002 + place, 24));
  host.run(SECOND);
  const heard: string[] = [];
  for (const { index, netns } of links) {
    (kernel.device(index) as VethDevice).outlet = {
      take: ({ buffer, start }) => {
        if (netns === breaking) throw new Error(`a bug in ${netns}`);
        heard.push(`${netns}${buffer[start + 14]!++}`);
        return false;
      },
      closed: () => undefined,
    };
  }
  const send = (target = BROADCAST_MAC) => transmit(kernel, bridge, ethernetFrame(kernel, target, bridge.mac, 1200));
  const settle = () => host.run(host.machine.now() + MILLISECOND);
  return { host, kernel, bridge, links, heard, send, settle };
}

it('holds one frame for all but the last port, and gives each receiver its own bytes', () => {
  const { kernel, heard, send, settle } = crowd();
  send();
  expect(kernel.pool.taken).toBe(2);
  settle();
  expect(heard).toEqual(['a0', 'b0', 'c0', 'd0', 'e0', 'f0']);
  expect(kernel.pool.taken).toBe(0);
});

it('arrives, counts and drops as single copies do, which a tap enforces', () => {
  const [shared, single] = [false, true].map((isTapped) => {
    const { kernel, bridge, links, heard, send, settle } = crowd();
    if (isTapped) watchFrames(kernel);
    done(kernel.setMtu(bridge, 1450));
    done(kernel.setMtu(linkOf(kernel, 'host', 'veth-c'), 1000));
    send();
    send(0x0200_0000_9999);
    transmit(kernel, links[0]!, ethernetFrame(kernel, BROADCAST_MAC, links[0]!.mac));
    done(kernel.deleteNetns('d') ?? true);
    settle();
    const counters = [...kernel.tables.links.values()].map((link) => kernel.counters(link));
    return { heard, counters, drops: dropsOf(kernel), taken: kernel.pool.taken };
  });
  expect(shared).toEqual(single);
  expect(shared!.heard.join(' ')).toBe('a0 b0 e0 f0 a0 b0 e0 f0 b0 c0 e0 f0');
});

it('reaches the later receivers when one throws', () => {
  const { host, heard, send, settle } = crowd('b');
  const failures: string[] = [];
  host.machine.onFailure = ({ error }) => failures.push(String(error));
  send();
  settle();
  expect(heard).toEqual(['a0', 'c0', 'd0', 'e0', 'f0']);
  expect(failures).toEqual(['Error: a bug in b']);
});
