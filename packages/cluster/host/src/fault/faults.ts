// The faults of one node: takes orders, lets rules go when their time is over, and says what becomes of a message.

import { type AnyRecord, type Draws, FlowDraws, MILLISECOND, type Machine, NEVER, type SimTime,
  assert, hasTrace } from '@netreel/sim';
import { type Frame, linkLocalOf } from '@netreel/wire';
import { Fabric } from '../fabric.js';
import { SideEffectRecorder } from '../side-effects/recorder.js';
import { type Fate, type Strike, strikeOf, unharmed } from './fate.js';
import { Hits } from './hits.js';
import { LostEndpoints } from './lost-endpoints.js';
import { type KnownNetwork, isBetween, isFrom, isOnPath, matcherOf } from './match.js';
import { type MachineEffect, type NameEffect, type TrafficEffect, isAboutTraffic } from './effects/all.js';
import { type ReplayPlace, isInOutage, replayStrike } from './replay.js';
import { STRUCK_SUFFIX } from '../records.js';
import type { FaultMetObserver, FaultRule } from './rule.js';
import { type FaultRules, isOfFault, ruleOf } from './tables.js';
import type { Traffic } from './traffic.js';

/** What a node does about faults that befall the machine itself. */
export interface MachineFaults {
  /** Rules came or went. */
  changed(): void;
  /** A container has started or has a new name. */
  placesChanged?(): void;
  began(rule: FaultRule, effect: MachineEffect | NameEffect): void;
  ended(rule: FaultRule, effect: MachineEffect | NameEffect): void;
}

/** A rule that is asked on one path, with its memory of that path. */
interface Asked {
  readonly rule: FaultRule;
  readonly matches: (traffic: Traffic) => boolean;
  readonly draws: FlowDraws<Traffic>;
  readonly strike: Strike;
  readonly hits: Hits;
  readonly backlog: SimTime[];
  /** How many messages in a row it has dropped, damaged or held back. */
  keptRun: number;
}

type TrafficRule = FaultRule & { readonly effect: TrafficEffect };

const PPM = 1_000_000;
/** TCP takes a segment for lost that is delayed so long: TCP_RTO_MIN. */
const HELD_BACK_NS = 200 * MILLISECOND;

/** The names of the NICs by which a message leaves and arrives. */
export type NicNames = readonly [sender: string, receiver: string];
const FIRST_NICS: NicNames = ['eth0', 'eth0'];

function isOnNics({ from, to, traffic: { interfaces } }: FaultRule, [sender, receiver]: NicNames): boolean {
  return interfaces === undefined || ((from.length > 0 || to.length === 0) && interfaces.includes(sender))
    || ((to.length > 0 || from.length === 0) && interfaces.includes(receiver));
}

const queueKey = (path: string, { traffic }: FaultRule): string => `${path} ${JSON.stringify(traffic)}`;

export class Faults {
  /** By path: what is asked there, in the order of the rules. */
  private readonly paths = new Map<string, readonly Asked[]>();
  /** By rule and path: another rule that comes or goes makes nobody forget. */
  private readonly memories = new Map<string, Map<string, Asked>>();
  private readonly counts = new Map<string, number>();
  private readonly hits = new WeakMap<FaultRule, Hits>();
  /** The queues of ended `bandwidth` rules. The next such rule for the same path and traffic continues one. */
  private readonly backlogs = new Map<string, SimTime[]>();
  /** Whom faults of the machine itself concern. */
  own: MachineFaults | undefined = undefined;
  /** Set in a frozen copy of a lab: rules no longer end or change with the time. */
  frozenAt: SimTime | undefined = undefined;
  /** Set once a rule has come, and in a lab whose links have traces. */
  private hasBegun: boolean;
  /** In a frozen copy: the ids of the rules and links that its probes have met. */
  readonly probedRules = new Set<string>();
  /** Like the rules, it outlasts a loss of power. */
  readonly sideEffects: SideEffectRecorder;
  readonly lostEndpoints: LostEndpoints;

