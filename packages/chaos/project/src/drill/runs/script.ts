// Turns the user's scenario into the runs of a drill: it sets the length of the workloads and of one wait, and adds
// a fault. Each run is an ordinary scenario.

import { type Leg, STEADY_NS, type Timing, type Written, timingOf, withCheckpoints } from '@netreel/drill';
import { EXIT, UserError } from '@netreel/errors';
import {
  ScenarioData,
  hasCommands,
  hasOperations,
  hasUpgradeFrom,
  scenarioOf,
  withFinalReads,
} from '@netreel/scenario';
import type { WrittenStep } from '@netreel/schedules';
import { MINUTE, SECOND, type SimTime, writeDuration } from '@netreel/sim';
import { isRamp } from '@netreel/text';
import { WrittenScenario, waitOf } from '@netreel/trials';
import { ROLE_TITLES } from '@netreel/world';
import { asksForPages, canReadBack, isOff, isWriting } from '../../writes.js';
import { inRounds } from './rounds.js';

/** A step that a drill adds. */
export interface Injection {
  readonly at: SimTime;
  readonly step: Written;
}

/** How long a new client tries to log in. A long run outlasts stale connections, and a lockout of a minute. */
const LOGIN_NS = { short: SECOND, long: 2 * MINUTE } as const;
const PASSIVE_STEPS = ['wait', 'phase', 'fault'];
const FINAL_CHECKS = ['eventually', 'never', 'availability'];

export class DrillScript {
  /** The containers and hosts that send the requests. */
  readonly clients: readonly string[];
  /** Whether any workload is without operations. */
  readonly hasSteadyWorkload: boolean;
  /** Whether the scenario brings faults of its own. */
  readonly hasOwnFaults: boolean;
  /** Whether commands or further requests run beside `workloads`, or further workloads after them. */
  readonly hasOwnCommands: boolean;
  /** The index of the fault's wait among the steps of a run, which include those that deploy a project. */
  readonly waitIndex: number;
  /** The number of written steps before the first workload, which all runs share. */
  readonly setupSteps: number;
  readonly workloads: readonly Written[];
  /** The names of the workloads that may slow down. */
  readonly readers: readonly string[];
  /** The scenario has faults of its own, or checks a share of its answers. */
  readonly needsAllRequests: boolean;
  /** The scenario begins with an old version of its project. */
  private readonly isUpgrade: boolean;
  private readonly before: readonly WrittenStep[];
  private readonly after: readonly WrittenStep[];
  /** Later steps and final checks come no sooner than the scenario's own wait says. */
  private readonly leastWaitNs: number;

