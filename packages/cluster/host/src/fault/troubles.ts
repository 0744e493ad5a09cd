// What befalls parts of a machine while its power is on: containers killed or paused, links without a carrier, limits
// that are reached.

import type { ContainerRow } from '@netreel/engine';
import { LINK_KINDS, type LinkRow } from '@netreel/kernel';
import { type Machine, type Ticket, startOperation } from '@netreel/sim';
import { HOST_NETNS } from '../drivers/bridge.js';
import type { HostNode } from '../host.js';
import { isFrom, neighbourLimit } from './match.js';
import type { Restorer } from './restore.js';
import type { EffectOf, MachineEffect } from './effects/all.js';
import type { FaultRule } from './rule.js';
import { containersNamed, isNamed } from './named.js';

export class Troubles {
  /** The next time that a container is hit, by rule. */
  private readonly timers = new Map<string, Ticket>();
  /** Links that a rule took down, by rule. */
  private readonly silenced = new Map<string, number[]>();
  /** Containers that a rule paused, by rule: one that somebody else paused stays so. */
  private readonly frozen = new Map<string, string[]>();

  constructor(private readonly machine: Machine, private readonly host: () => HostNode,
    private readonly restorer: Restorer) {}

  begin(rule: string, effect: MachineEffect): void {
    switch (effect.kind) {
      case 'container': return this.hit(rule, effect);
      case 'link-down': return this.silence(rule, effect.link);
      case 'neighbour-limit': return this.limit();
      default: return;
    }
  }

  end(rule: string, effect: MachineEffect): void {
    if (effect.kind === 'container') {
      const timer = this.timers.get(rule);
      if (timer !== undefined) this.machine.cancel(timer);
      this.timers.delete(rule);
      this.thaw(rule);
    }
    if (effect.kind === 'neighbour-limit') this.limit();
    if (effect.kind !== 'link-down') return;
    for (const link of release(this.silenced, rule)) this.restore(link);
  }

  /** The rule began while the machine had no power: the containers that it names count as stopped by it. */
  beginWithoutPower(rule: string, effect: MachineEffect): void {
    if (effect.kind === 'container') this.keep(rule, effect);
  }

  /** The machine lost its power: what rules had done to it is gone with its timers. */
  forget(): void {
    this.timers.clear();
    this.silenced.clear();
    this.frozen.clear();
  }

  /** The machine was switched on again while the rule holds. */
  resume(rule: FaultRule): void {
    const { id, effect } = rule;
    if (!isFrom(rule, this.machine.name)) return;
    if (effect.kind === 'container' || effect.kind === 'link-down' || effect.kind === 'neighbour-limit') {
      this.begin(id, effect);
    }
  }

  private limit(): void {
    const { kernel, tables } = this.host();
    kernel.neighboursMost = neighbourLimit(tables.faults, this.machine.name);
  }

  private hit(rule: string, effect: EffectOf<'container'>): void {
    const { engine, faults, targets } = this.host();
    const rows = containersNamed(engine.tables, effect.container);
    this.keep(rule, effect);
    if (rows.length === 0 && [...engine.tables.containers.values()].some((row) => isNamed(row, effect.container))) {
      targets.note(rule, { kind: 'stopped container', name: effect.container });
    }
    if (effect.action === 'reset') targets.reportUnreached(effect.container, ['host']);
    for (const row of rows) {
      targets.note(rule, { kind: 'container', name: effect.container });
      if (effect.action === 'pause') this.freeze(rule, row.id);
      else if (this.strike(row, effect)) faults.noteMet(rule);
    }
    if (effect.everyNs === 0) return;
    this.timers.set(rule, this.machine.schedule(this.machine.now() + effect.everyNs, { fire: () => {
      this.thaw(rule);
      this.hit(rule, effect);
    } }, undefined));
  }

  /** Kills or stops a running container, or resets its connections. False if that did nothing. */
  private strike({ id, netns }: ContainerRow, { action, ports }: EffectOf<'container'>): boolean {
    const { engine, dockerd, kernel } = this.host();
    if (action === 'reset') return netns !== HOST_NETNS && (kernel.stack(netns)?.resetConnections(ports!) ?? 0) > 0;
    // As by the kernel that is out of memory: nobody meant it, so restart policies apply.
    if (action === 'kill') engine.port.signal({ container: id, exec: '' }, 'SIGKILL');
    else if (dockerd.answers) this.restorer.stop(id);
    // Without an engine nobody stops it, until the next engine stops all containers.
    else return false;
    return true;
  }

  private keep(rule: string, { container, restore }: EffectOf<'container'>): void {
    if (restore !== true) return;
    const { restorer } = this;
    const { tables, targets } = this.host();
    const rows = restorer.living(containersNamed(tables.engine, container));
    const isShared = restorer.share(rule, (row) => isNamed(row, container));
    restorer.keep(rule, rows);
    if (isShared || rows.length > 0) targets.note(rule, { kind: 'container', name: container });
  }

  private freeze(rule: string, container: string): void {
    // One that was killed while it was frozen runs again.
    const isPaused = this.host().tables.engine.containers.get(container)?.status === 'paused';
    const holdFrozen = (): void => {
      hold(this.frozen, rule, container);
      this.host().faults.noteMet(rule);
    };
    if (isPaused && isHeld(this.frozen, container)) holdFrozen();
    else startOperation<unknown>(this.host().engine.pauseContainer(container), (refusal) => {
      if (refusal === undefined) holdFrozen();
    });
  }

  private thaw(rule: string): void {
    for (const container of release(this.frozen, rule)) {
      startOperation<unknown>(this.host().engine.unpauseContainer(container), () => undefined);
    }
  }

  /** Whether the rule keeps a link down. */
  silences(rule: string): boolean {
    return this.silenced.has(rule);
  }

  private silence(rule: string, name: string): void {
    const { kernel, tables, targets } = this.host();
    const containers = containersNamed(tables.engine, name);
    // The end that is the host's: whoever is behind it keeps addresses and routes.
    const links = containers.length === 0 ? [kernel.linkByName(HOST_NETNS, name)]
      : containers.map(({ netns }) => kernel.link(kernel.linkByName(netns, 'eth0')?.peer ?? 0));
    for (const link of links) {
      if (link === undefined) continue;
      targets.note(rule, { kind: 'link', name });
      const held = isHeld(this.silenced, link.index);
      if (!held && (!link.up || (hasCable(link) && !link.carrier))) continue;
      hold(this.silenced, rule, link.index);
      if (held) continue;
      if (hasCable(link)) kernel.setCarrier(link, false);
      else kernel.setDown(link);
    }
  }

  private restore(index: number): void {
    const { kernel } = this.host();
    if (hasCable(kernel.link(index))) kernel.setCarrier(index, true);
    else kernel.setUp(index);
  }
}

function hold<T>(byRule: Map<string, T[]>, rule: string, item: T): void {
  byRule.set(rule, [...byRule.get(rule) ?? [], item]);
}

function isHeld<T>(byRule: ReadonlyMap<string, readonly T[]>, item: T): boolean {
  return [...byRule.values()].some((items) => items.includes(item));
}

/** Forgets what a rule held, and returns the part of it that no other rule holds. */
function release<T>(byRule: Map<string, T[]>, rule: string): readonly T[] {
  const items = byRule.get(rule) ?? [];
  byRule.delete(rule);
  return items.filter((item) => !isHeld(byRule, item));
}

const hasCable = (link: LinkRow | undefined): boolean =>
  link !== undefined && LINK_KINDS[link.kind].carrier === 'cable';
