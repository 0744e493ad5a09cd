// A segment for a connection, step by step as RFC 9293 section 3.10.7.4 has it.

import { TCP_FLAG } from '@netreel/wire';
import { AckJitter } from './ack-jitter.js';
import { takeAcknowledgment } from './acknowledge.js';
import { finAcknowledged, finArrived } from './close.js';
import type { Connection } from './connection.js';
import { acknowledge, enterQuickAcks, measureSegment, noteData } from './delayed-ack.js';
import { takeMark } from './ecn.js';
import { completeOpen, receiveInSynSent } from './open.js';
import { SACK_BLOCKS_MAX } from './options.js';
import { challenge, refuse, takeReset } from './reset.js';
import { after, before, distance, plus } from './sequence.js';
import type { Segment } from './segment.js';
import { offerRoom, pushOut } from './send.js';
import { mayReceive } from './state.js';
import { isOld, noteStamp, sinceStamp, stampNow } from './timestamps.js';
import { sendAck, sendSynAgain } from './transmit.js';
import { announceBefore, announceData } from './wake.js';

/** A new SACK block could push one of this age out of the next acknowledgment. */
const SACK_BLOCKS_SAFE = 2;

export function receiveSegment(connection: Connection, segment: Segment): void {
  connection.delayedAck.jitter?.onArrival(segment);
  connection.heardAt = connection.side.core.port.now();
  connection.keepaliveProbes = 0;
  connection.counts.segmentsIn += segment.count;
  if (segment.payloadBytes > 0) connection.counts.dataSegmentsIn += segment.count;
  if (connection.state.name === 'SYN-SENT') return receiveInSynSent(connection, segment);
  if (isOld(connection, segment) && !segment.has(TCP_FLAG.rst)) return refuseOld(connection);
  if (!isAcceptable(connection, segment)) return refuseOutside(connection, segment);
  if (segment.has(TCP_FLAG.rst)) return takeReset(connection, segment);
  // RFC 5961 section 4.2: a SYN in the midst of a connection is asked about, never believed.
  if (segment.has(TCP_FLAG.syn)) return challenge(connection);
  if (!segment.has(TCP_FLAG.ack)) return;
  if (!after(segment.acknowledgment, connection.nxt)) noteStamp(connection, segment);
  if (connection.state.name === 'SYN-RECEIVED') {
    if (!completeOpen(connection, segment)) return;
  } else if (!takeAcknowledgment(connection, segment)) {
    return;
  }
  if (connection.finQueued && connection.una === connection.streamEnd) finAcknowledged(connection);
  announceBefore(connection, segment.payloadBytes);
  if (isClosed(connection)) return;
  timeEcho(connection, segment);
  const isReadable = takeText(connection, segment);
  if (!isClosed(connection)) {
    pushOut(connection);
    acknowledge(connection);
    if (isReadable) announceData(connection);
    offerRoom(connection);
  }
  // The frame is released next.
  connection.receiveRing.settle();
}

/** Asked by a call, because the compiler does not see that others change the state. */
function isClosed(connection: Connection): boolean {
  return connection.state.name === 'CLOSED';
}

/** Step 1, the table of RFC 9293 section 3.4; at a closed window the ACK of the very next segment still counts. */
function isAcceptable(connection: Connection, segment: Segment): boolean {
  const { rcvNxt, rcvEdge } = connection;
  const { sequence, length } = segment;
  if (length === 0) return !before(sequence, rcvNxt) && !after(sequence, rcvEdge);
  return (before(sequence, rcvEdge) || sequence === rcvNxt) && after(plus(sequence, length), rcvNxt);
}

/** RFC 7323 section 5.3 R1. */
function refuseOld(connection: Connection): void {
  connection.side.counters.tcpExt.PAWSEstab++;
  connection.side.core.drop(connection.side.netns, 'old-timestamp', undefined);
  challenge(connection);
}

