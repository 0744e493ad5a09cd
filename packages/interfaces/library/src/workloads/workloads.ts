// The checked workloads of a lab. The test's calls are to them what the steps are to a scenario's workloads.

import {
  DATA_TYPES,
  type DataSource,
  type WorkloadVerdict,
  disturbs,
  judgeWorkload,
  silentTargetsOf,
} from '@netreel/checkers';
import type { Anomaly, CheckName, Group } from '@netreel/checkers';
import { EXIT, UserError } from '@netreel/errors';
import { dataSourceOf } from '@netreel/load';
import { readCheckedWorkload } from '@netreel/scenario';
import { MILLISECOND, MINUTE, NEVER, SECOND, type SimTime } from '@netreel/sim';
import type { FaultStep } from '@netreel/world';
import { millisecondsOf, nanosecondsOf } from '../duration.js';
import type { HistoryOperation } from '../history.js';
import type { OperationCall, SubscriptionOptions, WorkloadOptions } from '../workload.js';
import {
  type Clients,
  ClientsInLab,
  ClientsInTest,
  type Functions,
  type WorkloadLab,
  insideOperation,
} from './clients.js';

export interface WorkloadResult {
  readonly check: string;
  readonly since: SimTime;
  /** As JSON. An anomaly may quote its lines, with their passwords. */
  readonly plan: string;
  readonly anomaly: Anomaly | undefined;
  readonly history: readonly HistoryOperation[];
}

interface Workload {
  readonly clients: Clients;
  readonly question: Pick<WorkloadOptions, 'model' | 'total'> & { readonly check: CheckName };
  readonly source: DataSource;
  readonly startedAt: SimTime;
  /** When it passed its check. */
  passedAt: SimTime;
  /** Whether a command has run since its last reads. */
  mayHaveChanged: boolean;
}

/** A command or a fault waits no longer than this for the reads before it. It is a scenario's pause between steps. */
const READS_MAX_NS = 100 * MILLISECOND;
/** A failing workload waits so long for the rest of the test, which may still lift a fault. */
const REPAIR_MAX_NS = 5 * MINUTE;

export class Workloads {
  private readonly all: Workload[] = [];
  private readonly warnings = new Set<string>();
  private hasFailed = false;
  /** The test's own waits and commands that are under way. */
  private openCalls = 0;
  private followsFault = false;

  constructor(private readonly lab: WorkloadLab) {}

  private get now(): SimTime {
    return this.lab.driver.operator.until;
  }

  async run(options: WorkloadOptions): Promise<WorkloadResult> {
    const workload = this.read(options);
    const { clients, startedAt } = workload;
    this.all.push(workload);
    await clients.start();
    let verdict = this.judge(workload);
    const isDisturbed = this.lab.driver.happenings.isDisturbedSince(startedAt);
    if (verdict.anomaly !== undefined && isDisturbed && this.openCalls > 0 && !clients.hasEnded) {
      for (const until = this.now + REPAIR_MAX_NS; this.openCalls > 0 && this.now < until;)
        await this.lab.driver.waitUntil(() => false, SECOND);
      await clients.settleAgain();
      verdict = this.judge(workload);
    }
    if (verdict.anomaly === undefined) workload.passedAt = this.now;
    else this.hasFailed = true;
    return this.resultOf(workload, verdict);
  }

  /** Whether `finish` has anything to do. */
  get needFinalReads(): boolean {
    return this.disturbedLater().length > 0;
  }

  /** Repeats the final reads of the workloads that a fault has followed, and returns the first failure. */
  async finish(): Promise<WorkloadResult | undefined> {
    const due = this.disturbedLater();
    await Promise.all(due.map(({ clients }) => clients.settleAgain()));
    for (const workload of due) {
      const result = this.resultOf(workload, this.judge(workload));
      // A test may leave its servers broken, once their data has been checked.
      if (result.anomaly?.kind === 'no final read') this.warn(workload, 'no target answered after the last fault');
      else if (result.anomaly !== undefined) return result;
    }
    return undefined;
  }