  /** The fault goes into the longest wait behind the first workload, or else right behind the last workload. */
  constructor(readonly written: WrittenScenario) {
    const { steps, meanwhile } = written.trial;
    const workloads = steps.flatMap((step, place) => (workloadOf(step) === undefined ? [] : [place]));
    if (workloads.length === 0) {
      throw new UserError(
        EXIT.wrong,
        'a drill needs requests, and the scenario has no workload; add a step such as '
          + 'workload: { name: visitors, from: router, to: "http://host1:8080/", for: 60s }',
      );
    }
    const waitsNs = steps.map((step, place) => (place > workloads[0]! ? waitOf(step) : 0));
    const longestNs = waitsNs.reduce((a, b) => Math.max(a, b));
    const cut = longestNs > 0 ? waitsNs.indexOf(longestNs) : workloads.at(-1)! + 1;
    this.setupSteps = workloads[0]!;
    this.before = steps.slice(0, cut);
    this.after = steps.slice(longestNs > 0 ? cut + 1 : cut);
    const content = written.with(written.trial, written.seed);
    this.isUpgrade = hasUpgradeFrom(content);
    const setUp = { ...content, steps: this.before, meanwhile: [], availability: [] };
    this.waitIndex = scenarioOf(new ScenarioData(setUp, written.files)).steps.length;
    this.workloads = this.before.map(workloadOf).filter((each) => each !== undefined);
    if (this.workloads.some(hasCommands)) {
      throw new UserError(EXIT.wrong, 'a drill times outages by requests; netreel explore searches with test commands');
    }
    if (this.workloads.some((each) => 'retry' in each || ('clients' in each && !hasOperations(each)))) {
      throw new UserError(EXIT.wrong, 'a drill sends each request once, at a steady rate; remove retry and clients');
    }
    if (this.workloads.some((each) => 'arrivals' in each && each['arrivals'] !== 'even')) {
      throw new UserError(EXIT.wrong, 'a drill times outages by even requests; remove arrivals');
    }
    if (this.workloads.some((each) => isRamp(String(each['rate'])))) {
      throw new UserError(EXIT.wrong, 'a drill times outages by even requests; give each workload a steady rate');
    }
    this.hasSteadyWorkload = !this.workloads.every(hasOperations);
    const isUsed =
      this.after.length > 0
      || meanwhile.length > 0
      || FINAL_CHECKS.some((key) => key in content)
      || this.workloads.some(hasOperations);
    this.leastWaitNs = isUsed ? longestNs : 0;
    this.clients = [...steps, ...meanwhile]
      .flatMap((step) => workloadOf(step)?.['from'] ?? [])
      .map((from) => String(from).replace(/^.*\//, ''));
    this.hasOwnFaults = [...steps, ...meanwhile].some((step) => step['fault'] !== undefined);
    const beside = this.before.slice(this.setupSteps).filter((step) => workloadOf(step) === undefined);
    this.hasOwnCommands =
      [...beside, ...meanwhile].some((step) => !PASSIVE_STEPS.some((key) => key in step))
      || this.after.some((step) => 'workload' in step || 'visit' in step);
    this.needsAllRequests = this.hasOwnFaults || meanwhile.length > 0 || 'availability' in content;
    this.readers = this.needsAllRequests ? [] : this.workloads.filter(isPlainReader).map(({ name }) => String(name));
  }

  /** The contents of a scenario file with this timing and these added steps. */
  content(timing: Timing, injections: readonly Injection[] = [], seed = this.written.seed): Written {
    const { trial } = this.written;
    const requestsNs = timing.warmupNs + timing.lastingNs + timing.afterNs;
    const newLogin = { 'new-login': writeDuration(timing.afterNs > 2 * STEADY_NS ? LOGIN_NS.long : LOGIN_NS.short) };
    const before = this.before.map((step) => {
      const given = workloadOf(step);
      if (given === undefined) return step;
      const workload: Written = withFinalReads(
        {
          ...withContentKeys(given, timing, this.isUpgrade),
          ...(timing.readBackNs && this.logsInAnew(given) && newLogin),
          // A drill times its faults from the workload's start, so a slow calibration would take the work's place.
          ...(hasOperations(given) && { calibrate: false }),
        },
        timing.finalReadNs,
      );
      const leadNs = new Map(timing.leadsNs).get(String(workload['name'])) ?? 0;
      if (timing.rounds)
        return { ...step, workload: inRounds(workload, timing.rounds, leadNs + timing.warmupNs, timing.afterNs) };
      const idle = timing.isIdle ? { afterNs: 0, forNs: timing.lastingNs } : timing.pause;
      const stride = new Map(timing.sparse?.strides).get(String(workload['name']));
      const sparse = stride !== undefined && {
        sparse: { 'after': writeDuration(leadNs + timing.warmupNs + timing.sparse!.afterNs), 'one-in': stride },
      };
      if (!idle) return { ...step, workload: { ...workload, for: writeDuration(leadNs + requestsNs), ...sparse } };
      const pause = { after: writeDuration(leadNs + timing.warmupNs + idle.afterNs), for: writeDuration(idle.forNs) };
      return { ...step, workload: { ...workload, for: writeDuration(leadNs + requestsNs - idle.forNs), pause } };
    });
    const waitNs = Math.max(Math.ceil((requestsNs + timing.tailNs) / SECOND) * SECOND, this.leastWaitNs);
    const added = injections.map(({ at, step }) => ({ at: writeDuration(at), ...step, drawn: true }));
    const content = this.written.with(
      {
        ...trial,
        meanwhile: [...trial.meanwhile, ...added],
        steps: [...before, { wait: writeDuration(waitNs), title: ROLE_TITLES['fault-wait'] }, ...this.after],
      },
      seed,
    );
    return Object.fromEntries(Object.entries(content).filter(([key]) => key !== 'explore' && key !== 'drill'));
  }

  /** The same for a run with these legs. Checked workloads and tests keep their rate. */
  sequenceContent(legs: readonly Leg[], injections: readonly Injection[]): Written {
    const content = this.content(timingOf(legs), injections);
    const steps = (content['steps'] as readonly WrittenStep[]).map((step, place) => {
      const workload = place < this.before.length ? workloadOf(step) : undefined;
      if (workload === undefined || hasOperations(workload) || 'test' in workload) return step;
      // The next leg does not wait for a login.
      const newLogin = 'new-login' in workload && { 'new-login': writeDuration(LOGIN_NS.short) };
      return { ...step, workload: withCheckpoints({ ...workload, ...newLogin }, legs, isWriting(workload)) };
    });
    return { ...content, steps };
  }

  /** Of the workloads with the same login, one tries it: an application may limit the number of logins. */
  private logsInAnew(workload: Written): boolean {
    const loginOf = ({ to, login }: Written): string => JSON.stringify([to, login]);
    const alike = this.workloads.filter((each) => asksForPages(each) && loginOf(each) === loginOf(workload));
    return workload['login'] !== undefined && workload === (alike.find(canReadBack) ?? alike[0]);
  }
}

/** The workload's own check knows nothing of paging, so the drill judges the read-back. */
function withContentKeys(workload: Written, { readBackNs }: Timing, isUpgrade: boolean): Written {
  if (readBackNs === undefined || !asksForPages(workload)) return workload;
  const own = typeof workload['read-back'] === 'object' ? (workload['read-back'] as Written) : {};
  const readBack = { ...own, for: writeDuration(readBackNs), fields: true, check: false };
  return {
    ...workload,
    'describe-answers': !isOff(workload['describe-answers']),
    ...(isUpgrade && { 'quote-answers': !isOff(workload['quote-answers']) }),
    ...(canReadBack(workload) && { 'read-back': readBack }),
  };
}

/** The same run, which `netreel run` then fails for these workloads' writes. */
export function withCheckedReadBack(content: Written, names: readonly string[]): Written {
  const steps = (content['steps'] as readonly WrittenStep[]).map((step) => {
    const workload = workloadOf(step);
    if (workload === undefined || !names.includes(String(workload['name']))) return step;
    return { ...step, workload: { ...workload, 'read-back': { ...(workload['read-back'] as Written), check: true } } };
  });
  return names.length === 0 ? content : { ...content, steps };
}

const isPlainReader = (workload: Written): boolean =>
  !isWriting(workload)
  && /^(https?|tcp):/.test(String(workload['to']))
  && !['stream', 'pause', 'sparse'].some((key) => key in workload);

const workloadOf = (step: WrittenStep): Written | undefined => step['workload'] as Written | undefined;
