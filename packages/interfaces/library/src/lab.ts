// A lab for a test: hosts with Docker on one network, in this process. Its time is virtual, and a wait costs nothing.

import { NEVER, type SimTime, isClusterHost } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { isNamed, serviceNamesOf } from '@netreel/host';
import { type DoubtedRun, doubtLines, jsonOfCheck, traceAt } from '@netreel/lab';
import { readTarget } from '@netreel/reach';
import { StepReader, caveatsOfReplay, faultShape } from '@netreel/scenario';
import { type Check, anomalyLines, checkNameOf } from '@netreel/views';
import type { FaultStep, Scenario } from '@netreel/world';
import type { Driver } from './driver.js';
import { type Duration, millisecondsOf, nanosecondsOf } from './duration.js';
import { doubtAboutTest } from './evidence.js';
import { FailureMask } from './failure-mask.js';
import { CheckFailed, CommandFailed, type FailurePlace, type Result } from './failures.js';
import type { HistoryOperation } from './history.js';
import { type CommandOptions, Host, mustHaveDocker } from './host.js';
import { askedCheck } from './lab-check.js';
import type { CheckName, HeldFault, OwnCheck, Patience } from './lab-types.js';
import { type Measurement, type Measures, type WorkloadFigures, measureSoFar } from './measure.js';
import { type PlannedLab, warn } from './options.js';
import { TestSource, asWritten, knownIn } from './read-options.js';
import type { Recording } from './recording.js';
import { HEAD, Steps } from './steps.js';
import { causeInTest } from './test-cause.js';
import type { RunningTest } from './test-runner.js';
import { type Trace, inMilliseconds } from './trace.js';
import type { Fault } from './types/fault.js';
import type { CommandsOptions, LoadOptions, WorkloadOptions } from './types/workload.js';
import type { CommandRun } from './workload.js';
import { Workloads } from './workloads/workloads.js';

// Some runners give tests globals of their own, and those of older versions of Node lack it.
(Symbol as { asyncDispose?: symbol }).asyncDispose ??= Symbol.for('nodejs.asyncDispose');

/** Hosts on one network, with virtual time. Made by {@link startLab}. */
export class Lab implements AsyncDisposable {
  /** All hosts, in the order in which they were named. */
  readonly hosts: readonly Host[];
  private readonly faults = new Map<string, SimTime>();
  /** What somebody may still wait for. */
  private readonly pending = new Set<{ readonly promise?: Promise<unknown> }>();
  /** With the router, and the host of outside services. */
  private readonly allHosts: readonly Host[];
  private readonly steps: Steps;
  private readonly workloads: Workloads;
  private readonly mask: FailureMask;
  private readonly probedRules: string[] = [];
  /** When the test last looked at the lab otherwise than by a command or a workload. */
  private lookedAt: SimTime = -1;
  private faultCount = 0;
  private ending: Promise<void> | undefined;

  /** @internal */
  constructor(
    private readonly planned: PlannedLab,
    private readonly driver: Driver,
    private readonly recording: Recording,
    private readonly test: RunningTest,
    private readonly isSearched: boolean,
  ) {
    const { nodes } = planned.lab;
    this.mask = new FailureMask(planned.lab);
    this.allHosts = nodes.flatMap(({ name, kind }, node) =>
      kind === 'overlay'
        ? []
        : new Host(name, {
            type: (line, options) => this.type(name, line, options),
            failed: (line, result, since) => this.noted(new CommandFailed(name, line, result, this.place(since))),
            watched: (work) => this.watched(work),
            now: () => driver.operator.now,
            socket: () => this.socketOf(node),
          }),
    );
    this.hosts = nodes
      .filter(isClusterHost)
      .sort((a, b) => a.address - b.address)
      .map(({ name }) => this.host(name));
    this.steps = new Steps(driver);
    this.workloads = new Workloads(planned, driver, this.steps, {
      errorOf: (check, plan, since, scenario) => this.errorOf(check, [plan], since, scenario),
      soFar: () => this.soFar(),
      faultEnds: () => [...this.faults.values()].filter((end) => end > driver.operator.now),
    });
  }

  /** The seed of all random numbers. The same test with the same seed has the same history. */
  get seed(): number {
    return this.planned.lab.seed;
  }

  /** Milliseconds of virtual time since the start. */
  get now(): number {
    return millisecondsOf(this.driver.operator.now);
  }

  /** Name of the recording: for `netreel map`, `why-lost`, `at`, `verify`, and {@link openRun}. */
  get run(): string {
    return this.recording.run;
  }

