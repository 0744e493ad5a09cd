import { type FlowCacheMode, MILLISECOND } from '@netreel/sim';
import type { UdpSocket } from '../sockets.js';
import { dropsOf } from '../testing.js';
import { onOverlay, overlayHosts } from './testing.js';

const PORT = 80;

/** A UDP socket in `a` of the first host that sends to `b` of either. */
class Flow {
  readonly hosts = overlayHosts();
  readonly sender = this.hosts[0]!.kernel.sockets('a').udp();
  readonly target: number;
  readonly seen: unknown[] = [];
  receiver: UdpSocket;
  private nowNs = 0;

  constructor(
    mode: FlowCacheMode,
    private readonly host: number,
  ) {
    for (const { kernel } of this.hosts) kernel.flowCache.mode = mode;
    this.target = onOverlay(host, 'b');
    this.receiver = this.listen('first', 0);
  }

  listen(name: string, address: number): UdpSocket {
    const socket = this.hosts[this.host]!.kernel.sockets('b').udp();
    socket.reuseAddress = true;
    socket.bind(address, PORT);
    socket.onReadable = () => {
      const { payload, ...rest } = socket.receive()!;
      this.seen.push([name, rest, Buffer.from(payload).toString('hex')]);
    };
    return socket;
  }

  send(count: number, payloadOf = (index: number) => new Uint8Array(100 - (index % 101)).fill(255 - index)): void {
    for (let index = 0; index < count; index++) {
      this.seen.push(this.sender.sendTo(this.target, PORT, payloadOf(index)));
      this.hosts[0]!.run((this.nowNs += MILLISECOND));
    }
  }

  outcome(): unknown[] {
    return [
      this.seen,
      ...this.hosts.map(({ kernel, sent }) => [
        dropsOf(kernel),
        [...kernel.counted],
        sent.map(({ bytes }) => Buffer.from(bytes).toString('hex')),
      ]),
    ];
  }
}

const CHANGES: readonly (readonly [string, (flow: Flow) => unknown])[] = [
  ['no change', () => undefined],
  [
    'another time to live',
    ({ sender }) => {
      sender.ttl = 7;
    },
  ],
  [
    'a ban on fragments',
    ({ sender }) => {
      sender.dontFragment = true;
    },
  ],
  ['a redirected sender', ({ sender }) => sender.redirect(53)],
  ['a datagram in fragments', (flow) => flow.send(20, () => new Uint8Array(3000))],
  ['a closed receiver', ({ receiver }) => receiver.close()],
  ['a receiver that connects elsewhere', ({ receiver }) => receiver.connect(onOverlay(0, 'lb'), 9)],
  ['a receiver that fits better', (flow) => flow.listen('second', flow.target)],
  [
    'a receiver that stops reading',
    ({ receiver }) => {
      receiver.onReadable = undefined;
    },
  ],
];

describe.each([
  ['the bridge', 0],
  ['the tunnel', 1],
])('datagrams through %s', (_, host) => {
  it.each(CHANGES)('are cached from their socket on, and come out as on the slow path after %s', (_name, change) => {
    const [slow, cached] = (['off', 'on'] as const).map((mode) => {
      const flow = new Flow(mode, host);
      flow.send(60, () => new Uint8Array(100));
      change(flow);
      flow.send(300);
      return flow;
    });
    expect(cached!.hosts[0]!.kernel.flowCache.socketHits).toBeGreaterThan(40);
    expect(cached!.outcome()).toEqual(slow!.outcome());
  });
});

it('writes the checksum of the slow path where the sum is zero', () => {
  const [slow, cached] = (['off', 'on'] as const).map((mode) => {
    const flow = new Flow(mode, 1);
    flow.send(40, () => Uint8Array.of(0, 0));
    const { bytes } = flow.hosts[0]!.sent.at(-1)!;
    // A payload that equals the checksum of zeros makes the sum all ones.
    const checksum = Buffer.from(bytes).readUInt16BE(bytes.length - 4);
    flow.send(3, (index) => Uint8Array.of((checksum + index - 1) >> 8, checksum + index - 1));
    expect([...flow.hosts[0]!.sent.at(-2)!.bytes.subarray(-4, -2)]).toEqual([255, 255]);
    return flow.outcome();
  });
  expect(cached).toEqual(slow);
});
