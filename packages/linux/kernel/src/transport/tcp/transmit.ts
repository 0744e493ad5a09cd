// One segment goes out: header, options, checksum. RFC 9293 section 3.1, RFC 2018 section 4 (SACK blocks), RFC 7323.

import {
  PROTOCOL, TCP, TCP_FLAG, tcpOptionBytes, transportChecksum, write16, writeTcpHeader, writeTcpOptions,
  type Address, type Frame, type TcpOption,
  IPV6, writeIpv4Header, writeIpv6Header } from '@netreel/wire';
import { layerOf, type NetworkLayer } from '../../network/layer.js';
import { DEFAULT_TTL } from '../../network/packet.js';
import type { TcpSettings } from '../../sockets.js';
import type { Connection, TcpSide } from './connection.js';
import { codepointOf, synFlags, takeEcnFlags } from './ecn.js';
import { STAMP_BYTES, type SynOffer, stampOptions, synOptions, takeOptions } from './options.js';
import { type FirstWindow, firstWindow } from './receive-window.js';
import type { Segment } from './segment.js';
import { distance, plus } from './sequence.js';
import { stampNow } from './timestamps.js';

/** SYNs are not scaled (RFC 7323 section 2.2). */
const UNSCALED_MOST = 0xffff;

/** Whose segment it is. */
export interface SegmentEnds {
  readonly local: Address; readonly localPort: number; readonly remote: Address; readonly remotePort: number;
}

/** Those of whoever gets `segment`. */
export function endsOf({ source, sourcePort, target, targetPort }: Segment): SegmentEnds {
  return { local: target, localPort: targetPort, remote: source, remotePort: sourcePort };
}

/** An acknowledgment without data. */
export function sendAck(connection: Connection): void {
  transmit(connection, connection.nxt, 0, TCP_FLAG.ack);
}

/** SYN, or SYN and ACK. An answer offers only what the peer's SYN did (RFC 7323 section 2.2, RFC 2018 section 2). */
export function sendSyn(connection: Connection, acknowledge: boolean): void {
  const { side, tunables, state } = connection;
  const isPassive = state.name === 'SYN-RECEIVED' && state.listener !== undefined;
  const own = ownLimits(side, connection.remote, connection.settings, isPassive && connection.stamps);
  const isScaled = acknowledge ? connection.isScaled : tunables['net.ipv4.tcp_window_scaling'] !== 0;
  const isStamped = acknowledge ? connection.stamps : tunables['net.ipv4.tcp_timestamps'] !== 0;
  const offer: SynOffer = {
    mss: own.mss,
    windowBytes: own.window.bytes,
    sack: acknowledge ? connection.sack : tunables['net.ipv4.tcp_sack'] !== 0,
    shift: isScaled ? own.window.shift : -1,
    stamp: isStamped ? stampNow(connection) : -1,
    echo: acknowledge ? connection.recentStamp : 0,
  };
  adoptLimits(connection, own);
  if (!isPassive) connection.counts.segmentsOut++;
  const flags = (acknowledge ? TCP_FLAG.syn | TCP_FLAG.ack : TCP_FLAG.syn) | synFlags(connection, acknowledge);
  transmitSyn(side, connection, connection.iss, acknowledge ? connection.rcvNxt : 0, flags, offer,
    codepointOf(connection, false));
}

/** The same, after the first was not answered. */
export function sendSynAgain(connection: Connection, acknowledge: boolean): void {
  const { counters } = connection.side;
  connection.counts.retransmitted++;
  counters.tcpRetransSegs++;
  counters.tcpExt.TCPSynRetrans++;
  sendSyn(connection, acknowledge);
}

/** What an end offers in its SYN. */
export interface OwnLimits { readonly mss: number; readonly window: FirstWindow }

/** `isStamped`: the end knows already that timestamps will take part of each segment. */
export function ownLimits(side: TcpSide, remote: Address, settings: TcpSettings, isStamped: boolean): OwnLimits {
  const layer = layerOf(side.layers, remote);
  const path = layer.find(remote);
  const fits = path.metrics.advmss || layer.mtu(path) - layer.headerBytes - TCP.LENGTH;
  const mss = Math.min(fits, settings.segmentLimitBytes || UNSCALED_MOST);
  return { mss, window: firstWindow(side.tunables, settings, path.metrics, mss - (isStamped ? STAMP_BYTES : 0)) };
}

/** The connection has offered these. */
export function adoptLimits(connection: Connection, { mss, window }: OwnLimits): void {
  connection.ownSegmentBytes = mss;
  connection.receiveShift = window.shift;
  connection.acknowledgedTo = connection.rcvNxt;
  connection.rcvEdge = plus(connection.rcvNxt, window.bytes);
  connection.receiveWindow.open(window);
}

/** A SYN, whether there is a connection or not. */
export function transmitSyn(side: TcpSide, ends: SegmentEnds, sequence: number, acknowledgment: number, flags: number,
  offer: SynOffer, ecn = 0): void {
  const layer = layerOf(side.layers, ends.remote);
  const window = Math.min(offer.windowBytes, UNSCALED_MOST);
  const frame = newSegment(layer, ends, sequence, acknowledgment, flags, window, synOptions(offer), 0);
  finish(side, layer, frame, ends.local, ends.remote, ecn);
}