  /** A host by its name, or `router`, for a client outside of the hosts. Throws when there is none. */
  host(name: string): Host {
    const found = this.allHosts.find((host) => host.name === name);
    if (found !== undefined) return found;
    throw new UserError(
      EXIT.missing,
      `no host ${JSON.stringify(name)} in this lab; there are ${this.hosts.map((host) => host.name).join(', ')}`,
    );
  }

  /** The host of a service of the project or stack; `number` chooses among replicas. Throws when there is none. */
  hostOf(service: string, number = 1): Host {
    const services = this.planned.compose?.services ?? [];
    const container = services.find(({ name }) => name === service)?.containers[number - 1];
    if (container !== undefined) return this.host(container.host);
    const slot = `${service}.${number}`;
    const [newest] = this.driver
      .tables()
      .hosts()
      .flatMap(({ name, tables }) =>
        [...tables.engine.containers.values()]
          .filter(({ status, spec }) => status === 'running' && serviceNamesOf(spec.labels).includes(slot))
          .map(({ startedAt = 0 }) => ({ name, startedAt })),
      )
      .sort((a, b) => b.startedAt - a.startedAt);
    if (newest !== undefined) return this.host(newest.name);
    throw new UserError(
      EXIT.missing,
      `no container ${number} of a service ${JSON.stringify(service)} in this lab; `
        + `the services are ${services.map(({ name }) => name).join(', ') || 'none'}`,
    );
  }

  /** Lets virtual time pass. */
  async wait(time: Duration): Promise<void> {
    await this.steps.wait(nanosecondsOf('wait', time));
  }

  /** Injects a fault; it is active on all nodes when the promise resolves. Throws for an invalid key or value. */
  async fault(words: Fault): Promise<HeldFault> {
    this.mustLive();
    const written = { id: `fault-${this.faultCount + 1}`, ...asWritten(faultShape, words, 'fault') };
    const mayBeContainer = (name: string): boolean =>
      this.driver
        .tables()
        .hosts()
        .some(({ tables }) => [...tables.engine.containers.values()].some((row) => isNamed(row, name)));
    const known = { ...knownIn(this.planned.lab), groups: this.workloads.groups, mayBeContainer };
    const reader = new StepReader(new TestSource({}), known);
    const [step] = reader.read([], { fault: written }) as [FaultStep];
    const { id, replay, values } = written as { id: string; replay?: unknown; values?: unknown };
    if ((this.faults.get(id) ?? 0) > this.driver.operator.now) {
      throw new UserError(EXIT.wrong, `fault.id: fault ${id} already exists; lift it first`);
    }
    if (typeof replay === 'string') caveatsOfReplay(replay, values, known).forEach(warn);
    this.faultCount++;
    this.faults.set(id, NEVER);
    const begun = await this.steps.order(step, (group) => this.workloads.leaderOf(group));
    const { rules = [], forNs = NEVER, isSkipped } = (begun?.step as FaultStep | undefined) ?? {};
    if (begun !== undefined && rules.length === 0) {
      const why = isSkipped ? 'a quiet period has covered its time' : `no leader of ${step.leader!.group} was known`;
      warn(`fault ${id} hit nothing, since ${why}`);
    }
    this.faults.set(id, rules.length === 0 ? 0 : Math.min(NEVER, begun!.startedAt + forNs));
    const lift = async (): Promise<void> => {
      if (this.ending === undefined && this.faults.delete(id))
        await this.steps.order({ ...HEAD, kind: 'lift', ids: [id] });
    };
    return { id, lift, [Symbol.asyncDispose]: lift };
  }

  /**
   * Calls `ask` every second of virtual time until it neither throws nor returns false, and returns its result.
   * On timeout it throws the error of the last attempt.
   */
  eventually<T>(ask: () => T | Promise<T>, patience: Patience): Promise<T> {
    // Plain JavaScript may leave `patience` out, which is then reported as a missing `within`.
    return this.watched(() => this.askAgain(ask, { ...patience }));
  }

  private async askAgain<T>(ask: () => T | Promise<T>, { within, every = 1_000 }: Patience): Promise<T> {
    this.mustLive();
    const { operator } = this.driver;
    const endsAt = operator.now + nanosecondsOf('within', within);
    const apartNs = Math.max(nanosecondsOf('every', every), 1);
    for (;;) {
      this.look();
      const failure = await this.attempt(ask);
      if ('answer' in failure) return failure.answer;
      if (operator.now >= endsAt) throw failure.error;
      this.recording.forgive(failure.error);
      await this.driver.pass(Math.min(apartNs, endsAt - operator.now));
    }
  }

