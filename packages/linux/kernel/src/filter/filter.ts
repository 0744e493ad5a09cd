// The five places where a namespace's packets meet its rules, and what happens to them there: the flow is found, the
// tables are asked, addresses are translated. Target addresses before routing, source addresses after it.

import { type Address, type Frame, PROTOCOL, isUnspecified } from '@netreel/wire';
import type { KernelCore } from '../contract.js';
import type { Decider } from '../decider.js';
import type { LinkRow } from '../tables.js';
import { acceptsAcross, hasHairpin } from './across.js';
import { type Answers, reject } from './answers.js';
import type { Conntrack } from './conntrack.js';
import type { BalancedConnection, Connections } from '../ipvs/connections.js';
import { doubtAbout, reportDoubt } from './doubt.js';
import type { Family } from './family.js';
import type { Passage } from './passage.js';
import { replyFrom } from './ports.js';
import type { Side } from './rewrite.js';
import { RuleSet, type Stage } from './rule-set.js';
import type { Tuple } from './tables.js';
import { TRANSLATIONS } from './targets.js';
import { Tracker } from './tracker.js';
import type { Trail } from './trail.js';
import { type Change, changeOf } from './translation.js';
import { isEcho, turned } from './tuple.js';
import { KeptVerdict } from './verdict.js';

type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING';
type Link = LinkRow | undefined;
type Chain = readonly [Stage, Hook];

const CROSSING: readonly Chain[] = [['raw', 'PREROUTING'], ['mangle', 'PREROUTING'], ['filter', 'PREROUTING'],
  ['mangle', 'FORWARD'], ['filter', 'FORWARD']];

/** The rules of one namespace and one family at work. */
export class Filter extends Tracker {
  /** Whether there are any: one that has none lets everything pass without a look. */
  active = false;
  /** What IPVS has given away, once it has anything to give. */
  connections: Connections | undefined = undefined;
  /** How REJECT reaches a sender. Set once the protocols are put together. */
  answers: Answers | undefined = undefined;
  /** Counts the changes of rules. */
  private version = 0;
  /** Bridges that rules keep no frame from crossing; forgotten when a rule changes. */
  private readonly crossings = new Map<string, boolean>();
  /** Why {@link mayCross} has refused it. */
  private refusal: Trail | undefined = undefined;
  /** The firewall mark that rules gave it. The engine's rules mark only what no balancer knows yet. */
  mark = 0;
  /** The link by which it came in, which nftables also shows to POSTROUTING. */
  private cameBy: Link = undefined;
  private isBridged = false;

  constructor(private readonly core: KernelCore, private readonly netns: string, family: Family,
    private readonly routes: Passage['routes'], flows: Conntrack) {
    super(family, flows, new RuleSet(core, netns, family.version));
  }

  /** Rules were written or deleted. */
  changed(): void {
    this.rules.load();
    this.active = this.rules.isLoaded || this.connections !== undefined;
    this.crossings.clear();
    this.version++;
  }

  /** A packet came in. Its target may be another one afterwards. False: it is lost, as by all of these. */
  prerouting(frame: Frame, inLink: LinkRow): boolean {
    if (!this.track('PREROUTING', frame, inLink, undefined)
      || !this.mangles('PREROUTING', frame, inLink, undefined)) return false;
    if (this.fresh !== undefined && !this.chooseTarget('PREROUTING', frame, inLink, undefined)) return false;
    // IPVS gives a packet its target only once it has come in.
    if (this.balanced() === undefined) this.translate(frame, 'target');
    return !this.rules.hasTyped || this.passes('filter', 'PREROUTING', frame, inLink, undefined);
  }

  /** It is for this namespace. */
  input(frame: Frame, inLink: LinkRow): boolean {
    return this.mangles('INPUT', frame, inLink, undefined) && this.passes('filter', 'INPUT', frame, inLink, undefined);
  }

