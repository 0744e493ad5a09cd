// A host as a machine in a rack: it may lose its power, stand still, have a clock that goes wrong. Each time it is
// switched on it lives anew, as a HostNode, with what was on its disk.

import type { AnyRecord, Behaviour, Envelope, FrameBytes, Machine, SimTime } from '@netreel/sim';
import { Frame, type FramePool } from '@netreel/wire';
import { Faults, type MachineFaults } from './fault/faults.js';
import { isFrom } from './fault/match.js';
import { choicesFor } from './fault/power-loss.js';
import { ProgramFaults } from './fault/programs.js';
import { Restorer } from './fault/restore.js';
import { type EffectOf, type MachineEffect, type NameEffect, declarationOf, hasTrait } from './fault/effects/all.js';
import type { FaultSite } from './fault/effects/declaration.js';
import type { FaultRule } from './fault/rule.js';
import type { Guests } from './guests.js';
import { HostNode } from './host.js';
import type { TellOutside } from './outside/news.js';
import { type StorageChanged, fileEventOf } from './shared-storage.js';
import { isNotice } from './shortcuts.js';
import { type HostTables, evolveHost } from './tables.js';
import { FileCallTriggers } from './fault/triggers.js';
import { Troubles } from './fault/troubles.js';

type EffectKind = (MachineEffect | NameEffect)['kind'];

/** Last records that a caller waits for, by the record that made the call. */
const ENDS = { ApiCalled: 'ApiAnswered', HostCommanded: 'HostCommandEnded', ShellOpened: 'HostCommandEnded' } as const;
const isCall = (type: string): type is keyof typeof ENDS => type in ENDS;

export class PoweredHost implements Behaviour, MachineFaults {
  host: HostNode;
  /** Follows `holding`, since every envelope asks for it. */
  hasPower = true;
  /** Called with each new life but the first. */
  onReborn: ((host: HostNode) => void) | undefined;
  readonly programs: ProgramFaults;
  private readonly tables: HostTables;
  private readonly faults: Faults;
  private readonly troubles: Troubles;
  private readonly restorer: Restorer;
  private readonly triggers: FileCallTriggers;
  /** Rules of each kind that hold now: what two of them do ends with the last. */
  private readonly holding = new Map<EffectKind, Set<string>>();
  /** By rule: the function that ends an effect which its declaration has begun. */
  private readonly endings = new Map<string, () => void>();
  /** Who waits for an answer, and the kind of their call. */
  private readonly waiting = new Map<number, keyof typeof ENDS>();

  constructor(private readonly machine: Machine, private readonly pool: FramePool, private readonly guests: Guests,
    private readonly tellOutside: TellOutside) {
    this.host = new HostNode(machine, pool, guests, tellOutside, undefined);
    this.tables = this.host.tables;
    this.faults = this.host.faults;
    this.faults.own = this;
    this.host.dockerd.onGone = () => this.engineGone();
    this.restorer = new Restorer(machine, () => this.host, () => this.hasPower);
    this.troubles = new Troubles(machine, () => this.host, this.restorer);
    this.triggers = new FileCallTriggers(machine, () => this.host, this.restorer);
    this.programs = new ProgramFaults(machine, () => this.host, this.triggers);
  }

  boot(): void {
    this.host.boot();
  }

  isOutside({ type }: AnyRecord): boolean {
    return type === 'FaultOrdered' || type === 'FaultLifted' || type === 'LeaderAsked' || type === 'StorageChanged'
      || type === 'SideEffectsRequested' || isNotice(type);
  }

  onInput(body: AnyRecord): void {
    if (this.faults.sideEffects.takes(body, this.tables)) return;
    if (this.isOutside(body)) {
      if (!this.faults.onInput(body)) this.host.workloads.takes(body);
      return;
    }
    this.note(body);
    const { call } = body as unknown as { call: number };
    if (isCall(body.type)) {
      if (!this.hasPower) this.hangUp(call, body.type, true);
      else if (body.type === 'ApiCalled' && !this.host.dockerd.answers) return this.refuse(call);
    }
    if (this.hasPower) this.host.onInput(body);
    else this.host.workloads.takes(body);
  }

