import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { meanOf, outagesOf } from '@netreel/host';
import { RandomStream, SECOND } from '@netreel/sim';
import { TableError } from '../../table.js';
import { carriedText } from '../../carried.js';
import { readHistoryFile } from '../../read.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-capture-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(bytes: Buffer) {
  writeFileSync(join(folder, 'file'), bytes);
  return readHistoryFile(join(folder, 'file'))!;
}

type Packet = readonly [ms: number, from: number, protocol: number, hex: string];

const [CLIENT, SERVER, SYN, ACK, BEGIN_S] = [1, 2, 2, 16, 1_800_000_000];
const hex = (bytes: number, ...values: number[]): string =>
  values.map((value) => value.toString(16).padStart(2 * bytes, '0')).join('');
const ipv4 = (from: number, protocol: number, payload: string, network = '0a0000'): string =>
  `4500${hex(2, 20 + payload.length / 2)}0000400040${hex(1, protocol)}0000`
  + `${network}0${from}${network}0${3 - from}${payload}`;
const ipv6 = (from: number, protocol: number, payload: string): string =>
  `60000000${hex(2, payload.length / 2)}${hex(1, protocol)}40fd${hex(15, from)}fd${hex(15, 3 - from)}${payload}`;
const ETHERNET = `${'00'.repeat(12)}0800`;
const plain = ([, from, protocol, payload]: Packet): string => ipv4(from, protocol, payload);

function tcp(
  ms: number,
  from: number,
  port: number,
  flags: number,
  numbers: number[],
  data = '',
  stamps = [0, 0],
): Packet {
  const ports = from === CLIENT ? hex(2, port, 80) : hex(2, 80, port);
  const options = `0101080a${hex(4, ...stamps)}`;
  return [
    ms,
    from,
    6,
    `${ports}${hex(4, ...numbers)}80${hex(1, flags)}ffff00000000${options}${Buffer.from(data).toString('hex')}`,
  ];
}

const inOrder = (packets: Packet[]): Packet[] => [...packets].sort(([one], [other]) => one - other);

function pcap(packets: Packet[], linkType = 1, frameOf = (packet: Packet) => ETHERNET + plain(packet), perMs = 1e3) {
  const records = inOrder(packets).map((packet) => {
    const [[ms], frame] = [packet, frameOf(packet)];
    return hex(4, BEGIN_S + Math.floor(ms / 1000), (ms % 1000) * perMs, frame.length / 2, frame.length / 2) + frame;
  });
  return Buffer.from(
    `${perMs === 1e3 ? 'a1b2c3d4' : 'a1b23c4d'}00020004${hex(4, 0, 0, 999, linkType)}${records.join('')}`,
    'hex',
  );
}

function pcapng(packets: Packet[]): Buffer {
  const block = (type: number, body: string): string =>
    hex(4, type, 12 + body.length / 2) + body + hex(4, 12 + body.length / 2);
  const blocks = inOrder(packets).map((packet) => {
    const frame = plain(packet);
    return block(
      6,
      hex(4, 0) + hex(8, BEGIN_S * 1e6 + packet[0] * 1e3) + hex(4, frame.length / 2, frame.length / 2) + frame,
    );
  });
  return Buffer.from(
    block(0x0a0d_0d0a, `1a2b3c4d00010000${'ff'.repeat(8)}`) + block(1, `00650000${hex(4, 0)}`) + blocks.join(''),
    'hex',
  );
}

const each = (count: number, packets: (place: number) => Packet[]): Packet[] =>
  Array.from({ length: count }, (_, place) => packets(place)).flat();
const roundTripAt = (second: number): number => (second < 10 ? 20 : 200);
/** A connection in each second; `share` of the round trip lies between the capture and the server. */
const handshakes = (share: number): Packet[] =>
  each(20, (n) => [
    tcp(n * 1000, CLIENT, 4000 + n, SYN, [100, 0]),
    tcp(n * 1000 + share * roundTripAt(n), SERVER, 4000 + n, SYN | ACK, [500, 101]),
    tcp(n * 1000 + roundTripAt(n), CLIENT, 4000 + n, ACK, [101, 501]),
  ]);
