// One node in a process: takes grants, executes windows and appends them to the journal. Envelopes and answers leave
// only after that, so the bus may lose them.

import { hostname } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Codec, ControlMessage, EnvelopeBatch } from '@netreel/protocol';
import { type AnyRecord, type Commit, type Envelope, type Json, type LabSpec, Machine, type SimTime, Underlay,
  assert, formatTime } from '@netreel/sim';
import { isAnswerToClient } from '@netreel/world/operator';
import { wallClock } from '../clock.js';
import type { Journal, NodeWriter, StoredCommit } from '../journal/journal.js';
import { recordOf } from '../live/bytes-in-json.js';
import type { ClientSide, GrantedInput } from '../live/client-side.js';
import type { OutsideQueue } from '../live/outside-queue.js';
import { Appender } from './appender.js';
import { Channels } from './channel.js';
import { failPoint } from './fail-points.js';
import { runJointly } from './joint-run.js';
import { JournalOutbox } from './outbox.js';
import { differingProgram } from './differing-program.js';
import type { Peers } from './peers.js';
import { HistoryDiffers } from './trouble.js';
import type { WaitListener } from './waits.js';
import { WindowReport } from './window-report.js';

export type Grant = Extract<ControlMessage, { type: 'Grant' }>;
export type Done = Extract<ControlMessage, { type: 'Done' }>;
export type Locate = Extract<ControlMessage, { type: 'Locate' }>;
export type Located = Extract<ControlMessage, { type: 'Located' }>;
export type Lost = Extract<ControlMessage, { type: 'Lost' }>;

/** How a machine becomes a node, and what to do with an envelope's frame once it has been written. */
export interface NodeFactory {
  become(machine: Machine): void;
  release(envelope: Envelope): void;
  /** Hears of a recorded commit, or of past windows without one, before they are executed again. */
  learn?(commit: Pick<Commit, 'records' | 'until'>): void;
  /** Whether something of them runs in other threads, so that a copy of this process would not be whole. */
  readonly hasThreads?: () => boolean;
  /** What leaves nodes for real programs, where any are served. */
  readonly outside?: OutsideQueue;
  /** The inputs that end a node's connections with real programs. */
  endings?(node: number): readonly AnyRecord[];
  /** All work of a node that took no virtual time, if it was noted. */
  freeWork?(node: number): Json | undefined;
}

export interface NodeRunnerOptions {
  readonly run: string;
  readonly lab: LabSpec;
  readonly node: string;
  readonly factory: NodeFactory;
  readonly codec: Codec;
  readonly journal: Journal;
  /** Lives everything once more from 0, with everybody else; what is recorded is recognised by the journal. */
  readonly anew?: boolean;
  /** Publishes a batch towards its target. */
  readonly publish: (batch: EnvelopeBatch) => void;
  readonly peers: Peers;
  /** Told, again and again, what keeps the node from answering; undefined while it is only busy. */
  readonly waits?: WaitListener;
  /** Called between two pieces of a past that is lived again: a good moment for other things. */
  readonly rest?: () => Promise<void> | undefined;
}

export class NodeRunner {
  readonly machine: Machine;
  readonly channels: Channels;
  readonly appender: Appender;
  private readonly outbox: JournalOutbox;
  /** Envelopes to each node so far. */
  readonly sent: number[];
  /** Envelopes that wait until their windows are stored. */
  private readonly unpublished = new Map<number, EnvelopeBatch & { readonly envelopes: Envelope[] }>();
  /** The last window that was lived. */
  last = new WindowReport(0, 0);
  commits = 0;
  /** Whether it is in the middle of a joint grant. */
  isJoined = false;
  /** Clients that this process serves; without any, answers go to the conductor. */
  private clients: ClientSide | undefined;
  /** The clients have been told the answers of all windows up to here. */
  private toldUntil: SimTime = 0;
  /** Whether what was recorded before this process came was lived. */
  private caughtUp: boolean;
  /** How often something the bus lost was fetched from a journal. */
  repairs = 0;
  /** Number of the newest order that came: nobody waits any more for the answer to an older one. */
  newest = 0;

