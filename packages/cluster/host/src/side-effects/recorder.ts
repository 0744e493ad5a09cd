// Records what commands and faults do to the servers of a node, once a checked workload has asked for it.
// The judge of that workload then knows which step can have changed its data, without reading any command.

import type { ApiRequest } from '@netreel/docker-api';
import { type EngineEvent, type EngineTables, engineEvents, isRunning } from '@netreel/engine';
import type { KernelEvent } from '@netreel/kernel';
import type { ProcessIo, TracingPort } from '@netreel/process';
import { type AnyRecord, type Machine, type SimTime, isRecord, isRecordIn } from '@netreel/sim';
import type { StoreTables } from '@netreel/swarm';
import type { FaultRules } from '../fault/tables.js';
import { containersEvenIfStopped } from '../fault/named.js';
import { hostEvents, hostInputs } from '../records.js';
import { CommandTracer } from './command-tracer.js';
import { FaultEffects } from './fault-effects.js';
import type { SideEffect } from './kinds.js';
import { Servers } from './servers.js';
import { TaskDecisions, recordEffect } from './task-decisions.js';

/** The events by which `ip`, `tc`, `iptables` and `nft` change where packets get. */
const NETWORK_CHANGES: ReadonlySet<string> = new Set<KernelEvent['type']>([
  'LinkDown',
  'LinkDeleted',
  'LinkMtuSet',
  'AddressDeleted',
  'RouteAdded',
  'RouteDeleted',
  'QdiscAdded',
  'QdiscChanged',
  'TrafficClassSet',
  'PolicySet',
  'RuleAppended',
  'RuleInserted',
  'RuleDeleted',
  'IpsetChanged',
  'NftTableSet',
  'NftChainsRewritten',
]);

/** A request that changes a service or a node. The group is the path of that object. */
const SWARM_ORDER = /^(?:DELETE|POST(?=.*\/update$)) \/((?:services|nodes)\/[^/]+)/;

/** Who has caused an effect on a container: a call, or the swarm for the task in `subject`. */
type Origin = Pick<SideEffect, 'call' | 'subject'>;

interface NodeTables {
  /** The router has no engine. */
  readonly engine?: EngineTables;
  readonly swarm?: { readonly store: StoreTables };
  readonly faults: FaultRules;
}

export class SideEffectRecorder implements TracingPort {
  running: TracingPort['running'] = undefined;
  /** Undefined until a workload asks. */
  faults: FaultEffects | undefined = undefined;
  private servers: Servers | undefined = undefined;
  /** The open calls' latest requests to the engine, by their causes. The engine's later steps keep that cause. */
  private readonly requests = new Map<string, { readonly call: number; readonly at: SimTime }>();
  /** By the id of an exec, or of a container that a command has created and that is no server. */
  private readonly tracers = new Map<string, CommandTracer>();
  /** By container: who has asked the engine to end it. */
  private readonly stops = new Map<string, Origin>();
  /** By container: the call that has stopped it. The engine may wait for the swarm before it removes it. */
  private readonly stoppers = new Map<string, number>();
  /** The anonymous volumes of a container go at the same moment. */
  private lastRemoval: { readonly at: SimTime; readonly origin: Origin } | undefined = undefined;
  private decisions: TaskDecisions | undefined = undefined;

  constructor(private readonly machine: Machine) {}

  /** Sees every input. Returns whether it was meant for the recorder alone. */
  takes(input: AnyRecord, tables: NodeTables): boolean {
    if (isRecord(hostInputs, input, 'SideEffectsRequested')) {
      this.begin(input.targets, tables);
      return true;
    }
    if (this.servers !== undefined && isRecord(hostInputs, input, 'ApiCalled'))
      this.noteRequest(input.call, input.request as unknown as ApiRequest);
    else if (this.servers !== undefined && isRecord(hostInputs, input, 'HostCommanded')) this.noteCall(input.call);
    return false;
  }

  /** Lets the engine handle a request of the running process. What it does meanwhile is not done by that process. */
  duringRequest(request: ApiRequest, handle: () => void): void {
    const { running } = this;
    if (running?.tracer instanceof CommandTracer) this.noteRequest(running.tracer.call, request);
    // The engine may start a process for a client's operation, whose tracer does not follow it there.
    else running?.tracer?.note('sent');
    this.running = undefined;
    try {
      handle();
    } finally {
      this.running = running;
    }
  }

  tracerOf({ call, container = '', exec }: ProcessIo): CommandTracer | undefined {
    if (this.servers === undefined) return undefined;
    return call === undefined ? this.tracers.get(exec || container) : this.newTracer(call);
  }

  private begin(targets: readonly string[], { engine, swarm, faults }: NodeTables): void {
    this.decisions ??= swarm && new TaskDecisions(this.machine, swarm);
    this.servers ??= new Servers(engine);
    const hasContainer = (name: string): boolean =>
      engine !== undefined && containersEvenIfStopped(engine, name).length > 0;
    this.faults ??= new FaultEffects(this.machine, faults, this.emit, hasContainer);
    this.machine.onEvent = (event) => this.see(event);
    for (const row of engine?.containers.values() ?? []) if (isRunning(row)) this.addServer(row.id);
    const { name, address } = this.machine.lab.nodes[this.machine.index]!;
    for (const subject of targets) {
      if (this.servers.isHere(subject, name, address)) this.emit({ kind: 'located', subject });
    }
  }

  private addServer(container: string): void {
    this.tracers.delete(container);
    this.servers!.add(container);
  }

