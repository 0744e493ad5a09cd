// Grants windows of virtual time to node processes, carries an operator's orders to them and their answers back. It
// decides when a window is executed, never what happens in it. It keeps nothing that does not follow from nodes and
// journals, so another one can take over at any moment.

import type { ControlMessage } from '@netreel/protocol';
import { genesisHash } from '@netreel/protocol/chain';
import { type HistoryRecord, type Json, type LabSpec, NEVER, type SimTime, Underlay } from '@netreel/sim';
import type { Ending, Operator, Order, Window } from '@netreel/world';
import { DatedOperator } from '@netreel/world/dated-operator';
import { WindowPlanner } from '@netreel/world/window';
import type { Journal } from '../journal/journal.js';
import type { RecordedCommit } from '../journal/windows.js';
import { jsonOf } from '../live/bytes-in-json.js';
import type { Done, Located } from './node-runner.js';
import { type Asked, type NodeAnswer, Orders, type OrdersOptions } from './orders.js';
import { replayTo } from './taken-up.js';
import { TailLost } from './trouble.js';

export interface ConductorOptions extends Omit<OrdersOptions, 'onAsked'> {
  readonly lab: LabSpec;
  /** `runToEnd` ends when `historyBytes` reaches this size. */
  readonly historyBytesMax?: number | undefined;
  readonly onWindow?: (until: SimTime) => void;
  /** Told what the clients of node processes are about. */
  readonly onClients?: (news: ClientNews) => void;
}

export type RunEnding = Ending | 'history-full';

/** Of a node, by its index: what its clients ordered, or whom they keep waiting after a window that answered some. */
export type ClientNews =
  | { readonly kind: 'asked'; readonly node: number; readonly asked: Asked }
  | { readonly kind: 'lived'; readonly node: number; readonly waits: string; readonly told: boolean }
  /** What leaves the node for real programs, as JSON. */
  | { readonly kind: 'outside'; readonly node: number; readonly news: readonly Json[] };

/** Each member of a joint grant tells every other one of each window. Beyond this many, the conductor is cheaper. */
const MEMBERS_MAX = 4;
/** A joint grant has room for at least this many further windows. */
const JOINT_WINDOWS_MIN = 8;
/** Redis keeps a link, an id and the names of its fields with each commit. */
const ENTRY_BYTES = 64;

export class Conductor {
  windows = 0;
  /** Round trips to the nodes; each covers one window or more. */
  grants = 0;
  records = 0;
  frames = 0;
  /** Of all commits. */
  sizeBytes = 0;
  until: SimTime = 0;
  /** Set by `settle`: the hosts' work that took no virtual time, if each has reported all of its own. */
  freeWork: readonly Json[] | undefined;
  private planner!: WindowPlanner;
  // By node: what it told last.
  private sent!: (readonly number[])[];
  private commits!: number[];
  private chains!: string[];
  /** By node: where the windows of its commits begin that may not be stored yet. A successor executes them again. */
  private unstored!: SimTime[][];
  /** The node of the last grant, if it was alone and sent envelopes. */
  private lastSender: number | undefined;
  private readonly orders: Orders;

  constructor(private readonly options: ConductorOptions) {
    this.reset();
    this.orders = new Orders({ ...options, onAsked: (asked) => {
      const node = options.lab.nodes.findIndex(({ name }) => name === asked.node);
      if (node >= 0) options.onClients?.({ kind: 'asked', node, asked });
    } });
  }

  /** Orders that had to be said again. */
  get repeats(): number {
    return this.orders.repeats;
  }

  /** What the history takes of Redis' memory. */
  get historyBytes(): number {
    return this.sizeBytes + ENTRY_BYTES * this.commits.reduce((sum, count) => sum + count, 0);
  }

  /**
   * Conducts a run from wherever its nodes are until all of it is stored. If windows are lost for good, it tells
   * `onRestart` and begins at 0 with a new operator.
   */
  async runToEnd<O extends Operator>(newOperator: () => O, journal: Journal, onRestart: (reason: string) => void):
    Promise<{ readonly operator: O; readonly ending: RunEnding }> {
    for (let anew = false; ; anew = true) {
      const operator = newOperator();
      try {
        if (anew) await this.beginAnew();
        else await this.takeUp(operator, journal);
        const ending = await this.conduct(operator);
        await this.settle();
        return { operator, ending };
      } catch (error) {
        if (!(error instanceof TailLost)) throw error;
        onRestart(error.message);
      }
    }
  }

  /** Waits until every node is there; how far each one is, by its index. */
  async gather(): Promise<readonly Located[]> {
    await this.orders.listen();
    return this.locate(false, []);
  }

