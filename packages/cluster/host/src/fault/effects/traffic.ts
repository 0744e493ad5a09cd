// What happens to a message that a rule strikes. `fate.ts` carries it out.

import { writeDuration } from '@netreel/sim';
import type { FaultRule } from '../rule.js';
import type { Declarations, FaultKeys } from './declaration.js';
import { PATH_REPLAY, type PathReplay } from './replays.js';
import { ALWAYS_PPM, durationIfAny, percent } from './spelling.js';

export type Distribution = 'uniform' | 'normal' | 'pareto' | 'paretonormal';

export type TrafficEffect =
  | { readonly kind: 'loss' }
  /** Gilbert and Elliott: good and bad spells, each message may begin or end one; how much is lost in either. */
  | {
      readonly kind: 'burst-loss';
      readonly beginPpm: number;
      readonly endPpm: number;
      readonly goodLossPpm: number;
      readonly badLossPpm: number;
    }
  /** Lost, and a segment of TCP is answered with a reset, as by a firewall that rejects. */
  | { readonly kind: 'reset' }
  /** Later by `delayNs`, give or take `jitterNs`. `correlationPpm`: how much a delay is like the one before. */
  | {
      readonly kind: 'delay';
      readonly delayNs: number;
      readonly jitterNs: number;
      readonly distribution: Distribution;
      readonly correlationPpm: number;
    }
  /** Arrives a second time, `delayNs` after the first. */
  | { readonly kind: 'duplicate'; readonly delayNs: number }
  /** Held back by `delayNs`, so that later ones overtake it. */
  | { readonly kind: 'reorder'; readonly delayNs: number }
  /** So many bytes of the frame are changed. A control message is lost: its checksum tells. */
  | { readonly kind: 'corrupt'; readonly bytes: number }
  /** One line for each pair of nodes, with a queue of so many messages before it; what finds it full is lost. */
  | { readonly kind: 'bandwidth'; readonly bitsPerSecond: number; readonly queue: number }
  /**
   * IP packets above it are lost. `answers`: who sent one that may not be cut is told by ICMP (RFC 1191 section 4), and
   * those that may be cut are let through.
   */
  | { readonly kind: 'mtu'; readonly mtu: number; readonly answers: boolean }
  | PathReplay;

const shareOf = ({ chancePpm }: FaultRule): string => (chancePpm < ALWAYS_PPM ? percent(chancePpm) : 'all');
/** The value of these keys is the rule's chance. */
const withShare = (key: string, { chancePpm }: FaultRule): FaultKeys => ({
  [key]: percent(chancePpm),
  chance: undefined,
});

export const TRAFFIC_EFFECTS: Declarations<TrafficEffect> = {
  'loss': {
    words: (_, rule) => `loses ${shareOf(rule)}`,
    written: (_, rule) => withShare('loss', rule),
    canSilence: true,
  },
  'burst-loss': {
    words: ({ beginPpm, endPpm, badLossPpm }) =>
      `loses in bursts (begin ${percent(beginPpm)}, end ${percent(endPpm)}, lost ${percent(badLossPpm)})`,
    size: ({ beginPpm, endPpm }) => `begin ${percent(beginPpm)} end ${percent(endPpm)}`,
    written: ({ beginPpm, endPpm, badLossPpm, goodLossPpm }) => ({
      bursts: {
        begin: percent(beginPpm),
        end: percent(endPpm),
        lost: percent(badLossPpm),
        between: percent(goodLossPpm),
      },
    }),
    canSilence: true,
    sparesSome: true,
  },
  'reset': { words: (_, rule) => `rejects ${shareOf(rule)}`, written: () => ({ reject: 'all' }), canSilence: true },
  'delay': {
    words({ delayNs, jitterNs, distribution }, rule) {
      const jitter = jitterNs === 0 ? '' : ` ±${writeDuration(jitterNs)} ${distribution}`;
      return `delays ${shareOf(rule)} by ${writeDuration(delayNs)}${jitter}`;
    },
    written: ({ delayNs, jitterNs, distribution, correlationPpm }) => ({
      delay: writeDuration(delayNs),
      jitter: durationIfAny(jitterNs),
      distribution: distribution === 'uniform' ? undefined : distribution,
      correlation: correlationPpm === 0 ? undefined : percent(correlationPpm),
    }),
    isBearable: true,
    canSilence: true,
    sparesSome: true,
  },
  'duplicate': {
    words: (_, rule) => `doubles ${shareOf(rule)}`,
    written: ({ delayNs }, rule) => ({ ...withShare('duplicate', rule), after: durationIfAny(delayNs) }),
    isBearable: true,
    sparesSome: true,
  },
  'reorder': {
    words: ({ delayNs }, rule) => `holds ${shareOf(rule)} back by ${writeDuration(delayNs)}`,
    written: ({ delayNs }, rule) => ({ ...withShare('reorder', rule), by: writeDuration(delayNs) }),
    isBearable: true,
    sparesSome: true,
  },
  'corrupt': {
    words: (_, rule) => `corrupts ${shareOf(rule)}`,
    written: ({ bytes }, rule) => ({ ...withShare('corrupt', rule), bytes }),
    canSilence: true,
    sparesSome: true,
  },
  'bandwidth': {
    words: ({ bitsPerSecond, queue }) => `${bitsPerSecond / 1_000_000} Mbit/s, queue ${queue}`,
    size: ({ bitsPerSecond }) => ({ amount: bitsPerSecond, unit: 'bit/s' }),
    written: ({ bitsPerSecond, queue }) => ({ bandwidth: `${bitsPerSecond}bit`, queue }),
    isBearable: true,
    canSilence: true,
    sparesSome: true,
  },
  'mtu': {
    words: ({ mtu, answers }) => `MTU ${mtu}${answers ? '' : ', silently'}`,
    size: ({ mtu }) => String(mtu),
    written: ({ mtu, answers }) => ({ mtu, icmp: answers }),
  },
  'replay': PATH_REPLAY,
};
