// Tells the downtimes of containers from the ends of jobs, from removals, and from what a deployment has replaced.

import type { Downtime } from '@netreel/host';

export interface Instance {
  readonly id: string;
  readonly host: string;
  /** A container's name. For a task it is `SERVICE.SLOT`, or the name of a global service. */
  readonly container: string;
  readonly kind: 'container' | 'replica' | 'global';
}

/** `finished` and `failed` are by itself; `asked` is by a signal; `struck` is by a fault. */
export type EndCause = 'finished' | 'failed' | 'asked' | 'struck';

interface Gap {
  readonly instance: Instance;
  readonly cause: EndCause;
  readonly state: Downtime['state'];
  readonly startedNs: number;
  readonly fromNs: number;
  untilNs: number;
  successor?: string;
}

/** A replica can come back on any host. */
const hostOf = ({ kind, host }: Instance): string => (kind === 'replica' ? '' : host);
const keyOf = (instance: Instance): string => `${hostOf(instance)}\n${instance.container}`;

/** Takes the changes in the order of their times. */
export class ContainerGaps {
  private readonly gaps: Gap[] = [];
  private readonly open = new Map<string, Gap>();
  /** By name, then by id. */
  private readonly running = new Map<string, Map<string, { readonly host: string; readonly startedNs: number }>>();
  private readonly removedIds = new Set<string>();

  started(atNs: number, instance: Instance): void {
    const key = keyOf(instance);
    const gap = this.open.get(key);
    if (gap !== undefined) [gap.untilNs, gap.successor] = [atNs, instance.id];
    this.open.delete(key);
    if (!this.running.has(key)) this.running.set(key, new Map());
    this.running.get(key)!.set(instance.id, { host: instance.host, startedNs: atNs });
  }

  /** A pause is such an end, and its end is a start. */
  ended(atNs: number, instance: Instance, cause: EndCause, state: Downtime['state']): void {
    const key = keyOf(instance);
    const running = this.running.get(key);
    const run = running?.get(instance.id);
    running?.delete(instance.id);
    // In an update, the successor may have started first.
    if (run === undefined || running!.size > 0) return;
    const gap = { instance, cause, state, startedNs: run.startedNs, fromNs: atNs, untilNs: Infinity };
    this.open.set(key, gap);
    this.gaps.push(gap);
  }

  removed(id: string): void {
    this.removedIds.add(id);
  }

  /** The host's own downtime stands for the ends of its containers. */
  hostEnded(host: string): void {
    for (const running of this.running.values())
      for (const [id, run] of running) if (run.host === host) running.delete(id);
  }

  /** `beganNs` is the end of the set-up. */
  downtimes(beganNs: number, endNs: number): Downtime[] {
    return this.gaps
      .map((gap) => ({ ...gap, untilNs: Math.min(gap.untilNs, endNs) }))
      .filter((gap) => this.isDowntime(gap, beganNs))
      .map(({ instance, state, fromNs, untilNs }) => ({
        host: hostOf(instance),
        container: instance.container,
        state,
        fromNs,
        untilNs: Math.max(untilNs, fromNs + 1),
      }));
  }

  private isDowntime({ instance, cause, startedNs, fromNs, untilNs, successor }: Gap, beganNs: number): boolean {
    if (cause === 'struck') return true;
    if (fromNs < beganNs) return false;
    const isBack = successor === instance.id;
    const isKept = successor === undefined && !this.removedIds.has(instance.id);
    // A job is absent for longer than it runs.
    const ranLonger = fromNs - startedNs > untilNs - fromNs;
    if (cause === 'finished') return isBack && ranLonger;
    if (cause === 'asked') return isBack || (isKept && instance.kind === 'container');
    if (isBack || (successor !== undefined && instance.kind !== 'container')) return true;
    return (isKept || successor !== undefined) && (ranLonger || startedNs < beganNs);
  }
}

export const CONTAINERS_NOTE =
  'A container that has finished a job, or that was removed or replaced on purpose, counts as no downtime.';
