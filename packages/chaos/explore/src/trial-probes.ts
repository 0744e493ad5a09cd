// What a search learns from a trial beside its failures: coverage, moments to aim at, and a survey of the lab.

import { engineEvents } from '@netreel/engine/events';
import type { NodeMaker } from '@netreel/host';
import { type AnyRecord, type HistoryRecord, type SimTime, assertionEvents, isRecord } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import type { Moment } from '@netreel/world';
import { MomentProbe } from './guidance/moments.js';
import { CoverageProbe, type Features } from './guidance/probe.js';
import { inventoryOf, referenceOf } from './inventory.js';
import type { Job } from './job.js';
import { Survey } from './survey.js';
import type { Verdict } from './verdict.js';

export interface ProbedLab {
  readonly fold: LabFold;
  readonly maker: NodeMaker;
  /** The time of the first `meanwhile` step. A trial that starts from a snapshot has seen nothing before it. */
  readonly firstStepAt: SimTime | undefined;
  readonly lookaheadNs: number;
}

export type ProbeOptions = Pick<Job, 'inventory' | 'survey' | 'moments' | 'until' | 'drill'>;

const MOMENT_EVENTS: ReadonlySet<string> = new Set(['OutputWritten', 'AssertionReported']);
/** Only a user's program causes these. */
const PROGRAM_EVENTS: ReadonlySet<string> = new Set(['ProgramMarked', 'AssertionReported']);

export class TrialProbes {
  /** It starts at the first fault, since the set-up has the same coverage in every trial. */
  private coverage: CoverageProbe | undefined;
  private readonly coveredFrom: SimTime;
  private readonly features: Features[] = [];
  private readonly moments: MomentProbe | undefined;
  private readonly survey: Survey | undefined;
  private ranPrograms = false;

  constructor(
    private readonly lab: ProbedLab,
    private readonly options: ProbeOptions,
  ) {
    const { fold, maker, firstStepAt } = lab;
    const { until, drill, survey, moments } = options;
    this.coveredFrom = (until === undefined && drill === undefined ? firstStepAt : undefined) ?? Infinity;
    this.survey = survey && new Survey(survey, fold, maker.nodes);
    this.moments = moments && new MomentProbe([Math.max(moments[0], firstStepAt ?? 0), moments[1]]);
    if (moments !== undefined) {
      maker.onActivity = (activity) => {
        const reference = this.referenceAt(activity.host, activity.container, activity.at);
        if (reference !== undefined) this.moments!.seeActivity(reference, activity);
      };
    }
  }

  /** Whether an event must be recorded for the probes. */
  watches({ type }: AnyRecord): boolean {
    return (
      this.coverage !== undefined
      || (this.moments !== undefined && MOMENT_EVENTS.has(type))
      || (PROGRAM_EVENTS.has(type) && this.options.inventory === true)
    );
  }

  see(node: number, { kind, body, at }: HistoryRecord): void {
    if (kind !== 'event') return;
    this.coverage?.event(node, body.type);
    if (PROGRAM_EVENTS.has(body.type)) this.ranPrograms = true;
    if (this.moments === undefined) return;
    const host = this.lab.fold.lab.nodes[node]!.name;
    if (isRecord(assertionEvents, body, 'AssertionReported')) {
      const { container, outcome, message } = body;
      if (outcome === 'true') this.noteMoment('assertion', host, container, message, at);
    } else if (isRecord(engineEvents, body, 'OutputWritten')) {
      const { container, exec, text } = body;
      if (exec === '') this.noteMoment('log', host, container, text, at);
    }
  }

  /** Called before each window. All before `now` has been executed; the trial is in its schedule number `begun`. */
  before(now: SimTime, next: SimTime, begun: number): void {
    this.survey?.before(now, next);
    if (next + this.lab.lookaheadNs > this.coveredFrom) this.coverage ??= new CoverageProbe(this.lab.fold);
    if (this.coverage !== undefined && this.features.length + 1 < begun) this.features.push(this.coverage.take());
  }

  windowEnded(until: SimTime): void {
    this.coverage?.windowEnded(until);
  }

  /** Their part of the verdict. */
  end(): Partial<Verdict> {
    const { coverage, features, moments, survey, ranPrograms } = this;
    return {
      features: coverage === undefined ? features : [...features, coverage.take()],
      ...(moments && { moments: moments.moments() }),
      ...(survey && { survey: survey.result() }),
      ...(this.options.inventory && { inventory: inventoryOf(this.lab.fold), ranPrograms }),
    };
  }

  private noteMoment(kind: Moment['kind'], host: string, container: string, what: string, at: SimTime): void {
    const reference = this.referenceAt(host, container, at);
    if (reference !== undefined) this.moments!.see(kind, reference, what, at);
  }

  /** `container` is an id or a name. Undefined if no moments are wanted at that time. */
  private referenceAt(host: string, container: string, at: SimTime): string | undefined {
    if (this.moments?.wants(at) !== true) return undefined;
    const engine = this.lab.fold.host(host)?.engine;
    const row = engine?.containers.get(container) ?? engine?.containersByName.get(container);
    return row && referenceOf(row);
  }
}
