// A host's half of its swarm: its membership and agent, its part among the managers once it is one, and the client by
// which its engine asks whoever leads.

import type { Notice, SwarmClient, TaskLogs } from '@netreel/engine';
import { type ControlTables, ControlPlane, type DispatchMessage, type MemberTables, Membership, type LogMessage,
  type SwarmMessage, type StoreAnswered, type StoreEvent, StoreClientAgent, logMessages, nodeAt,
  type StoreAsked, dataPathOf, joinFailure } from '@netreel/swarm';
import type { RaftEvent } from '@netreel/raft';
import { type AnyRecord, type LabSpec, type MachinePort, type NodeKind, type Operation, type Reservations, SECOND,
  isFixed, measuredCores, startOperation } from '@netreel/sim';
import type { Calm } from './calm.js';
import type { DaemonNetwork } from './control/daemon-network.js';
import { swarmNotice } from './swarm-notices.js';

/** What happens on the host when its swarm changes. */
export interface SwarmReactions {
  /** The release that the host reports to its managers; empty for the default one. */
  engine(): string;
  entered(): void;
  left(): void;
  assigned(): void;
  consultedStore(): void;
  reminded(): void;
  keysLearned(): void;
  interrupted(): void;
  hasIpv6DataPath(): boolean;
  reservations(): Reservations | undefined;
  noticed(notice: Notice): void;
  /** A manager's engine wants to read what tasks wrote. */
  readLogs(asked: TaskLogs): Operation<void>;
  /** Managers and nodes speak of that. */
  heardOfLogs(source: number, message: LogMessage): void;
}

export interface SwarmSideTables extends ControlTables {
  readonly member: MemberTables;
}

const DISPATCH = new Set(['AgentSessionGiven', 'AgentSessionInvited', 'AgentHeartbeatAnswered', 'AssignmentsSent']);

/** A host that leaves needs its sockets to say so, and closes them afterwards. */
const ROLE_CHANGES = new Set(['SwarmMembershipBegan', 'SwarmMembershipChanged', 'SwarmManagerLocked',
  'SwarmManagerUnlocked']);
/** swarmkit's limit for the call to a new manager. */
const HEALTH_CHECK_NS = 5 * SECOND;

const LOGS: ReadonlySet<string> = new Set(Object.keys(logMessages));

export class SwarmSide {
  readonly client: StoreClientAgent;
  readonly control: ControlPlane;
  readonly membership: Membership;

  constructor(private readonly machine: MachinePort, private readonly network: DaemonNetwork,
    private readonly tables: SwarmSideTables, calm: Pick<Calm, 'isFaultFree' | 'disturb'>,
    private readonly reactions: SwarmReactions) {
    const { lab } = machine;
    const send = (target: number, message: SwarmMessage): void => this.send(target, message);
    this.client = new StoreClientAgent({ ...timeOf(machine), send, managers: () => this.membership.managers(),
      onSettled: reactions.consultedStore });
    const certainty = { isFaultFree: () => calm.isFaultFree(), disturb: () => calm.disturb() };
    this.control = new ControlPlane({ ...timeOf(machine), ...certainty, send,
      isFixed: (quirk) => isFixed(lab, quirk), node: machine.index, nodes: lab.nodes,
      measuredCores: (hostname) => measuredCores(lab, hostname), reservations: () => reactions.reservations(),
      newId: (kind, digits) => machine.newId(kind, digits), emit: (event) => this.applied(event),
      denied: (by) => this.membership.denied(by) }, tables, false);
    this.membership = new Membership({ ...timeOf(machine), ...certainty, ...reactions, send,
      node: machine.index, nodes: lab.nodes,
      network, emit: (event) => {
        machine.emit(event);
        if (ROLE_CHANGES.has(event.type)) network.revise();
      }, control: this.control, client: this.client,
      overlayNodes: nodesOfKind(lab, 'overlay') }, tables.member);
  }

  /** The cluster changed: whoever watches this manager's engine is told. */
  private applied(event: RaftEvent | StoreEvent): void {
    const notice = swarmNotice(this.tables.store, event as StoreEvent);
    this.machine.emit(event);
    if (notice !== undefined) this.reactions.noticed(notice);
  }