  /** Keeps who waits for an answer. */
  private note(body: AnyRecord): void {
    const { call } = body as unknown as { call: number };
    if (isCall(body.type)) this.waiting.set(call, body.type);
    // Nobody is left who could be hung up on.
    if (body.type === 'ApiAbandoned') this.waiting.delete(call);
  }

  onEnvelope(envelope: Envelope): void {
    if (envelope.body.type === 'StorageChanged') {
      const event = fileEventOf(envelope.body as StorageChanged);
      this.host.engine.files.host.disk.applyRemote(event, () => this.machine.emit(event));
      return;
    }
    if (this.hasPower) {
      this.host.onEnvelope(envelope);
      return;
    }
    this.host.uplink.shortcuts.hear(envelope);
    const { frame } = envelope.body as { frame?: FrameBytes };
    if (!(frame instanceof Frame)) return;
    const [rule = ''] = this.holders('power-loss');
    this.host.uplink.onFaulted?.(rule, this.machine.index, frame);
    this.pool.release(frame);
  }

  evolve(event: AnyRecord, at: SimTime): void {
    if (event.type === 'ApiAnswered' || event.type === 'HostCommandEnded') {
      this.waiting.delete((event as unknown as { call: number }).call);
    }
    evolveHost(this.tables, event, at);
  }

  changed(): void {
    this.host.faultsChanged();
    this.programs.changed();
    if (this.hasPower) this.host.targets.look();
  }

  placesChanged(): void {
    this.programs.containersChanged();
    for (const rule of this.tables.faults.values()) {
      if (this.holding.get(rule.effect.kind as EffectKind)?.has(rule.id)) this.noteHostMet(rule);
    }
  }

  began(rule: FaultRule, effect: MachineEffect | NameEffect): void {
    if (this.meetsHost(rule)) this.faults.countHit(rule.id);
    this.noteHostMet(rule);
    const end = declarationOf(effect).begin?.(effect, this.siteOf(rule));
    if (end) this.endings.set(rule.id, end);
    if (effect.kind === 'power-loss' && effect.restore === true) this.restorer.keep(rule.id, this.restorer.living());
    const held = this.isHeld(effect.kind);
    this.holders(effect.kind).add(rule.id);
    this.hasPower = !this.isHeld('power-loss');
    switch (effect.kind) {
      case 'power-loss': if (!held) this.losePower(rule.id, effect); return;
      case 'pause': this.machine.standStill(); return;
      case 'clock': this.machine.runClock(effect.ratePpm); return;
      case 'dns': this.host.dockerd.nameFaults.began(rule); return;
      case 'engine-killed': if (!held && this.hasPower) this.host.dockerd.kill(); return;
      default:
        if (this.hasPower) this.troubles.begin(rule.id, effect);
        else this.troubles.beginWithoutPower(rule.id, effect);
        if (effect.kind !== 'link-down') return;
        if (this.meetsHost(rule)) this.faults.countHit(rule.id);
        this.noteHostMet(rule);
    }
  }

  ended(rule: FaultRule, effect: MachineEffect | NameEffect): void {
    this.holders(effect.kind).delete(rule.id);
    this.hasPower = !this.isHeld('power-loss');
    // The containers outlive their engine, and the next engine stops them.
    if (effect.kind === 'engine-killed' && effect.restore === true) this.restorer.keep(rule.id, this.restorer.living());
    this.endings.get(rule.id)?.();
    this.endings.delete(rule.id);
    this.undo(rule, effect);
    this.restorer.release(rule.id);
  }

  private undo(rule: FaultRule, effect: MachineEffect | NameEffect): void {
    const held = this.isHeld(effect.kind);
    switch (effect.kind) {
      case 'power-loss': if (!held) this.boots(); return;
      case 'pause': if (!held) this.machine.goOn(); return;
      case 'clock': this.machine.runClock(this.clockRate()); return;
      case 'dns': this.host.dockerd.nameFaults.ended(rule); return;
      case 'engine-killed':
        if (!held && this.hasPower) this.host.restartDockerd(() => this.restorer.engineReturned());
        return;
      default: if (this.hasPower) this.troubles.end(rule.id, effect);
    }
  }

  /** Whether a rule acts on the whole host now. A second power loss keeps it down. */
  private meetsHost(rule: FaultRule): boolean {
    return (hasTrait(rule, 'isHostWide') || this.troubles.silences(rule.id))
      && (this.hasPower || rule.effect.kind === 'power-loss');
  }

