// load --clients: concurrent clients that read and write, and keep a history for the checkers.

import type { Child, Sys } from '@netreel/process';
import { MICROSECOND, MINUTE, type Operation, RandomStream, type SimTime, formatTime } from '@netreel/sim';
import { Audit, RETRY_NS, usesTarget } from './audit.js';
import { OperationGenerator } from './generator.js';
import { type ClientHistory, type ClientOperation, DECLINED, type Invocation } from './history.js';
import type { ClientsPlan, OperationPlan } from './plan.js';
import { Recorder } from './recorder.js';

/** In a burst all clients begin within this time, so that even fast operations overlap. */
const BURST_NS = 200 * MICROSECOND;
/** Final reads do not wait for a fault that lasts longer than this beyond the clients' work. */
const HEALING_MAX_NS = 5 * MINUTE;

/** Runs the workload and returns its history. */
export function* runClients(sys: Sys, plan: ClientsPlan): Operation<ClientHistory> {
  const recorder = new Recorder(plan);
  const unfinished = yield* new Clients(sys, plan, recorder).run();
  const { data, keys, roundNs, timeoutNs } = plan;
  return { data, keys, roundNs, timeoutNs, operations: recorder.operations.sort((a, b) => a.end - b.end),
    ...(unfinished === undefined ? {} : { unfinished }) };
}

class Clients {
  private readonly generator: OperationGenerator;
  private readonly drawn: readonly OperationPlan[];
  private readonly seed: number;
  /** Draws by a round's number, which are the same for all clients. */
  private readonly rounds: RandomStream;

  constructor(private readonly sys: Sys, private readonly plan: ClientsPlan, private readonly recorder: Recorder) {
    this.generator = new OperationGenerator(plan);
    this.drawn = plan.operations.filter(({ weight }) => weight > 0);
    this.seed = sys.draws.word();
    this.rounds = new RandomStream(this.seed, 'rounds');
  }

  /** Returns why the workload did not come to its end. */
  *run(): Operation<string | undefined> {
    const { sys, plan, recorder } = this;
    const problem = yield* recorder.start(sys);
    if (problem !== undefined) return `the functions cannot be loaded: ${problem}`;
    const read = plan.operations.find(({ type }) => type === 'read');
    const audit = read === undefined ? undefined : new Audit(sys, plan, read, recorder);
    const unread = audit === undefined ? undefined : yield* audit.readFirst();
    if (unread !== undefined) return unread;
    for (const operation of recorder.operations) this.generator.observe(operation);

    const beganAt = sys.now();
    const clients: Child[] = [];
    for (let client = 1; client <= plan.clients; client++) {
      clients.push(sys.fork((own) => this.work(own, client, beganAt), ['load', `client ${client}`], { input: '' }));
    }
    for (const client of clients) {
      const status = yield* client.wait();
      if (status !== 0) return `a client was ended: exit status ${status}`;
    }
    yield* this.awaitHealing();
    const idle = yield* this.insistOnChange();
    this.reportGaps();
    return idle ?? (audit === undefined ? undefined : yield* audit.readFinal());
  }

  /** One operation in each round, unless the previous one still waits. Every other round on average is a burst. */
  private *work(sys: Sys, client: number, beganAt: SimTime): Operation<number> {
    const { plan: { roundNs, forNs, keys, targets }, rounds } = this;
    const draws = new RandomStream(this.seed, `client/${client}`);
    const choices = this.choicesOf(client);
    let target = (client - 1) % Math.max(1, targets.length);
    for (let round = 0; round * roundNs < forNs && !this.recorder.isFull; round++) {
      const isBurst = rounds.at(2 * round) % 2 === 0;
      const spreadUs = Math.ceil((isBurst ? Math.min(BURST_NS, roundNs) : roundNs) / MICROSECOND);
      const dueNs = round * roundNs + draws.below(Math.min(spreadUs, 0x1_0000_0000)) * MICROSECOND;
      if (dueNs >= forNs || beganAt + (round + 1) * roundNs <= sys.now()) continue;
      // A client's operations never touch in time, so their order is plain from the history.
      yield* sys.sleep(Math.max(MICROSECOND, beganAt + dueNs - sys.now()));
      const key = isBurst ? rounds.at(2 * round + 1) % keys.length : draws.below(keys.length);
      const done = yield* this.operate(sys, client, this.generator.draw(draws, choices, key), target);
      if (done.outcome !== 'ok' && done.reason !== DECLINED && targets.length > 1) {
        target = (target + 1 + draws.below(targets.length - 1)) % targets.length;
      }
    }
    return 0;
  }

  /** One of three or more clients of a register only reads. No timed-out write moves it away from a stale server. */
  private choicesOf(client: number): readonly OperationPlan[] {
    const reads = this.drawn.filter(({ type }) => type === 'read');
    const { data, clients } = this.plan;
    return data === 'register' && clients >= 3 && client === clients && reads.length > 0 ? reads : this.drawn;
  }

  private *operate(sys: Sys, client: number, invocation: Invocation, targetIndex: number): Operation<ClientOperation> {
    const { targets, operations } = this.plan;
    const target = usesTarget(operations.find(({ type }) => type === invocation.type)!) ? targets[targetIndex]
      : undefined;
    const done = yield* this.recorder.perform(sys, client,
      target === undefined ? invocation : { ...invocation, target });
    this.recorder.record(done);
    this.generator.observe(done);
    return done;
  }

  /** A final read during a fault could miss what the fault's end destroys. */
  private *awaitHealing(): Operation<void> {
    const { sys } = this;
    const limit = sys.trueNow() + HEALING_MAX_NS;
    while (sys.net.faultEnds?.().some((end) => end <= limit) === true && sys.trueNow() <= limit) {
      yield* sys.sleep(RETRY_NS);
    }
  }

  /** A history without an acknowledged change proves nothing. Faults may have been the reason, so this tries on. */
  private *insistOnChange(): Operation<string | undefined> {
    const { sys, plan, recorder } = this;
    if (recorder.operations.some(({ type, outcome }) => type !== 'read' && outcome === 'ok')) return undefined;
    const draws = new RandomStream(this.seed, 'client/0');
    const changes = this.drawn.filter(({ type }) => type !== 'read');
    const count = Math.max(1, plan.targets.length);
    for (let attempt = 0, until = sys.now() + plan.recoverNs; ; attempt++) {
      const invocation = this.generator.draw(draws, changes, draws.below(plan.keys.length));
      const { outcome, type, reason } = yield* this.operate(sys, 1, invocation, attempt % count);
      if (outcome === 'ok') return undefined;
      if (sys.now() >= until) return `nothing succeeded: no ${type} was acknowledged; the last ended with: ${reason!}`;
      yield* sys.sleep((attempt + 1) % count === 0 ? RETRY_NS : MICROSECOND);
    }
  }

  private reportGaps(): void {
    const { sys, plan: { name }, recorder } = this;
    if (recorder.isFull) {
      sys.caveat('limit', `workload ${name} stopped at ${formatTime(recorder.operations.at(-1)!.end)}, when its ` +
        'history had 16 MB');
    }
    for (const { type } of this.drawn) {
      const attempts = recorder.operations.filter((each) => each.type === type && each.phase === undefined);
      if (attempts.length > 0 && !attempts.some(({ outcome }) => outcome === 'ok')) {
        sys.caveat('no-effect', `no ${type} of workload ${name} succeeded; the last: ${attempts.at(-1)!.reason!}`);
      }
    }
  }
}
