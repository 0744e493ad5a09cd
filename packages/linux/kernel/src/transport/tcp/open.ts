// How a connection begins: SYN out, and what comes back. RFC 9293 sections 3.5 and 3.10.7.3; both sides at once:
// figure 8.

import { SECOND } from '@netreel/sim';
import { TCP_FLAG } from '@netreel/wire';
import type { Tunables } from '../../tunables.js';
import { MSS_DEFAULT, type Connection } from './connection.js';
import { negotiateEcn, requestEcn } from './ecn.js';
import { MtuSearch } from './mtu-search.js';
import { initialSequence, stampOffset } from './initial-sequence.js';
import { STAMP_BYTES } from './options.js';
import { SHIFT_MAX } from './receive-window.js';
import { refuse } from './reset.js';
import { plus } from './sequence.js';
import type { Remembered } from './cookies.js';
import { Segment } from './segment.js';
import { pushOut } from './send.js';
import type { TcpState } from './state.js';
import { sinceStamp } from './timestamps.js';
import { adoptLimits, ownLimits, sendAck, sendSyn } from './transmit.js';

const ETHERNET_MSS = 1460;
/** net.ipv4.tcp_min_snd_mss. */
const MSS_MIN = 48;
/** RFC 6298 (5.7): the timeout after a handshake that could not be timed. */
const FALLBACK_TIMEOUT_NS = 3 * SECOND;

type AgreedOptions = Omit<Remembered, 'ecn'>;

/** Sends the first SYN, or the SYN that answers one. */
export function begin(connection: Connection, state: TcpState): void {
  const { side } = connection;
  connection.iss = initialSequence(side.secret, connection, side.core.port.now());
  connection.una = connection.iss;
  connection.nxt = plus(connection.iss, 1);
  connection.smallEnd = connection.iss;
  connection.stampOffset = stampOffset(side.secret, connection);
  connection.sentAt = connection.firstTimeoutAt = side.core.port.now();
  if (state.name === 'SYN-SENT') requestEcn(connection);
  connection.become(state);
  sendSyn(connection, state.name === 'SYN-RECEIVED');
  connection.armSender('timeout', connection.timeoutNs);
}

/** The options of the peer's SYN that the sysctls allow. */
export function agreedOptions(tunables: Tunables, { options }: Segment): AgreedOptions {
  return {
    mss: options.mss > 0 ? Math.max(options.mss, MSS_MIN) : MSS_DEFAULT,
    sack: options.sackPermitted && tunables['net.ipv4.tcp_sack'] !== 0,
    scale: tunables['net.ipv4.tcp_window_scaling'] === 0 ? -1 : options.windowScale,
    stamps: options.stamped && tunables['net.ipv4.tcp_timestamps'] !== 0,
  };
}

/** What the other side's SYN says. */
export function takeSyn(connection: Connection, segment: Segment): void {
  connection.irs = segment.sequence;
  connection.rcvNxt = connection.acknowledgedTo = plus(segment.sequence, 1);
  connection.rcvEdge = plus(connection.rcvNxt, connection.receiveWindow.announcedBytes);
  takeOptions(connection, segment, agreedOptions(connection.tunables, segment));
  negotiateEcn(connection, segment);
  // The window of a SYN is not scaled.
  takeFirstWindow(connection, segment, 0);
}

function takeOptions(connection: Connection, segment: Segment, { mss, sack, scale, stamps }: AgreedOptions): void {
  connection.peerMss = mss;
  if (connection.tunables['net.ipv4.tcp_mtu_probing'] > 1) connection.mtuSearch = new MtuSearch(connection);
  connection.sack = sack;
  connection.stamps = stamps;
  connection.recentStamp = segment.options.stamp;
  connection.recentStampAt = connection.now;
  connection.isScaled = scale >= 0;
  connection.sendShift = Math.max(0, Math.min(scale, SHIFT_MAX));
}

function takeFirstWindow(connection: Connection, segment: Segment, shift: number): void {
  connection.sendWindow = connection.largestWindow = segment.window << shift;
  connection.windowSequence = segment.sequence;
}

