// Interfaces of containers that real processes have in place of the simulated stack. What such a process sends is an
// input, what it gets leaves the simulation here.

import { type EngineTables, findContainer, isRefusal, isRunning } from '@netreel/engine';
import { type Kernel, type LinkRow, type Outlet, type UdpSocket, VethDevice } from '@netreel/kernel';
import { type AnyRecord, isRecordIn, unreachable } from '@netreel/sim';
import {
  ARP,
  ARP_OPERATION,
  DNS_PORT,
  ETHERNET,
  ETHERTYPE,
  type Frame,
  type FramePool,
  ICMP,
  ICMP_TYPE,
  IPV4,
  PROTOCOL,
  cutTrain,
  formatIpv4,
  formatMac,
  read16,
} from '@netreel/wire';
import { questionIn } from './name-frames.js';
import type { RealInterface, TellOutside } from './news.js';
import { type InterfaceInput, interfaceInputs } from './records.js';
import { Redirects } from './redirects.js';

const LOOPBACK = 0x7f000001;
const EMBEDDED_DNS = 0x7f00000b;
/** Ports stand at the beginning of the header in TCP and UDP alike. */
const SOURCE_PORT = 0;
const TARGET_PORT = 2;
const ERRORS: readonly number[] = [ICMP_TYPE.unreachable, ICMP_TYPE.timeExceeded, ICMP_TYPE.parameterProblem];

interface Lease {
  readonly netns: string;
  /** Indexes of its links, in the order of its interfaces. */
  readonly links: readonly number[];
  readonly redirects: Redirects;
  /** Who asked the name server, by the port that it asked from. */
  readonly askers: Map<number, UdpSocket>;
}

export class RealInterfaces {
  private readonly leases = new Map<number, Lease>();

  constructor(
    private readonly kernel: Kernel,
    private readonly pool: FramePool,
    private readonly engine: EngineTables,
    private readonly tell: TellOutside,
  ) {}

  /** Takes an input that is about them; false for any other. */
  takes(input: AnyRecord): boolean {
    if (!isRecordIn(interfaceInputs, input)) return false;
    switch (input.type) {
      case 'InterfacesLent':
        this.lend(input.lease, input.container);
        return true;
      case 'InterfacesReturned':
        this.takeBack(input.lease);
        return true;
      case 'InterfaceSent':
        this.transmit(input);
        return true;
      case 'InterfaceAsked':
        this.ask(input.lease, input.port, input.payload);
        return true;
      default:
        return unreachable(input);
    }
  }

  /** Numbers of those that are lent. */
  open(): readonly number[] {
    return [...this.leases.keys()];
  }

  /** A real process gets all interfaces of a running container. */
  private lend(lease: number, reference: string): void {
    const row = findContainer(this.engine, reference);
    if (isRefusal(row) || !isRunning(row)) {
      this.tell({ kind: 'returned', lease });
      return;
    }
    const { kernel } = this;
    const { netns } = row;
    const links = (kernel.tables.netns.get(netns)?.links ?? [])
      .map((index) => kernel.tables.links.get(index)!)
      .filter(({ kind, addresses }) => kind === 'veth' && addresses.length > 0);
    this.leases.set(lease, {
      netns,
      links: links.map(({ index }) => index),
      askers: new Map(),
      redirects: new Redirects(kernel.tables.filters.get(netns)),
    });
    links.forEach(({ index }, place) => this.setOutlet(index, this.outlet(lease, netns, place)));
    const gateway = kernel.tables.netns.get(netns)?.routes.find(({ prefix }) => prefix === 0)?.gateway ?? 0;
    this.tell({
      kind: 'lent',
      lease,
      interfaces: links.map(interfaceOf),
      hostname: row.spec.hostname,
      files: { ...row.files },
      gateway: gateway === 0 ? '' : formatIpv4(gateway),
    });
  }

  private takeBack(lease: number): void {
    const known = this.leases.get(lease);
    if (known === undefined) return;
    this.leases.delete(lease);
    for (const socket of known.askers.values()) socket.close();
    for (const index of known.links) this.setOutlet(index, undefined);
  }

  /** A frame of the real process, or several in one. */
  private transmit({
    lease,
    interface: place,
    payload,
    segment,
  }: Extract<InterfaceInput, { type: 'InterfaceSent' }>): void {
    const index = this.leases.get(lease)?.links[place];
    const device = index === undefined ? undefined : this.kernel.device(index);
    if (device === undefined || payload.length < ETHERNET.LENGTH) return;
    const asked = questionIn(payload);
    if (asked !== undefined) {
      return this.ask(lease, asked.port, asked.question, (answer) =>
        this.tell({ kind: 'frame', lease, interface: place, payload: asked.framed(answer) }),
      );
    }
    this.leases.get(lease)!.redirects.leaving(payload, 0);
    if (segment > 0) for (const frame of cutTrain(payload, segment, this.pool)) device.transmit(frame);
    else device.transmit(this.pool.adopt({ buffer: payload, start: 0, end: payload.length }));
  }