  private newTracer(call: number, container = ''): CommandTracer {
    return new CommandTracer(call, this.machine, (effect) => {
      if (effect.kind === 'served' && container !== '') this.addServer(container);
      this.emit({ ...effect, subject: container });
    });
  }

  private noteRequest(call: number, { method, path }: ApiRequest): void {
    this.noteCall(call);
    if (method === 'PUT' && path.endsWith('/archive')) this.emit({ kind: 'reached', call });
    const [, subject] = SWARM_ORDER.exec(`${method} ${path}`) ?? [];
    if (subject !== undefined) this.emit({ kind: 'ordered', call, subject });
  }

  private noteCall(call: number): void {
    this.requests.set(this.causeKey(), { call, at: this.machine.trueNow() });
  }

  private causeKey(): string {
    const { causeNode, causeSequence } = this.machine.cause();
    return `${causeNode}/${causeSequence}`;
  }

  private see(event: AnyRecord): void {
    this.faults!.see(event);
    this.decisions?.see(event);
    if (isRecordIn(engineEvents, event)) this.seeEngine(event);
    else if (isRecord(hostEvents, event, 'PowerLost')) this.emit({ kind: 'crashed' });
    else if (NETWORK_CHANGES.has(event.type) && this.running?.tracer instanceof CommandTracer)
      this.emit({ kind: 'disturbed', call: this.running.tracer.call });
    else if (isRecord(hostEvents, event, 'ApiAnswered') || isRecord(hostEvents, event, 'HostCommandEnded')) {
      for (const [key, { call }] of this.requests) if (call === event.call) this.requests.delete(key);
    }
  }

  private seeEngine(event: EngineEvent): void {
    const servers = this.servers!;
    switch (event.type) {
      case 'FileStored':
      case 'FileGrown':
      case 'FilePatched':
      case 'FileRemoved':
        return this.noteFiles(event.tree, [event.path]);
      case 'FileMoved':
        return this.noteFiles(event.tree, [event.from, event.to]);
      case 'ContainerCreated':
        return this.follow(event.id, event.id);
      case 'ExecCreated':
        return this.follow(event.id, '');
      case 'ExecEnded':
        return void this.tracers.delete(event.id);
      case 'ContainerStarted':
        this.stoppers.delete(event.id);
        if (servers.has(event.id)) this.emitForRequest('disturbed');
        else if (!this.tracers.has(event.id)) servers.add(event.id);
        return;
      case 'NoticePosted':
        if (event.action === 'kill' && servers.has(event.actor))
          this.stops.set(event.actor, this.originOf(event.actor));
        return;
      case 'ContainerDied':
        return this.noteEnd(event.id, event.exitCode);
      case 'ContainerPaused':
        return servers.has(event.id) ? this.emitForRequest('disturbed') : undefined;
      case 'EndpointForgotten':
        return servers.has(event.container) ? this.emitForRequest('disturbed') : undefined;
      case 'ContainerRemoved':
        return this.noteRemoval(event.id);
      case 'VolumeRemoved':
        return servers.hasVolume(event.name) ? this.noteErasure() : undefined;
      default:
    }
  }

  private noteFiles(tree: string, paths: readonly string[]): void {
    const { servers } = this;
    const tracer = this.running?.tracer;
    if (tracer === undefined) return;
    if (!(tracer instanceof CommandTracer)) for (const path of paths) servers!.addClientFile(tree, path);
    tracer.note(paths.some((path) => servers!.canRead(tree, path)) ? 'stored' : 'wrote');
  }

  /** The engine creates execs for health checks too, but not at the moment of a request. */
  private follow(id: string, container: string): void {
    const request = this.requests.get(this.causeKey());
    if (request?.at === this.machine.trueNow()) this.tracers.set(id, this.newTracer(request.call, container));
  }

  private noteEnd(container: string, exitCode: number): void {
    const origin = this.stops.get(container);
    this.stops.delete(container);
    if (!this.servers!.has(container)) return;
    if (origin?.call) this.stoppers.set(container, origin.call);
    this.emit(origin === undefined ? { kind: exitCode === 0 ? 'exited' : 'crashed' } : { kind: 'stopped', ...origin });
  }

  private noteRemoval(container: string): void {
    const servers = this.servers!;
    this.tracers.delete(container);
    if (!servers.has(container)) return;
    const origin = this.originOf(container);
    this.lastRemoval = { at: this.machine.trueNow(), origin };
    this.emit({ kind: 'removed', ...origin });
    if (!servers.hasLastingStorage(container)) this.emitForRequest('reached');
    servers.remove(container);
    this.stoppers.delete(container);
  }

  private noteErasure(): void {
    const [call, removal] = [this.requester(), this.lastRemoval];
    this.emit({
      kind: 'erased',
      ...(call === 0 && removal?.at === this.machine.trueNow() ? removal.origin : { call }),
    });
  }

  private originOf(container: string): Origin {
    const [call, task] = [this.requester(), this.servers!.taskOf(container)];
    if (call !== 0) return { call };
    return task === undefined ? { call: this.stoppers.get(container) ?? 0 } : { subject: task };
  }

  /** The call for which the engine works at this moment, or 0. */
  private requester(): number {
    return this.requests.get(this.causeKey())?.call ?? 0;
  }

  private emitForRequest(kind: SideEffect['kind']): void {
    this.emit({ kind, call: this.requester() });
  }

  private readonly emit = (effect: SideEffect): void => recordEffect(this.machine, effect);
}