  constructor(private readonly options: NodeRunnerOptions, writer: NodeWriter) {
    const { lab, node } = options;
    const index = lab.nodes.findIndex((each) => each.name === node);
    assert(index >= 0, `the lab has no node ${node}`);
    this.machine = new Machine(lab, index);
    options.factory.become(this.machine);
    this.channels = new Channels(lab.nodes.length, (envelope) => this.machine.accept(envelope));
    this.appender = new Appender(node, writer);
    this.sent = new Array<number>(lab.nodes.length).fill(0);
    this.caughtUp = options.anew === true;
    this.outbox = new JournalOutbox(options.journal, options.run, lab, index, options.codec);
  }

  get node(): string {
    return this.options.node;
  }

  /** Lives a recorded commit again and compares it. */
  private relive(commit: Commit, stored: StoredCommit): void {
    this.options.factory.outside?.forget(this.machine.index);
    this.options.factory.learn?.(commit);
    for (const record of commit.records) if (record.kind === 'input') this.machine.admit(record.at, record.body);
    this.machine.run(commit.until);
    const again = this.machine.takeCommit(commit.from, commit.until);
    const bytes = again === undefined ? undefined : this.options.codec.encodeCommit(again);
    if (bytes === undefined || !sameBytes(bytes, stored.bytes)) {
      throw new HistoryDiffers(`commit ${commit.number} of ${this.node} comes out differently: ` +
        `${differingProgram(this.machine.index, commit, again) ?? 'another build wrote it, or something is not ' +
        'deterministic'}; \`netreel verify ${this.options.run}\` shows the first difference`);
    }
    const envelopes = this.machine.takeEnvelopes();
    this.settle(again!, bytes, envelopes);
    for (const envelope of envelopes) this.options.factory.release(envelope);
    this.appender.markStored(stored.chain);
  }

  /**
   * Lives some of what the journal holds behind what was lived so far, of windows that begin at `upTo` at the latest;
   * false for nothing.
   */
  async follow(upTo: SimTime = Number.MAX_SAFE_INTEGER): Promise<boolean> {
    const { journal, run, node, codec, lab } = this.options;
    const news: StoredCommit[] = [];
    let sizeBytes = 0;
    for await (const stored of journal.read(run, node, { afterNumber: this.commits, upTo, payloadBytes: Infinity })) {
      sizeBytes += stored.bytes.length;
      if (news.push(stored) === FOLLOWED_TOGETHER || sizeBytes >= FOLLOWED_BYTES) break;
    }
    const end = news[news.length - 1];
    if (end === undefined) return false;
    // What a commit needed of others was in their journals before it was in this one; later envelopes may wait.
    for (const source of lab.nodes.keys()) {
      if (source !== this.machine.index) await this.outbox.fetch(source, this.channels, end.from);
    }
    for (const stored of news) {
      const { number, bytes } = stored;
      const decoded = codec.decodeCommit(bytes);
      if (!decoded.ok) throw new HistoryDiffers(`commit ${number} of ${node} cannot be read: ${decoded.flaw}`);
      this.relive(decoded.commit, stored);
    }
    return true;
  }

  /** Others may have lived the node for a while: what they recorded comes first. */
  mayBeBehind(): void {
    this.caughtUp = false;
  }

  /** Answers these clients from here on. */
  serve(clients: ClientSide | undefined): void {
    this.clients = clients;
  }

  /** Every start is a recovery: lives what is recorded, and compares. */
  private async catchUp(upTo?: SimTime): Promise<void> {
    if (this.caughtUp) return;
    // Said first: whoever falls behind while resting looks once more.
    this.caughtUp = true;
    const { waits, node, rest } = this.options;
    while (await this.follow(upTo)) {
      waits?.({ cause: 'recovery', reason: `${node} re-executes its history, ${formatTime(this.last.until)} so far` });
      await rest?.();
    }
    waits?.(undefined);
  }