  /** Such a rule has an effect on the containers that run there. */
  private noteHostMet(rule: FaultRule): void {
    if (this.meetsHost(rule) && this.restorer.living().length > 0) this.faults.noteEffect(rule.id);
  }

  private engineGone(): void {
    for (const [call, kind] of [...this.waiting]) if (kind === 'ApiCalled') this.refuse(call);
  }

  /** The engine's socket is there, and nobody behind it. */
  private refuse(call: number): void {
    this.unanswered(call, 'unix:///var/run/docker.sock');
  }

  private unanswered(call: number, address: string): void {
    const message = `Cannot connect to the Docker daemon at ${address}. Is the docker daemon running?`;
    this.machine.emit({ type: 'ApiAnswered', call, status: 0, body: { message }, output: [], content: null,
      headers: null } as unknown as AnyRecord);
  }

  private losePower(rule: string, { unsynced = this.machine.lab.unsynced ?? 'lost' }: EffectOf<'power-loss'>): void {
    this.host.engine.files.loseUnsynced(choicesFor(unsynced, this.machine.random(`fault/${rule}/disk`)));
    this.machine.emit({ type: 'PowerLost' });
    this.host.uplink.meter?.powerLost();
    this.host.kernel.streams?.powerLost();
    this.host.uplink.shortcuts.onPacketsBegan = this.host.uplink.shortcuts.onObstaclesChanged = undefined;
    // What came while the machine stood still is lost with it, and whoever sent it is told.
    this.host.workloads.powerLost();
    for (const body of this.machine.forgetTimers()) if (!this.host.workloads.takes(body)) this.note(body);
    this.troubles.forget();
    for (const part of [this.restorer, this.triggers, this.programs]) part.powerLost();
    this.host.processes.discard('power-loss');
    for (const [call, kind] of [...this.waiting]) this.hangUp(call, kind, false);
  }

  private boots(): void {
    this.machine.emit({ type: 'PowerReturned' });
    this.tellOutside({ kind: 'restarted' });
    const earlier = this.host;
    this.host = new HostNode(this.machine, this.pool, this.guests, this.tellOutside, this.faults, this.tables,
      earlier.uplink.shortcuts, earlier.workloads);
    this.host.dockerd.onGone = () => this.engineGone();
    this.onReborn?.(this.host);
    this.programs.changed();
    this.host.reboot(earlier);
    // Faults of what is inside hold for the new life as well.
    for (const rule of this.tables.faults.values()) {
      this.troubles.resume(rule);
      if (isFrom(rule, this.machine.name) && this.meetsHost(rule)) this.faults.countHit(rule.id);
    }
    if (this.isHeld('engine-killed')) this.host.dockerd.kill();
    this.restorer.engineReturned();
  }

  /** Nobody answers any more: what the other end of the line is told. */
  private hangUp(call: number, kind: keyof typeof ENDS, fresh: boolean): void {
    const { name } = this.machine;
    if (kind === 'ApiCalled') return this.unanswered(call, `tcp://${name}:2375`);
    const stderr = fresh ? `ssh: connect to host ${name} port 22: No route to host\n`
      : `Connection to ${name} closed by remote host.\n`;
    this.machine.emit({ type: 'HostCommandEnded', call, exitCode: 255, stdout: '', stderr } as AnyRecord);
  }

  private siteOf(rule: FaultRule): FaultSite {
    const { machine, host, hasPower } = this;
    return { rule, machine, host, hasPower, draws: () => machine.random(`fault/${rule.id}/effect`),
      record: (detail) => {
        machine.emit({ type: 'FaultStruck', rule: rule.id, detail } as AnyRecord);
        this.faults.noteMet(rule.id);
      } };
  }

  /** Of the rules about the clock the last one holds. */
  private clockRate(): number {
    let ratePpm = 1_000_000;
    for (const { id, effect } of this.tables.faults.values()) {
      if (effect.kind === 'clock' && this.holders('clock').has(id)) ratePpm = effect.ratePpm;
    }
    return ratePpm;
  }

  private isHeld(kind: EffectKind): boolean {
    return this.holders(kind).size > 0;
  }

  private holders(kind: EffectKind): Set<string> {
    let holders = this.holding.get(kind);
    if (holders === undefined) this.holding.set(kind, holders = new Set());
    return holders;
  }
}