const STEPS = { timesNs: [0, 10 * SECOND], values: [20e6, 200e6] };
const inVxlan = ([, from, protocol, payload]: Packet): string =>
  ETHERNET + ipv4(from, 17, `c00012b5000000000800000000000100${ETHERNET}${ipv4(from, protocol, payload, '0a0009')}`);

it.each([
  ['Ethernet', pcap(handshakes(1))],
  ['a VLAN', pcap(handshakes(1), 1, (packet) => `${'00'.repeat(12)}810000050800${plain(packet)}`)],
  ['cooked v1', pcap(handshakes(1), 113, (packet) => `${'00'.repeat(14)}0800${plain(packet)}`)],
  ['cooked v2', pcap(handshakes(1), 276, (packet) => `0800${'00'.repeat(18)}${plain(packet)}`)],
  ['loopback', pcap(handshakes(1), 0, (packet) => `02000000${plain(packet)}`)],
  ['nanoseconds', pcap(handshakes(1), 101, plain, 1e6)],
  ['VXLAN', pcap(handshakes(1), 1, inVxlan)],
  ['pcapng', pcapng(handshakes(1))],
  ['gzip', gzipSync(pcap(handshakes(1)))],
  ['a cut-off file', pcap(handshakes(1)).subarray(0, -9)],
  ['two interfaces', pcap([...handshakes(1), ...handshakes(1)])],
])('reads the round trips of handshakes from %s', (_, bytes) => {
  const { paths, beganAtMs } = read(bytes);
  expect(beganAtMs).toBe(BEGIN_S * 1000);
  expect(paths).toMatchObject([{ from: '10.0.0.1', to: '10.0.0.2', isRoundTrip: true, delayNs: STEPS }]);
  expect(paths[0]!.lossPpm).toBeUndefined();
});

it.each([0, 0.25])('gives the whole round trip with %d of it between capture and server', (share) => {
  const { paths } = read(pcap(handshakes(share), 101, ([, from, protocol, payload]) => ipv6(from, protocol, payload)));
  expect(paths).toMatchObject([{ from: 'fd00::2', to: 'fd00::1', delayNs: { values: STEPS.values } }]);
});

it('reads echoes, and takes a run of unanswered ones for an outage', () => {
  const echoes = each(30, (n) => [
    [n * 1000, CLIENT, 1, `08000000${hex(2, 7, n)}`],
    ...(n >= 15 && n < 20 ? [] : [[n * 1000 + roundTripAt(n), SERVER, 1, `00000000${hex(2, 7, n)}`] as const]),
  ]);
  const [path] = read(pcap(echoes)).paths;
  expect(path!.delayNs).toMatchObject(STEPS);
  expect(outagesOf(path!)).toEqual([{ fromNs: 15e9, untilNs: 19.5e9 }]);
});

const pings = (isSent: (n: number) => boolean = () => true): Packet[] =>
  each(60, (n) =>
    [CLIENT, SERVER]
      .filter(() => isSent(n))
      .map((from): Packet => [n * 1000 + 20 * (from - 1), from, 1, `0${8 * (2 - from)}000000${hex(2, 7, n)}`]),
  );

it('names a time without packets', () => {
  const { caveats } = read(pcap(pings((n) => n < 20 || n >= 50)));
  expect(caveats).toEqual([expect.stringContaining('a gap without samples of 30s at 20s')]);
});

