// The part of an operator that deals with test commands and scripts: it opens their sessions, wakes them, hears what
// programs say to their tester, and keeps the quiet periods.

import {
  type HistoryRecord,
  type LabSpec,
  NEVER,
  RandomStream,
  type SimTime,
  Underlay,
  assertionEvents,
  isRecord,
} from '@netreel/sim';
import { struckRuleOf } from '../operator.js';
import type { Running } from '../scenario/running-command.js';
import type { Session } from '../scenario/session.js';
import type { CommandStep, FaultStep, StepResult } from '../scenario/spec.js';
import { type ScriptPort, ScriptRunner } from '../scripts/runner.js';
import { TimelineRunner, type FaultControl } from './timeline-runner.js';
import { QuietPeriods } from './quiet-periods.js';
import { RepeatedTests } from './repeated-tests.js';
import { CommandRunner } from './runner.js';
import { SetupWait } from './setup-wait.js';

export interface TesterPort extends ScriptPort {
  readonly running: ReadonlyMap<number, Running>;
  /** Wakes its session. */
  resume(running: Running, at: SimTime): void;
  beginFault(step: FaultStep, index: number, at: SimTime): void;
}

export class Tester implements FaultControl {
  readonly quiet = new QuietPeriods();
  /** By node: when its last loss of power ended. */
  private readonly downUntil = new Map<number, SimTime>();
  /** When it heard that the set-up is complete. */
  private setUpAt: SimTime | undefined;

  /** `results` are those of the operator. */
  constructor(
    private readonly lab: LabSpec,
    private readonly results: readonly StepResult[],
    private readonly port: TesterPort,
  ) {}

  /** Hears of every command that begins. Undefined for one that is simply typed. */
  sessionOf({ workload, awaitsSetupNs, host, command }: CommandStep, at: SimTime): Session | undefined {
    if ((workload ?? awaitsSetupNs) !== undefined) this.quiet.endSetUp();
    if (awaitsSetupNs !== undefined) return new SetupWait(awaitsSetupNs, () => this.setUpAt);
    if (workload === undefined) return undefined;
    const { name, test, commands, script, lastsNs } = workload;
    if (script !== undefined) return new ScriptRunner(script, host, this.lab, this.port);
    const wasDown = (each: string, since: SimTime): boolean =>
      (this.downUntil.get(this.port.nodeOf(each)) ?? -1) >= since;
    const runner = new CommandRunner({ ...this.port, wasDown });
    if (test) return new RepeatedTests(test, lastsNs, runner, { kind: 'serial', run: command, host, container: '' });
    const newStream = (): RandomStream => new RandomStream(this.seedAt(at), `commands/${name}`);
    return commands && new TimelineRunner(commands, lastsNs, runner, this, newStream);
  }

  observe(node: number, { body, at: recordedAt }: HistoryRecord): void {
    const struckRule = struckRuleOf(body);
    if (body.type === 'PowerLost') this.downUntil.set(node, NEVER);
    else if (body.type === 'PowerReturned') this.downUntil.set(node, recordedAt);
    else if (struckRule !== undefined) {
      for (const running of [...this.port.running.values()]) {
        if (!(running.session instanceof ScriptRunner)) continue;
        running.session.struck(struckRule);
        this.port.resume(running, this.heardAt(recordedAt));
      }
    } else if (isRecord(assertionEvents, body, 'QuietRequested')) {
      const at = this.heardAt(recordedAt);
      this.quiet.extendTo(at + body.forNs);
      this.liftAll(at);
    } else if (isRecord(assertionEvents, body, 'SetupCompleted') && this.setUpAt === undefined) {
      const at = (this.setUpAt = this.heardAt(recordedAt));
      for (const running of [...this.port.running.values()])
        if (running.session instanceof SetupWait) this.port.resume(running, at);
    }
  }

  hold(now: SimTime, lifts: boolean): void {
    this.quiet.hold();
    if (lifts) this.liftAll(now);
  }

  release(now: SimTime): void {
    this.quiet.release(now);
  }

  /** When a session acts by itself, or a quiet period ends. */
  timerAt(): SimTime {
    let at = this.quiet.releaseAt;
    for (const { session } of this.port.running.values()) at = Math.min(at, session.wakeAt ?? NEVER);
    return at;
  }

  fireTimers(until: SimTime): void {
    for (let at = this.timerAt(); at < until; at = this.timerAt()) {
      const due = [...this.port.running.values()].find(({ session }) => session.wakeAt === at);
      if (due !== undefined) this.port.resume(due, at);
      else this.beginHeldFaults(at);
    }
  }

  /** Each lasts for the time that it has left. */
  private beginHeldFaults(at: SimTime): void {
    for (const { step, index, endsAt } of this.quiet.takeHeld()) {
      const rest = endsAt > at ? endsAt < NEVER && { forNs: endsAt - at } : { rules: [], isSkipped: true as const };
      this.port.beginFault({ ...step, ...rest }, index, at);
    }
  }

  private liftAll(at: SimTime): void {
    this.port.orderEverybody({ kind: 'lift', ids: this.quiet.takeInForce(at), line: 0, title: '' }, at);
  }

  private heardAt(recordedAt: SimTime): SimTime {
    return recordedAt + Underlay.of(this.lab).lookaheadNs;
  }

  /**
   * How late a command begins that races. Within the lookahead, no client overtakes the start of its server. The
   * winner begins at once, since a replay has only the windows that begin with an order.
   */
  lagOf({ host, racers }: CommandStep, at: SimTime): number {
    if (racers === undefined) return 0;
    const [seed, { lookaheadNs }] = [this.seedAt(at), Underlay.of(this.lab)];
    const drawOf = (each: string): number => new RandomStream(seed, `scenario/lag/${each}/${at}`).below(lookaheadNs);
    return drawOf(host) - Math.min(...racers.map(drawOf));
  }

  private seedAt(at: SimTime): number {
    const { step } = this.results.filter((each) => each.step.kind === 'seed' && each.startedAt <= at).at(-1) ?? {};
    return step?.kind === 'seed' ? step.seed : this.lab.seed;
  }
}

/** What the result of a workload has of its test commands. */
export function commandsOf(session: Session): Partial<StepResult> {
  if (session instanceof RepeatedTests) return { commands: session.commands };
  if (!(session instanceof TimelineRunner)) return {};
  return { commands: session.commands, ...(session.workAt !== undefined && { calibratedAt: session.workAt }) };
}
