// By the kind of node: a host, the overlay coordinator, the router.

import { hasRealLayers } from '@netreel/engine';
import type { GuestRuntime } from '@netreel/process';
import { type AnyRecord, type ContainedFailure, type Envelope, type FrameBytes, type Machine,
  needsSupervisor } from '@netreel/sim';
import { Frame, FramePool } from '@netreel/wire';
import type { ActivityObserver, FileUseObserver, FreeWorkObserver, RefusedWriteObserver } from './fault/activity.js';
import type { StormObserver } from './fault/storms.js';
import type { FaultMetObserver } from './fault/rule.js';
import { type FreeWorkNote, FreeWorkNotes } from './free-work-notes.js';
import type { Guests } from './guests.js';
import type { HostNode } from './host.js';
import type { OutsideNews, TellOutside } from './outside/news.js';
import { OverlayNode } from './overlay-node.js';
import { PoweredHost } from './power.js';
import { RouterNode } from './router-node.js';

export type LiveNode = HostNode | OverlayNode | RouterNode;

/** Shared among a lab's nodes. It bounds the messages that carry the notes to about 10 MB. */
const NOTES_MAX = 200_000;

/** Makes nodes for one process: they share one pool of frames, so that a frame passes between them without a copy. */
export class NodeMaker {
  readonly pool = new FramePool();
  /** By the node's index. */
  readonly nodes = new Map<number, LiveNode>();
  /** A host has power again: what is behind its index is another one now. */
  onReborn: ((node: number, host: HostNode) => void) | undefined;
  /** A bug ended something on a node, which lives on: for logs, and for tests, which fail by it. */
  onFailure: ((failure: ContainedFailure) => void) | undefined;

  /** What leaves a node for real programs; while a run is executed again nobody is there to hear it. */
  onOutside: ((node: number, news: OutsideNews) => void) | undefined;

  /** Whether the hosts that are made from now on note their free work, for `freeWorkOf`. */
  notesFreeWork = false;

  private readonly freeWork = new Map<number, FreeWorkNotes>();
  private readonly powered: PoweredHost[] = [];
  private observer: ActivityObserver | undefined = undefined;
  private metObserver: FaultMetObserver | undefined = undefined;
  /** The ids of the rules that have had an effect. */
  private readonly metRules = new Set<string>();

  constructor(private readonly guests: Guests = {}) {}

  /** Hears of the file calls and sends of containers' programs on all hosts, from now on. Undefined ends that. */
  set onActivity(observer: ActivityObserver | undefined) {
    this.observer = observer;
    for (const { programs } of this.powered) programs.observe(observer);
  }

  /** Applies to the hosts that exist. Undefined ends that. */
  set onFileUse(observer: FileUseObserver | undefined) {
    for (const { programs } of this.powered) programs.observeFileUses(observer);
  }

  /** Applies to the hosts that exist. */
  set onFreeWork(observer: FreeWorkObserver) {
    for (const { programs } of this.powered) programs.observeFreeWork(observer);
  }

  /** Applies to the hosts that exist. */
  set onRefusedWrite(observer: RefusedWriteObserver) {
    for (const { programs } of this.powered) programs.onRefusedWrite = observer;
  }

  /** Applies to the hosts that exist. */
  set onStorm(observer: StormObserver) {
    for (const { programs } of this.powered) programs.observeStorms(observer);
  }

  /** Hears once of each fault rule that has had an effect on any node, also before it was set. Undefined ends that. */
  set onFaultMet(observer: FaultMetObserver | undefined) {
    this.metObserver = observer;
    for (const ruleId of this.metRules) observer?.(ruleId);
  }