/** So many segments with data are about to leave, and are not yet counted as in flight. */
export function noteDataSent(connection: Connection, segments: number, bytes: number): void {
  const { counts, now } = connection;
  if (bytes === 0) return;
  if (connection.inFlight === 0) connection.congestion.onFirstSend?.(connection);
  connection.sentAt = now;
  connection.delayedAck.onDataSent(now);
  counts.dataSegmentsOut += segments;
  counts.bytesSent += bytes;
}

/** A segment, or a train of `segments`, with `count` bytes from `sequence` on. It acknowledges all that has arrived. */
export function transmit(connection: Connection, sequence: number, count: number, flags: number, segments = 1,
  isNewData = false): void {
  const { layer } = connection;
  const frame = newSegment(layer, connection, sequence, connection.rcvNxt, flags | takeEcnFlags(connection, isNewData),
    connection.receiveWindow.announce(), takeOptions(connection), count);
  if (segments > 1) {
    frame.segments = segments;
    frame.segmentBytes = count / segments;
  }
  if (count > 0) {
    connection.side.core.streams?.transmitted(connection, isNewData ? count : 0, stampNow(connection));
    frame.account = connection.account;
    frame.continues = isNewData && (flags & TCP_FLAG.fin) === 0 && plus(sequence, count) !== connection.nxt;
    connection.sendRing.copy(distance(sequence, connection.ringStart), count, frame.buffer, frame.end - count);
  }
  connection.counts.segmentsOut += segments;
  connection.acknowledgedTo = connection.rcvNxt;
  connection.delayedAck.onSent();
  connection.acknowledgeTimer.disarm();
  if (connection.delayedAck.jitter?.takes(frame, count === 0 && flags === TCP_FLAG.ack) === true) return;
  sendFrame(connection, frame, isNewData);
}

/** The last step of {@link transmit}. */
export function sendFrame(connection: Connection, frame: Frame, isNewData = false): void {
  const { side, layer, local, remote } = connection;
  finish(side, layer, frame, local, remote, codepointOf(connection, isNewData));
}

/** A reset, which belongs to no connection. */
export function transmitReset(side: TcpSide, ends: SegmentEnds, sequence: number, acknowledgment: number,
  flags: number): void {
  transmitBare(side, ends, sequence, acknowledgment, flags, 0, -1, 0);
}

/** A segment without data of something that is no connection; `stamp` -1 for none. */
export function transmitBare(side: TcpSide, ends: SegmentEnds, sequence: number, acknowledgment: number, flags: number,
  window: number, stamp: number, echo: number): void {
  const layer = layerOf(side.layers, ends.remote);
  const frame = newSegment(layer, ends, sequence, acknowledgment, flags, window, stampOptions(stamp, echo), 0);
  finish(side, layer, frame, ends.local, ends.remote);
}

/** A packet with its TCP header written, and room for `payloadBytes` at its end. */
function newSegment(layer: NetworkLayer, ends: SegmentEnds, sequence: number, acknowledgment: number, flags: number,
  window: number, options: readonly TcpOption[], payloadBytes: number): Frame {
  const headerBytes = TCP.LENGTH + tcpOptionBytes(options);
  const frame = layer.packet(headerBytes + payloadBytes);
  const at = frame.start + layer.headerBytes;
  writeTcpHeader(frame.buffer, at, ends.localPort, ends.remotePort, sequence, acknowledgment, headerBytes, flags,
    window);
  writeTcpOptions(frame.buffer, at + TCP.LENGTH, options);
  return frame;
}

function finish(side: TcpSide, layer: NetworkLayer, frame: Frame, source: Address, target: Address, ecn = 0): void {
  const { buffer, segments } = frame;
  const at = frame.start + layer.headerBytes;
  // The segments of a train get their checksums if it is ever cut.
  if (segments === 1) write16(buffer, at + TCP.CHECKSUM, transportChecksum(frame, at, PROTOCOL.tcp, source, target));
  frame.summed = true;
  side.counters.tcpOutSegs += segments;
  if ((buffer[at + TCP.FLAGS]! & TCP_FLAG.rst) !== 0) side.counters.tcpOutRsts++;
  const path = layer.find(target);
  if (path.device === undefined) dropUnrouted(side, frame, source, target);
  else layer.send(path, frame, PROTOCOL.tcp, source, target, DEFAULT_TTL, true, 0, ecn);
}

/** Without its IP header, a tap would read what the pooled buffer held before. */
function dropUnrouted({ core, netns }: TcpSide, frame: Frame, source: Address, target: Address): void {
  const { buffer, start, length } = frame;
  if (typeof target === 'number') {
    writeIpv4Header(buffer, start, length, 0, 0, DEFAULT_TTL, PROTOCOL.tcp, source as number, target);
  } else {
    writeIpv6Header(buffer, start, length - IPV6.LENGTH, PROTOCOL.tcp, DEFAULT_TTL, source as string, target);
  }
  core.drop(netns, 'no-route', frame);
}