function refuseOutside(connection: Connection, segment: Segment): void {
  connection.side.core.drop(connection.side.netns, 'out-of-window', undefined);
  if (segment.has(TCP_FLAG.rst)) return;
  if (connection.state.name === 'SYN-RECEIVED' && connection.state.listener !== undefined
    && segment.has(TCP_FLAG.syn) && segment.sequence === connection.irs) {
    // The answer was lost.
    return sendSynAgain(connection, true);
  }
  // Both began: the answer to the SYN repeats it.
  if (connection.state.name === 'SYN-RECEIVED') noteTwice(connection, segment.sequence, connection.rcvNxt);
  // Data that came twice is acknowledged each time: the ACK may have been lost.
  if (segment.length === 0 || segment.has(TCP_FLAG.syn)) return challenge(connection);
  enterQuickAcks(connection);
  const end = plus(segment.sequence, segment.length);
  const { rcvNxt } = connection;
  if (before(segment.sequence, rcvNxt)) {
    connection.side.counters.tcpExt.DelayedACKLost++;
    noteTwice(connection, segment.sequence, before(end, rcvNxt) ? end : rcvNxt);
  }
  sendAck(connection);
}

/** RFC 2883: the next acknowledgment says that this was here before. */
function noteTwice(connection: Connection, left: number, right: number): void {
  if (!connection.sack) return;
  connection.side.counters.tcpExt[before(left, connection.rcvNxt) ? 'TCPDSACKOldSent' : 'TCPDSACKOfoSent']++;
  connection.twiceLeft = left;
  connection.twiceRight = right;
}

/** Steps 7 and 8: text and FIN. True when there is something to read. */
function takeText(connection: Connection, segment: Segment): boolean {
  const bytes = segment.payloadBytes;
  const fin = segment.has(TCP_FLAG.fin);
  if ((bytes === 0 && !fin) || !mayReceive(connection.state)) return false;
  const start = connection.rcvNxt;
  const end = plus(segment.sequence, bytes);
  if (bytes > 0 && connection.orphan && after(end, start)) {
    // RFC 9293 section 3.10.4: nobody will ever read this.
    connection.side.counters.tcpExt.TCPAbortOnData++;
    refuse(connection.side, segment);
    connection.end(undefined);
    return false;
  }
  if (fin) connection.finAt = end;
  if (connection.ecn.isOn && bytes > 0) takeMark(connection, segment);
  if (after(segment.sequence, start)) takeOutOfOrder(connection, segment);
  else if (bytes > 0) takeBytes(connection, segment);
  if (connection.finAt === connection.rcvNxt && !connection.finReceived) {
    connection.rcvNxt = plus(connection.rcvNxt, 1);
    connection.counts.bytesReceived++;
    connection.outOfOrder.clear();
    connection.recentSacks = [];
    connection.delayedAck.isPending = true;
    // The program may answer with data or its own FIN, which then carry the acknowledgment.
    if (connection.state.name === 'ESTABLISHED') connection.delayedAck.isInteractive = true;
    else connection.delayedAck.isUrgent = true;
    finArrived(connection);
    return true;
  }
  return connection.rcvNxt !== start;
}

function takeBytes(connection: Connection, segment: Segment): void {
  const { rcvNxt, receiveRing, outOfOrder } = connection;
  const early = distance(rcvNxt, segment.sequence);
  const from = segment.from + early;
  const count = Math.min(segment.to - from, distance(connection.rcvEdge, rcvNxt));
  if (early > 0) noteTwice(connection, segment.sequence, rcvNxt);
  if (count <= 0) return enterQuickAcks(connection);
  if (receiveRing.length === 0 && outOfOrder.count === 0) receiveRing.borrow(segment.buffer, from, from + count);
  else receiveRing.append(segment.buffer, from, from + count);
  connection.rcvNxt = plus(rcvNxt, count);
  connection.receiveWindow.timeWindow();
  noteData(connection, segment);
  if (outOfOrder.count > 0) closeGap(connection);
  connection.counts.bytesReceived += distance(connection.rcvNxt, rcvNxt);
  connection.side.core.streams?.arrived(connection, distance(connection.rcvNxt, rcvNxt),
    segment.options.stamped ? segment.options.stamp : undefined);
}