  /** It asks the name server in its container, from `port`. */
  private ask(
    lease: number,
    port: number,
    question: Uint8Array,
    answered = (payload: Uint8Array): void => this.tell({ kind: 'answer', lease, port, payload }),
  ): void {
    const known = this.leases.get(lease);
    if (known === undefined || !this.kernel.tables.netns.has(known.netns)) return;
    const socket = known.askers.get(port) ?? this.askerAt(known, port, answered);
    socket?.sendTo(EMBEDDED_DNS, DNS_PORT, question);
  }

  private setOutlet(link: number, outlet: Outlet | undefined): void {
    const device = this.kernel.device(link);
    if (device instanceof VethDevice) device.outlet = outlet;
  }

  private askerAt(
    { netns, askers }: Lease,
    port: number,
    answered: (payload: Uint8Array) => void,
  ): UdpSocket | undefined {
    const socket = this.kernel.sockets(netns).udp();
    if (socket.bind(LOOPBACK, 0) !== undefined) return undefined;
    socket.onReadable = () => {
      for (let got = socket.receive(); got !== undefined; got = socket.receive()) {
        answered(got.payload);
      }
    };
    askers.set(port, socket);
    return socket;
  }

  private outlet(lease: number, netns: string, place: number): Outlet {
    return {
      take: (frame) => {
        if (this.isForSimulated(netns, frame)) return false;
        const payload = frame.buffer.slice(frame.start, frame.end);
        this.leases.get(lease)?.redirects.arriving(payload, 0);
        this.tell({ kind: 'frame', lease, interface: place, payload });
        if (isArpReply(frame)) return false;
        this.pool.release(frame);
        return true;
      },
      closed: () => {
        if (!this.leases.has(lease)) return;
        this.takeBack(lease);
        this.tell({ kind: 'returned', lease });
      },
    };
  }

  /** The container's name server is simulated, and what `docker exec` runs there: they have ports of their own. */
  private isForSimulated(netns: string, { buffer, start, end }: Frame): boolean {
    if (read16(buffer, start + ETHERNET.TYPE) !== ETHERTYPE.ipv4) return false;
    const flow = localFlow(buffer, start + ETHERNET.LENGTH, end, TARGET_PORT);
    return flow !== undefined && this.kernel.hasPort(netns, flow.protocol, flow.port);
  }
}

interface LocalFlow {
  readonly protocol: 'tcp' | 'udp' | 'icmp';
  readonly port: number;
}

/** Which port of this side a packet is about; `side`: where its transport header has that. */
function localFlow(buffer: Uint8Array, header: number, end: number, side: number): LocalFlow | undefined {
  const transport = header + (buffer[header]! & 15) * 4;
  if (transport + ICMP.LENGTH > end) return undefined;
  switch (buffer[header + IPV4.PROTOCOL]) {
    case PROTOCOL.tcp:
      return { protocol: 'tcp', port: read16(buffer, transport + side) };
    case PROTOCOL.udp:
      return { protocol: 'udp', port: read16(buffer, transport + side) };
    case PROTOCOL.icmp: {
      const type = buffer[transport + ICMP.TYPE]!;
      // What was sent is quoted: there this side comes first.
      if (ERRORS.includes(type)) return localFlow(buffer, transport + ICMP.LENGTH, end, SOURCE_PORT);
      return type === ICMP_TYPE.echoReply || side === SOURCE_PORT
        ? { protocol: 'icmp', port: read16(buffer, transport + ICMP.IDENTIFIER) }
        : undefined;
    }
    default:
      return undefined;
  }
}

/** Both stacks ask for neighbours, and both have the address that is answered. */
function isArpReply({ buffer, start, end }: Frame): boolean {
  const header = start + ETHERNET.LENGTH;
  return (
    read16(buffer, start + ETHERNET.TYPE) === ETHERTYPE.arp
    && end - header >= ARP.LENGTH
    && read16(buffer, header + ARP.OPERATION) === ARP_OPERATION.reply
  );
}

function interfaceOf({ name, mac, mtu, addresses }: LinkRow): RealInterface {
  const [{ address, prefix }] = addresses as [{ address: number; prefix: number }];
  return { name, mac: formatMac(mac), mtu, address: `${formatIpv4(address)}/${prefix}` };
}