  /** It came in, and no balancer took it: whoever it is for gets it. */
  arrive(frame: Frame): boolean {
    if (this.fresh !== undefined && this.rules.starts.nat.INPUT !== undefined && !this.chooseSource('INPUT', frame)) {
      return false;
    }
    this.translate(frame, 'source');
    return this.confirm(frame);
  }

  /** It goes on by `outLink`; without `inLink` as a packet of this namespace's own, whose target is chosen. */
  forward(frame: Frame, inLink: LinkRow | undefined, outLink: LinkRow): boolean {
    if (inLink !== undefined && !this.mangles('FORWARD', frame, inLink, outLink)) return false;
    return this.passes('filter', inLink === undefined ? 'OUTPUT' : 'FORWARD', frame, inLink, outLink);
  }

  /** An own packet. Its target may be another one afterwards. */
  output(frame: Frame, outLink: LinkRow | undefined, mark = 0): boolean {
    if (!this.track('OUTPUT', frame, undefined, outLink, mark) || !this.mangles('OUTPUT', frame, undefined, outLink)) {
      return false;
    }
    if (this.fresh !== undefined && !this.chooseTarget('OUTPUT', frame, undefined, outLink)) return false;
    this.translate(frame, 'target');
    return this.passes('filter', 'OUTPUT', frame, undefined, outLink);
  }

  /** It is about to leave. */
  postrouting(frame: Frame, outLink: LinkRow | undefined, ownSource: Address): boolean {
    if (!this.mangles('POSTROUTING', frame, this.cameBy, outLink)) return false;
    if (this.fresh !== undefined && !this.chooseSource('POSTROUTING', frame, outLink, ownSource)) return false;
    this.translate(frame, 'source');
    if (this.rules.hasTyped && !this.passes('filter', 'POSTROUTING', frame, this.cameBy, outLink)) return false;
    frame.mark = this.mark;
    return this.confirm(frame);
  }

  /**
   * A packet at `frame.start` goes from one port of `bridge` to another, as br_netfilter shows it to FORWARD.
   * Drops nothing: the frame stays the caller's. Under the engine's rules alone, no flow begins here.
   */
  mayCross(frame: Frame, bridge: LinkRow): boolean {
    const { rules } = this;
    let free = rules.hasTyped ? false : this.crossings.get(bridge.name);
    if (free === undefined) {
      const chains = rules.filterChains;
      free = chains === undefined || acceptsAcross(chains, chains.get('FORWARD')!, bridge.name);
      free &&= !hasHairpin(rules.starts.nat['PREROUTING']?.[0]?.chains, bridge);
      this.crossings.set(bridge.name, free);
    }
    if (free) return true;
    this.core.flowCache.abandonTrace();
    this.look(frame);
    this.mark = 0;
    this.isBridged = true;
    if (rules.hasTyped) return this.crossesTracked(frame, bridge);
    return this.admits(CROSSING.slice(-1), frame, bridge, bridge) && this.turnBack(frame);
  }

  /** A user's rules may ask for a flow's state, and stand in any table. */
  private crossesTracked(frame: Frame, bridge: LinkRow): boolean {
    if (this.end !== undefined && !this.quoting) this.flows.seen(this.end, this.family.tcpFlags(frame));
    if (!this.admits(CROSSING, frame, bridge, bridge)) return false;
    if (this.fresh !== undefined && this.flows.makeRoom()) this.flows.confirm(this.fresh);
    return this.turnBack(frame);
  }

  /** Asks the chains in turn, and notes which one refuses. The frame stays the caller's. */
  private admits(chains: readonly Chain[], frame: Frame, inLink: Link, outLink: Link): boolean {
    return chains.every(([table, hook]) => {
      const trail = this.ask(table, hook, frame, inLink, outLink);
      if (trail?.admits === false) this.answer(trail, frame, inLink);
      this.refusal = trail;
      return trail?.admits !== false;
    });
  }

  /** The rule or policy for which {@link mayCross} has just refused the packet. */
  whyNotCross(): Decider | undefined {
    return this.refusal?.decider;
  }

