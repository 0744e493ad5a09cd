import { type AnyRecord, MILLISECOND, Machine, NEVER, SECOND, defineLab } from '@netreel/sim';
import { PROTOCOL, TCP_FLAG, Frame, FramePool, decodeEthernet, decodeIpv4, decodeTcp, encodeEthernet, encodeIpv4,
  encodeTcp, encodeVxlan } from '@netreel/wire';
import { resetFor } from './answer.js';
import type { Fate } from './fate.js';
import { Faults } from './faults.js';
import type { FaultEffect } from './effects/all.js';
import type { FaultRule } from './rule.js';
import type { FaultRules } from './tables.js';
import { evolveFaults } from './tables.js';
import { Traffic } from './traffic.js';

const LAB = defineLab({ name: 'faults', seed: 5, underlay: { latencyNs: 200_000, bitsPerSecond: 0, mtu: 1500,
  subnet: 0xc0a84100, prefix: 24, gateway: 0xc0a84101, pairs: [] },
nodes: ['a', 'b', 'c'].map((name, place) => ({ name, kind: 'host' as const, address: 0xc0a8410b + place,
  mac: 0x5254_00a8_410b + place })) });

const rule = (id: string, effect: FaultEffect, more: Partial<FaultRule> = {}): FaultRule =>
  ({ id, from: [], to: [], traffic: {}, effect, chancePpm: 1_000_000, count: 0, until: NEVER, ...more });

/** Node a with nothing but faults; time passes when told to. */
class Sender {
  readonly rules: FaultRules = new Map();
  readonly machine = new Machine(LAB, 0);
  readonly faults = new Faults(this.machine, this.rules, () => [{ id: 'f'.repeat(25), name: 'ov', vni: 4097 }]);
  private until = 1;

  constructor(...rules: readonly FaultRule[]) {
    this.machine.become({ boot: () => undefined, onInput: (input) => void this.faults.onInput(input),
      onEnvelope: () => undefined, evolve: (event) => void evolveFaults(this.rules, event) });
    this.machine.run(this.until);
    for (const each of rules) this.order({ type: 'FaultOrdered', rule: each } as unknown as AnyRecord);
  }

  order(body: AnyRecord): void {
    this.machine.admit(this.until, body);
    this.pass(1);
  }

  lift(id: string): void {
    this.order({ type: 'FaultLifted', id } as AnyRecord);
  }

  pass(ns: number): void {
    this.until += ns;
    this.machine.run(this.until);
  }

  send(to = 'b', frame: Frame = segment(), body: object = { type: 'FrameCrossed', frame }): Fate | undefined {
    return this.faults.onUnderlay(to, new Traffic(body as AnyRecord, 'frame' in body ? frame : undefined));
  }

  tell(type: string, more: object = {}): Fate | undefined {
    return this.send('b', segment(), { type, ...more });
  }
}

const pool = new FramePool();
const A = 0x0a000102;
const B = 0x0a000103;

function ethernetOf(payload: Uint8Array): Uint8Array {
  return encodeEthernet({ target: 2, source: 4, type: 0x0800, payload });
}

function ipOf(protocol: number, payload: Uint8Array, source = A, target = B): Uint8Array {
  return encodeIpv4({ tos: 0, identification: 1, dontFragment: true, moreFragments: false, fragmentOffset: 0, ttl: 64,
    protocol, source, target, options: new Uint8Array(0), payload });
}

function segmentBytes(flags: number = TCP_FLAG.syn, sizeBytes = 0): Uint8Array {
  return ethernetOf(ipOf(PROTOCOL.tcp, encodeTcp({ sourcePort: 40_000, targetPort: 80, sequence: 7, acknowledgment: 9,
    flags, window: 1000, urgent: 0, options: [], payload: new Uint8Array(sizeBytes) }, { source: A, target: B })));
}

const frameOf = (bytes: Uint8Array): Frame => pool.adopt({ buffer: bytes, start: 0, end: bytes.length });
const segment = (flags?: number, sizeBytes?: number): Frame => frameOf(segmentBytes(flags, sizeBytes));

