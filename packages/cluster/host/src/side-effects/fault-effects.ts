// The side effects of a node's faults, and the nodes with which its programs exchange packets. Together they tell
// whether a fault has touched a workload's servers at all.

import { type AnyRecord, type Machine, isRecord } from '@netreel/sim';
import { DNS_PORT, type Frame } from '@netreel/wire';
import { hasTrait, isAboutTraffic, strikesAlways } from '../fault/effects/all.js';
import { isFrom } from '../fault/match.js';
import type { FaultRule } from '../fault/rule.js';
import { type FaultRules, ruleOf } from '../fault/tables.js';
import { targetsOf } from '../fault/targets.js';
import { Traffic } from '../fault/traffic.js';
import { hostEvents } from '../records.js';
import type { SideEffect } from './kinds.js';

/** A rule that spares or only delays packets has blocked a path once it has kept so many in a row. */
const BLOCKING_RUN = 3;

export class FaultEffects {
  /** By rule: the kinds and places of the effects that are recorded. */
  private readonly recorded = new WeakMap<FaultRule, Set<string>>();
  /** The pairs of nodes that have talked, as `origin * nodes + target`. */
  private readonly pairs = new Set<number>();

  constructor(
    private readonly machine: Machine,
    private readonly rules: FaultRules,
    private readonly emit: (effect: SideEffect) => void,
    hasContainer: (reference: string) => boolean,
  ) {
    for (const rule of rules.values()) {
      const isHere = targetsOf(rule).every(({ kind, name }) => kind !== 'container' || hasContainer(name));
      if (isHere && isFrom(rule, machine.name) && !hasTrait(rule, 'isMomentary')) this.noteMachineFault(rule);
    }
  }

  see(event: AnyRecord): void {
    if (isRecord(hostEvents, event, 'FaultTargetFound')) this.noteMachineFault(this.rules.get(event.rule)!);
    if (!isRecord(hostEvents, event, 'FaultAdded')) return;
    const rule = this.rules.get(ruleOf(event.rule).id)!;
    if (targetsOf(rule).length === 0 && isFrom(rule, this.machine.name)) this.noteMachineFault(rule);
  }

  /** A rule has dropped or held back `run` messages in a row between these nodes. A switch's link has no nodes. */
  noteKept(rule: FaultRule, nodes: readonly string[], run: number): void {
    this.recordOnce(rule, 'disturbed', nodes);
    const dropsAll = strikesAlways(rule) && !hasTrait(rule, 'isBearable');
    if (dropsAll || run >= BLOCKING_RUN) this.recordOnce(rule, 'blocked', nodes);
  }

  /** A frame crosses the underlay. Lookups, ARP and a swarm's own messages join all nodes, and do not count. */
  noteFrame(origin: number, target: number, body: AnyRecord & { readonly frame: Frame }, tunnelPort: number): void {
    const { nodes } = this.machine.lab;
    const pair = origin * nodes.length + target;
    if (this.pairs.has(pair) || isGroupAddressed(body.frame)) return;
    const traffic = new Traffic(body, body.frame, tunnelPort);
    const { protocol, sourcePort, targetPort } = traffic.packets().at(-1) ?? {};
    if (!traffic.isData || protocol === 'arp' || protocol === 'icmp' || [sourcePort, targetPort].includes(DNS_PORT))
      return;
    this.pairs.add(pair);
    this.emit({ kind: 'talked', nodes: [nodes[origin]!.name, nodes[target]!.name] });
  }

  private noteMachineFault(rule: FaultRule): void {
    if (isAboutTraffic(rule) || 'workload' in rule.effect) return;
    const nodes = [this.machine.name];
    this.recordOnce(rule, 'disturbed', nodes);
    if (!hasTrait(rule, 'isMomentary')) this.recordOnce(rule, 'blocked', nodes);
  }

  private recordOnce(rule: FaultRule, kind: SideEffect['kind'], nodes: readonly string[]): void {
    const recorded = this.recorded.get(rule) ?? new Set();
    const key = [kind, ...nodes].join(' ');
    if (recorded.has(key)) return;
    this.recorded.set(rule, recorded.add(key));
    this.emit({ kind, rule: rule.id, nodes });
  }
}

/** IEEE 802: the lowest bit of the first byte marks broadcasts and multicasts. */
const isGroupAddressed = ({ buffer, start }: Frame): boolean => (buffer[start]! & 1) === 1;
