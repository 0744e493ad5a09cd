// Reduces the connections of a host's containers, which change all the time, to peers, silences and failures.

import { Acquaintances } from './acquaintances.js';
import {
  type Cluster,
  Directory,
  type HostMirror,
  type Runnable,
  type Space,
  addressesOf,
  readTraffic,
} from '@netreel/clone';
import { Silences } from './silences.js';
import { Streak } from './streak.js';

/** A closed connection stays visible for a minute. */
const LISTING_MS_MAX = 45_000;
const LISTINGS_MAX = 12;

interface Sender {
  readonly streak: Streak;
  readonly silences: Silences;
  readonly sinceMs: number;
  resets: string | undefined;
  /** Connections and resends, at the last listing. */
  listedActivity: number;
  nextListingMs: number;
}

export class TrafficWatch {
  readonly acquaintances = new Acquaintances();
  private readonly senders = new Map<string, Sender>();
  private owners: ReadonlyMap<Space, string> = new Map();
  /** By the id of a container or service. */
  private readonly pids = new Map<string, string[]>();

  constructor(
    private readonly cluster: () => Cluster,
    private readonly now: () => number,
  ) {}

  /** `owners` has the id of each namespace's container or service, and `existing` also those that do not run. */
  follow(owners: ReadonlyMap<Space, string>, existing: ReadonlySet<string>): void {
    this.owners = owners;
    this.pids.clear();
    for (const [{ pid }, id] of owners) this.pids.set(id, [...(this.pids.get(id) ?? []), pid]);
    const pids = new Set([...owners.keys()].map(({ pid }) => pid));
    for (const pid of this.senders.keys()) if (!pids.has(pid)) this.senders.delete(pid);
    this.acquaintances.keep(existing);
  }

  /** Of the container or service with that id. */
  factsOf(id: string): Required<Pick<Runnable, 'peers' | 'callers' | 'silences'>> & Pick<Runnable, 'failing'> {
    const own = this.pids.get(id)?.flatMap((pid) => this.senders.get(pid) ?? []) ?? [];
    return {
      peers: this.acquaintances.peers.get(id) ?? [],
      callers: this.acquaintances.callers.get(id) ?? [],
      silences: own.flatMap(({ silences }) => [...silences.published.values()]),
      failing: own.find(({ streak }) => streak.failing)?.streak.failing,
    };
  }

  /** Says whether anything has changed. Between surveys, it looks only for the ends of streaks. */
  async read(mirror: HostMirror, isSurvey: boolean, isLast: boolean): Promise<boolean> {
    const { session, sockets } = mirror;
    const spaces = [...this.owners.keys()].filter(({ pid }) => isSurvey || this.senders.get(pid)?.streak.failing);
    if (spaces.length === 0) return false;
    const summary = (): string => JSON.stringify([...this.pids.keys()].map((id) => this.factsOf(id)));
    const [before, nowMs] = [summary(), this.now()];
    const files = spaces.map(({ pid }) => `${pid}/net/snmp`);
    const rows = (await session.ask([`counters ${files.join(' ')}`])).rows('counters');
    const busy: Space[] = [];
    const dueMs = ({ pid }: Space): number => this.senders.get(pid)?.nextListingMs ?? 0;
    for (const space of spaces.sort((a, b) => dueMs(a) - dueMs(b))) {
      const row = rows.get(`${space.pid}/net/snmp:Tcp:`);
      if (row === undefined) continue;
      const now = { attempts: Number(row[4]), failures: Number(row[6]) };
      const sender = this.senders.get(space.pid) ?? {
        streak: new Streak(now),
        silences: new Silences(),
        sinceMs: nowMs,
        resets: row[13],
        listedActivity: 0,
        nextListingMs: 0,
      };
      this.senders.set(space.pid, sender);
      sender.streak.note(now, nowMs);
      // A port that has closed answers with resets.
      if (sender.resets !== row[13]) sockets.doubt(space.pid);
      sender.resets = row[13];
      const activity = now.attempts + Number(row[5]) + Number(row[11]);
      const isDue = isLast || (busy.length < LISTINGS_MAX && nowMs >= sender.nextListingMs);
      if (!isDue || (activity === sender.listedActivity && !sender.silences.isWaiting)) continue;
      sender.listedActivity = activity;
      sender.nextListingMs = nowMs + Math.min(LISTING_MS_MAX, nowMs - sender.sinceMs);
      busy.push(space);
    }
    if (busy.length > 0) await this.list(mirror, busy, isLast);
    return summary() !== before;
  }

  private async list({ session, members }: HostMirror, spaces: readonly Space[], isLast: boolean): Promise<void> {
    const ask = async (some: readonly Space[]) =>
      readTraffic(await session.ask([`traffic ${some.map(({ pid, inode }) => `${pid} - ${inode}`).join(' ')}`]));
    const traffic = await ask(spaces);
    // A namespace without NAT rules, as on the default bridge, tracks no connections, but its host does.
    const host = spaces.some(({ inode }) => !traffic.get(inode)?.flows) ? members.get('host') : undefined;
    const ofHost = (host && (await ask([host])).get(host.inode)?.flows) ?? [];
    const nowMs = this.now();
    const directory = new Directory(this.cluster(), nowMs);
    for (const space of spaces) {
      const [own, seen] = [directory.parties.find(({ id }) => id === this.owners.get(space)), traffic.get(space.inode)];
      if (own === undefined || seen === undefined) continue;
      const flows = seen.flows ?? ofHost.filter(({ from }) => addressesOf(own).includes(from));
      const known = this.acquaintances.note(directory, own, { ...seen, flows });
      this.senders.get(space.pid)?.silences.note(known, nowMs, isLast);
    }
  }
}