/** A frame inside of a tunnel between the hosts a and b. */
function tunnelled(bytes: Uint8Array, vni = 4097): Frame {
  const payload = encodeVxlan({ vni, payload: bytes });
  const datagram = new Uint8Array(8 + payload.length);
  datagram.set([0xc0, 0, 0x12, 0xb5, datagram.length >> 8, datagram.length & 255, 0, 0]);
  datagram.set(payload, 8);
  return frameOf(ethernetOf(ipOf(PROTOCOL.udp, datagram, 0xc0a8410b, 0xc0a8410c)));
}

describe('a fault rule', () => {
  it('strikes what it names and nothing else', () => {
    const sender = new Sender();
    const one = (traffic: FaultRule['traffic'], send: (from: Sender) => Fate | undefined): boolean => {
      const each = new Sender(rule('x', { kind: 'loss' }, { traffic }));
      return send(each)?.lostTo === 'x';
    };
    expect(sender.send()).toBeUndefined();
    expect(one({ protocol: 'tcp', ports: [80] }, (from) => from.send())).toBe(true);
    expect(one({ protocol: 'udp' }, (from) => from.send())).toBe(false);
    expect(one({ ports: [80] }, (from) => from.send('b', tunnelled(segmentBytes())))).toBe(true);
    expect(one({ ports: [4789] }, (from) => from.send('b', tunnelled(segmentBytes())))).toBe(true);
    expect(one({ networks: ['ov'] }, (from) => from.send('b', tunnelled(segmentBytes())))).toBe(true);
    expect(one({ networks: ['ov'] }, (from) => from.send('b', tunnelled(segmentBytes(), 4098)))).toBe(false);
    expect(one({ networks: ['ov'] }, (from) => from.tell('StoreAsked', { body: 'f'.repeat(25) }))).toBe(true);
    expect(one({ subnets: ['10.0.1.0/24'] }, (from) => from.send())).toBe(true);
    expect(one({ subnets: ['10.0.2.0/24'] }, (from) => from.send())).toBe(false);
    expect(one({ opening: true }, (from) => from.send())).toBe(true);
    expect(one({ opening: true }, (from) => from.send('b', segment(TCP_FLAG.ack)))).toBe(false);
    expect(one({ plane: 'control' }, (from) => from.send())).toBe(false);
    expect(one({ plane: 'control' }, (from) => from.tell('StoreAsked'))).toBe(true);
    expect(one({ ports: [2377] }, (from) => from.tell('StoreAsked'))).toBe(true);
    expect(one({ bytesLeast: 1000 }, (from) => from.send('b', segment(TCP_FLAG.ack, 1000)))).toBe(true);
    expect(one({ bytesLeast: 1000 }, (from) => from.send())).toBe(false);
    expect(one({ about: '10.0.1.2' }, (from) => from.tell('StoreAsked', { body: [{ address: A }] }))).toBe(true);
  });

  it('is over after its count, and tells so by an event', () => {
    const sender = new Sender(rule('two', { kind: 'loss' }, { count: 2 }));
    expect([sender.send()?.lostTo, sender.send()?.lostTo, sender.send()?.lostTo]).toEqual(['two', 'two', undefined]);
    expect(sender.rules.size).toBe(0);
  });

  it('goes at its moment, by an event', () => {
    const sender = new Sender(rule('brief', { kind: 'loss' }, { until: SECOND }));
    sender.pass(SECOND / 2);
    expect(sender.rules.size).toBe(1);
    sender.pass(SECOND / 2);
    expect(sender.rules.size).toBe(0);
  });

  it('adds to the ones before it, and takes nothing along when it goes', () => {
    const delay = (id: string, delayNs: number): FaultRule =>
      rule(id, { kind: 'delay', delayNs, jitterNs: 0, distribution: 'uniform', correlationPpm: 0 });
    const sender = new Sender(delay('near', MILLISECOND), delay('far', 20 * MILLISECOND),
      rule('twice', { kind: 'duplicate', delayNs: 5 }));
    expect(sender.send()).toMatchObject({ delayNs: 21 * MILLISECOND, copies: [5] });
    sender.lift('far');
    expect(sender.send()).toMatchObject({ delayNs: MILLISECOND, copies: [5] });
    sender.lift('near');
    sender.lift('twice');
    expect(sender.send()).toBeUndefined();
  });

  it('makes no other one forget: a full queue stays full while faults come and go', () => {
    const sender = new Sender(rule('slow', { kind: 'bandwidth', bitsPerSecond: 1_000_000, queue: 2 }));
    const fates = [sender.send(), sender.send(), sender.send()];
    const other = rule('other', { kind: 'duplicate', delayNs: 1 });
    sender.order({ type: 'FaultOrdered', rule: other } as unknown as AnyRecord);
    expect([...fates, sender.send()].map((fate) => fate?.lostTo)).toEqual(['', '', '', 'slow']);
  });

  it('loses a share, evenly or in bursts', () => {
    const even = new Sender(rule('even', { kind: 'loss' }, { chancePpm: 100_000 }));
    const bursts = new Sender(rule('bursts', { kind: 'burst-loss', beginPpm: 10_000, endPpm: 90_000, goodLossPpm: 0,
      badLossPpm: 1_000_000 }));
    const runs = [even, bursts].map((sender) => {
      const lost = Array.from({ length: 100_000 }, () => sender.send()!.lostTo !== '');
      const ends = lost.filter((each, place) => each && !lost[place + 1]).length;
      const all = lost.filter(Boolean).length;
      return { share: all / lost.length, length: all / ends };
    });
    for (const { share } of runs) expect(Math.abs(share - 0.1)).toBeLessThan(0.02);
    expect(runs[0]!.length).toBeLessThan(1.3);
    expect(runs[1]!.length).toBeGreaterThan(8);
  });

  it('strays from its delay as its distribution says, each like the one before if so told', () => {
    const delays = (distribution: 'uniform' | 'normal' | 'pareto', correlationPpm: number): number[] => {
      const sender = new Sender(rule('late', { kind: 'delay', delayNs: 100_000, jitterNs: 10_000, distribution,
        correlationPpm }));
      return Array.from({ length: 5000 }, () => sender.send()!.delayNs - 100_000);
    };
    const mean = (values: readonly number[]): number => values.reduce((sum, each) => sum + each, 0) / values.length;
    const deviation = (values: readonly number[]): number => Math.sqrt(mean(values.map((each) => each * each)));
    const likeness = (values: readonly number[]): number =>
      mean(values.slice(1).map((each, place) => each * values[place]!)) / mean(values.map((each) => each * each));
    for (const distribution of ['uniform', 'normal', 'pareto'] as const) {
      expect(Math.abs(mean(delays(distribution, 0)))).toBeLessThan(1000);
    }
    expect(Math.abs(deviation(delays('normal', 0)) - 10_000)).toBeLessThan(1000);
    expect(Math.max(...delays('uniform', 0).map(Math.abs))).toBeLessThanOrEqual(10_000);
    expect(Math.abs(likeness(delays('normal', 0)))).toBeLessThan(0.1);
    expect(likeness(delays('normal', 800_000))).toBeGreaterThan(0.6);
  });

  it('changes bytes so that a checksum tells', () => {
    const frame = segment();
    new Sender(rule('noise', { kind: 'corrupt', bytes: 1 })).send('b', frame);
    const outer = decodeEthernet(frame.bytes());
    const ip = outer.ok ? decodeIpv4(outer.packet.payload) : outer;
    const tcp = ip.ok ? decodeTcp(ip.packet.payload, 0, ip.packet.payload.length, ip.packet) : ip;
    expect([tcp.ok, frame.summed]).toEqual([false, false]);
  });

  it('answers a refused connection with a reset, through its tunnel', () => {
    for (const frame of [segment(), tunnelled(segmentBytes())]) {
      const answer = resetFor(frame)!;
      const packets = new Traffic({ type: 'FrameCrossed' }, frameOf(answer)).packets();
      expect(packets[packets.length - 1]).toMatchObject({ protocol: 'tcp', source: B, target: A, sourcePort: 80,
        targetPort: 40_000 });
      const inner = answer.subarray(packets[packets.length - 1]!.start - 64);
      const ip = decodeIpv4(inner, 14);
      const tcp = ip.ok ? decodeTcp(ip.packet.payload, 0, ip.packet.payload.length, ip.packet) : ip;
      expect(tcp).toMatchObject({ ok: true, packet: { flags: TCP_FLAG.rst | TCP_FLAG.ack, acknowledgment: 8 } });
      expect(resetFor(frameOf(answer))).toBeUndefined();
    }
  });
});