  /**
   * Advances virtual time by `within`, then evaluates a check; without `within` it evaluates it at
   * once. Throws {@link CheckFailed} when it does not hold.
   */
  async check(check: CheckName | OwnCheck, { within = 0 }: { readonly within?: Duration } = {}): Promise<void> {
    this.mustLive();
    const { name, complaintAbout } = askedCheck(check);
    const ns = nanosecondsOf('within', within);
    if (ns > 0) await this.driver.pass(ns);
    this.look();
    const complaint = complaintAbout(this.driver.tables());
    if (complaint === undefined || complaint === '') return;
    throw this.noted(new CheckFailed(name, complaint, this.place()));
  }

  /**
   * Says whether a container, service or host reaches a target such as `db:5432` now, and why not, as `netreel trace`
   * does. No virtual time passes. Throws for an invalid target, a sender that does not run, and inside `explore`.
   */
  async trace(from: string, target: string): Promise<Trace> {
    this.mustLive();
    if (typeof from !== 'string' || typeof target !== 'string') {
      throw new UserError(EXIT.wrong, "expected a sender and a target, such as trace('app', 'db:5432')");
    }
    const parsed = readTarget(target);
    if (typeof parsed === 'string') throw new UserError(EXIT.wrong, `the target is not valid: ${parsed}`);
    const at = this.driver.operator.now;
    this.look();
    const recorded = await this.recording.open();
    if (recorded === undefined) throw new UserError(EXIT.wrong, 'a lab of explore keeps no run to trace in');
    const onProbed = (rules: readonly string[]): number => this.probedRules.push(...rules);
    return inMilliseconds(await traceAt(recorded.seeker, at, from, parsed, undefined, onProbed));
  }

  /**
   * Sends requests, and returns their figures. Throws {@link CheckFailed} if they miss their `availability`, or if
   * there is none and no request succeeds. To inject faults meanwhile, await it together with them in `Promise.all`.
   */
  workload(options: LoadOptions): Promise<WorkloadFigures>;
  /** Runs test commands, and returns their runs. Throws {@link CheckFailed} for one that has failed. */
  workload(options: CommandsOptions): Promise<readonly CommandRun[]>;
  /**
   * Runs concurrent clients, checks their history, and returns it, with times in milliseconds. Throws
   * {@link CheckFailed} with the operations that contradict each other.
   */
  workload(options: WorkloadOptions): Promise<readonly HistoryOperation[]>;
  workload(options: WorkloadOptions): Promise<unknown> {
    return this.watched(async () => {
      this.mustLive();
      return await this.workloads.run(options);
    });
  }

  /**
   * Takes measures of the lab so far, such as `{ outage: { workload: 'visits', take: 'longest-gap' } }`. No virtual
   * time passes. Throws {@link CheckFailed} if one is outside its bounds, or undecided.
   */
  async measure(measures: Measures): Promise<readonly Measurement[]> {
    this.mustLive();
    this.look();
    const { figures, failure, warnings } = await measureSoFar(
      measures,
      this.soFar(),
      this.driver.operator.now,
      this.recording,
    );
    if (failure !== undefined) throw this.errorOf(failure, []);
    warnings.forEach(warn);
    return figures;
  }

  /**
   * Ends the lab: for `afterEach`, where there is no `await using`. Its recording stays. Throws {@link CheckFailed} if
   * an assertion in one of its programs has failed, if a fault after a workload has lost its data, or if the test is
   * undecided, as when a fault has met nothing.
   */
  end(): Promise<void> {
    this.ending ??= this.close();
    return this.ending;
  }

