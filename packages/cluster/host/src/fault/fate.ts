// What rules make of one message. Every rule that it meets has its say, in the order in which the rules came: delays
// add up, a copy takes the delays that follow, and nobody brings back what was lost.

import type { Draws, SimTime } from '@netreel/sim';
import { ETHERNET, ETHERTYPE, type Frame, IPV4, IPV4_FRAGMENT, read16 } from '@netreel/wire';
import { type Serialiser, serialiserOf } from '../links/rate.js';
import { CorrelatedDraws, strayNs } from './distribution.js';
import type { TrafficEffect } from './effects/all.js';
import type { PathReplay } from './effects/replays.js';
import type { FaultRule } from './rule.js';
import type { Traffic } from './traffic.js';

export interface Fate {
  /** Id of the rule that it was lost to; empty as long as it lives. */
  lostTo: string;
  delayNs: number;
  /** How much after the first one each copy arrives. */
  readonly copies: number[];
  /** What its sender is told. */
  answer: 'nothing' | 'reset' | 'too-big';
  /** With `too-big`: what would have fitted. */
  mtu: number;
  /** The parts of its delay that it spends in queues. */
  waits?: (readonly [fromNs: number, untilNs: number])[];
}

export const unharmed = (): Fate => ({ lostTo: '', delayNs: 0, copies: [], answer: 'nothing', mtu: 0 });

/** A control message's share of a line: what a datagram of gossip is at most. */
const CONTROL_BYTES = 1400;

/** One rule on one path, with what it remembers from message to message. */
export interface Strike {
  (traffic: Traffic, fate: Fate, now: SimTime): void;
}

/**
 * `draws`: those of the message's flow, for this rule and path. `backlog`: when each message in the queue of
 * a `bandwidth` rule will have left.
 */
export function strikeOf(rule: FaultRule, effect: Exclude<TrafficEffect, PathReplay>, draws: Draws,
  backlog: SimTime[]): Strike {
  const lose = (fate: Fate): void => { fate.lostTo = rule.id; };
  switch (effect.kind) {
    case 'loss': return (_traffic, fate) => lose(fate);
    case 'reset': return (traffic, fate) => {
      lose(fate);
      if (traffic.packets().some(({ protocol }) => protocol === 'tcp')) fate.answer = 'reset';
    };
    case 'burst-loss': {
      let bad = false;
      return (_traffic, fate) => {
        // A low draw means the bad state in both, so two runs that differ by one message soon agree again.
        bad = draws.chance(bad ? 1_000_000 - effect.endPpm : effect.beginPpm, 1_000_000);
        if (draws.chance(bad ? effect.badLossPpm : effect.goodLossPpm, 1_000_000)) lose(fate);
      };
    }
    case 'delay': {
      const { delayNs, jitterNs, distribution } = effect;
      if (jitterNs === 0) return (_traffic, fate) => { fate.delayNs += delayNs; };
      const words = new CorrelatedDraws(draws, effect.correlationPpm);
      return (_traffic, fate) => {
        fate.delayNs += Math.max(0, delayNs + strayNs(words.word(), distribution, jitterNs));
      };
    }
    case 'duplicate': return (_traffic, fate) => { fate.copies.push(effect.delayNs); };
    case 'reorder': return (_traffic, fate) => { fate.delayNs += effect.delayNs; };
    case 'corrupt': return ({ frame }, fate) => {
      if (frame === undefined) lose(fate);
      else corrupt(frame, effect.bytes, draws);
    };
    case 'bandwidth': return bottleneck(serialiserOf(effect.bitsPerSecond), effect.queue, backlog, lose);
    case 'mtu': return ({ frame }, fate) => {
      if (frame === undefined || frame.length - ETHERNET.LENGTH <= effect.mtu) return;
      const mayBeCut = !hasDontFragment(frame);
      if (effect.answers && mayBeCut) return;
      lose(fate);
      if (!effect.answers) return;
      fate.answer = 'too-big';
      fate.mtu = effect.mtu;
    };
  }
}

/** A line that sends one after the other; `queue` may wait before it. */
export function bottleneck(serialise: Serialiser, queue: number, leavesAt: SimTime[],
  lose: (fate: Fate) => void): Strike {
  let busyUntil = leavesAt.at(-1) ?? 0;
  return ({ frame }, fate, now) => {
    const arrivesAt = now + fate.delayNs;
    while (leavesAt.length > 0 && leavesAt[0]! <= arrivesAt) leavesAt.shift();
    // One is on the line, the others wait.
    if (leavesAt.length > queue) {
      lose(fate);
      return;
    }
    const from = busyUntil > arrivesAt ? busyUntil : arrivesAt;
    busyUntil = serialise(frame?.length ?? CONTROL_BYTES, from);
    leavesAt.push(busyUntil);
    if (from > arrivesAt) (fate.waits ??= []).push([fate.delayNs, from - now]);
    fate.delayNs += busyUntil - arrivesAt;
  };
}

/** Changes bytes behind the Ethernet header, whose own check sequence no frame here carries. */
function corrupt(frame: Frame, bytes: number, draws: Draws): void {
  const body = frame.length - ETHERNET.LENGTH;
  if (body <= 0) return;
  for (let count = 0; count < bytes; count++) {
    const at = frame.start + ETHERNET.LENGTH + draws.below(body);
    frame.buffer[at] = frame.buffer[at]! ^ (1 + draws.below(255));
  }
  // Whoever receives it has to look.
  frame.summed = false;
  frame.flowHint = undefined;
}

function hasDontFragment({ buffer, start }: Frame): boolean {
  const ip = start + ETHERNET.LENGTH;
  return read16(buffer, start + ETHERNET.TYPE) !== ETHERTYPE.ipv4
    || (read16(buffer, ip + IPV4.FRAGMENT) & IPV4_FRAGMENT.dontFragment) !== 0;
}
