// load: requests at an even or random pace, whatever becomes of those before, or from a fixed number of clients.

import { encodeHistory } from '@netreel/checkers';
import type { Sys } from '@netreel/process';
import { MICROSECOND, MILLISECOND, type Operation, type RandomStream, SECOND, type SimTime, type TimeDistribution,
  drawNs, meanNsOf, pausedNs } from '@netreel/sim';
import type { Checkpoint } from './checkpoints.js';
import { runClientProcesses } from './clients/in-process.js';
import { readClientsPlan } from './clients/plan.js';
import { Deadline } from './deadline.js';
import { exchange } from './exchange.js';
import { LOAD_USAGE, type LoadPlan, REQUESTS_MAX, readPlan } from './plan.js';
import { type Contents, type LoadRecord, describeLoad, summarise } from './record.js';
import { rampedNs } from './rate.js';
import { LATE } from './reasons.js';
import { Requester } from './request.js';
import { backoffsOf, retriesNs } from './retry.js';

/** Requests become sparse only when they have succeeded for this long. */
const CALM_NS = 5 * SECOND;
/** A client waits so long after a failure, which may have taken no time. */
const FAILURE_PAUSE_NS = 100 * MILLISECOND;

export function* load(sys: Sys, argv: readonly string[]): Operation<number> {
  if (argv.length === 2 && argv[1] === '--help') {
    sys.stdout(LOAD_USAGE);
    return 0;
  }
  if (argv.length === 3 && argv[1] === '--clients') return yield* clients(sys, argv[2]!);
  if (argv.length === 3 && argv[1] === '--exchange') return yield* exchange(sys, argv[2]!);
  const plan = readPlan(argv);
  if (typeof plan === 'string') {
    sys.stderr(`load: ${plan}\n\n${LOAD_USAGE}`);
    return 2;
  }
  if (plan.isOnce) return yield* once(sys, plan);
  const requester = new Requester(sys, plan);
  const failure = yield* requester.setUp();
  if (failure !== undefined) {
    sys.stderr(`load: ${failure}\n`);
    return 1;
  }
  const sent = yield* new Load(sys, plan, requester).run();
  requester.close();
  const record = sent.checkpoints ? sent : { ...sent, ...(yield* requester.contents(sys)) };
  sys.stdout(plan.json ? `${JSON.stringify({ ...summarise(record), ...record })}\n` : describeLoad(record));
  return 0;
}

/** The form in which a scenario starts a workload with operations. */
function* clients(sys: Sys, json: string): Operation<number> {
  const plan = readClientsPlan(json);
  if (plan === undefined) {
    sys.stderr('load: --clients takes the plan that a workload of a scenario makes\n');
    return 2;
  }
  const history = yield* runClientProcesses(sys, plan);
  if (history === undefined) {
    sys.stderr(`load: the clients of workload ${plan.name} already run\n`);
    return 1;
  }
  sys.stdout(encodeHistory(history));
  return 0;
}

function* once(sys: Sys, plan: LoadPlan): Operation<number> {
  const { via = [], target, timeoutNs, slowNs } = plan;
  const failures: string[] = [];
  for (const hosts of via.length === 0 ? [[]] : via.map((host) => [host])) {
    const requester = new Requester(sys, { ...plan, via: hosts });
    const failure = (yield* requester.setUp())
      ?? (yield* requester.send(sys, 1, new Deadline(sys.now() + timeoutNs, slowNs)));
    requester.close();
    if (failure === undefined) return 0;
    failures.push(`load: ${[target.text, ...hosts].join(' via ')}: ${failure}\n`);
  }
  sys.stderr(failures.join(''));
  return 1;
}

class Load {
  private readonly reasons: string[] = [];
  private readonly requests: number[] = [];
  private readonly sentAt: SimTime[] = [];
  private readonly attempts: number[] = [];
  private failedAt = 0;
  private underWay = 0;
  private stopped = false;
  /** Ready when nothing is under way. */
  private readonly rest = { onReadable: undefined as (() => void) | undefined, readable: () => this.underWay === 0 };

  constructor(private readonly sys: Sys, private readonly plan: LoadPlan, private readonly requester: Requester) {}