  /** The same as {@link Lab.end}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.end();
  }

  private async close(): Promise<void> {
    // A line in the background ends with the lab, and that is no mistake of the test.
    for (const { promise } of this.pending) promise?.catch(() => undefined);
    const finalReads = this.workloads.finish()?.catch((error: Error) => error);
    const late = finalReads && (await finalReads);
    const closed = await this.driver.close();
    const [failure = late ?? this.lackOfEvidence()] = this.driver.failedAssertions.map(
      ({ subject, detail, at = closed.until }) =>
        this.noted(new CheckFailed(checkNameOf(subject), String(detail), { ...this.place(at), now: at })),
    );
    await this.recording.close(closed);
    if (failure !== undefined) throw failure;
  }

  private look(at = this.driver.operator.now): void {
    this.lookedAt = Math.max(this.lookedAt, at);
  }

  private soFar(): DoubtedRun {
    const { operator, caveats, faults, isClosed, hasAssertions, hasDrawnSteps } = this.driver;
    const lookedAt = hasAssertions ? NEVER : this.lookedAt;
    const test = { lookedAt, probedRules: this.probedRules, ...(!isClosed && { now: operator.now }) };
    const sources = { caveats, test, isDisturbed: this.isSearched, ...(!hasDrawnSteps && { faults }) };
    return { ...sources, scenario: operator.scenario, results: operator.resultsSoFar() };
  }

  private lackOfEvidence(): CheckFailed | undefined {
    const check = this.recording.hasFailures ? undefined : doubtAboutTest(this.soFar());
    const error = check && this.errorOf(check, []);
    // A search counts its undecided runs itself.
    return this.isSearched ? undefined : error;
  }

  /** Notes and returns the error by which a check fails the test. `plans` are those of its workloads. */
  private errorOf(judged: Check, plans: string[], since?: SimTime, scenario?: Scenario): CheckFailed {
    for (const plan of plans) this.mask.add(plan);
    const { redaction } = this.mask;
    const { anomaly, ...check } = jsonOfCheck(judged);
    // No repetition has the test's own programs and Docker clients.
    const isRepeatable = !this.isSearched && this.planned.images === undefined && this.lookedAt < NEVER;
    const asked = isRepeatable && judged.state === 'failed' ? scenario : undefined;
    const { lines: why, ...explained } = causeInTest(asked, this.soFar().results, check, this.test.command);
    const lines = [check.detail, ...doubtLines(check), ...(anomaly ? anomalyLines(anomaly) : []), ...why];
    const error = this.noted(new CheckFailed(check.name, redaction.mask(lines.join('\n    ')), this.place(since)));
    Object.assign(error, redaction.mask(explained));
    if (judged.state !== 'undecided') return error;
    const { anomaly: _anomaly, ...undecided } = judged;
    this.recording.noteUndecided(redaction.mask(undecided), error);
    return error;
  }

  private async type(host: string, command: string, { within, resets, title = '' }: CommandOptions): Promise<Result> {
    this.mustLive();
    if (typeof command !== 'string') throw new UserError(EXIT.wrong, `expected a shell command, not ${typeof command}`);
    if (/^\s*docker(\s|$)/.test(command)) mustHaveDocker(host);
    this.mask.add(command);
    const limitNs = within === undefined ? undefined : nanosecondsOf('within', within);
    if (resets !== undefined) await this.workloads.reset(resets);
    const step = { ...HEAD, kind: 'command', title, host, command, background: false } as const;
    const result = await this.steps.command({ ...step, ...(resets && { resets }) }, limitNs);
    if (result === undefined) throw new UserError(EXIT.wrong, `the lab ended before this command did: ${command}`);
    const { exit, stdout, stderr, endedAt } = result;
    return { exit, stdout, stderr, at: millisecondsOf(endedAt + 1) };
  }

  private watched<T>(work: () => Promise<T>): Promise<T> {
    const entry: { promise?: Promise<T> } = {};
    // Awaited, so that a failure's stack leads to the line of the test.
    const watch = async (): Promise<T> => {
      try {
        return await work();
      } finally {
        this.pending.delete(entry);
      }
    };
    this.pending.add(entry);
    return (entry.promise = watch());
  }

  private async socketOf(node: number): Promise<string> {
    this.mustLive();
    mustHaveDocker(this.planned.lab.nodes[node]!.name);
    this.look(NEVER);
    return this.driver.socketOf(node);
  }

  private async attempt<T>(ask: () => T | Promise<T>): Promise<{ readonly answer: T } | { readonly error: unknown }> {
    try {
      const answer = await ask();
      return answer === false
        ? { error: this.noted(new CheckFailed('eventually', 'it was still false', this.place())) }
        : { answer };
    } catch (error) {
      return { error };
    }
  }

  private noted<E extends Error>(failure: E): E {
    this.mask.redaction.maskError(failure);
    this.recording.note(failure);
    return failure;
  }

  private place(since = this.driver.operator.now): FailurePlace {
    return {
      seed: this.seed,
      since,
      now: this.driver.operator.now,
      again: this.test.command,
      run: this.run,
      isRepeatable: this.planned.lab.ownPrograms === undefined,
    };
  }

  private mustLive(): void {
    if (this.driver.isClosed) throw new UserError(EXIT.wrong, 'the lab has ended');
  }
}
