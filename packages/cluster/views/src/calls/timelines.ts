// The timelines of each workload's slowest and first failed requests.

import type { Anomaly } from '@netreel/checkers';
import type { CallSink, EndedRequest, Timeline } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import { type Step, isWorkload } from '@netreel/world';

export interface RequestTimeline extends Timeline {
  readonly workload: string;
  /** Why it was chosen. An operation of an `anomaly` may well have succeeded. */
  readonly reason: 'slow' | 'failed' | 'anomaly';
  /** Such as `request 17`. */
  readonly request: string;
  readonly dueAt: SimTime;
  readonly latencyNs: number;
  readonly failure?: string;
}

export type WatchedTimeline = Omit<RequestTimeline, 'workload'> & Pick<EndedRequest, 'workload'>;

const SLOWEST_MAX = 3;
const FAILED_MAX = 3;

export class Timelines implements CallSink {
  private readonly workloads = new Map<string, { slowest: WatchedTimeline[]; failed: WatchedTimeline[] }>();

  /** `wanted` are the starts of requests that are kept in any case, such as the operations of anomalies. */
  constructor(
    private readonly wanted: readonly SimTime[] = [],
    private readonly failedMax = FAILED_MAX,
  ) {}

  add(): void {}

  requestEnded(ended: EndedRequest, timeline: () => Timeline): void {
    const { workload, request, dueAt, endedAt, failure } = ended;
    const [key, latencyNs] = [JSON.stringify(workload), endedAt - dueAt];
    const { slowest, failed } = this.workloads.getOrInsertComputed(key, () => ({ slowest: [], failed: [] }));
    const made = (reason: RequestTimeline['reason']): WatchedTimeline => ({
      workload,
      reason,
      request,
      dueAt,
      latencyNs,
      ...(failure && { failure }),
      ...timeline(),
    });
    if (this.wanted.includes(dueAt)) failed.unshift(made('anomaly'));
    else if (failure !== undefined && failed.length < this.failedMax) failed.push(made('failed'));
    else if (failure === undefined && latencyNs > (slowest[SLOWEST_MAX - 1]?.latencyNs ?? -1)) {
      slowest.push(made('slow'));
      slowest.sort((a, b) => b.latencyNs - a.latencyNs).splice(SLOWEST_MAX);
    }
  }

  /** For each workload the failed ones, and then the slowest first. */
  all(): WatchedTimeline[] {
    return [...this.workloads.values()].flatMap(({ slowest, failed }) => [...failed, ...slowest]);
  }
}

/** Workloads with one target are told apart by their order. */
export function namedTimelines(timelines: readonly WatchedTimeline[], steps: readonly Step[]): RequestTimeline[] {
  const unnamed = timelines.flatMap(({ workload }) => (typeof workload === 'string' ? [] : workload));
  const nameOf = ({ target, firstDueAt }: (typeof unnamed)[number]): string => {
    const starts = [...new Set(unnamed.flatMap((each) => (each.target === target ? each.firstDueAt : [])))];
    const names = steps.flatMap((step) =>
      step.kind === 'command' && step.workload && step.command.split(/[\s']/).includes(target)
        ? step.workload.name
        : [],
    );
    const isPlain = names.length === starts.length && steps.every((step) => step.at === undefined || !isWorkload(step));
    return names.length === 1 || isPlain ? (names[starts.sort((a, b) => a - b).indexOf(firstDueAt)] ?? target) : target;
  };
  return timelines.map(({ workload, ...rest }) => ({
    workload: typeof workload === 'string' ? workload : nameOf(workload),
    ...rest,
  }));
}

/** When the last operation of each anomaly began. */
export const suspectedStarts = (checks: readonly { readonly anomaly?: Anomaly | undefined }[]): SimTime[] =>
  checks.flatMap(({ anomaly }) => anomaly?.operations.at(-1)?.start ?? []);
