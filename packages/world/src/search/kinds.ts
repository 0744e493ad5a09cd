// The faults that a search draws from, in the words of scenario files.

import type { Json, RandomStream } from '@netreel/sim';
import { pick } from './choice.js';

type WrittenFault = { readonly [key: string]: Json };
type Draw = (stream: RandomStream, hosts: readonly string[], victim: string) => WrittenFault;

/** All hosts but these. */
const others = (hosts: readonly string[], but: string): string[] => hosts.filter((host) => host !== but);

const SHARES = ['5%', '10%', '20%', '40%', '80%'] as const;

/** Two groups of all hosts, the victim in the first. */
function sides(stream: RandomStream, hosts: readonly string[], victim: string): string[][] {
  const shuffled = stream.shuffled(others(hosts, victim));
  const allies = shuffled.slice(0, stream.below(Math.max(shuffled.length, 1)));
  const side = hosts.filter((host) => host === victim || allies.includes(host));
  return [side, hosts.filter((host) => !side.includes(host))];
}

/** What hosts tell each other of networks and endpoints: as news, and by the syncs that bring what news missed. */
const NEWS = [['TableEntriesSent'], ['NetworkAttachmentsSent'],
  ['TableSyncAsked', 'TableSyncAnswered', 'TableSyncReturned', 'StateSyncAsked', 'StateSyncAnswered',
    'StateSyncReturned']] as const;

/** The message types of some kinds of gossip, never none. */
export function newsKinds(stream: RandomStream): string[] {
  const wanted = 1 + stream.below((1 << NEWS.length) - 1);
  return NEWS.filter((_, place) => (wanted & (1 << place)) !== 0).flat();
}

/** Some kinds of gossip, to the victim, from it, or on one of its paths. */
function someNews(stream: RandomStream, hosts: readonly string[], victim: string): WrittenFault {
  const paths: readonly WrittenFault[] = [{ to: [victim] }, { from: [victim] }, { from: [victim] },
    { from: [victim], to: [pick(stream, others(hosts, victim))] }];
  return { kind: newsKinds(stream), ...pick(stream, paths) };
}

/** By the name that a budget calls them. */
const kinds = {
  'partition': (stream, hosts, victim) => ({ partition: sides(stream, hosts, victim) }),
  'one-way': (stream, hosts, victim) => ({ drop: 'all', from: [victim], to: [pick(stream, others(hosts, victim))] }),
  // Tunnels go on while engines do not hear each other, and the other way round.
  'control-cut': (stream, hosts, victim) => ({ partition: sides(stream, hosts, victim), plane: 'control' }),
  'data-cut': (stream, hosts, victim) => ({ partition: sides(stream, hosts, victim), plane: 'data' }),
  'loss': (stream, _hosts, victim) => ({ loss: pick(stream, SHARES), from: [victim] }),
  'udp-loss': (stream, _hosts, victim) => ({ loss: pick(stream, SHARES), protocol: 'udp', from: [victim] }),
  'lost-news': (stream, hosts, victim) => ({ drop: stream.chance(3, 4) ? 'all' : 1 + stream.below(5),
    ...someNews(stream, hosts, victim) }),
  'late-news': (stream, hosts, victim) => ({ delay: pick(stream, ['500ms', '2s', '5s', '10s']),
    ...someNews(stream, hosts, victim) }),
  'mixed-news': (stream, hosts, victim) => ({ reorder: pick(stream, ['50%', '80%']), by: pick(stream, ['1s', '5s']),
    ...someNews(stream, hosts, victim) }),
  'delay': (stream, _hosts, victim) => ({ delay: pick(stream, ['20ms', '200ms', '1s', '3s']), from: [victim] }),
  'reorder': (stream, _hosts, victim) => ({ reorder: pick(stream, SHARES), by: pick(stream, ['10ms', '500ms', '2s']),
    from: [victim] }),
  'duplicate': (stream, _hosts, victim) => ({ duplicate: pick(stream, SHARES), after: pick(stream, ['1ms', '1s', '5s']),
    from: [victim] }),
  'power-loss': (_stream, _hosts, victim) => ({ 'power-loss': [victim] }),
  'kill-engine': (_stream, _hosts, victim) => ({ 'kill-engine': [victim] }),
  'pause': (_stream, _hosts, victim) => ({ pause: [victim] }),
  'neighbour-limit': (stream, _hosts, victim) => ({ neighbours: 1 << stream.below(6), from: [victim] }),
} satisfies Readonly<Record<string, Draw>>;

export type FaultKind = keyof typeof kinds;
export const FAULT_KINDS = Object.keys(kinds) as readonly FaultKind[];

/** What happens between two hosts: one alone is cut off from nobody and hears no news. */
const BETWEEN_HOSTS: ReadonlySet<FaultKind> =
  new Set(['partition', 'one-way', 'control-cut', 'data-cut', 'lost-news', 'late-news', 'mixed-news']);

/** Those of `kinds` that can happen to a lab of so many hosts. */
export function kindsFor(kinds: readonly FaultKind[], hostCount: number): readonly FaultKind[] {
  return hostCount > 1 ? kinds : kinds.filter((kind) => !BETWEEN_HOSTS.has(kind));
}

/** One fault of a kind, without its length. Happens to one of the `victims`, who are some of the lab's `hosts`. */
export function drawFault(kind: FaultKind, stream: RandomStream, hosts: readonly string[],
  victims: readonly string[]): WrittenFault {
  const draw: Draw = kinds[kind];
  return draw(stream, hosts, pick(stream, victims));
}