  /** Executes the granted windows, and stores them unless that can wait. Undefined if a newer order came first. */
  async grant(grant: Grant): Promise<Done | Lost | undefined> {
    if (!this.caughtUp || grant.commits > this.commits || !this.channels.complete(grant.expected)) {
      const state = await this.reach(grant, grant.from);
      if (state !== 'ready') return state;
    }
    const { last } = this;
    if (grant.from < last.until) {
      // Executed already, by this process or the one before, but the answer did not reach this conductor.
      assert(last.from === grant.from && last.until === grant.until,
        `${this.node} is granted ${grant.from}, but lived until ${last.until}`);
    } else {
      this.outbox.passOver(grant.senders, grant.expected);
      const inputs = grant.inputs as unknown as readonly GrantedInput[];
      if (inputs.length > 0) this.admit(inputs);
      const member = grant.members.indexOf(this.machine.index);
      if (member < 0 || grant.due[member]! < grant.until) this.execute(grant.from, grant.until, grant.window);
    }
    if (grant.members.length > 0) return this.join(grant);
    const report = grant.horizon > grant.until ? await this.runAhead(grant) : this.last;
    if (!grant.storesLater || !report.isInternal || report.windows > 1 || this.appender.isFull) {
      await this.appender.store();
    }
    return this.answer(grant, report, this.machine.nextAt());
  }

  private async join(grant: Grant): Promise<Done | undefined> {
    this.isJoined = true;
    const result = await runJointly(this, grant, this.options.peers, () => this.options.waits?.(undefined));
    this.isJoined = false;
    if (result !== undefined) return this.answer(grant, result.report, result.nextAt);
    // A successor that was replaying the grant has not reached the end of its journal.
    if (this.isBehindJournal) this.mayBeBehind();
    return undefined;
  }

  private admit(inputs: readonly GrantedInput[]): void {
    const granted = inputs.map(({ at, body }): GrantedInput => ({ at, body: recordOf(body) }));
    for (const { at, body } of this.clients?.inputsOf(granted) ?? granted) this.machine.admit(at, body);
  }

  /** Brings the node to where the conductor knows it to be. Undefined if a newer order came first. */
  private async reach(order: Grant | Locate, upTo?: SimTime): Promise<'ready' | Lost | undefined> {
    const { commits, unstored, expected, window } = order;
    // A stale order may have reached this process first, and ended its recovery early.
    if (commits > this.commits) this.mayBeBehind();
    await this.catchUp(upTo);
    const missing = commits - this.commits;
    if (missing > unstored.length) return this.lost(window);
    if (!await this.fill(expected, window)) return undefined;
    if (missing <= 0) return 'ready';
    // The process before this one died before it had stored these windows. They follow from their bounds.
    const { lookaheadNs } = Underlay.of(this.options.lab);
    for (const from of unstored.slice(-missing)) this.execute(from, from + lookaheadNs, window, true);
    if (this.commits !== commits || this.unpublished.size > 0) {
      throw new HistoryDiffers(`the last windows of ${this.node} come out differently: something is not deterministic`);
    }
    return 'ready';
  }

  private lost(window: number): Lost {
    return { type: 'Lost', node: this.node, window, commits: this.commits };
  }

  /** Publishes the envelopes of the windows that were just stored. */
  publishStored(): void {
    if (this.unpublished.size === 0) return;
    for (const batch of this.unpublished.values()) {
      this.options.publish(batch);
      failPoint();
      for (const envelope of batch.envelopes) this.options.factory.release(envelope);
    }
    this.unpublished.clear();
  }

  /**
   * Executes the windows that the planner would grant to this node alone, while the journal stores earlier ones. Where
   * it stops follows from the grant and the history, so a process that recovers in the middle gives the same answer.
   */
  private async runAhead(grant: Grant): Promise<WindowReport> {
    const report = new WindowReport(grant.from, grant.until, 0).add(this.last);
    let storing: Promise<void> | undefined;
    let storeAtMs = wallClock.nowMs() + STORE_EVERY_MS;
    for (;;) {
      const from = this.machine.nextAt();
      const until = from + (grant.until - grant.from);
      if (until > grant.horizon || !report.mayExtendTo(until)) break;
      if (!this.isBehindJournal || !await this.follow(from)) this.execute(from, until, grant.window);
      report.add(this.last);
      if (wallClock.nowMs() < storeAtMs) continue;
      await storing;
      storing = this.appender.store();
      // A failure is thrown where the promise is awaited.
      storing.catch(() => undefined);
      this.options.waits?.(undefined);
      await nextTurn();
      storeAtMs = wallClock.nowMs() + STORE_EVERY_MS;
    }
    await storing;
    return report;
  }

  get isBehindJournal(): boolean {
    return this.options.anew !== true && this.appender.journalEnd > this.commits;
  }