  /** An answer to somebody on the same bridge who asked for another address gets that one as its source. */
  private turnBack(frame: Frame): true {
    const { end } = this;
    if (end?.reply !== true || this.quoting || end.newSource === undefined) return true;
    this.flows.seen(end, this.family.tcpFlags(frame));
    this.translate(frame, 'source');
    return true;
  }

  // --- what a balancer asks, between input and arrive ---

  /** The connection that the packet belongs to, if it is from its client. */
  balanced(): BalancedConnection | undefined {
    const { end } = this;
    return end === undefined || end.reply || this.quoting ? undefined : end.flow!.connection;
  }

  /** Who speaks to whom; undefined for what has no flow. */
  tuple(): Tuple | undefined {
    if (this.fresh !== undefined) return turned(this.fresh.reply);
    return this.quoting || this.end === undefined ? undefined : this.packet;
  }

  /** The packet gets the connection's real server as its target, and its flow with it. */
  giveTo(connection: BalancedConnection, frame: Frame): void {
    const { end } = this;
    const { server, serverPort } = connection.row;
    if (end !== undefined && end.flow!.connection !== connection) {
      if (end.tuple.protocol === PROTOCOL.udp || !end.flow!.row.replied) {
        // Linux alters no confirmed flow. One that is older than the service gets no SNAT, so the
        // server's answers bypass the balancer for as long as the client keeps the flow alive.
        this.core.flowCache.abandonTrace();
        this.family.rewrite(frame, 'target', server, serverPort);
        return;
      }
      // The SYN reuses the ports of a connection that was refused or closed.
      this.flows.expire(end.flow!);
      this.look(frame);
    }
    if (this.fresh !== undefined) {
      this.fresh.connection = connection;
      this.fresh.reply = turned({ ...turned(this.fresh.reply), target: server, targetPort: serverPort });
    }
    this.translate(frame, 'target');
  }

  // --- flows ---

  /** Finds the flow of a packet, or what its flow would be. One that the raw table drops leaves no trace in it. */
  private track(hook: Hook, frame: Frame, inLink: Link, outLink: Link, mark = 0): boolean {
    this.look(frame, inLink?.kind === 'loopback');
    this.mark = mark;
    this.cameBy = inLink;
    this.isBridged = false;
    if (!this.passes('raw', hook, frame, inLink, outLink)) return false;
    const { end } = this;
    if (end === undefined || this.quoting) {
      this.core.flowCache.abandonTrace();
      return true;
    }
    const flags = this.family.tcpFlags(frame);
    this.flows.seen(end, flags);
    this.core.flowCache.trace?.tracks(this.flows, end, flags);
    const { connection } = end.flow!;
    if (connection !== undefined && end.reply) this.connections!.seen(connection, flags, true);
    return true;
  }

  private confirm(frame: Frame): boolean {
    const { fresh } = this;
    if (fresh === undefined) return true;
    this.fresh = undefined;
    if (this.flows.makeRoom() && this.flows.confirm(fresh)) return true;
    this.flows.counters.dropped++;
    this.core.log.warn('nf_conntrack: nf_conntrack: table full, dropping packet', this.core.port.now());
    this.core.drop(this.netns, 'flow-table-full', frame);
    return false;
  }

  // --- translation ---

  /** The nat table is asked once a flow. */
  private chooseTarget(hook: Hook, frame: Frame, inLink: Link, outLink: Link): boolean {
    const trail = this.ask('nat', hook, frame, inLink, outLink);
    if (trail?.admits === false) return this.refuse(trail, frame, inLink);
    const { fresh } = this;
    const rule = trail?.rule;
    if (fresh === undefined || (rule?.jump !== 'DNAT' && rule?.jump !== 'REDIRECT')) return true;
    const { original } = fresh;
    const target = rule.jump === 'DNAT' ? rule.toAddress || original.target : this.family.redirectTarget(inLink);
    const isInRange = original.targetPort >= rule.toPort && original.targetPort <= (rule.toLastPort ?? 0);
    const targetPort = rule.toPort === 0 || isInRange || isEcho(original) ? original.targetPort : rule.toPort;
    fresh.reply = turned({ ...original, target, targetPort });
    return true;
  }