/** RFC 9293 section 3.10.7.3. */
export function receiveInSynSent(connection: Connection, segment: Segment): void {
  const { side } = connection;
  const answers = segment.has(TCP_FLAG.ack);
  if (answers && segment.acknowledgment !== connection.nxt) {
    refuse(side, segment);
    return;
  }
  if (segment.has(TCP_FLAG.rst)) {
    if (answers) connection.end('ECONNREFUSED');
    return;
  }
  if (!segment.has(TCP_FLAG.syn)) return;
  takeSyn(connection, segment);
  if (!answers) {
    connection.become({ name: 'SYN-RECEIVED', listener: undefined });
    sendSyn(connection, true);
    return connection.armSender('timeout', connection.timeoutNs);
  }
  connection.counts.bytesAcked++;
  establish(connection, segment);
  sendAck(connection);
  pushOut(connection);
  connection.owner?.wakeWriter();
}

/** Both SYNs have been acknowledged. */
function establish(connection: Connection, segment: Segment | undefined): void {
  const { now, counts, delayedAck } = connection;
  connection.una = connection.recovery.high = connection.nxt;
  connection.disarmSender();
  // A cookie's answer measures nothing: nobody knows when it went out.
  if (segment !== undefined) takeRoundTrip(connection, segment);
  // RFC 5681 section 3.1. Linux forgives a single retransmission, since the first timeout is short.
  connection.cwnd = counts.retransmitted > 1 ? 1 : connection.initialWindow;
  connection.backoffs = connection.retries = 0;
  connection.sentAt = connection.acknowledgedAt = delayedAck.lastDataAt = now;
  if (connection.stamps) connection.ownSegmentBytes -= STAMP_BYTES;
  if (!connection.isScaled) connection.receiveShift = 0;
  delayedAck.segmentBytes = Math.min(delayedAck.segmentBytes, connection.ownSegmentBytes, connection.payloadBytes());
  connection.receiveWindow.establish();
  connection.congestion.start(connection);
  connection.sendBuffer.tune();
  connection.side.core.streams?.established(connection);
  connection.become({ name: 'ESTABLISHED' });
}

/** A SYN that was sent more than once is timed by its timestamp. */
function takeRoundTrip(connection: Connection, { options }: Segment): void {
  const { now, roundTrip } = connection;
  let ns = now - connection.sentAt;
  if (connection.counts.retransmitted > 0) {
    ns = connection.stamps && options.stamped ? sinceStamp(connection, options.stampEcho) : -1;
  }
  if (ns < 0) {
    roundTrip.timeoutNs = FALLBACK_TIMEOUT_NS;
    return;
  }
  roundTrip.sampleLeast(ns, now, false);
  roundTrip.sample(ns, connection.una, connection.nxt);
}

/** A connection that nothing was remembered of until its third segment came, with `what` in it. */
export function resume(connection: Connection, segment: Segment, what: Remembered): void {
  const { side, remote, settings } = connection;
  connection.iss = connection.smallEnd = plus(segment.acknowledgment, -1);
  connection.irs = plus(segment.sequence, -1);
  connection.rcvNxt = segment.sequence;
  connection.nxt = segment.acknowledgment;
  connection.stampOffset = stampOffset(side.secret, connection);
  adoptLimits(connection, ownLimits(side, remote, settings, what.stamps));
  takeOptions(connection, segment, what);
  connection.ecn.isOn = what.ecn;
  takeFirstWindow(connection, segment, connection.sendShift);
  establish(connection, undefined);
}

/** Both ends assume the same handshake, in which each began at the sequence number 0. */
export function beginEstablished(connection: Connection): void {
  const { bytes, shift } = ownLimits(connection.side, connection.remote, connection.settings, false).window;
  const third = Object.assign(new Segment(), { sequence: 1, acknowledgment: 1, window: bytes >> shift });
  resume(connection, third, { mss: ETHERNET_MSS, sack: true, scale: shift, stamps: false, ecn: false });
}

/** The ACK that ends SYN-RECEIVED. False when it acknowledges something else: the segment has been answered. */
export function completeOpen(connection: Connection, segment: Segment): boolean {
  if (segment.acknowledgment !== connection.nxt) {
    refuse(connection.side, segment);
    return false;
  }
  const { state } = connection;
  if (state.name === 'SYN-RECEIVED' && state.listener !== undefined && !state.listener.admits()) {
    if (connection.side.tunables['net.ipv4.tcp_abort_on_overflow'] !== 0) {
      refuse(connection.side, segment);
      connection.end(undefined);
    }
    return false;
  }
  takeFirstWindow(connection, segment, connection.sendShift);
  establish(connection, segment);
  if (connection.finQueued) connection.become({ name: 'FIN-WAIT-1' });
  if (state.name === 'SYN-RECEIVED') state.listener?.opened(connection);
  connection.owner?.wakeWriter();
  return true;
}
