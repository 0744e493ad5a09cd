// An incoming acknowledgment: what the peer has, and how much more it takes. RFC 9293 section 3.10.7.4 step 5, and
// RFC 5961 section 5.2. Its findings pass, as an `AckSample`, to loss recovery and then to the congestion control.

import { TCP_FLAG } from '@netreel/wire';
import type { Connection } from './connection.js';
import { takeCwr } from './ecn.js';
import { probeDelayNs } from './give-up.js';
import { type Repair, discountDuplicates, noteReordering, recover } from './recovery.js';
import { resendLost } from './resend.js';
import { challenge } from './reset.js';
import { takeSack } from './sack.js';
import type { Segment } from './segment.js';
import { fitsWindow, hasUnsent, pushOut } from './send.js';
import { after, before, distance, plus } from './sequence.js';
import { armTailProbe, checkTailProbe, leftOfTimeout } from './tail-probe.js';
import { sinceStamp, stampAt } from './timestamps.js';

/** False when the segment is to be dropped. */
export function takeAcknowledgment(connection: Connection, segment: Segment): boolean {
  const { acknowledgment, options } = segment;
  const { sent, ack, sacked, una } = connection;
  const acked = distance(acknowledgment, una);
  const isTooOld = -acked > Math.min(connection.largestWindow, connection.counts.bytesAcked);
  if (isTooOld || after(acknowledgment, connection.nxt)) {
    // On an established connection, Linux does not answer an acknowledgment of unsent data.
    if (isTooOld || connection.state.name !== 'ESTABLISHED') challenge(connection);
    return false;
  }
  const echo = connection.stamps && options.stamped ? options.stampEcho : -1;
  ack.begin(echo, connection.inFlight, sacked.count > 0 ? sacked.right[sacked.count - 1]! : una);
  const { ecn } = connection;
  ack.echoesMark = ecn.isOn && segment.has(TCP_FLAG.ece);
  if (ecn.isOn && segment.has(TCP_FLAG.cwr)) takeCwr(connection, segment);
  const isWindowUpdate = acked >= 0 && takeWindow(connection, segment);
  if (options.sackEdgeCount > 0 && connection.sack) takeSack(connection, segment);
  const hasReport = ack.sacked > 0 || ack.hasDsack;
  if (acked < 0 && !hasReport) return true;
  connection.probes = 0;
  connection.acknowledgedAt = connection.now;
  ack.isDuplicate = acked === 0 && segment.length === 0 && !isWindowUpdate && !ack.hasDsack;
  if (sent.count === 0) {
    if (ack.hasDsack) recover(connection, una);
    if (connection.probeEnd >= 0) checkTailProbe(connection, acknowledgment);
    takeProbeAnswer(connection);
    return true;
  }
  if (acked > 0) advance(connection, acked);
  if (ack.echoesMark) ecn.deliveredMarked += ack.delivered;
  if (ecn.isOn) connection.congestion.onEcho?.(connection, ack);
  takeRoundTrip(connection);
  connection.rack.adapt(ack, connection.recovery.reorderings > 0, connection.delivery.delivered);
  if (connection.probeEnd >= 0) checkTailProbe(connection, acknowledgment);
  const isUsual = connection.recovery.phase === 'open' && !ack.isDuplicate && !hasReport && !ack.echoesMark;
  const next = isUsual ? 'nothing' : recover(connection, una);
  if (ack.restartsTimer) restartTimer(connection);
  connection.delivery.finish(ack, connection.now, connection.segmentBytes, connection.roundTrip.leastNs);
  connection.congestion.onAck(connection, ack);
  if (next !== 'nothing') repair(connection, next);
  connection.side.core.meter?.senderUpdated(connection);
  return true;
}

/** Takes SND.WND, unless the segment is older than the last that gave it. Returns whether it did. */
function takeWindow(connection: Connection, segment: Segment): boolean {
  const window = segment.window << connection.sendShift;
  const order = distance(segment.sequence, connection.windowSequence);
  const isNew = order > 0 || (order === 0 && (window > connection.sendWindow || window === 0));
  if (!isNew && !after(segment.acknowledgment, connection.una)) return false;
  const hasChanged = window !== connection.sendWindow;
  connection.windowSequence = segment.sequence;
  connection.sendWindow = window;
  if (window > connection.largestWindow) connection.largestWindow = window;
  if (hasChanged && connection.sent.count === 0 && hasUnsent(connection)) connection.congestion.onIdle?.(connection);
  return true;
}

