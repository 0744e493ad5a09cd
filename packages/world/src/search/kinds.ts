// How a search draws one fault. The patterns themselves are in the table of fault kinds, in packages/scenario.

import type { Json, RandomStream } from '@netreel/sim';
import { pick } from './choice.js';

/** A fault in the keys of scenario files. */
type WrittenFault = { readonly [key: string]: Json };

/** The random choices that a pattern is made of. Each call draws from the fault's stream. */
export interface FaultChoices {
  readonly stream: RandomStream;
  /** The host that the fault hits. */
  readonly victim: string;
  pick<T>(items: readonly T[]): T;
  /** A host other than the victim. */
  peer(): string;
  /** Two groups of all hosts, the victim in the first. */
  sides(): string[][];
  /** Selectors for some kinds of gossip: to the victim, from it, or on one of its paths. */
  gossip(): WrittenFault;
}

/** One way to draw a fault. */
export interface FaultPattern {
  /** Its name in `explore.kinds`. */
  readonly name: string;
  /** Effects that depend on the order of messages need more tries. Default: 1. */
  readonly weight?: number;
  readonly needsTwoHosts?: true;
  /** The search may time it so that an operation's last command overtakes the gossip about its first. */
  readonly overtakes?: true;
  /** The fault without its duration. */
  draw(choices: FaultChoices): WrittenFault;
}

/** Gossip of networks and endpoints: two kinds of broadcasts, and the syncs that repair what they missed. */
const NEWS = [['TableEntriesSent'], ['NetworkAttachmentsSent'],
  ['TableSyncAsked', 'TableSyncAnswered', 'TableSyncReturned', 'StateSyncAsked', 'StateSyncAnswered',
    'StateSyncReturned']] as const;

/** The message types of some kinds of gossip, never none. */
export function newsKinds(stream: RandomStream): string[] {
  const wanted = 1 + stream.below((1 << NEWS.length) - 1);
  return NEWS.filter((_, place) => (wanted & (1 << place)) !== 0).flat();
}

/** The patterns that are possible in a lab of so many hosts. */
export function kindsFor(kinds: readonly FaultPattern[], hostCount: number): readonly FaultPattern[] {
  return hostCount > 1 ? kinds : kinds.filter(({ needsTwoHosts }) => needsTwoHosts !== true);
}

/** Draws a fault that hits one of `victims`, a subset of the lab's `hosts`. */
export function drawFault(pattern: FaultPattern, stream: RandomStream, hosts: readonly string[],
  victims: readonly string[]): WrittenFault {
  const victim = pick(stream, victims);
  const peers = hosts.filter((host) => host !== victim);
  return pattern.draw({
    stream,
    victim,
    pick: (items) => pick(stream, items),
    peer: () => pick(stream, peers),
    sides() {
      const shuffled = stream.shuffled(peers);
      const allies = shuffled.slice(0, stream.below(Math.max(shuffled.length, 1)));
      const side = hosts.filter((host) => host === victim || allies.includes(host));
      return [side, hosts.filter((host) => !side.includes(host))];
    },
    gossip() {
      const paths: readonly WrittenFault[] = [{ to: [victim] }, { from: [victim] }, { from: [victim] },
        { from: [victim], to: [pick(stream, peers)] }];
      return { kind: newsKinds(stream), ...pick(stream, paths) };
    },
  });
}
