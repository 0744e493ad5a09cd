import { type FlowCacheMode, MICROSECOND, MILLISECOND, RandomStream, SECOND } from '@netreel/sim';
import type { Kernel } from '../kernel.js';
import { type KernelUnderTest, addressOfHost, commitOf, dropsOf, linkOf } from '../testing.js';
import { SERVICE, VIP, onOverlay, overlayHosts } from './testing.js';

const PORT = 80;
/** From a namespace of the first host to an address. */
const PATHS = [
  ['the bridge', 'a', onOverlay(0, 'b')],
  ['the tunnel', 'a', onOverlay(1, 'b')],
  ['IPVS', 'a', VIP],
  ['NAT', 'out', addressOfHost(1)],
] as const;
const PROTOCOLS = ['udp', 'tcp'] as const;

/** Hosts with echo servers, and all that their clients received. */
class EchoLab {
  readonly hosts = overlayHosts(1e9);
  readonly received: string[] = [];
  private nowNs = 0;

  constructor(mode: FlowCacheMode) {
    for (const { kernel } of this.hosts) {
      kernel.flowCache.mode = mode;
      for (const netns of ['b', 'out', 'host']) serveEchoes(kernel, netns);
    }
  }

  get hits(): number {
    return this.hosts.reduce((sum, { kernel }) => sum + kernel.flowCache.hits, 0);
  }

  pass(ns: number): void {
    this.hosts[0]!.run((this.nowNs += ns));
  }

  client(protocol: 'udp' | 'tcp', netns: string, address: number): (sizeBytes: number) => void {
    const { kernel, machine } = this.hosts[0]!;
    const socket = kernel.sockets(netns)[protocol]();
    socket.connect(address, PORT);
    socket.onReadable = () => {
      const got = socket.receive();
      const text = got === undefined || 'length' in got ? got?.length : `${got.ttl} ${got.payload.length}`;
      this.received.push(`${machine.now()} ${text} ${socket.takeError()}`);
    };
    return (sizeBytes) => {
      const bytes = new Uint8Array(sizeBytes).fill(sizeBytes);
      if ('sendTo' in socket) socket.sendTo(address, PORT, bytes);
      else socket.send(bytes);
    };
  }

  /** All that can be observed, as lines. */
  outcome(): string[] {
    return [...this.received, ...this.hosts.flatMap(observed)];
  }
}

function serveEchoes(kernel: Kernel, netns: string): void {
  const udp = kernel.sockets(netns).udp();
  udp.bind(0, PORT);
  udp.onReadable = () => {
    const { source, sourcePort, payload } = udp.receive()!;
    udp.sendTo(source, sourcePort, payload);
  };
  const listener = kernel.sockets(netns).tcpListener();
  listener.bind(0, PORT);
  listener.listen(8);
  listener.onReadable = () => {
    const socket = listener.accept()!;
    socket.onReadable = () => void socket.send(socket.receive() ?? new Uint8Array(0));
  };
}

function observed(host: KernelUnderTest): string[] {
  const { kernel, sent } = host;
  return [
    ...commitOf(host)!.records.filter(({ kind }) => kind === 'event'),
    ...dropsOf(kernel),
    ...kernel.counted,
    ...sent.map(({ at, waitNs, bytes }) => [at, waitNs, bytes.length, bytes.subarray(0, 120).join()]),
    ...[...kernel.tables.links.keys()].map((link) => kernel.counters(link)),
  ].map((each) => JSON.stringify(each));
}