/** SND.UNA moves. */
function advance(connection: Connection, bytes: number): void {
  const { sent, ack, rack, now } = connection;
  const hadSacks = sent.sackedCount > 0;
  connection.sendRing.drop(Math.min(bytes, connection.sendRing.length));
  connection.una = plus(connection.una, bytes);
  connection.counts.bytesAcked += bytes;
  connection.retries = 0;
  ack.hasAdvanced = true;
  connection.mtuSearch?.onAdvance();
  let [firstAt, lastAt, hasRetransmission] = [-1, -1, false];
  while (sent.count > 0 && !after(sent.at(0).end, connection.una)) {
    const segment = sent.takeFirst();
    ack.acked++;
    hasRetransmission ||= segment.wasRetransmitted;
    if (segment.sacked) continue;
    connection.delivery.onDelivered(segment, ack);
    if (connection.sack) ack.delivered++;
    if (segment.wasRetransmitted) {
      // An older timestamp shows that the first sending has arrived.
      if (ack.echo >= 0 && before(ack.echo, stampAt(connection.stampOffset, segment.sentAt))) continue;
    } else {
      if (firstAt < 0 && hadSacks) noteReordering(connection, segment.start);
      if (firstAt < 0) firstAt = segment.sentAt;
      lastAt = segment.sentAt;
      if (!after(segment.end, connection.recovery.high)) ack.hasOriginal = true;
    }
    if (connection.sack) rack.onDelivered(segment, now, connection.roundTrip.leastNs);
  }
  if (sent.count > 0) sent.trim(connection.una);
  if (connection.sacked.count > 0) connection.sacked.dropBelow(connection.una);
  if (connection.sendRing.length === 0) connection.chronograph.set('busy', false);
  ack.restartsTimer = ack.acked > 0;
  if (!connection.sack && ack.acked > 0) {
    discountDuplicates(connection, ack.acked);
    ack.hasOriginal &&= !hasRetransmission;
  }
  // RFC 6298 section 3 (Karn): an acknowledgment that covers a retransmission times nothing.
  if (firstAt < 0 || hasRetransmission) return;
  ack.longestRttNs = now - firstAt;
  if (ack.rttNs < 0) ack.rttNs = now - lastAt;
  const isAlone = ack.acked === 1 && ack.sacked === 0 && ack.priorDelivered === connection.delivery.delivered;
  ack.mayBeDelayed = isAlone && !hadSacks && bytes < connection.segmentBytes;
}

function takeRoundTrip(connection: Connection): void {
  const { ack, roundTrip, sent, now } = connection;
  // RFC 7323 section 4: the echo times what Karn's rule cannot.
  if (ack.rttNs < 0 && ack.echo >= 0 && ack.acked > 0) ack.longestRttNs = ack.rttNs = sinceStamp(connection, ack.echo);
  if (ack.rttNs < 0) return;
  roundTrip.sampleLeast(ack.rttNs, now, ack.mayBeDelayed);
  roundTrip.sample(ack.longestRttNs, connection.una, connection.nxt);
  connection.backoffs = 0;
  // A SACK of something older than the first segment's retransmission gives that retransmission more time.
  if (ack.acked === 0 && ack.longestRttNs > now - sent.at(0).sentAt) ack.restartsTimer = true;
  connection.congestion.onRoundTrip?.(connection, ack.rttNs);
}

/** RFC 6298 (5.2) and (5.3). */
function restartTimer(connection: Connection): void {
  const { sent, pending, timeoutNs } = connection;
  if (sent.count === 0) return connection.disarmSender();
  if (armTailProbe(connection, timeoutNs)) return;
  connection.armSender('timeout', pending === 'timeout' ? timeoutNs : Math.max(1, leftOfTimeout(connection)));
}

function repair(connection: Connection, next: Repair): void {
  if (next === 'new') {
    pushOut(connection, 'send');
    if (after(connection.nxt, connection.recovery.high)) return;
    connection.recovery.isTimeoutInDoubt = false;
  }
  resendLost(connection);
}

/** Nothing is outstanding. A window that is still too small is probed again after the same wait. */
function takeProbeAnswer(connection: Connection): void {
  if (!hasUnsent(connection)) return;
  if (!fitsWindow(connection)) return connection.armSender('window', probeDelayNs(connection));
  connection.backoffs = 0;
  connection.disarmSender();
}
