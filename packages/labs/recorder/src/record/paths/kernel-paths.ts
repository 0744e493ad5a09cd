// Measures the paths from one host to the others by the connections that it has anyway. It sends no packet.

import { CONNECTIONS_MAX, type Cluster, type HostMirror } from '@netreel/clone';
import { type Connection, type Progress, connectionOf, progressOf } from './connections.js';
import { hostsByAddress } from './host-addresses.js';
import type { Measurement, PathLog } from './path-log.js';

/** The latest round trip of each path, by its two hosts. All hosts of a recorder share it. */
export type RoundTrips = Map<string, Measurement>;

interface Listing {
  readonly atMs: number;
  readonly connections: ReadonlyMap<string, Connection>;
  /** It has all connections with these. */
  readonly addresses: ReadonlyMap<string, string> | undefined;
}

const HOST = 'host';
const POLL_MS = 1_000;
/** What happened between two listings that are further apart cannot be dated. */
const GAP_MS = 5_000;
const ADDRESSES_MAX = 500;
/** Containers that have lately talked with other hosts are listed each time, and one more in turn. */
const TALKERS_MAX = 8;
const TALK_MS = 60_000;
const PEERS_MAX = 1_000;

export class KernelPaths {
  /** By the pid of a namespace, or {@link HOST}. */
  private listings = new Map<string, Listing>();
  private readonly talkedMs = new Map<string, number>();
  /** Ports that have answered. A handshake with another may fail for a firewall's sake. */
  private readonly peers = new Set<string>();
  private polledMs = 0;
  private turn = 0;

  constructor(
    private readonly log: PathLog,
    private readonly roundTrips: RoundTrips,
    private readonly now: () => number,
  ) {}

  async read(from: string, cluster: Cluster, mirror: Pick<HostMirror, 'session' | 'spaces'>): Promise<void> {
    if (this.now() - this.polledMs < POLL_MS) return;
    const addresses = new Map([...hostsByAddress(cluster)].filter(([, to]) => to !== from).slice(0, ADDRESSES_MAX));
    if (addresses.size === 0) return;
    const spaces = [HOST, ...this.dueAmong(mirror.spaces.map(({ pid }) => pid))];
    const answer = await mirror.session.ask([`connections ${spaces.join()} ${[...addresses.keys()].join(' ')}`]);
    const [fromMs, atMs] = [this.polledMs, this.now()];
    const listings = listingsIn(answer.lines('connections') ?? [], addresses, atMs);
    const progress = new Map<string, Progress[]>();
    for (const [space, listing] of listings) {
      if (listing.connections.size > 0) this.talkedMs.set(space, atMs);
      for (const [{ address }, made] of this.progressIn(this.listings.get(space), listing)) {
        const to = addresses.get(address);
        if (to !== undefined) progress.set(to, [...(progress.get(to) ?? []), made]);
      }
    }
    [this.listings, this.polledMs] = [listings, atMs];
    for (const [to, all] of progress) this.measure(from, to, all, { atMs: fromMs, durationMs: atMs - fromMs });
  }

  private dueAmong(pids: readonly string[]): string[] {
    for (const [pid, atMs] of this.talkedMs)
      if (!pids.includes(pid) || this.now() - atMs > TALK_MS) this.talkedMs.delete(pid);
    const talkers = [...this.talkedMs.keys()].slice(0, TALKERS_MAX);
    const others = pids.filter((pid) => !talkers.includes(pid));
    return others.length === 0 || talkers.length === TALKERS_MAX
      ? talkers
      : [...talkers, others[this.turn++ % others.length]!];
  }

  private *progressIn(earlier: Listing | undefined, listing: Listing): Generator<[Connection, Progress]> {
    const isDatable = earlier !== undefined && listing.atMs - earlier.atMs <= GAP_MS;
    for (const now of listing.connections.values()) {
      if (this.peers.size >= PEERS_MAX) this.peers.clear();
      if (!now.isHandshake) this.peers.add(now.peer);
      if (!isDatable || !this.peers.has(now.peer)) continue;
      const before = earlier.connections.get(now.id);
      // A new connection can have the ends of an old one.
      const isSame = before !== undefined && before.delivered <= now.delivered && before.resent <= now.resent;
      if (isSame || earlier.addresses?.has(now.address)) yield [now, progressOf(isSame ? before : undefined, now)];
    }
  }

  private measure(from: string, to: string, all: readonly Progress[], time: Pick<Measurement, 'atMs' | 'durationMs'>) {
    const delivered = all.reduce((sum, each) => sum + each.delivered, 0);
    // While others get through, it is not the path that holds a connection up.
    const lost = all.reduce((sum, each) => sum + (each.isStuck && delivered > 0 ? 0 : each.lost), 0);
    if (delivered + lost === 0) return;
    const counted = { ...time, sent: delivered + lost, lost };
    const times = all.flatMap(({ roundTripMs }) => roundTripMs ?? []);
    if (times.length === 0) return this.log.add({ from, to }, counted);
    // A peer may delay its acknowledgements, so the shortest time is the path's, at whichever end it was taken.
    const ownMs = Math.min(...times);
    this.roundTrips.set(`${from} ${to}`, { ...counted, roundTripMs: ownMs });
    const back = this.roundTrips.get(`${to} ${from}`);
    const backMs = back && back.atMs + back.durationMs >= time.atMs ? back.roundTripMs! : Infinity;
    this.log.add({ from, to }, { ...counted, roundTripMs: Math.min(ownMs, backMs) });
  }
}

/** The connections of each namespace are followed by a line `listed NAME`, or else `failed`. */
function listingsIn(lines: readonly string[], addresses: Listing['addresses'], atMs: number): Map<string, Listing> {
  const listings = new Map<string, Listing>();
  let rows: string[] = [];
  for (const line of lines) {
    const [word, space = ''] = line.split(' ');
    if (word === 'listed') {
      const connections = new Map(rows.flatMap((row) => connectionOf(row) ?? []).map((each) => [each.id, each]));
      listings.set(space, { atMs, connections, addresses: rows.length < CONNECTIONS_MAX ? addresses : undefined });
    }
    if (word === 'listed' || word === 'failed') rows = [];
    else rows.push(line);
  }
  return listings;
}