describe.each(PROTOCOLS)('a long flow of %s', (protocol) => {
  it.each(PATHS)('through %s is cached at every hop on its way, with the same outcome', (_, netns, address) => {
    const [slow, cached] = (['off', 'on'] as const).map((mode) => {
      const lab = new EchoLab(mode);
      const send = lab.client(protocol, netns, address);
      const exchange = (): void => {
        send(100);
        lab.pass(2 * MILLISECOND);
      };
      const arrivals = (): number =>
        lab.hosts
          .flatMap(({ kernel }) => [...kernel.devices.values()])
          .filter(({ row }) => ['veth', 'nic'].includes(row.kind))
          .reduce((sum, { counters }) => sum + counters.rxPackets, 0);
      for (let count = 0; count < 40; count++) exchange();
      const missed = arrivals() - lab.hits;
      exchange();
      expect(arrivals() - lab.hits === missed).toBe(mode === 'on');
      // Until all that the packets refreshed has expired.
      lab.pass(1000 * SECOND);
      return lab.outcome();
    });
    expect(cached).toEqual(slow);
  });
});

const rule =
  (netns: string, chain: string, text: string) =>
  (kernel: Kernel, on: boolean): unknown =>
    kernel[on ? 'appendRule' : 'deleteRule'](netns, 'filter', chain, text);
const mtu =
  (netns: string, name: string, usual: number) =>
  (kernel: Kernel, on: boolean): unknown =>
    kernel.setMtu(linkOf(kernel, netns, name), on ? 1000 : usual);
const down =
  (netns: string, name: string) =>
  (kernel: Kernel, on: boolean): unknown =>
    kernel[on ? 'setDown' : 'setUp'](linkOf(kernel, netns, name));

/** Each is made and later undone. */
const CHANGES: readonly ((kernel: Kernel, on: boolean) => unknown)[] = [
  rule('host', 'INPUT', '-p udp -j DROP'),
  rule('host', 'FORWARD', '-m conntrack --ctstate ESTABLISHED -j DROP'),
  rule('a', 'OUTPUT', '-p udp -j DROP'),
  rule('out', 'OUTPUT', '-m conntrack --ctstate ESTABLISHED -j ACCEPT'),
  mtu('a', 'eth0', 1450),
  down('a', 'eth0'),
  rule('overlay', 'FORWARD', '-p tcp -j DROP'),
  rule('b', 'INPUT', '-m conntrack --ctstate NEW -j DROP'),
  mtu('host', 'eth0', 1500),
  mtu('overlay', 'vxlan0', 1450),
  down('overlay', 'vxlan0'),
  down('overlay', 'veth-b'),
  (kernel, on) => kernel.setForwarding('host', !on),
  (kernel, on) => kernel.setCarrier(linkOf(kernel, 'host', 'eth0'), !on),
  (kernel, on) => kernel[on ? 'deleteRealServer' : 'addRealServer']('lb', SERVICE, { address: onOverlay(1, 'b') }),
  (kernel) => kernel.forgetFlows('host', addressOfHost(1)),
  (kernel) => kernel.forgetFlows('lb', VIP),
  (kernel) => kernel.stack('host')!.learnMtu(addressOfHost(1), 1200),
];

it.each([1, 2])('random traffic, changes and pauses come out as on the slow path: seed %i', (seed) => {
  const [slow, cached] = (['off', 'eager'] as const).map((mode) => {
    const lab = new EchoLab(mode);
    const random = new RandomStream(seed, 'test');
    const pick = <T>(list: readonly T[]): T => list[random.below(list.length)]!;
    for (const change of CHANGES) {
      const clients = PATHS.map(([, netns, address]) => lab.client(pick(PROTOCOLS), netns, address));
      const { kernel } = pick(lab.hosts);
      for (let step = 0; step < 75; step++) {
        if (step === 25 || step === 50) change(kernel, step === 25);
        pick(clients)(pick([1, 64, 700, 1300, 1300, 2000]));
        lab.pass(random.chance(1, 30) ? pick([3, 31, 301, 901]) * SECOND : (1 + random.below(400)) * MICROSECOND);
      }
    }
    return lab;
  });
  expect(cached!.hits).toBeGreaterThan(500);
  expect(cached!.outcome()).toEqual(slow!.outcome());
});