  /** What the engine asks of it. */
  engineClient(): SwarmClient {
    const { client, membership, tables } = this;
    return {
      membership: () => ({ cluster: tables.member.cluster, node: tables.member.node, role: tables.member.role,
        locked: tables.member.locked, managers: membership.managers(),
        isOverIpv6: dataPathOf(tables.member).address6 !== '' }),
      self: this.machine.index,
      addressesOf: (index) => this.network.shortcuts.addressesOf(index),
      nodeIdOf: (index) => nodeAt(tables.store, index)?.id ?? (index === this.machine.index ? tables.member.node : ''),
      init: (spec, availability, plan, addresses) => membership.init(spec, availability, plan, addresses),
      foundAnew: (addresses) => membership.forceNewCluster(addresses),
      unlock: (key) => membership.unlock(key),
      join: (remote, token, availability, addresses) => membership.join(remote, token, availability, addresses),
      leave: (force) => membership.leave(force),
      ask: (operation, body) => client.ask(operation, body),
      logs: (asked) => this.reactions.readLogs(asked),
    };
  }

  /** Whether messages are sure to arrive is not what it was. */
  faultsChanged(): void {
    this.control.faultsChanged();
    this.membership.agent.faultsChanged();
  }

  onMessage(source: number, message: SwarmMessage): void {
    // On a locked manager nobody listens.
    if (this.tables.member.locked) return;
    if (message.type === 'StoreAnswered') {
      this.client.onMessage(message as StoreAnswered);
    } else if (message.type === 'StoreRedirected') {
      if (message.request > 0) this.client.onRedirect(message);
      else this.membership.onMessage(source, message);
    } else if (LOGS.has(message.type)) {
      this.reactions.heardOfLogs(source, message as LogMessage);
    } else if (DISPATCH.has(message.type)) {
      this.membership.onMessage(source, message as DispatchMessage);
    } else if (message.type === 'StoreAsked' && message.operation === 'ReadyToManage') {
      this.admitManager(source, message);
    } else {
      this.control.onMessage(source, message);
    }
  }

  /** A manager that the leader cannot call would cost the quorum. */
  private admitManager(source: number, asked: StoreAsked): void {
    const { network, control } = this;
    if (!network.shortcuts.sendsPackets || !control.isLeader) return void control.onMessage(source, asked);
    const { manager } = network.shortcuts.addressesOf(source);
    startOperation(network.connect(manager, HEALTH_CHECK_NS), (contact) => {
      if (typeof contact !== 'string') return void control.onMessage(source, asked);
      const body = { ok: false, kind: 'System', message: joinFailure(manager, contact) };
      this.send(source, { type: 'StoreAnswered', request: asked.request, body });
    });
  }

  /** A host that manages talks to itself too: at once, but never from within what it is doing. */
  send(target: number, message: SwarmMessage): void {
    const { machine } = this;
    if (target !== machine.index) this.network.messenger.send(target, message as AnyRecord);
    else machine.schedule(machine.now(), { fire: () => void this.onMessage(target, message) }, undefined);
  }
}

/** What every part with timers asks of its machine. */
export function timeOf(machine: MachinePort): Pick<MachinePort, 'now' | 'schedule' | 'cancel' | 'random'> {
  return {
    now: () => machine.now(),
    schedule: (at, handler, argument) => machine.schedule(at, handler, argument),
    cancel: (ticket) => machine.cancel(ticket),
    random: (purpose) => machine.random(purpose),
  };
}

/** Indexes of the lab's nodes of a kind. */
export function nodesOfKind(lab: LabSpec, kind: NodeKind): readonly number[] {
  let byKind = nodesByKind.get(lab);
  if (byKind === undefined) nodesByKind.set(lab, byKind = {});
  return byKind[kind] ??= lab.nodes.flatMap((node, index) => (node.kind === kind ? [index] : []));
}

/** Every host asks, and keeps the answer. */
const nodesByKind = new WeakMap<LabSpec, { [kind in NodeKind]?: readonly number[] }>();