describe.each([pcap, pcapng])('a damaged file of %p', (write) => {
  const whole = write(pings());

  it('says where its reading ends, or is refused if much is left', () => {
    expect(read(Buffer.from(whole).fill(0, whole.length - 300)).caveats).toEqual([
      expect.stringMatching(/bytes that were not understood \(first at byte \d+/),
    ]);
    expect(() => read(Buffer.from(whole).fill(0, 2000, 2500))).toThrow(/bytes were not understood.*tcpdump/);
  });

  it('has the right length or a warning, whichever bytes have changed', () => {
    const random = new RandomStream(1, 'damage');
    const silentNs = Array.from({ length: 300 }, (_, round) => {
      const bytes = Buffer.from(whole);
      for (let count = 0; count <= round % 5; count++) bytes[random.below(bytes.length)] = random.below(256);
      try {
        const { caveats, lengthNs } = read(bytes);
        return caveats.length > 0 ? [] : [lengthNs];
      } catch (error) {
        if (error instanceof TableError) return [];
        throw error;
      }
    }).flat();
    expect(silentNs.length).toBeGreaterThan(10);
    // The first and the last packet have one neighbour, so their times may move by less than a gap.
    expect(silentNs.filter((ns) => Math.abs(ns - 59 * SECOND) >= 2.5 * SECOND)).toEqual([]);
  });
});

it('warns that the answers of a pinged machine may be its own', () => {
  const echoes = each(5, (n) =>
    [CLIENT, SERVER].map((from): Packet => [n * 1000, from, 1, `0${8 * (2 - from)}000000${hex(2, 7, n)}`]),
  );
  expect(read(pcap(echoes)).caveats).toEqual([expect.stringContaining('captured on 10.0.0.2')]);
});

/** The server answers after 30 ms of work. */
const request = (n: number, ms: number, port = 4000): Packet[] => [
  tcp(ms, CLIENT, port, ACK, [101 + 6 * n, 501 + 2 * n], 'SECRET'),
  tcp(ms + 50, SERVER, port, ACK, [501 + 2 * n, 107 + 6 * n], 'ok'),
];

it("takes retransmissions for an outage, leaves out the server's work, and keeps no payload", () => {
  const again = [0, 200, 600, 1400, 3000].map((ms) => request(20, 10_000 + ms)[0]!);
  const requests = each(40, (n) => request(n, 100 + n * 500 + (n < 20 ? 0 : 6100)));
  const history = read(pcap([...handshakes(1).slice(0, 3), ...requests, ...again]));
  expect(history.paths[0]!.delayNs!.values).toEqual([20e6]);
  expect(outagesOf(history.paths[0]!)).toEqual([{ fromNs: 10e9, untilNs: 14.6e9 }]);
  expect(carriedText(history)).not.toMatch(/SECRET/);
});

it('takes single retransmissions for a rate of loss, once it is clear where the capture was taken', () => {
  const packets = each(90, (n) => [...(n % 9 === 4 ? [request(n, n * 1000)[0]!] : []), ...request(n, n * 1000 + 300)]);
  expect(() => read(pcap(packets))).toThrow('tcpdump -i any');
  const [path] = read(pcap([...handshakes(1).slice(0, 3), ...packets])).paths;
  expect([meanOf(path!.lossPpm!) / 1e6, outagesOf(path!)]).toEqual([expect.closeTo(0.1, 2), []]);
});

it('a port that never answers is no loss', () => {
  const filtered = each(9, (n) => [tcp(n * 700, CLIENT, 9, SYN, [1, 0])]).map(
    ([ms, from, protocol, payload]): Packet => [ms, from, protocol, payload.replace('00090050', '00090051')],
  );
  expect(read(pcap([...handshakes(1), ...filtered])).paths[0]!.lossPpm).toBeUndefined();
});

it('the timestamps of a download give its round trip', () => {
  const packets = each(100, (n) => [
    tcp(n * 10, SERVER, 4000, ACK, [n * 4, 1], 'data', [n + 1, n + 7]),
    tcp(n * 10, CLIENT, 4000, ACK, [1, n * 4 + 4], '', [n + 10, n + 1]),
  ]);
  expect(read(pcap(packets)).paths).toMatchObject([{ from: '10.0.0.1', delayNs: { values: [30e6] } }]);
});

it.each([
  ['shows 3 round trips', pcap(handshakes(1).filter(([, from]) => from === CLIENT))],
  ['link type 105', pcap(handshakes(1), 105)],
  ['neither text nor a pcap', Buffer.from('504b03040000', 'hex')],
])('refuses a file with: %s', (problem, bytes) => {
  expect(() => read(bytes)).toThrow(new RegExp(`${problem}.*tcpdump`));
});