  /** Runs a command of the test, between two reads if a fault could be blamed for what it changes. */
  async aroundCommand<T>(line: string, type: () => Promise<T>): Promise<T> {
    if (this.all.length === 0 || insideOperation.getStore()) return type();
    const { happenings } = this.lab.driver;
    if (disturbs(line)) await this.calibrations();
    const disturbed = (): Workload[] => this.idle().filter(({ startedAt }) => happenings.isDisturbedSince(startedAt));
    // Reads right after a fault would use up its count of messages.
    const readers = this.followsFault ? [] : disturbs(line) ? this.idle() : disturbed();
    if (readers.length > 0) await this.readNow(readers);
    const command = { line, label: 'a command of the test', from: this.now, until: NEVER };
    happenings.commands.push(command);
    const result = await this.during(type()).finally(() => (command.until = this.now));
    for (const each of this.all) each.mayHaveChanged = true;
    const witnesses = disturbed();
    if (witnesses.length > 0) await this.readNow(witnesses);
    return result;
  }

  get groups(): Group[] {
    return this.all.flatMap(({ clients }) => clients.plan.group ?? []);
  }

  /** The rules of a fault on `GROUP:leader`, for the member that leads now. */
  async aimAtLeader(step: FaultStep): Promise<FaultStep['rules']> {
    const { group } = step.leader!;
    const workload = this.all.filter(({ clients }) => clients.plan.group?.name === group).at(-1)!;
    const leader = workload.clients.leader?.();
    const rules = await this.lab.driver.ask<FaultStep['rules']>((operator, end) =>
      operator.aimAtLeader(step, leader, end),
    );
    if (rules.length === 0) this.warn(workload, `a fault hit nothing, since no leader of ${group} was known`);
    return rules;
  }

  /** The calibrations and reads that must precede a fault; undefined if there are none. */
  beforeFault(): Promise<void> | undefined {
    this.followsFault = true;
    const readers = this.idle().filter(({ mayHaveChanged }) => mayHaveChanged);
    return readers.length > 0 ? this.readNow(readers).then(() => this.calibrations()) : this.calibrations();
  }

  private calibrations(): Promise<void> | undefined {
    const areOver = (): boolean => !this.all.some(({ clients }) => clients.isCalibrating);
    return areOver() ? undefined : this.lab.driver.waitUntil(areOver, this.lab.limitNs);
  }

  /** A wait of the test may time a fault, so it begins with the clients' work. */
  wait(ns: number): Promise<void> {
    if (insideOperation.getStore()) return this.lab.pass(ns);
    return this.during(this.calibrations()?.then(() => this.lab.pass(ns)) ?? this.lab.pass(ns));
  }

  /** Counts a wait or a command of the test as open until it has ended. */
  private async during<T>(call: Promise<T>): Promise<T> {
    this.openCalls++;
    try {
      return await call;
    } finally {
      this.openCalls--;
      this.followsFault = false;
    }
  }

  /** Those that have done their work and have a read. After a failure the test has its answer, so there are none. */
  private idle(reads = ['read']): Workload[] {
    const canRead = ({ plan, partCount }: Clients): boolean =>
      partCount > 0 && plan.operations.some(({ type }) => reads.includes(type));
    return this.hasFailed ? [] : this.all.filter(({ clients }) => canRead(clients));
  }

  private disturbedLater(): Workload[] {
    const { happenings } = this.lab.driver;
    return this.idle(['read', 'subscribe']).filter(
      ({ passedAt }) => passedAt < NEVER && happenings.isDisturbedSince(passedAt),
    );
  }

  private async readNow(readers: readonly Workload[]): Promise<void> {
    const counts = readers.map(({ clients }) => clients.partCount);
    for (const each of readers) {
      each.mayHaveChanged = false;
      each.clients.order('read');
    }
    const haveRead = () =>
      readers.every(({ clients }, place) => clients.hasEnded || clients.partCount > counts[place]!);
    await this.lab.driver.waitUntil(haveRead, READS_MAX_NS);
  }

