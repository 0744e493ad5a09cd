// Gathers all that may have distorted the figures of a run: as its caveats, and as doubts about its bounds.

import { serviceNamesOf } from '@netreel/host';
import type { ContainerSpec } from '@netreel/engine';
import type { LabSpec } from '@netreel/sim';
import type { Availability, Measure } from '@netreel/world';
import type { CaveatGroup } from '../caveats.js';
import { swarmServiceOf } from '../swarm-service.js';
import { nameOfCheck, spanOfCheck } from './availability-checks.js';
import { doubtOfInterval, exposureOfBounds, mayRestOn } from './bounds.js';
import { type Certainty, uncertainties } from './certainty.js';
import { operandsOf } from './computed.js';
import { type Distortion, type Words, caveatsOf } from './distortion.js';
import { type Figure, type FreeWork, freeWorkBehind, syncsOf, unchosenWork, unwatchedWork } from './free-work.js';
import type { HistoryTap } from './history-tap.js';
import type { Measurement, Way } from './measurement.js';
import type { EndedRun, Exposure, Span } from './meter.js';
import { isMetered } from './meters.js';
import { missedOutages } from './missed-outages.js';
import { PullLog } from './pulls.js';
import { skippedLinks } from './skipped-links.js';
import { skippedPackets } from './skipped-packets.js';
import { arpWaits, unmeantWays, waysBehind } from './unmeant-ways.js';
import type { WayLog } from './ways.js';

/** A measurement with what the run's result leaves out. */
export interface Taken extends Measurement, Certainty {
  readonly exposure?: Exposure | undefined;
  readonly periods?: readonly Span[];
}

export interface Trust {
  /** Of the figures and checks that may be distorted or uncertain. */
  readonly caveats: readonly CaveatGroup[];
  /** By the name of a check: why it is undecided, whether the figure keeps its bounds or not. */
  readonly openBounds: ReadonlyMap<string, Words>;
  /** By the name of a check: why a pass would be undecided. */
  readonly doubts: ReadonlyMap<string, Words>;
}

/** What a run has shown. `freeWork` is undefined if nobody watched its programs. */
interface Findings {
  readonly run: EndedRun;
  readonly taken: readonly Taken[];
  readonly wayLog: WayLog | undefined;
  readonly ways: readonly Way[];
  /** The nodes whose packets a shortcut has left out. */
  readonly skipping: ReadonlySet<string>;
  readonly freeWork: FreeWork | undefined;
}

const subjectOf = ({ name }: { readonly name: string }): string => `measure ${name}`;

/** The figure with the tolerance of its bounds, if work can break one. */
function boundsExposedBy(measure: Measure, figure: Taken): Figure[] {
  const exposure = figure.exposure && exposureOfBounds(figure.exposure, measure, figure);
  return exposure ? [{ name: subjectOf(measure), ...exposure }] : [];
}

export class TrustWatch {
  private readonly lab: LabSpec;
  private readonly pulls: PullLog | undefined;
  /** The names of the containers that have a service time. */
  private readonly timedContainers = new Set<string>();
  /** By a task's container. */
  private readonly services = new Map<string, string>();
  private hasFreeGuests = false;

  /** `latencyChecks` are the checks of availability that bound a latency. */
  constructor(
    tap: HistoryTap,
    private readonly measures: readonly Measure[],
    private readonly latencyChecks: readonly Availability[],
  ) {
    const { computing, serviceTimes } = (this.lab = tap.lab);
    this.pulls = measures.length > 0 ? new PullLog(tap) : undefined;
    if (!this.hasTimes) return;
    if (computing === undefined) tap.on('ProgramMarked', () => (this.hasFreeGuests = true));
    tap.on('ContainerCreated', ({ body: { name, spec } }) => {
      const service = swarmServiceOf(spec);
      if (service !== undefined) this.services.set(name, service);
      const names = [name, ...serviceNamesOf((spec as Partial<ContainerSpec>).labels ?? {})];
      if (names.some((each) => Object.hasOwn(serviceTimes ?? {}, each))) this.timedContainers.add(name);
    });
  }

  /** Whether a figure depends on the programs' speed. */
  get hasTimes(): boolean {
    return (
      this.latencyChecks.length > 0 || this.measures.some((each) => !isMetered(each) || each.source.kind === 'calls')
    );
  }

