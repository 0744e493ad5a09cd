// One host's part in the gossip: memberlist below (who is alive), NetworkDB above (who is on which network, and what is
// there). News spreads by packets to a few random hosts, a limited number of times; syncs now and then bring what got
// lost. A host answers DNS and programs its tunnels from its own copy alone.

import { assert, unreachable, type Handler, type Operation, counterFloor } from '@netreel/sim';
import { PeriodicTimer } from './periodic-timer.js';
import { type Broadcast, Broadcasts, NAMED } from './broadcasts.js';
import type { GossipEvent } from './events.js';
import type { GossipMessage } from './messages.js';
import { SYNC_EVERY_NS, StateExchange } from './members/exchange.js';
import { Prober } from './members/probe.js';
import { MemberList } from './members/member-list.js';
import { Attachments, type AttachmentBroadcast } from './network/attachments.js';
import { TableEntries } from './network/entries.js';
import { TableSync } from './network/sync.js';
import type { GossipHost } from './host.js';
import { Reaper } from './reaper.js';
import { Spread } from './spread.js';
import {
  isOn, joinedPeers, livePeers, liveRecords, type GossipTables, type Live, type MemberState,
  type PeerRow, type PeerValue, type RecordValue, type TableEntry,
} from './tables.js';

export class Gossip {
  private readonly broadcasts = new Broadcasts<Broadcast<AttachmentBroadcast>>(NAMED);
  private readonly memberList: MemberList;
  private readonly prober: Prober;
  private readonly exchange: StateExchange;
  private readonly attachments: Attachments;
  private readonly entries: TableEntries;
  private readonly sync: TableSync;
  private readonly spread: Spread;
  private readonly repair: PeriodicTimer;
  private readonly reaper: Reaper;

  private readonly host: GossipHost;
  /** Whether a table changed since the timers were updated. */
  private hasChanged = false;
  /** Every timer of every part fires through this one, so that what it changed is told and repaired. */
  private readonly due: Handler<{ readonly handler: Handler<unknown>; readonly argument: unknown }> = {
    fire: ({ handler, argument }) => {
      handler.fire(argument);
      if (this.hasChanged) this.updateTimers();
    },
  };

  constructor(outside: GossipHost, private readonly tables: GossipTables) {
    const host: GossipHost = this.host = {
      ...outside,
      emit: (event) => {
        this.exchange.synced.clear();
        this.sync.synced.clear();
        this.hasChanged = true;
        outside.emit(event);
        this.forgetDerived(event);
      },
      schedule: (at, handler, argument) => outside.schedule(at, this.due, { handler, argument }),
    };
    this.memberList = new MemberList(host, tables, this.broadcasts, {
      appeared: (node, isBack) => this.appeared(node, isBack),
      vanished: (node, state) => this.vanished(node, state), accused: () => this.prober.judge(1) });
    this.prober = new Prober(host, tables, this.memberList);
    this.attachments = new Attachments(host, tables, this.broadcasts);
    this.entries = new TableEntries(host, tables, this.attachments, () => this.wrote());
    this.exchange = new StateExchange(host, tables, this.memberList, this.attachments);
    this.sync = new TableSync(host, tables, this.attachments, this.entries);
    this.spread = new Spread(host, this.broadcasts, this.memberList, this.attachments, this.entries);
    this.repair = new PeriodicTimer(host, host.syncEveryNs ?? SYNC_EVERY_NS, (round) => {
      this.sync.turn(round);
      this.updateTimers();
    });
    this.reaper = new Reaper(host, tables);
  }

  // --- the cluster ---

  /** Takes part in the gossip of `members`, who are known to be there, or of those that `bootstrap` know of. */
  enter(members: readonly number[], bootstrap: readonly number[]): void {
    const { node } = this.host;
    this.host.emit({ type: 'GossipClusterEntered', incarnation: counterFloor(this.host.now()),
      members: members.includes(node) ? members : [...members, node], bootstrap });
    this.exchange.bootstrap();
    this.updateTimers();
  }

  /** Says good-bye and is alone. */
  leave(): void {
    const { host, tables } = this;
    const self = tables.members.get(host.node);
    if (self === undefined) return;
    for (const node of this.memberList.others('alive', 'suspect')) {
      host.send(node, { type: 'MemberDeadSent', node: host.node, incarnation: self.incarnation, from: host.node });
    }
    for (const part of [this.memberList, this.prober, this.exchange, this.sync, this.spread, this.repair]) part.stop();
    this.broadcasts.clear();
    // What they sent goes with them: a host that comes back begins from scratch.
    const strangers = new Set([...tables.networks.values()].flatMap(({ peers }) => [...peers.keys()]));
    strangers.delete(host.node);
    for (const node of [...strangers].sort((a, b) => a - b)) host.emit({ type: 'MemberRowsDropped', node });
    host.emit({ type: 'GossipClusterLeft' });
    for (const network of this.attachments.own()) host.networkChanged(network);
  }

  /** Whether control messages are sure to arrive is not what it was. */
  faultsChanged(): void {
    this.updateTimers();
  }

  /** A fault began or ended, or a host may have fallen silent. */
  troubled(): void {
    this.prober.doubt();
  }

  // --- networks ---

  /** This host is on the network from now on, its tunnel ending at `vtep`. */
  joinNetwork(network: string, vtep: number): void {
    if (isOn(this.tables, network, this.host.node)) return;
    this.attachments.join(network, vtep);
    this.sync.newcomer(network);
    this.updateTimers();
  }