  become(machine: Machine): LiveNode {
    machine.onFailure = (failure) => {
      if (failure.error === this.guests.refusal) throw failure.error;
      this.onFailure?.(failure);
    };
    const powered = machine.lab.nodes[machine.index]!.kind === 'host' ? this.hostOn(machine) : undefined;
    const node = powered?.host ?? this.make(machine);
    node.faults.onMet = (ruleId) => this.noteMet(ruleId);
    machine.become(powered ?? node);
    this.nodes.set(machine.index, node);
    if (this.notesFreeWork && powered !== undefined) {
      const notes = new FreeWorkNotes(Math.ceil(NOTES_MAX / machine.lab.nodes.length));
      this.freeWork.set(machine.index, notes);
      powered.programs.observeFreeWork(notes);
    }
    return node;
  }

  /** The lab has ended, and no node executes again. Without this, users' running programs would keep it in memory. */
  close(): void {
    for (const node of this.nodes.values()) if (!(node instanceof OverlayNode)) node.processes.discard('lab-end');
    for (const runtime of this.guests.runtimes ?? []) runtime.close?.();
  }

  /** The inputs that end a node's connections with real programs, for a lab that goes on without those programs. */
  endings(index: number): readonly AnyRecord[] {
    const node = this.nodes.get(index)!;
    if (node instanceof OverlayNode) return [];
    const closed = [...node.outside.open().map((connection) => ({ type: 'OutsideClosed', connection, reset: true })),
      ...[...node.lines.shells].map((call) => ({ type: 'ShellSignalled', call, signal: 'SIGHUP' }))];
    return node instanceof RouterNode ? closed : [...closed,
      ...node.interfaces.open().map((lease) => ({ type: 'InterfacesReturned', lease })),
      ...node.realPrograms.open().map((program) => ({ type: 'ProgramEnded', program, status: 137 }))];
  }

  /** Undefined if some of the node's free work was not noted. Only a host has any. */
  freeWorkOf(index: number): readonly FreeWorkNote[] | undefined {
    return this.freeWork.get(index)?.notes;
  }

  /** The envelope has been written and goes on as bytes: its frame's buffer is free again. */
  release(envelope: Envelope): void {
    const { frame } = envelope.body as { frame?: FrameBytes };
    if (frame instanceof Frame) this.pool.release(frame);
  }

  private noteMet(ruleId: string): void {
    if (this.metRules.has(ruleId)) return;
    this.metRules.add(ruleId);
    this.metObserver?.(ruleId);
  }

  private hostOn(machine: Machine): PoweredHost {
    const guests = needsSupervisor(machine.lab) ? this.guests : this.untilRealImage(machine.index);
    const powered = new PoweredHost(machine, this.pool, guests, this.tellerOf(machine));
    this.powered.push(powered);
    if (this.observer !== undefined) powered.programs.observe(this.observer);
    powered.onReborn = (host) => {
      this.nodes.set(machine.index, host);
      this.onReborn?.(machine.index, host);
    };
    return powered;
  }

  /** A host runs machine code only once it has pulled a real image, for the version that a tag names. */
  private untilRealImage(index: number): Guests {
    const { runtimes } = this.guests;
    const hasRealImage = (): boolean => {
      const { engine } = (this.nodes.get(index) as HostNode).tables;
      return engine.images.values().some((image) => hasRealLayers(engine, image));
    };
    const guarded = (runtime: GuestRuntime): GuestRuntime =>
      Object.assign(Object.create(runtime) as GuestRuntime, { programFor: (executable) =>
        (executable.kind === 'binary' && hasRealImage() ? runtime.programFor(executable) : undefined),
      } satisfies GuestRuntime);
    return runtimes === undefined ? this.guests
      : { ...this.guests, runtimes: runtimes.map((each) => (each.needsRealImages === true ? guarded(each) : each)) };
  }

  private make(machine: Machine): LiveNode {
    return machine.lab.nodes[machine.index]!.kind === 'overlay' ? new OverlayNode(machine, this.pool)
      : new RouterNode(machine, this.pool, this.tellerOf(machine), this.guests.runtimes);
  }

  private tellerOf({ index }: Machine): TellOutside {
    return (news) => this.onOutside?.(index, news);
  }
}