  *run(): Operation<LoadRecord> {
    const { sys, plan: { target, intervalNs, timeoutNs, slowNs, checkpoints, concurrency, retry, arrivals } } = this;
    // What was sent until then is told all the same.
    for (const signal of ['SIGINT', 'SIGTERM'] as const) sys.catchSignal(signal, () => { this.stopped = true; });
    const beganAt = sys.now();
    const course = yield* (concurrency ? this.sendConcurrently(concurrency)
      : checkpoints ? this.sendAtCheckpoints(checkpoints)
        : arrivals ? this.sendAtRandom(arrivals, beganAt) : this.sendSteadily(beganAt));
    const { redirect } = this.requester;
    return { target: target.text, beganAt, intervalNs, timeoutNs, reasons: this.reasons, requests: this.requests,
      ...(slowNs > 0 && { slowNs }), ...(redirect && { redirect }), ...(retry && { attempts: this.attempts }),
      ...course };
  }

  private *sendSteadily(beganAt: SimTime): Operation<Partial<LoadRecord>> {
    const { count, intervalNs, pause, forNs, rampStart } = this.plan;
    const dueAtOf = (place: number): number => {
      const sinceNs = rampedNs(place * intervalNs, forNs, rampStart);
      return beganAt + sinceNs + pausedNs(pause, sinceNs);
    };
    let thinnedAt: SimTime | undefined;
    for (let place = 0; place < count; place++) {
      const dueAt = dueAtOf(place);
      if (!(yield* this.waitUntil(dueAt))) break;
      if (this.maySkip(place, dueAt, beganAt)) thinnedAt ??= dueAt;
      else this.begin(dueAt);
    }
    if (rampStart !== undefined) {
      return { sentAt: this.sentAt, stoppedAt: yield* this.finishAtEnd(beganAt), isRamp: true };
    }
    yield* this.waitForAnswers();
    return { ...((pause ?? thinnedAt) !== undefined && { sentAt: this.sentAt }), ...(thinnedAt && { thinnedAt }) };
  }

  private *sendAtRandom(gaps: TimeDistribution, beganAt: SimTime): Operation<Partial<LoadRecord>> {
    const { sentAt, plan: { forNs, pause, rampStart } } = this;
    const draws = this.drawsFor('arrivals');
    for (let steadyNs = drawNs(gaps, draws); steadyNs < forNs && !this.isFull; steadyNs += drawNs(gaps, draws)) {
      const sinceNs = rampedNs(steadyNs, forNs, rampStart);
      const dueAt = beganAt + sinceNs + pausedNs(pause, sinceNs);
      if (!(yield* this.waitUntil(dueAt))) break;
      this.begin(dueAt);
    }
    const stoppedAt = yield* this.finishAtEnd(beganAt);
    return { sentAt, isDrawn: true, stoppedAt, ...(rampStart !== undefined && { isRamp: true }) };
  }

  /** As `finish`, once the planned time is over. */
  private *finishAtEnd(beganAt: SimTime): Operation<SimTime> {
    const { forNs, pause } = this.plan;
    const until = beganAt + forNs + pausedNs(pause, forNs - 1);
    if (!this.isFull) yield* this.waitUntil(until);
    return yield* this.finish(until);
  }

  private *sendConcurrently(concurrency: number): Operation<Partial<LoadRecord>> {
    const { sys, sentAt, plan: { forNs, think } } = this;
    const until = sys.now() + forNs;
    for (let client = 0; client < concurrency; client++) this.fork((child) => this.keepBusy(child, client, until));
    while (!this.rest.readable() && !this.stopped && sys.now() < until) yield* sys.waitReadable([this.rest], until);
    const stoppedAt = yield* this.finish(until);
    return { sentAt, concurrency, stoppedAt, ...(think ? { isDrawn: true, thinkNs: meanNsOf(think) } : {}) };
  }

  /** Waits for the last answers, and returns when the sending stopped. */
  private *finish(until: SimTime): Operation<SimTime> {
    if (this.isFull) this.sys.caveat('workload-stopped', `a workload stopped early, after ${REQUESTS_MAX} requests`);
    const stoppedAt = this.isFull ? this.sentAt.at(-1)! : Math.min(this.sys.now(), until);
    yield* this.waitForAnswers();
    return stoppedAt;
  }

  private get isFull(): boolean {
    return this.sentAt.length === REQUESTS_MAX;
  }

  private drawsFor(purpose: string): RandomStream {
    const { sys, plan: { name } } = this;
    return name === undefined ? sys.draws : sys.namedDraws(`load/${name}/${purpose}`);
  }

  private *keepBusy(sys: Sys, client: number, until: SimTime): Operation<void> {
    const { think } = this.plan;
    for (;;) {
      if (think && sys.now() < until) {
        yield* sys.sleep(Math.min(drawNs(think, this.drawsFor(`think/${client}`)), until - sys.now()));
      }
      if (sys.now() >= until || this.stopped || this.isFull) return;
      const place = this.add(sys.now());
      yield* this.one(sys, place);
      if (this.requests[place]! < 0) yield* sys.sleep(FAILURE_PAUSE_NS);
    }
  }