  constructor(private readonly machine: Machine, readonly rules: FaultRules,
    private readonly networks: () => Iterable<KnownNetwork> = () => []) {
    this.sideEffects = new SideEffectRecorder(machine);
    this.lostEndpoints = new LostEndpoints(machine);
    this.hasBegun = machine.lab.underlay.links?.some(hasTrace) ?? false;
  }

  /** For onlookers alone: a rule changed bytes of a frame. */
  onCorrupted: ((frame: Frame) => void) | undefined = undefined;
  onMet: FaultMetObserver | undefined = undefined;
  /** A rule came or went. */
  onChanged: () => void = () => undefined;
  onAdded: (rule: FaultRule) => void = () => undefined;

  /** A rule has had an effect on something that is no message. */
  readonly noteMet: FaultMetObserver = (id) => {
    this.countHit(id);
    this.noteEffect(id);
  };

  /** The answer can show what a fault has done to the control plane. */
  noteStoreConsulted(): void {
    if (this.hasBegun) this.machine.emit({ type: 'StoreConsulted' });
  }

  noteEffect(id: string): void {
    this.onMet?.(id.endsWith(STRUCK_SUFFIX) ? id.slice(0, -STRUCK_SUFFIX.length) : id);
  }

  /** A rule has met its target, whether or not a program notices. */
  countHit(id: string): void {
    const rule = this.rules.get(id);
    if (this.frozenAt !== undefined) this.probedRules.add(id);
    else if (rule !== undefined) this.hitsOf(rule).add('work');
  }

  private hitsOf(rule: FaultRule): Hits {
    if (!this.hits.has(rule)) this.hits.set(rule, new Hits(this.machine, rule));
    return this.hits.get(rule)!;
  }

  /** A message counts if it fits the rule, even if chance spares it. Headers are read only until one is work. */
  private countMessage({ rule, hits }: Asked, traffic: Traffic, receiver: string | undefined): void {
    const isFrozen = this.frozenAt !== undefined;
    if (hits.hasMetWork && !isFrozen) return hits.add('work');
    if (rule.traffic.protocol !== 'arp' && this.isBackgroundArp(traffic, receiver)) return;
    if (!isFrozen) hits.add(traffic.hitKind);
    else if (traffic.isData) this.probedRules.add(rule.id);
  }

  /** No work waits for the upkeep of neighbours, or for a broadcast's copy to a node that it does not ask for. */
  isBackgroundArp(traffic: Traffic, receiver: string | undefined): boolean {
    if (traffic.frame?.isNeighbourUpkeep === true) return true;
    const asked = receiver === undefined ? undefined : traffic.askedAddress;
    if (asked === undefined) return false;
    const { lab } = this.machine;
    return Fabric.of(lab).ports.flat().some(({ node, address, address6, mac }) => lab.nodes[node]!.name !== receiver
      && (asked === address || asked === address6 || asked === linkLocalOf(mac)));
  }

  /** Takes an order about faults; false when the input is about something else. */
  onInput(input: AnyRecord): boolean {
    if (input.type === 'FaultOrdered') {
      const rule = ruleOf((input as unknown as { rule: unknown }).rule);
      const { effect } = rule;
      this.add(effect.kind === 'replay' ? { ...rule, effect: { ...effect, beganAt: this.machine.trueNow() } } : rule);
      return true;
    }
    if (input.type !== 'FaultLifted') return false;
    const { id } = input as unknown as { id: string };
    for (const each of [...this.rules.keys()]) if (isOfFault(each, id)) this.remove(each);
    return true;
  }

  /** For a copy of the lab that is probed. */
  freeze(): void {
    const { machine } = this;
    this.frozenAt = machine.trueNow();
    for (const rule of [...this.rules.values()]) {
      if (rule.effect.kind !== 'replay' || !isInOutage(rule.effect, machine.lab, this.frozenAt)) continue;
      const effect = { ...rule.effect, isInOutage: true };
      machine.emit({ type: 'FaultAdded', rule: { ...rule, effect } } as AnyRecord);
    }
  }