  /** Also drops the packet when no port is left for it. */
  private chooseSource(hook: Hook, frame: Frame, outLink?: LinkRow, ownSource: Address = 0): boolean {
    const fresh = this.fresh!;
    const trail = this.ask('nat', hook, frame, this.cameBy, outLink);
    if (trail?.admits === false) return this.refuse(trail, frame, this.cameBy);
    const rule = trail?.rule;
    const forward = turned(fresh.reply);
    let source = forward.source;
    if (rule?.jump === 'MASQUERADE') source = ownSource;
    else if (rule?.jump === 'SNAT') source = rule.toAddress || source;
    const port = rule?.jump === 'SNAT' && rule.toLastPort === undefined ? rule.toPort : 0;
    const reply = isUnspecified(source) ? undefined
      : replyFrom(forward, source, port, (tuple) => this.flows.find(tuple) !== undefined);
    fresh.reply = reply ?? fresh.reply;
    if (reply !== undefined || hook === 'INPUT') return true;
    this.core.drop(this.netns, 'filtered', frame);
    return false;
  }

  /** Makes one side of the packet what the other direction's answers say it has to be. */
  private translate(frame: Frame, side: Side): void {
    const { end, fresh } = this;
    let change: Change | undefined;
    if (end !== undefined) change = side === 'source' ? end.newSource : end.newTarget;
    else if (fresh !== undefined) change = changeOf(fresh.original, turned(fresh.reply), side, false);
    if (change === undefined) return;
    this.core.flowCache.trace?.translates(frame, side, change);
    if (this.quoting) this.family.rewriteError(frame, side, change.address, change.port);
    else this.family.rewrite(frame, side, change.address, change.port);
  }

  // --- rules ---

  /** Drops the packet unless the chain admits it. */
  private passes(table: Stage, hook: Hook, frame: Frame, inLink: Link, outLink: Link): boolean {
    const trail = this.ask(table, hook, frame, inLink, outLink);
    return trail === undefined || trail.admits || this.refuse(trail, frame, inLink);
  }

  private mangles(hook: Hook, frame: Frame, inLink: Link, outLink: Link): boolean {
    const { rules } = this;
    if (rules.starts.mangle[hook] === undefined || (!rules.hasTyped && this.balanced() !== undefined)) return true;
    return this.passes('mangle', hook, frame, inLink, outLink);
  }

  /** Asks the chains of a stage until one drops or translates the packet. Undefined if there are none. */
  private ask(table: Stage, hook: Hook, frame: Frame, inLink: Link, outLink: Link): Trail | undefined {
    const starts = this.rules.starts[table][hook];
    if (starts === undefined) return undefined;
    for (let i = 0; ; i++) {
      const trail = this.askChain(starts[i]!, table, hook, frame, inLink, outLink);
      if (i + 1 === starts.length || !trail.admits || TRANSLATIONS.has(trail.rule?.jump ?? '')) return trail;
    }
  }

  /** Leads the packet through a chain and counts it. */
  private askChain(start: Trail, table: Stage, hook: Hook, frame: Frame, inLink: Link, outLink: Link): Trail {
    const { end, state, version, rules, core } = this;
    let trail: Trail;
    if (end === undefined || this.quoting || rules.hasTyped || table === 'mangle') {
      trail = this.walk(start, table, frame, inLink, outLink);
    } else {
      const verdict = table === 'filter' ? end.verdict : end.rawVerdict ??= new KeptVerdict();
      const changes = this.family.version === 4 ? core.tables.changes : core.tables.changes6;
      trail = verdict.isAbout(hook, inLink, outLink, state, version, changes) ? verdict.trail!
        : verdict.keep(this.walk(start, table, frame, inLink, outLink), hook, inLink, outLink, state, version, changes);
    }
    trail.count(frame.segments, frame.wireLength);
    if (rules.hasTyped) core.flowCache.abandonTrace();
    else core.flowCache.trace?.counts(trail, frame);
    if (this.fresh !== undefined && trail.admits && (table === 'nat' ? trail.rule !== undefined : table === 'filter')) {
      core.tap?.ruled?.(this.netns, trail.decider, frame);
    }
    return trail;
  }

