// The chain of wake-ups: for each process or thread, the latest thing that it has waited for.

import { MILLISECOND, type SimTime } from '@netreel/sim';
import type { TracedCall } from './traced-call.js';
import type { Piece } from './transit.js';

export type Wait =
  /** A server has read a request, or a workload has begun one. */
  | { readonly kind: 'request' }
  | { readonly kind: 'timer' }
  | { readonly kind: 'lookup'; readonly name: string; readonly askedAt: SimTime }
  /** One read may bring several. */
  | { readonly kind: 'answers'; readonly answers: readonly Answer[] };

export interface Answer {
  readonly call: TracedCall;
  /** Absent if the call has failed. */
  readonly piece: Piece | undefined;
}

/** The end of a wait. */
export interface Step {
  readonly wait: Wait;
  readonly at: SimTime;
  readonly order: number;
  /** The step after which the wait began. */
  readonly previous: Step | undefined;
  readonly depth: number;
  /** The request at which the chain of `previous` begins. */
  readonly visit: Visit | undefined;
  /** The calls and answers that have followed it. */
  outputs: number;
}

/** What has followed from one request inside its server. */
export interface Visit {
  /** The request's own step first. */
  readonly steps: Step[];
  readonly calls: TracedCall[];
}

interface Actor {
  last: Step | undefined;
  /** The deadlines of its waits that are still ahead, each with the step after which it first waited for it. */
  deadlines: { readonly until: SimTime; readonly step: Step | undefined }[];
  armedBy: Step | undefined;
}

/** A periodic timer or a loop of calls would otherwise keep all steps of a run. */
export const CHAIN_MAX = 2000;
const DEADLINES_MAX = 32;
/** A timeout in milliseconds gives the same timer a slightly different deadline at each wait. */
const ROUNDING_NS = MILLISECOND;

export class Steps {
  /** The process or thread that runs. */
  running: object | undefined;
  private readonly actors = new WeakMap<object, Actor>();
  private count = 0;

  /** The latest step of whoever runs. */
  get last(): Step | undefined {
    return this.running && this.actors.get(this.running)?.last;
  }

  add(wait: Wait, at: SimTime, before: Step | undefined, actor = this.running): Step {
    const calls = wait.kind === 'answers' ? wait.answers.map(({ call }) => call) : [];
    const depth = 1 + calls.reduce((most, { cause }) => Math.max(most, cause?.depth ?? 0), before?.depth ?? 0);
    const previous = depth < CHAIN_MAX ? before : undefined;
    if (depth >= CHAIN_MAX) for (const call of calls) call.cause = call.request = undefined;
    const visit = wait.kind === 'request' ? { steps: [], calls: [] } : previous?.visit;
    const step: Step = {
      wait,
      at,
      order: this.count++,
      previous,
      depth: depth < CHAIN_MAX ? depth : 1,
      visit,
      outputs: 0,
    };
    if (visit !== undefined && visit.steps.length < CHAIN_MAX) (visit as Visit).steps.push(step);
    if (actor !== undefined) this.stateOf(actor).last = step;
    return step;
  }

  /** `now` and `until` are by the actor's own clock. */
  waits(actor: object, now: SimTime, until: SimTime): void {
    const state = this.stateOf(actor);
    state.deadlines = state.deadlines.filter((each) => each.until > now).slice(-DEADLINES_MAX);
    const known = until > now && state.deadlines.find((each) => Math.abs(each.until - until) < ROUNDING_NS);
    state.armedBy = known ? known.step : state.last;
    if (!known && until - now >= ROUNDING_NS) state.deadlines.push({ until, step: state.last });
  }

  timedOut(actor: object, at: SimTime): void {
    const { armedBy } = this.stateOf(actor);
    if (armedBy?.at === at) this.stateOf(actor).last = armedBy;
    else this.add({ kind: 'timer' }, at, armedBy, actor);
  }

  /** Whoever runs hands its work to another. */
  wakes(actor: object): void {
    const { last } = this;
    if (last !== undefined) this.stateOf(actor).last = last;
  }

  private stateOf(actor: object): Actor {
    return this.actors.getOrInsertComputed(actor, () => ({ last: undefined, deadlines: [], armedBy: undefined }));
  }
}