  /** Whether a rule is about either direction between two nodes, or about one of the two machines. */
  isAnyBetween(one: string, other: string): boolean {
    return this.rules.size > 0 && this.rules.values().some((rule) => isBetween(rule, one, other));
  }

  /** What becomes of a message on the underlay; undefined when no rule is for this path. */
  onUnderlay(target: string, traffic: Traffic, sender = this.machine.name, nics = FIRST_NICS): Fate | undefined {
    return this.fateOn(sender === this.machine.name ? target : `${sender}>${target}`, [sender, target],
      (rule) => rule.inside === undefined && isOnPath(rule, sender, target), traffic, (rule) => isOnNics(rule, nics));
  }

  /** The same on a link of a switch; `isThere` says whether a rule names it. */
  onLink(link: string, isThere: (rule: FaultRule) => boolean, traffic: Traffic): Fate | undefined {
    return this.fateOn(`link/${link}`, [], isThere, traffic);
  }

  /** The same at a place inside of the node; `isThere` says whether a rule names it, `concerns` this message. */
  inside(place: string, isThere: (rule: FaultRule) => boolean, traffic: Traffic,
    concerns?: (rule: FaultRule) => boolean): Fate | undefined {
    return this.fateOn(`inside/${place}`, [this.machine.name], (rule) => rule.inside !== undefined
      && isFrom(rule, this.machine.name) && isThere(rule), traffic, concerns);
  }

  /** Something that rules name has changed, such as the container behind a link. */
  placesChanged(): void {
    for (const path of [...this.paths.keys()]) if (path.startsWith('inside/')) this.paths.delete(path);
    this.own?.placesChanged?.();
  }

  /** Also for a rule that follows from another on this node alone. */
  add(rule: FaultRule): void {
    const { machine } = this;
    if (this.rules.has(rule.id)) this.remove(rule.id);
    this.hasBegun = true;
    machine.emit({ type: 'FaultAdded', rule } as unknown as AnyRecord);
    this.onChanged();
    this.paths.clear();
    if (rule.until < NEVER) {
      machine.schedule(rule.until, { outside: true, fire: () => {
        if (this.rules.get(rule.id) === rule && this.frozenAt === undefined) this.remove(rule.id);
      } }, undefined);
    }
    this.own?.changed();
    this.onAdded(rule);
    if (this.suffers(rule)) this.own!.began(rule, rule.effect);
  }

  private remove(id: string): void {
    const rule = this.rules.get(id);
    assert(rule !== undefined, `no fault rule ${id} to remove`);
    this.hits.get(rule)?.record();
    this.machine.emit({ type: 'FaultRemoved', id } as AnyRecord);
    this.onChanged();
    this.counts.delete(id);
    this.keepBacklogs(rule);
    this.memories.delete(id);
    this.paths.clear();
    this.own?.changed();
    if (this.suffers(rule)) this.own!.ended(rule, rule.effect);
  }

  private keepBacklogs(rule: FaultRule): void {
    if (rule.effect.kind !== 'bandwidth') return;
    const { backlogs } = this;
    for (const [path, { backlog }] of this.memories.get(rule.id) ?? []) backlogs.set(queueKey(path, rule), backlog);
    for (const [key, backlog] of backlogs) if ((backlog.at(-1) ?? 0) <= this.machine.now()) backlogs.delete(key);
  }

  private takeBacklog(path: string, rule: FaultRule): SimTime[] {
    if (rule.effect.kind !== 'bandwidth') return [];
    const key = queueKey(path, rule);
    const backlog = this.backlogs.get(key) ?? [];
    this.backlogs.delete(key);
    return backlog;
  }

  private suffers(rule: FaultRule): rule is FaultRule & { readonly effect: MachineEffect | NameEffect } {
    return this.own !== undefined && !isAboutTraffic(rule) && isFrom(rule, this.machine.name);
  }

