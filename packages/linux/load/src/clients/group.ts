// The two clients of a group of replicated servers. Each stays with a member until a write fails
// there. The second never asks the first leader, and so finds a new one while the old one answers.

import {
  type ClientHistory,
  type ClientOperation,
  type GroupHistory,
  type GroupRecord,
  type Unfinished,
  groupRecordOf,
} from '@netreel/checkers';
import { type Operation, SECOND, type SimTime, pausedNs } from '@netreel/sim';
import { runWork } from './added-load.js';
import { Audit, RETRY_NS } from './audit.js';
import { calibrate } from './calibration.js';
import type { Workers } from './ending.js';
import { FinalReads } from './final-reads.js';
import { OperationGenerator } from './generator.js';
import type { ClientsPlan } from './plan.js';
import type { Recorder } from './recorder.js';
import { type ClientRuntime, type Task, inShape } from './runtime.js';
import { Reshaping } from './shape.js';

interface Client {
  readonly number: number;
  /** It is connected to the first. */
  readonly targets: string[];
}

const LEADER_INTERVAL_NS = 2 * SECOND;
/** The longest time that a member gets to show one write. */
const LAG_MAX_NS = 4 * SECOND;
const IN_FLIGHT_MAX = 50;

export class GroupClients implements Workers {
  readonly finalReads: FinalReads;
  private readonly audit: Audit;
  private readonly first: Client;
  private readonly leaders: GroupHistory['leaders'][number][] = [];
  private leader: string | undefined;
  private readonly generator: OperationGenerator;
  private readonly reshaping: Reshaping;
  private acknowledgedAt: SimTime = 0;
  /** Whether a write after the work has been acknowledged. */
  private hasLastWrite = false;
  private lagNs = RETRY_NS;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly plan: ClientsPlan,
    private readonly recorder: Recorder,
  ) {
    this.generator = new OperationGenerator(plan);
    this.reshaping = new Reshaping(plan);
    this.first = { number: 1, targets: [...plan.targets] };
    this.audit = new Audit(
      runtime,
      plan,
      plan.operations.find(({ type }) => type === 'read')!,
      recorder,
    );
    this.finalReads = new FinalReads(runtime, plan, this.audit, recorder);
    runtime.scenario?.followLeader?.(plan.group!.name, () =>
      leaderAt(groupRecordOf(this.history(undefined))!, runtime.trueNow()),
    );
  }

  history(unfinished: Unfinished | undefined): ClientHistory {
    const { group, targets } = this.plan;
    return {
      ...this.recorder.history(unfinished, this.finalReads),
      group: { ...group!, targets, leaders: this.leaders },
    };
  }

  *work(): Operation<Unfinished | undefined> {
    const { runtime, plan, first } = this;
    const unready = yield* this.begin();
    if (unready !== undefined) return unready;
    const leader = this.leader ?? first.targets[0]!;
    const others = plan.targets.filter((each) => each !== leader);
    first.targets.splice(0, Infinity, leader, ...others);
    const beganAt = runtime.now();
    return yield* runWork(runtime, plan, this.recorder, {
      tasks: [
        ...this.tasksOf(first, beganAt),
        ...this.tasksOf({ number: 2, targets: others }, beganAt),
        (own) => this.followLeader(own, beganAt + plan.forNs + pausedNs(plan.pause)),
      ],
      reshaping: this.reshaping,
      clientsOf: () => (number) => {
        const client = { number, targets: [...first.targets] };
        return (own) => this.write(own, client);
      },
    });
  }

  /** A new write shows which members follow the leader, and makes those catch up that wait for one. */
  readonly prepare = (): Operation<void> => this.writeAgain();

  private *writeAgain(): Operation<void> {
    if (this.hasLastWrite && !this.finalReads.differ) return;
    this.hasLastWrite = (yield* this.writeAnywhere()).outcome === 'ok';
    yield* this.runtime.sleep(this.lagNs);
    this.lagNs = Math.min(2 * this.lagNs, LAG_MAX_NS);
  }

  /** Waits for a first read and a first write. */
  private *begin(): Operation<Unfinished | undefined> {
    const { runtime, plan, recorder } = this;
    const unread = yield* this.audit.readFirst();
    if (unread !== undefined) return unread;
    this.generator.observe(recorder.operations.at(-1)!);
    yield* calibrate(runtime, plan, recorder, this.generator);
    for (const until = runtime.now() + plan.recoverNs; ; yield* runtime.sleep(RETRY_NS)) {
      const { outcome, reason } = yield* this.writeAnywhere();
      if (outcome === 'ok') break;
      if (runtime.now() >= until) return { kind: 'nothing succeeded', detail: `no member took a write: ${reason!}` };
    }
    yield* this.findLeader(runtime);
    return undefined;
  }

  /** Several tasks share the rounds, so that a write which hangs does not lengthen an outage. */
  private tasksOf(client: Client, beganAt: SimTime): Task[] {
    const { timeoutNs, roundNs } = this.plan;
    const count = Math.min(Math.ceil(timeoutNs / roundNs) + 1, IN_FLIGHT_MAX);
    return Array.from(
      { length: count },
      (_, index) => (own) => this.writeRounds(own, client, beganAt, index * roundNs, count * roundNs),
    );
  }

  private *writeRounds(
    runtime: ClientRuntime,
    client: Client,
    beganAt: SimTime,
    firstNs: number,
    stepNs: number,
  ): Operation<void> {
    const { forNs, roundNs, pause } = this.plan;
    const halfNs = Math.floor(roundNs / 2);
    for (let dueNs = firstNs; dueNs < forNs; dueNs += stepNs) {
      const roundAt = beganAt + dueNs + pausedNs(pause, dueNs);
      const dueAt = roundAt + (client === this.first ? 0 : halfNs);
      if (runtime.now() > dueAt + halfNs) continue;
      yield* runtime.sleep(Math.max(0, dueAt - runtime.now()));
      for (let left = client.targets.length; left > 0; left--) {
        const { outcome } = yield* this.write(runtime, client, roundAt);
        if (outcome === 'ok' || runtime.now() > dueAt + halfNs) break;
        if (this.acknowledgedAt >= roundAt) break;
      }
    }
  }

  private *writeAnywhere(): Operation<ClientOperation> {
    for (let left = this.plan.targets.length; ;) {
      const done = yield* this.write(this.runtime, this.first);
      if (done.outcome === 'ok' || --left === 0) return done;
    }
  }

  private *write(runtime: ClientRuntime, { number, targets }: Client, roundAt?: SimTime): Operation<ClientOperation> {
    const [target, key, value] = [targets[0]!, this.plan.keys[0]!, this.generator.newValue()];
    const shape = roundAt === undefined ? {} : this.reshaping.shape;
    const done = yield* this.recorder.perform(runtime, number, inShape({ type: 'add', target, key, value }, shape));
    const skewNs = runtime.trueNow() - runtime.now();
    this.recorder.record(roundAt === undefined ? done : { ...done, roundAt: roundAt + skewNs });
    if (done.outcome === 'ok') this.acknowledgedAt = runtime.now();
    else if (targets[0] === target) targets.push(targets.shift()!);
    return done;
  }

  private *followLeader(runtime: ClientRuntime, until: SimTime): Operation<void> {
    while (runtime.now() + LEADER_INTERVAL_NS < until) {
      yield* runtime.sleep(LEADER_INTERVAL_NS);
      const isWorking = runtime.now() - this.acknowledgedAt <= LEADER_INTERVAL_NS;
      if (isWorking) yield* this.findLeader(runtime);
    }
  }

  /** The known leader is not asked, since one that is cut off may keep its title. */
  private *findLeader(runtime: ClientRuntime): Operation<void> {
    const { targets, operations, keys, group } = this.plan;
    if (!operations.some(({ type }) => type === 'leader')) return;
    for (const target of targets.filter((each) => each !== this.leader)) {
      const question = { type: 'leader', target, key: keys[0]! };
      const { outcome, end } = yield* this.recorder.perform(runtime, 0, question);
      if (outcome !== 'ok') continue;
      this.leader = target;
      this.leaders.push({ at: end, member: group!.members[targets.indexOf(target)]! });
      return;
    }
  }
}

/**
 * The member that says so, or else the one that takes the writes. Where several take them, it is
 * the one that has done so for longest.
 */
export function leaderAt({ leaders, writes }: GroupRecord, moment: SimTime): string | undefined {
  const earlier = writes.filter(({ end }) => end <= moment);
  const recent = earlier.slice(-2).map(({ member }) => member);
  const named = leaders.filter(({ at }) => at <= moment).at(-1);
  return (named ?? earlier.find(({ member }) => recent.includes(member)))?.member;
}
