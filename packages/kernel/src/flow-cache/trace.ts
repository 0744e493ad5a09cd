// Follows one packet through the slow path and notes each effect in a shortcut, for later packets of its flow.
// Code on that path that changes anything for a packet either tells the trace or abandons it.

import {
  type Address, ETHERNET, type Frame, IPV4, type Ipv4, UDP, decrementTtl, read48, wordChecksum,
} from '@netreel/wire';
import type { Device } from '../contract.js';
import type { ForwardingEntry } from '../device/bridge.js';
import type { NetDevice } from '../device/device.js';
import type { TunnelLearning } from '../device/tunnel-learning.js';
import type { Conntrack, FlowEnd } from '../filter/conntrack.js';
import { type Side, rewrite } from '../filter/rewrite.js';
import type { Change } from '../filter/translation.js';
import type { Output } from '../ipv4/output.js';
import type { BalancedConnection, Connections } from '../ipvs/connections.js';
import type { SnmpCounters } from '../network/snmp.js';
import { INNER_FRAME } from './flow-key.js';
import type { Action, Shortcut } from './shortcut.js';

interface Transport {
  receive(frame: Frame, at: number, unicast: boolean, source: Address, target: Address): void;
}

const MACS_BYTES = 12;

export class Trace {
  /** The namespace that sends the outer packets, once the frame has entered a tunnel. */
  private tunnel: { readonly output: Output; readonly counters: SnmpCounters } | undefined = undefined;

  /** `isTunnelled`: the flow's key covers inner headers. `end` gets nothing if the flow cannot be cached. */
  constructor(private readonly frame: Frame, private readonly shortcut: Shortcut, private readonly isTunnelled: boolean,
    private readonly end: (complete?: Shortcut) => void) {}

  /** A device on the way counts the frame. */
  passes(device: NetDevice, direction: 'in' | 'out', traced: Frame): void {
    const { kind } = device.row;
    if (traced !== this.frame || (kind !== 'bridge' && kind !== 'vxlan')) return this.end();
    this.shortcut.hops.push({ device, direction, offset: traced.start - this.shortcut.origin });
  }

  /** A bridge has seen the source address. */
  refreshes(entry: ForwardingEntry): void {
    this.shortcut.refreshed.push(entry);
  }

  receives(counters: SnmpCounters): void {
    this.shortcut.receivers.push(counters);
  }

  dispatches(counters: SnmpCounters): void {
    this.shortcut.addressees.push(counters);
  }

  forwards(traced: Frame, counters: SnmpCounters): void {
    this.edits(traced, ({ buffer, start }) => {
      decrementTtl(buffer, start);
      counters.ipForwDatagrams++;
    });
  }

  translates(traced: Frame, side: Side, { address, port }: Change): void {
    this.edits(traced, (frame) => rewrite(frame, side, address, port));
  }

  /** Connection tracking has seen the packet. Rules judge a flow differently once it is answered. */
  tracks(flows: Conntrack, end: FlowEnd, tcpFlags: number): void {
    const flow = end.flow!;
    const { connection, row: { replied } } = flow;
    this.shortcut.guards.push((now) => !flow.over && flow.deadline > now && flow.row.replied === replied
      && flow.connection === connection);
    this.shortcut.actions.push(() => flows.seen(end, tcpFlags));
  }

  balances(connections: Connections, connection: BalancedConnection, tcpFlags: number, reply: boolean): void {
    this.shortcut.guards.push(() => !connection.over);
    this.shortcut.actions.push(() => connections.seen(connection, tcpFlags, reply));
  }

  /** The frame has come out of a tunnel from `remote`. */
  decapsulates({ buffer, start }: Frame, learning: TunnelLearning | undefined, remote: Ipv4): void {
    if (!this.isTunnelled || start !== this.shortcut.origin + INNER_FRAME) return this.end();
    const mac = read48(buffer, start + ETHERNET.SOURCE);
    if (learning !== undefined) this.shortcut.actions.push(() => learning.saw(mac, remote));
  }

  /** A namespace sends a packet of its own: the traced frame in a tunnel, or an answer to it. */
  encapsulates(traced: Frame, output: Output, counters: SnmpCounters): void {
    if (traced !== this.frame || this.tunnel !== undefined) return this.end();
    this.tunnel = { output, counters };
  }

  /** Ends the trace at a veth or a NIC. Its checks, its queue and the faults behind it still see every packet. */
  leaves(device: Device, traced: Frame): void {
    const { tunnel } = this;
    const offset = traced.start - this.shortcut.origin;
    const headers = Int32Array.from({ length: (tunnel === undefined ? MACS_BYTES : INNER_FRAME + ETHERNET.LENGTH) / 4 },
      (_, word) => traced.view.getInt32(traced.start + 4 * word, true));
    this.finish(traced, (frame, origin) => {
      const { view } = frame;
      const start = frame.start = origin + offset;
      for (let word = 0; word < headers.length; word++) view.setInt32(start + 4 * word, headers[word]!, true);
      if (tunnel !== undefined) {
        tunnel.counters.ipOutRequests++;
        fitOuterHeaders(frame, tunnel.output.nextIdentification());
      }
      device.transmit(frame);
    });
  }

  /** Ends the trace at UDP or TCP, which find the socket for every packet. */
  delivers(transport: Transport, traced: Frame, unicast: boolean, source: Address, target: Address): void {
    const offset = traced.start - this.shortcut.origin;
    this.finish(traced, (frame, origin) => {
      frame.start = origin + offset;
      transport.receive(frame, frame.start + IPV4.LENGTH, unicast, source, target);
    });
  }

  /** A change to the IPv4 packet that the frame starts at. Outer headers are written last, so they take none. */
  private edits(traced: Frame, edit: (frame: Frame) => void): void {
    if (this.tunnel !== undefined) return this.end();
    const offset = traced.start - this.shortcut.origin;
    this.shortcut.actions.push((frame, origin) => {
      frame.start = origin + offset;
      edit(frame);
    });
  }

  private finish(traced: Frame, last: Action): void {
    this.shortcut.actions.push(last);
    this.end(traced === this.frame ? this.shortcut : undefined);
  }
}

function fitOuterHeaders({ view, start, end }: Frame, identification: number): void {
  const network = start + ETHERNET.LENGTH;
  const transport = network + IPV4.LENGTH;
  view.setUint16(network + IPV4.TOTAL_LENGTH, end - network);
  view.setUint16(network + IPV4.IDENTIFICATION, identification);
  view.setUint16(network + IPV4.CHECKSUM, 0);
  view.setUint16(network + IPV4.CHECKSUM, wordChecksum(view, network, transport));
  view.setUint16(transport + UDP.DATAGRAM_LENGTH, end - transport);
}