  /**
   * Brings `operator` and this conductor to the beginning of the last window, which is granted again next, and returns
   * where the nodes are. `see` gets the commits before that window. Rejects with TailLost if a store has lost inputs.
   */
  async takeUp(operator: Operator, journal: Journal, see?: (recorded: RecordedCommit) => void):
    Promise<readonly Located[]> {
    const { lab, run } = this.options;
    const dated = new DatedOperator(lab, operator);
    const first = await this.gather();
    if (first.every(({ until }) => until === 0)) return first;
    const last = first.reduce((latest, each) => (each.until > latest.until ? each : latest));
    // What was under way to a node decides when it has something to do.
    this.sent = first.map(({ sent }) => sent);
    const located = await this.locate(false, this.sent, last.from);
    const { whole, records, frames, sizeBytes } = await replayTo(dated, journal, run, lab, last.from, see);
    if (!whole) throw new TailLost('the journal lost earlier inputs');
    this.sizeBytes = sizeBytes;
    this.records = records;
    this.frames = frames;
    this.until = last.from;
    located.forEach(({ nextAt, until, commits, chain }, index) => {
      // Whoever lived the last window tells once more what came of it.
      this.planner.settled(index, until === last.until ? last.from : nextAt);
      this.commits[index] = commits;
      this.chains[index] = chain;
    });
    this.planner.repeat({ from: last.from, until: last.until });
    return located;
  }

  /** Has all nodes forget what they lived and begin at 0; journals recognise what they hold. */
  async beginAnew(): Promise<void> {
    this.reset();
    await this.locate(true, []);
  }

  /** Grants windows until the operator is done or nothing is left to do. */
  async conduct(given: Operator, limitAt: SimTime = NEVER): Promise<RunEnding> {
    const operator = new DatedOperator(this.options.lab, given);
    for (;;) {
      if (operator.done()) return 'done';
      if (this.historyBytes >= (this.options.historyBytesMax ?? Infinity)) return 'history-full';
      const ending = await this.step(operator, limitAt, true);
      if (ending !== undefined) return ending;
    }
  }

  /**
   * Grants one window, and waits until all have lived it; undefined when there was one. `runsAhead` lets a few busy
   * nodes go on with further windows, and all nodes go on while they append. It is safe only if the operator gets no
   * orders from outside meanwhile.
   */
  async step(operator: Operator, limitAt: SimTime = NEVER, runsAhead = false): Promise<Ending | undefined> {
    const outsideAt = operator.nextAt();
    const wakeAt = operator.wakeAt();
    if (wakeAt < limitAt && wakeAt < outsideAt && wakeAt < this.planner.earliest()) {
      operator.wake(wakeAt);
      if (wakeAt > this.until) this.until = wakeAt;
      return undefined;
    }
    if (outsideAt >= limitAt && this.planner.earliest() >= limitAt) return outsideAt === NEVER ? 'stuck' : 'time-up';
    const window = this.planner.next(outsideAt);
    if (window === undefined) return 'stuck';
    const orders = operator.take(window.until);
    for (const order of orders) this.planner.expects(order.node, order.at);
    const quietUntil = runsAhead && !operator.done() ? Math.min(operator.nextAt(), operator.wakeAt(), limitAt) : 0;
    this.until = await this.grant(window, orders, operator, quietUntil, runsAhead);
    operator.windowEnded(this.until);
    this.options.onWindow?.(this.until);
    return undefined;
  }

  /** When somebody has something to do next, as far as is known. */
  earliest(): SimTime {
    return this.planner.earliest();
  }

  /** The last link of every node's chain, as its process told it. Known only where nodes do not run ahead. */
  lastLinks(): ReadonlyMap<string, string> {
    return new Map(this.options.lab.nodes.map(({ name }, index) => [name, this.chains[index]!]));
  }

  /** Makes sure that the journals hold all that was lived; rejects with TailLost when one does not. */
  async settle(): Promise<void> {
    const located = await this.locate(false, this.sent);
    const hosts = located.filter((_, index) => this.options.lab.nodes[index]!.kind === 'host');
    // An agent that has just recovered has not executed the windows after its last commit.
    const isWhole = hosts.every(({ freeWork, nextAt }) => Array.isArray(freeWork) && nextAt >= this.until);
    this.freeWork = isWhole ? hosts.flatMap(({ freeWork }) => freeWork as readonly Json[]) : undefined;
  }

  /** Ends the window that is being lived without those who have not answered. */
  abandon(): void {
    this.orders.abandon();
  }

  /** Says something to a node that needs no answer. */
  tell(node: string, message: ControlMessage): void {
    this.orders.tell(node, message);
  }

  /** Tells every process that the run is over. */
  stop(reason: string): Promise<void> {
    return this.orders.stop(this.options.lab.nodes.map(({ name }) => name), reason);
  }

  private reset(): void {
    const { lab } = this.options;
    this.planner = new WindowPlanner(lab.nodes.length, Underlay.of(lab).lookaheadNs);
    this.sent = lab.nodes.map(() => lab.nodes.map(() => 0));
    this.commits = lab.nodes.map(() => 0);
    this.chains = lab.nodes.map(({ name }) => genesisHash(name));
    this.unstored = lab.nodes.map(() => []);
    this.records = this.frames = this.sizeBytes = this.until = 0;
  }