  /** Ends when this host has compared what it knows of the network with another one, if it is new there. */
  compared(network: string): Operation<void> {
    return this.sync.compared(network);
  }

  /** Ends the membership and with it all that this host wrote on the network. */
  leaveNetwork(network: string): void {
    if (!isOn(this.tables, network, this.host.node)) return;
    this.entries.leave(network);
    this.attachments.leave(network);
    this.entries.forget(network);
    this.updateTimers();
  }

  /** An endpoint of this host is there. */
  announce(network: string, endpoint: string, value: PeerValue): void {
    assert(isOn(this.tables, network, this.host.node), `an endpoint on ${network}, which the host did not join`);
    this.entries.write(network, 'overlay_peer_table', endpoint, value);
  }

  /** An endpoint of this host may be found by name, or under other names than before. */
  publish(network: string, endpoint: string, value: RecordValue): void {
    assert(isOn(this.tables, network, this.host.node), `a record on ${network}, which the host did not join`);
    this.entries.write(network, 'endpoint_table', endpoint, value);
  }

  /** What this host published last of an endpoint. */
  published(network: string, endpoint: string): RecordValue | undefined {
    return this.entries.own(network, 'endpoint_table', endpoint)?.value ?? undefined;
  }

  /** An endpoint of this host is gone: from the names and from its place. */
  withdraw(network: string, endpoint: string): void {
    for (const table of ['endpoint_table', 'overlay_peer_table'] as const) {
      if (this.entries.own(network, table, endpoint) !== undefined) this.entries.remove(network, table, endpoint);
    }
  }

  /** Where the endpoints of the other hosts are, by id. */
  peersOf(network: string): Live<'overlay_peer_table'>[] {
    return livePeers(this.tables, network).filter((row) => row.node !== this.host.node);
  }

  /** What they are called. */
  recordsOf(network: string): Live<'endpoint_table'>[] {
    return liveRecords(this.tables, network).filter((row) => row.node !== this.host.node);
  }

  /** Nodes on the network, this one included, by index. */
  hostsOf(network: string): PeerRow[] {
    return joinedPeers(this.tables, network);
  }

  // --- what others say ---

  onMessage(source: number, message: GossipMessage): void {
    // A host that has left, or never joined, receives nothing.
    if (this.tables.members.size === 0) return;
    switch (message.type) {
      case 'ProbeSent': case 'ProbeMissed': case 'ProbeAnswered': case 'ProbeRequested':
      case 'StreamProbeSent': case 'StreamProbeAnswered':
        return this.prober.onMessage(source, message);
      case 'MemberAliveSent': this.memberList.alive(message.node, message.incarnation); break;
      case 'MemberSuspectSent': this.memberList.suspect(message.node, message.incarnation, message.from); break;
      case 'MemberDeadSent': this.memberList.dead(message.node, message.incarnation, message.from); break;
      case 'NetworkAttachmentsSent':
        this.attachments.receiveAll(message);
        // In a large cluster these are most of the messages, and most of them are duplicates.
        if (!this.hasChanged) return;
        break;
      case 'TableEntriesSent':
        return this.entries.receive(message.network, message.entries as unknown as readonly TableEntry[], false);
      case 'StateSyncAsked': case 'StateSyncAnswered': case 'StateSyncReturned':
        this.exchange.onMessage(source, message);
        break;
      case 'TableSyncAsked': case 'TableSyncAnswered': case 'TableSyncReturned':
        this.sync.onMessage(source, message);
        break;
      default:
        return unreachable(message);
    }
    this.updateTimers();
  }

  private wrote(): void {
    this.spread.updateTimers();
    this.reaper.note();
  }

  /** What the host wrote counts again. That of a newcomer has never been hidden. */
  private appeared(node: number, isBack: boolean): void {
    if (isBack) for (const network of this.sharedWith(node)) this.host.networkChanged(network);
    this.sync.with(node);
  }

  /** It counts no more. Which networks the host was on may be forgotten with it. */
  private vanished(node: number, state: MemberState): void {
    const shared = this.sharedWith(node);
    if (state === 'dead') {
      const { networks } = this.tables;
      const entries = shared.flatMap((network) => [...networks.get(network)!.entries.endpoint_table.values()]);
      this.host.memberFailed?.(node, entries.flatMap((entry) => (entry.node === node && entry.value) || []));
    }
    this.entries.vanished(node, state === 'left');
    for (const network of shared) this.host.networkChanged(network);
  }

  /** What was put together from the tables is not to outlive them. */
  private forgetDerived(event: GossipEvent): void {
    if (event.type === 'TableEntriesWritten') return;
    if (event.type !== 'NetworkPeerJoined' && event.type !== 'MemberStateChanged') {
      this.entries.entriesLeft();
      this.attachments.rowsLeft();
    }
    if (event.type === 'TombstonesReaped') return;
    this.exchange.stateChanged();
    if ('network' in event) {
      this.attachments.networkChanged(event.network, 'node' in event ? event.node : this.host.node);
    } else {
      this.memberList.membersChanged();
      this.attachments.membersChanged();
    }
  }

  private sharedWith(node: number): string[] {
    return this.attachments.own().filter((network) => this.tables.networks.get(network)!.peers.has(node));
  }

  /** Winds whatever has something to do: in a lab without overlays nothing has. */
  private updateTimers(): void {
    this.hasChanged = false;
    this.prober.updateTimer();
    this.exchange.updateTimers();
    this.spread.updateTimers();
    if (!this.repair.isRunning && this.memberList.size > 1 && !this.sync.isCertain()) this.repair.start();
  }
}