  end(findings: Findings): Trust {
    const { run, taken, wayLog, ways, freeWork } = findings;
    const timed = taken.map((each) => ({ name: subjectOf(each), periods: each.periods ?? [] }));
    const unmeant = wayLog ? unmeantWays(this.lab, wayLog, ways) : [];
    const loads = run.results.flatMap(({ step, startedAt: from, endedAt: until }) =>
      step.kind === 'command' && step.workload ? { from, until } : [],
    );
    const ofPulls = this.pulls?.distortions(timed) ?? [];
    const ofNetwork = [
      ...(wayLog ? arpWaits(wayLog.resolutions, timed) : []),
      ...(wayLog ? skippedLinks(this.lab, wayLog.skips, run.results, timed, this.latencyChecks) : []),
      ...skippedPackets(this.measures, findings.skipping),
      ...(loads.length === 0 ? missedOutages(this.lab, timed) : []),
    ];
    const ofChecks = this.exposuresOfChecks(run);
    const exposed = taken.flatMap((each) => (each.exposure ? { name: subjectOf(each), ...each.exposure } : []));
    const ofBounds = this.measures.flatMap((measure, place) => boundsExposedBy(measure, taken[place]!));
    const ofWork = [
      ...this.workBehind([...exposed, ...ofChecks], freeWork),
      ...(freeWork ? this.workBehind(ofBounds, this.unchosen(freeWork)) : []),
    ];
    const distortions = [...ofPulls, ...ofNetwork, ...waysBehind(unmeant, timed)];
    return {
      caveats: [ofPulls, unmeant, ofNetwork, ofWork, uncertainties(taken)].flatMap(caveatsOf),
      openBounds: this.byMeasure(taken, doubtOfInterval),
      doubts: new Map([
        ...[...distortions, ...this.syncsBehind(ofChecks, freeWork)]
          .filter(({ subject }) => this.latencyChecks.some((check) => nameOfCheck(check) === subject))
          .map((each) => [each.subject, each] as const),
        ...this.byMeasure(taken, (measure) => this.doubtsAbout(measure, distortions, findings)[0]),
      ]),
    };
  }

  private byMeasure(
    taken: readonly Taken[],
    doubtOf: (measure: Measure, figure: Taken) => Words | undefined,
  ): Map<string, Words> {
    return new Map(
      this.measures.flatMap((measure, place) => {
        const doubt = (measure.atLeast ?? measure.atMost) && doubtOf(measure, taken[place]!);
        return doubt ? [[subjectOf(measure), doubt] as const] : [];
      }),
    );
  }

  private doubtsAbout(measure: Measure, distortions: readonly Distortion[], findings: Findings): Distortion[] {
    const figure = findings.taken[this.measures.indexOf(measure)]!;
    const name = subjectOf(measure);
    return [
      ...this.syncsBehind(boundsExposedBy(measure, figure), findings.freeWork),
      ...distortions.filter((each) => each.subject === name && mayRestOn(each, measure, figure)),
      ...this.inheritedBy(measure, distortions, findings),
    ];
  }

  /** A formula can turn any change of an operand against its bound. */
  private inheritedBy(measure: Measure, distortions: readonly Distortion[], findings: Findings): Distortion[] {
    const operands = operandsOf([measure], this.measures)
      .slice(1)
      .map((each) => findings.taken[this.measures.indexOf(each)]!);
    return operands.flatMap((operand) => {
      const name = subjectOf(operand);
      return [
        ...this.syncsBehind(operand.exposure ? [{ name, ...operand.exposure }] : [], findings.freeWork),
        ...distortions.filter(({ subject }) => subject === name),
        ...uncertainties([operand]),
      ].map((each) => ({ ...each, reason: `${each.reason} (${name})` }));
    });
  }

  private exposuresOfChecks({ requestsOf, results }: EndedRun): Figure[] {
    return this.latencyChecks.flatMap((check) => {
      const requests = requestsOf(check.of);
      if ('missing' in requests) return [];
      return Object.entries(check.mostNs).flatMap(([take, mostNs]) => {
        const exposure = requests.exposureOfBound(take, mostNs, spanOfCheck(check, results));
        return exposure ? { name: nameOfCheck(check), ...exposure } : [];
      });
    });
  }

  private workBehind(figures: readonly Figure[], work: FreeWork | undefined): Distortion[] {
    if (work !== undefined) return freeWorkBehind(work, figures, this.services);
    return this.hasFreeGuests ? unwatchedWork(figures) : [];
  }

  private syncsBehind(figures: readonly Figure[], work: FreeWork | undefined): Distortion[] {
    return work === undefined ? [] : this.workBehind(figures, syncsOf(work));
  }

  private unchosen(work: FreeWork): FreeWork {
    return unchosenWork(work, this.lab.isComputingFree === true, (name) => this.timedContainers.has(name));
  }
}