  private read(options: WorkloadOptions): Workload {
    const functions: Functions = new Map();
    const {
      model,
      name = 'workload',
      from,
      keepAlive,
      finalRead,
      calibrate = this.lab.calibratesClients,
      ...rest
    } = options;
    const written = {
      name,
      from: from ?? 'test',
      ...asWritten({ 'keep-alive': keepAlive, 'final-read': finalRead, calibrate, ...rest }, functions),
    };
    const { plan: unlinked, check } = readCheckedWorkload(written, model !== undefined);
    const plan = { ...unlinked, link: `${name}#${this.all.length + 1}` };
    if (functions.size > 0 && plan.maintenance !== undefined)
      throw new UserError(EXIT.wrong, 'workload: maintenance runs in the lab, so no operation can be a function');
    if (functions.size > 0 && (functions.size < plan.operations.length || from !== undefined)) {
      throw new UserError(
        EXIT.wrong,
        'workload: functions run in the test, so all operations must be functions, and from has no place',
      );
    }
    return {
      clients:
        functions.size > 0 ? new ClientsInTest(this.lab, plan, functions) : new ClientsInLab(this.lab, plan, from),
      question: {
        check: check.name,
        ...(model && { model }),
        ...(check.total !== undefined && { total: check.total }),
      },
      source: dataSourceOf(plan, from),
      startedAt: this.now,
      passedAt: NEVER,
      mayHaveChanged: false,
    };
  }

  private judge({ clients, question, source }: Workload): Partial<WorkloadVerdict> {
    const history = clients.history();
    if (typeof history === 'string') return { anomaly: { kind: 'no history', detail: history, operations: [] } };
    const { happenings } = this.lab.driver;
    const { commands, crashes } = happenings;
    const faults = happenings.faultSpansOf(history);
    const otherWorkloads = this.all.flatMap((other) => {
      const theirs = other.clients !== clients && other.clients.history();
      return typeof theirs === 'object' ? [{ history: theirs, source: other.source }] : [];
    });
    return judgeWorkload(history, question, { source, faults, commands, crashes, otherWorkloads });
  }

  private resultOf(workload: Workload, { history, anomaly, earlyEnds = [] }: Partial<WorkloadVerdict>): WorkloadResult {
    const gaps = history ? [...silentTargetsOf(history), ...(DATA_TYPES[history.data].doubtsOf?.(history) ?? [])] : [];
    for (const gap of [...earlyEnds.map((why) => `its data was checked only until ${why}`), ...gaps])
      this.warn(workload, gap);
    return {
      check: `${workload.question.check} of ${workload.clients.plan.name}`,
      since: workload.startedAt,
      plan: JSON.stringify(workload.clients.plan),
      anomaly,
      history: (history?.operations ?? []).map((each) => ({
        ...each,
        start: millisecondsOf(each.start),
        end: millisecondsOf(each.end),
      })),
    };
  }

  private warn({ clients }: Workload, gap: string): void {
    const warning = `workload ${clients.plan.name}: ${gap}`;
    if (!this.warnings.has(warning)) process.emitWarning(warning);
    this.warnings.add(warning);
  }
}

/** The options as a scenario has them. Functions move to `functions`, and leave a name in their place. */
function asWritten(options: object, functions: Functions): object {
  const entries: [string, unknown][] = Object.entries(options);
  return Object.fromEntries(
    entries.flatMap(([key, value]): [string, unknown][] => {
      if (value === undefined) return [];
      if (key === 'operations') return [[key, asWritten(value as object, functions)]];
      if (key === 'subscriptions') {
        const { trimEvery, ...rest } = value as SubscriptionOptions;
        return [[key, asWritten({ 'trim-every': trimEvery, ...rest }, functions)]];
      }
      if (
        typeof value === 'number'
        && ['for', 'timeout', 'recover', 'settle', 'hold', 'lease', 'trim-every'].includes(key)
      ) {
        return [[key, `${nanosecondsOf(`workload.${key}`, value)}ns`]];
      }
      const call = typeof value === 'function' ? value : (value as { call?: unknown } | null)?.call;
      if (typeof call !== 'function') return [[key, value]];
      functions.set(key, call as (call: OperationCall) => unknown);
      return [[key, { ...(call === value ? {} : (value as object)), call: 'test.js' }]];
    }),
  );
}