/** The first full segment that echoes a timestamp shows the round trip to the receiver. */
function timeEcho(connection: Connection, { options, payloadBytes }: Segment): void {
  if (!connection.stamps || !options.stamped || options.stampEcho === connection.recentEcho) return;
  connection.recentEcho = options.stampEcho;
  if (payloadBytes < connection.delayedAck.segmentBytes || options.stampEcho === stampNow(connection)) return;
  const ns = sinceStamp(connection, options.stampEcho);
  if (ns > 0) connection.receiveWindow.sampleRoundTrip(ns);
}

/** Keeps a segment behind a gap, and moves its range to the front of the SACK blocks. The range includes a FIN. */
function takeOutOfOrder(connection: Connection, segment: Segment): void {
  const { outOfOrder, receiveRing, recentSacks, delayedAck } = connection;
  const { sequence, buffer, from, payloadBytes } = segment;
  const count = Math.min(payloadBytes, distance(connection.rcvEdge, sequence));
  const end = plus(sequence, count < payloadBytes ? count : segment.length);
  const known = outOfOrder.indexOf(sequence);
  const isDuplicate = known >= 0 && !after(end, outOfOrder.right[known]!);
  const age = recentSacks.findIndex((each) => {
    const index = outOfOrder.indexOf(each);
    return !after(sequence, outOfOrder.right[index]!) && !before(end, outOfOrder.left[index]!);
  });
  if (delayedAck.merged > 0 && (age < 0 ? recentSacks.length : age) >= SACK_BLOCKS_SAFE) sendAck(connection);
  delayedAck.isPending = true;
  measureSegment(connection, segment);
  delayedAck.jitter ??= new AckJitter(connection);
  connection.counts.receivedOutOfOrder += segment.count;
  connection.side.counters.tcpExt.TCPOFOQueue += segment.count;
  // Without SACK, an acknowledgment with a new window would not count as a duplicate.
  if (connection.sack && !isDuplicate && connection.receiveWindow.grow(count)) delayedAck.quickAcks |= 1;
  if (!outOfOrder.add(sequence, end)) return;
  const own = outOfOrder.indexOf(sequence);
  const others = recentSacks.filter((each) => outOfOrder.indexOf(each) !== own);
  connection.recentSacks = [sequence, ...others.slice(0, SACK_BLOCKS_MAX - 1)];
  if (isDuplicate) return noteTwice(connection, sequence, end);
  receiveRing.place(receiveRing.length + distance(sequence, connection.rcvNxt), buffer, from, from + count);
}

/** What had arrived too early is next now. RFC 5681 section 4.2: the end of the last gap is acknowledged at once. */
function closeGap(connection: Connection): void {
  const { outOfOrder, receiveRing } = connection;
  while (outOfOrder.count > 0 && !after(outOfOrder.left[0]!, connection.rcvNxt)) {
    const right = outOfOrder.right[0]!;
    const endsWithFin = connection.finAt >= 0 && after(right, connection.finAt);
    const further = distance(endsWithFin ? connection.finAt : right, connection.rcvNxt);
    if (further > 0) {
      receiveRing.length += further;
      connection.rcvNxt = plus(connection.rcvNxt, further);
    }
    outOfOrder.dropBelow(after(right, connection.rcvNxt) ? right : connection.rcvNxt);
  }
  connection.recentSacks = connection.recentSacks.filter((each) => outOfOrder.indexOf(each) >= 0);
  if (outOfOrder.count === 0) connection.delayedAck.isUrgent = true;
}