  private fateOn(path: string, nodes: readonly string[], isFor: (rule: FaultRule) => boolean, traffic: Traffic,
    concerns?: (rule: FaultRule) => boolean): Fate | undefined {
    let asked = this.paths.get(path);
    if (asked === undefined) {
      asked = [...this.rules.values()].filter(isAboutTraffic).filter(isFor)
        .map((rule) => this.askedOn(path, nodes, rule));
      this.paths.set(path, asked);
    }
    if (asked.length === 0) return undefined;
    const fate = unharmed();
    for (const each of asked) {
      const { rule, matches, draws, strike, keptRun } = each;
      if (concerns?.(rule) === false || !matches(traffic)) continue;
      this.countMessage(each, traffic, nodes[1]);
      each.keptRun = 0;
      draws.select(traffic, this.machine.now());
      if (rule.chancePpm < PPM && !draws.chance(rule.chancePpm, PPM)) continue;
      const { delayNs } = fate;
      const copies = fate.copies.length;
      strike(traffic, fate, this.machine.now());
      const isHarmed = fate.lostTo !== '' || rule.effect.kind === 'corrupt';
      if (isHarmed || fate.delayNs > delayNs || fate.copies.length > copies) this.noteEffect(rule.id);
      if (isHarmed || fate.delayNs - delayNs >= HELD_BACK_NS) {
        each.keptRun = keptRun + 1;
        each.hits.noteHeldBack();
        this.sideEffects.faults?.noteKept(rule, nodes, each.keptRun);
      }
      if (rule.effect.kind === 'corrupt' && traffic.frame !== undefined) this.onCorrupted?.(traffic.frame);
      this.countDown(rule);
      if (fate.lostTo !== '') break;
    }
    return fate;
  }

  /** The rule has struck a call or a connection. */
  struck(rule: FaultRule): void {
    this.noteMet(rule.id);
    this.countDown(rule);
  }

  /** A rule with a count goes after its last strike. */
  private countDown(rule: FaultRule): void {
    if (rule.count === 0) return;
    const count = (this.counts.get(rule.id) ?? 0) + 1;
    this.counts.set(rule.id, count);
    if (count >= rule.count && this.rules.has(rule.id)) this.remove(rule.id);
  }

  private askedOn(path: string, nodes: readonly string[], rule: TrafficRule): Asked {
    let memories = this.memories.get(rule.id);
    if (memories === undefined) this.memories.set(rule.id, memories = new Map());
    let asked = memories.get(path);
    if (asked === undefined) memories.set(path, asked = this.firstAsked(path, nodes, rule));
    return asked;
  }

  private firstAsked(path: string, nodes: readonly string[], rule: TrafficRule): Asked {
    const draws = new FlowDraws<Traffic>(this.machine.random(`fault/${rule.id}/${path}`), ({ drawKey }) => drawKey);
    // At a container's link the place tells the network: the frame is in no tunnel there.
    const { networks: _networks, ...anyNetwork } = rule.traffic;
    const traffic = rule.inside === undefined ? rule.traffic : anyNetwork;
    const backlog = this.takeBacklog(path, rule);
    const { effect } = rule;
    const strike = effect.kind === 'replay' ? replayStrike(effect, this.replayPlace(rule, nodes, draws))
      : strikeOf(rule, effect, draws, backlog);
    return { rule, matches: matcherOf(traffic, this.networks), draws, strike, backlog, keptRun: 0,
      hits: this.hitsOf(rule) };
  }

  private replayPlace({ id }: FaultRule, nodes: readonly string[], draws: Draws): ReplayPlace {
    const { machine } = this;
    const { lab } = machine;
    const [sender, target] = nodes.map((node) => lab.nodes.findIndex(({ name }) => name === node));
    return { lab, draws, latencyNs: target === undefined ? 0 : machine.underlay.delayNs(sender!, target),
      now: () => machine.trueNow(), frozenAt: () => this.frozenAt, lose: (fate) => { fate.lostTo = id; },
      isWork: (traffic) => traffic.isData && !this.isBackgroundArp(traffic, nodes[1]),
      noteOutage: (until) => machine.emit({ type: 'OutageMet', rule: id, until } as AnyRecord) };
  }
}