  private walk(start: Trail, table: Stage, frame: Frame, inLink: Link, outLink: Link): Trail {
    const passage = this.passage(start, table, frame, inLink, outLink);
    if (passage.unknowns !== undefined && !this.quoting && !this.isAnswer) {
      const { tap } = this.core;
      const isAsked = this.fresh !== undefined || tap?.doubted !== undefined;
      const doubt = isAsked && doubtAbout(passage, this.passage.bind(this, start, table, frame, inLink, outLink));
      if (doubt) tap?.doubted?.(this.netns, doubt, frame);
      if (doubt && this.fresh !== undefined) reportDoubt(doubt);
    }
    this.mark = passage.mark;
    const flow = this.fresh ?? this.end?.flow;
    if (flow !== undefined && passage.flowMark !== (flow.mark ?? 0)) flow.mark = passage.flowMark;
    if (table === 'raw' && passage.state === 'UNTRACKED') {
      this.end = this.fresh = undefined;
      this.state = 'UNTRACKED';
    }
    return passage.trail;
  }

  /** The packet at the end of its way through a chain. */
  private passage(start: Trail, table: Stage, frame: Frame, inLink: Link, outLink: Link,
    assumed?: readonly number[]): Passage {
    const { end, fresh, state, mark, isBridged } = this;
    // The raw table comes before connection tracking.
    const isRaw = table === 'raw';
    const { source, target, protocol, transportAt } = this.family.headers(frame);
    return this.rules.walker.walk({ frame, source, target, protocol, transportAt, inLink, outLink, routes: this.routes,
      state: isRaw && state !== 'UNTRACKED' ? 'INVALID' : state, flow: isRaw ? undefined : fresh ?? end?.flow?.row,
      isReply: end?.reply === true, mark, flowMark: (fresh ?? end?.flow)?.mark ?? 0, isBridged,
      balanced: (fresh?.connection ?? end?.flow?.connection) !== undefined, trail: start, isByChance: false,
      isFirst: !this.core.limitsIcmp || assumed !== undefined, hits: undefined, unknowns: undefined, assumed });
  }

  private answer({ rule }: Trail, frame: Frame, inLink: Link): void {
    if (rule?.jump !== 'REJECT' || this.isAnswer) return;
    this.answerAsSent(frame, () => reject(this.answers!, this.family.headers(frame), frame, rule.number, inLink));
  }

  /** Lets `send` answer about the packet as its sender wrote it, so the answer needs no translation. */
  answerAsSent(frame: Frame, send: () => void): void {
    const sent = this.quoting ? undefined : this.fresh?.original ?? this.end?.tuple;
    const isChanged = this.fresh === undefined ? this.end?.newTarget !== undefined
      : changeOf(this.fresh.original, turned(this.fresh.reply), 'target', false) !== undefined;
    if (sent !== undefined && isChanged) {
      this.family.rewrite(frame, 'target', sent.target, isEcho(sent) ? sent.sourcePort : sent.targetPort);
    }
    this.isAnswer = true;
    send();
    this.isAnswer = false;
  }

  private refuse(trail: Trail, frame: Frame, inLink: Link): false {
    const { core } = this;
    this.answer(trail, frame, inLink);
    core.drop(this.netns, trail.isByChance ? 'filtered-by-chance' : 'filtered', frame, core.tap && trail.decider);
    return false;
  }
}