  private async locate(anew: boolean, sent: readonly (readonly number[])[],
    until: SimTime = 0): Promise<readonly Located[]> {
    const { nodes } = this.options.lab;
    const answers = await this.orders.give((window) => nodes.map(({ name }, index) =>
      ({ type: 'Locate', node: name, window, anew, until, expected: sent.map((row) => row[index]!),
        commits: this.commits[index]!, unstored: this.unstored[index]! })));
    return answers.map(notLost<Located>);
  }

  /** The operator has nothing to do before `quietUntil`. Returns the end of the last window that was executed. */
  private async grant(window: Window, orders: readonly Order[], operator: Operator, quietUntil: SimTime,
    storesLater: boolean): Promise<SimTime> {
    const { nodes } = this.options.lab;
    const { from, until } = window;
    const { commits } = this;
    const members = this.membersOf(window, quietUntil);
    const taking = members.length > 0 ? members : this.planner.participants(window);
    const horizon = members.length > 0 || taking.length === 1 ? this.horizonOf(taking, quietUntil) : 0;
    const due = members.map((node) => this.planner.dueOf(node));
    const answers = await this.orders.give((number) => taking.map((index) => ({ type: 'Grant', node: nodes[index]!.name,
      window: number, from, until, expected: this.sent.map((row) => row[index]!),
      inputs: orders.length === 0 ? NO_INPUTS : inputsOf(orders, index), commits: commits[index]!, senders: commits,
      horizon, storesLater, unstored: this.unstored[index]!, members, due })));
    const dones = answers.map(notLost<Done>);
    // First everybody's own plans, then what they sent each other; observed in the order of the nodes, as in one
    // process.
    for (let place = 0; place < taking.length; place++) this.planner.settled(taking[place]!, dones[place]!.nextAt);
    for (let place = 0; place < taking.length; place++) this.take(taking[place]!, dones[place]!, operator);
    this.lastSender = taking.length === 1 && dones[0]!.arrivals.length > 0 ? taking[0] : undefined;
    this.grants++;
    this.windows += dones[0]?.windows ?? 1;
    return dones[0]?.until ?? until;
  }

  /**
   * The nodes that get the window in a joint grant; none if they could not go on after it, or are too many. Besides
   * those that take part, they are the nodes that are due soon, and one that may be waiting for a reply.
   */
  private membersOf({ from, until }: Window, quietUntil: SimTime): readonly number[] {
    const lengthNs = until - from;
    if (quietUntil < until + JOINT_WINDOWS_MIN * lengthNs) return [];
    const members = this.planner.participants({ from, until: until + JOINT_WINDOWS_MIN * lengthNs });
    const { lastSender } = this;
    if (lastSender !== undefined && !members.includes(lastSender)) members.push(lastSender);
    return members.length > 1 && members.length <= MEMBERS_MAX ? members.sort((a, b) => a - b) : [];
  }

  /** The earliest time at which anybody but `nodes` has something to do. */
  private horizonOf(nodes: readonly number[], quietUntil: SimTime): SimTime {
    return this.commits.reduce((least, _, index) =>
      (nodes.includes(index) ? least : Math.min(least, this.planner.dueOf(index))), quietUntil);
  }

  private take(node: number, done: Done, operator: Operator): void {
    const { commits, stored, arrivals, waits, told, outside } = done;
    const unstored = this.unstored[node]!;
    for (const from of done.unstored) unstored.push(from);
    if (unstored.length > commits - stored) unstored.splice(0, unstored.length - (commits - stored));
    this.commits[node] = commits;
    this.chains[node] = done.chain;
    this.sent[node] = done.sent;
    this.records += done.records;
    this.frames += done.frames;
    this.sizeBytes += done.sizeBytes;
    for (let target = 0; target < arrivals.length; target++) {
      if (arrivals[target]! > 0) this.planner.expects(target, arrivals[target]!);
    }
    for (const record of done.answers as unknown as readonly HistoryRecord[]) operator.observe(node, record);
    if (waits !== '') this.options.onClients?.({ kind: 'lived', node, waits, told });
    if (outside !== null) this.options.onClients?.({ kind: 'outside', node, news: outside as readonly Json[] });
  }
}

const NO_INPUTS: Json = [];

const inputsOf = (orders: readonly Order[], node: number): Json => orders.filter((order) => order.node === node)
  .map(({ at, body }) => ({ at, body: jsonOf(body) })) as unknown as Json;

function notLost<A extends NodeAnswer>(answer: NodeAnswer): A {
  if (answer.type !== 'Lost') return answer as A;
  throw new TailLost(`the journal lost what ${answer.node} recorded after commit ${answer.commits}`);
}