  execute(from: SimTime, until: SimTime, window: number, isPast = this.isBehindJournal): void {
    this.options.factory.learn?.({ records: [], until: isPast ? until : from });
    this.machine.run(until);
    const commit = this.machine.takeCommit(from, until);
    if (commit === undefined) {
      this.last = new WindowReport(from, until);
      return;
    }
    const envelopes = this.machine.takeEnvelopes();
    for (const envelope of envelopes) {
      const { source, target } = envelope;
      const batch = this.unpublished.get(target);
      if (batch !== undefined) batch.envelopes.push(envelope);
      else this.unpublished.set(target, { source, target, window, before: this.sent[target]!, envelopes: [envelope] });
    }
    this.settle(commit, this.options.codec.encodeCommit(commit), envelopes);
  }

  /** How far this node is, once it has lived all that is recorded, and all that it lived is recorded. */
  async locate(order: Locate): Promise<Located | Lost | undefined> {
    const { window, until } = order;
    const state = await this.reach(order);
    if (state !== 'ready') return state;
    await this.keepWhole();
    if (until > this.last.until) {
      // Timers that leave no record are not in the journal. Whatever does leave one should have been there.
      this.options.factory.learn?.({ records: [], until });
      this.machine.run(until);
      if (this.machine.takeCommit(until, until) !== undefined) return this.lost(window);
    }
    return { type: 'Located', node: this.node, window, from: this.last.from, until: this.last.until,
      nextAt: this.machine.nextAt(), sent: [...this.sent], commits: this.commits, chain: this.appender.chain,
      machine: hostname(), endings: (this.options.factory.endings?.(this.machine.index) ?? []) as unknown as Json,
      freeWork: this.options.factory.freeWork?.(this.machine.index) ?? null };
  }

  /** Looks whether the journal still has all that was appended, and appends what it lost. */
  async keepWhole(): Promise<void> {
    const { journal, run } = this.options;
    await this.appender.store();
    const { stored } = this.appender;
    await this.appender.restore((await journal.last(run, this.node)).number, stored);
  }

  /**
   * Waits for what the bus has not brought yet; after a moment fetches it from the senders' journals. False when a
   * newer order came meanwhile.
   */
  async fill(expected: readonly number[], window: number): Promise<boolean> {
    const { channels } = this;
    while (!channels.complete(expected)) {
      if (this.newest > window) return false;
      await channels.waitFor(expected, REPAIR_AFTER_MS);
      for (const [source, count] of expected.entries()) {
        if (channels.received[source]! >= count) continue;
        this.repairs++;
        await this.outbox.fetch(source, channels);
      }
    }
    return true;
  }

  /** Counts what a commit brought, live or recovered. */
  private settle(commit: Commit, bytes: Uint8Array, envelopes: readonly Envelope[]): void {
    this.commits = commit.number;
    this.appender.add({ number: commit.number, from: commit.from, bytes });
    for (const { target } of envelopes) this.sent[target]!++;
    this.last = WindowReport.of(commit, bytes.length);
  }

  private answer({ window, commits }: Grant, report: WindowReport, nextAt: SimTime): Done {
    const { until, windows, records, frames, answers, arrivals, sizeBytes } = report;
    // A new conductor grants the last window again.
    const { waits, told } = this.clients?.tell(until > this.toldUntil ? answers : []) ?? { waits: '', told: false };
    this.toldUntil = until;
    const passedOn = this.clients === undefined ? answers : answers.filter((each) => !isAnswerToClient(each));
    const { stored, chain } = this.appender;
    return { type: 'Done', node: this.node, window, until, windows, records, frames, sizeBytes, waits, told,
      nextAt, sent: this.sent.slice(), commits: this.commits, stored, unstored: this.appender.unstoredAfter(commits),
      chain: stored === this.commits ? chain : '',
      answers: passedOn as unknown as Json,
      arrivals, outside: this.options.factory.outside?.take(this.machine.index) ?? null };
  }
}

/** An envelope that is this much later than its grant counts as lost. */
const REPAIR_AFTER_MS = 10;
/** How often a node that runs ahead hands its commits to the journal and shows that it is alive. */
const STORE_EVERY_MS = 10;
/** So many commits, or bytes of them, are read before they are lived. */
const FOLLOWED_TOGETHER = 1_000;
const FOLLOWED_BYTES = 32 * 1024 * 1024;

function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}
