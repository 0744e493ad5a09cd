// A node's agent: keeps a session with the dispatcher of the leading manager, says that the node is alive, and takes
// what it is assigned. Whatever it is told twice it does once.

import { SECOND, type Handler, type RandomStream, type SimTime, type Ticket } from '@netreel/sim';
import type { DispatchMessage } from '../messages.js';
import type { AssignedTask, NodeRole } from '../store/swarm-objects.js';
import type { MemberEvent } from './events.js';
import type { MemberTables } from './tables.js';

/** Without an answer another manager is asked after this long. */
const SESSION_PATIENCE_NS = 5 * SECOND;
/** After a session that ended, the next one is asked for so much later. */
const NEXT_SESSION_NS = SECOND / 10;
/** A session of which nothing was heard for as many periods is over. */
const GRACE = 3;

export interface SwarmAgentHost {
  now(): SimTime;
  /** Whether nothing could keep a message from arriving. */
  isFaultFree(): boolean;
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  cancel(ticket: Ticket): void;
  random(purpose: string): RandomStream;
  emit(event: MemberEvent): void;
  send(target: number, message: DispatchMessage): void;
  /** The release of the host's engine, as AgentSessionAsked carries it. */
  engine(): string;
  /** Managers that may be asked, in a stated order. */
  managers(): readonly number[];
  /** The session began, or told of another role or other managers. */
  sessionChanged(role: NodeRole, managers: readonly number[], leader: number): void;
  /** The session was told of once more, and nothing of it is new: the network that all nodes are on may be another. */
  reminded(): void;
  /** The keys of encrypted networks are others: the member tables have them. */
  keysLearned(): void;
  /** The cluster knows this node no more. */
  expelled(): void;
  /** Tasks came, changed or went: the member tables have them. */
  assigned(): void;
}

export class SwarmAgent {
  /** Id of this node; empty while the agent is closed. */
  node = '';
  private session = '';
  /** What the managers were told last. */
  private engine = '';
  private target = -1;
  private tried = 0;
  private taken = 0;
  private periodNs: SimTime = 0;
  private contactAt: SimTime = 0;
  private heartbeatAt: SimTime = 0;
  private timer: Ticket | undefined;
  private readonly tick: Handler<undefined> = { fire: () => this.timeIsUp() };

  constructor(private readonly host: SwarmAgentHost, private readonly tables: MemberTables) {}

  get inSession(): boolean {
    return this.session !== '';
  }

  /** The manager that it has asked last, or -1. */
  get leader(): number {
    return this.target;
  }

  /** After an upgrade of the engine, a new session tells the managers its release. */
  reportEngine(): void {
    if (this.node !== '' && this.engine !== this.host.engine()) this.open(this.node);
  }

  /** Begins to keep a session for the node. */
  open(node: string): void {
    this.node = node;
    this.ask();
  }

  /** Heartbeats go on at the moments that they would have had, had they not paused while there was no fault. */
  faultsChanged(): void {
    if (this.session === '' || this.timer !== undefined || this.host.isFaultFree()) return;
    const now = this.host.now();
    const periods = Math.floor((now - this.heartbeatAt) / this.periodNs);
    this.contactAt = now;
    this.startTimer(this.heartbeatAt + (periods + 1) * this.periodNs - now);
  }

  /** A manager has not answered a call in time, which ends a session with it. */
  callTimedOut(manager: number): void {
    if (this.inSession && manager === this.target) this.lose();
  }

  /** Has no session until {@link open}. */
  close(): void {
    this.node = '';
    this.session = '';
    this.stopTimer();
  }

  onMessage(source: number, message: DispatchMessage): void {
    switch (message.type) {
      case 'AgentSessionInvited':
        if (this.node === '') this.open(message.node);
        return;
      case 'AgentSessionGiven':
        if (message.node === this.node) this.given(source, message);
        return;
      case 'AgentHeartbeatAnswered':
        if (message.session !== this.session || this.session === '') return;
        this.contactAt = this.host.now();
        if (!message.known) this.lose();
        return;
      case 'StoreRedirected':
        if (this.node === '') return;
        this.target = message.leader - 1;
        this.ask(this.target);
        return;
      case 'AssignmentsSent':
        this.take(source, message);
        return;
      default:
    }
  }

  /** The session is over: the next leader gets a moment to be there. */
  private lose(): void {
    this.session = '';
    this.startTimer(NEXT_SESSION_NS);
  }

  private ask(target = this.nextManager()): void {
    this.session = '';
    this.target = target;
    this.engine = this.host.engine();
    if (target >= 0) this.host.send(target, { type: 'AgentSessionAsked', node: this.node, engine: this.engine });
    this.startTimer(SESSION_PATIENCE_NS);
  }

  private nextManager(): number {
    const managers = this.host.managers();
    return managers.length === 0 ? -1 : managers[this.tried++ % managers.length]!;
  }

  private given(source: number, given: Extract<DispatchMessage, { type: 'AgentSessionGiven' }>): void {
    if (given.session === '') {
      this.close();
      this.host.expelled();
      return;
    }
    const isNew = given.session !== this.session;
    this.target = source;
    this.contactAt = this.host.now();
    if (isNew) {
      this.session = given.session;
      this.taken = 0;
    }
    if (isNew || given.periodNs !== this.periodNs) {
      this.periodNs = given.periodNs;
      this.heartbeatAt = 0;
      this.startTimer(this.periodNs);
    }
    const { keys, role, managers } = this.tables;
    if (JSON.stringify(given.keys) !== JSON.stringify(keys)) {
      this.host.emit({ type: 'NetworkKeysLearned', keys: given.keys });
      this.host.keysLearned();
    } else if (!isNew && given.role === role && given.managers.join() === managers.join()) {
      this.host.reminded();
    }
    this.host.sessionChanged(given.role as NodeRole, given.managers, source);
  }

  private take(source: number, sent: Extract<DispatchMessage, { type: 'AssignmentsSent' }>): void {
    if (sent.session !== this.session || sent.assignment > this.taken + 1) return;
    this.contactAt = this.host.now();
    this.host.send(source, { type: 'AssignmentsTaken', session: this.session, assignment: sent.assignment });
    if (sent.assignment <= this.taken) return;
    this.taken = sent.assignment;
    const tasks = sent.tasks as unknown as readonly AssignedTask[];
    const named = new Set(tasks.map(({ task }) => task.id));
    const removed = sent.full ? [...this.tables.assigned.keys()].filter((id) => !named.has(id)) : sent.removed;
    if (tasks.length === 0 && removed.length === 0) return;
    this.host.emit({ type: 'TasksAssigned', tasks: sent.tasks, removed });
    this.host.assigned();
  }

  private timeIsUp(): void {
    this.timer = undefined;
    if (this.session === '' || this.host.now() - this.contactAt > GRACE * this.periodNs) {
      this.ask();
      return;
    }
    const isIdle = this.host.isFaultFree() && this.contactAt >= this.heartbeatAt && this.heartbeatAt > 0;
    this.heartbeatAt = this.host.now();
    this.host.send(this.target, { type: 'AgentHeartbeatSent', session: this.session, taken: this.taken });
    if (!isIdle) this.startTimer(this.periodNs);
  }

  private startTimer(waitNs: SimTime): void {
    this.stopTimer();
    this.timer = this.host.schedule(this.host.now() + waitNs, this.tick, undefined);
  }

  private stopTimer(): void {
    if (this.timer !== undefined) this.host.cancel(this.timer);
    this.timer = undefined;
  }
}