  /** Between the given moments, requests follow at the rate for as long as the latest one has failed. */
  private *sendAtCheckpoints(all: readonly Checkpoint[]): Operation<Pick<LoadRecord, 'sentAt' | 'checkpoints'>> {
    const { sys, sentAt, plan: { intervalNs } } = this;
    const checkpoints: Contents[] = [];
    for (const { requests, at } of all) {
      for (const [index, givenAt] of requests.entries()) {
        for (let dueAt = givenAt; dueAt < (requests[index + 1] ?? at); dueAt += intervalNs) {
          if (!(yield* this.waitUntil(dueAt))) return { sentAt, checkpoints };
          if (dueAt === givenAt || this.failedAt === sentAt.at(-1)) this.begin(dueAt);
        }
      }
      yield* this.waitUntil(at);
      yield* this.waitForAnswers();
      checkpoints.push(yield* this.requester.contents(sys));
    }
    return { sentAt, checkpoints };
  }

  /** False if a signal has ended the requests. */
  private *waitUntil(at: SimTime): Operation<boolean> {
    while (this.sys.now() < at && !this.stopped) yield* this.sys.waitReadable([], at);
    return !this.stopped;
  }

  private *waitForAnswers(): Operation<void> {
    const { sys, rest, plan: { slowNs, timeoutNs, retry } } = this;
    const endsAt = sys.now() + slowNs + timeoutNs + retriesNs(retry, timeoutNs);
    while (!rest.readable() && sys.now() < endsAt) yield* sys.waitReadable([rest], endsAt);
  }

  /** The last request is always sent, and so is each whose predecessor still waits for its answer. */
  private maySkip(place: number, dueAt: SimTime, beganAt: SimTime): boolean {
    const { sparse, count } = this.plan;
    return sparse !== undefined && place % sparse.stride !== 0 && place < count - 1 && this.underWay === 0
      && dueAt > Math.max(beganAt + sparse.afterNs, this.failedAt) + CALM_NS;
  }

  private begin(dueAt: SimTime): void {
    const place = this.add(dueAt);
    this.fork((child) => this.one(child, place));
  }

  /** Returns the place of a new request, which counts as late until it has a result. */
  private add(dueAt: SimTime): number {
    this.sentAt.push(dueAt);
    this.attempts.push(1);
    return this.requests.push(this.failed(LATE)) - 1;
  }

  private fork(work: (sys: Sys) => Operation<void>): void {
    this.underWay++;
    this.sys.fork((child) => this.counted(work(child)), ['load', this.plan.target.text], { input: '' });
  }

  private *counted(work: Operation<void>): Operation<number> {
    yield* work;
    if (--this.underWay === 0) this.rest.onReadable?.();
    return 0;
  }

  private *one(sys: Sys, place: number): Operation<void> {
    const { requests, sentAt, plan: { retry, target } } = this;
    const ended = sys.wakeObserver?.beginRequest(sys.net.netns, sys.now() - sentAt[place]!);
    requests[place] = yield* this.attempt(sys, place, sentAt[place]!);
    for (const waitNs of backoffsOf(retry)) {
      if (requests[place] >= 0 || this.stopped) break;
      const drawnNs = retry!.hasJitter ? sys.draws.below(Math.floor(waitNs / MICROSECOND) + 1) * MICROSECOND : waitNs;
      if (drawnNs > 0) yield* sys.sleep(drawnNs);
      this.attempts[place]!++;
      requests[place] = yield* this.attempt(sys, place, sys.now());
    }
    ended?.({ workload: { target: target.text, firstDueAt: sentAt[0]! }, request: `request ${place + 1}`,
      failure: this.reasons[-1 - requests[place]] });
    if (requests[place] < 0) this.failedAt = Math.max(this.failedAt, sentAt[place]!);
  }

  /** Latency counts from when a request was first due: one that was sent late has kept somebody waiting, too. */
  private *attempt(sys: Sys, place: number, beginsAt: SimTime): Operation<number> {
    const deadline = new Deadline(beginsAt + this.plan.timeoutNs, this.plan.slowNs);
    const failure = yield* this.requester.send(sys, place + 1, deadline);
    if (sys.now() > deadline.at) return this.failed(LATE);
    return failure === undefined ? Math.floor((sys.now() - this.sentAt[place]! - deadline.heldNs) / MICROSECOND)
      : this.failed(failure);
  }

  private failed(reason: string): number {
    if (!this.reasons.includes(reason)) this.reasons.push(reason);
    return -1 - this.reasons.indexOf(reason);
  }
}
