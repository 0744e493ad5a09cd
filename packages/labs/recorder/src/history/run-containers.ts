// Follows the starts and ends of a run's containers.

import { type FaultRule, TASK_NAME_LABEL, isFrom, isNamed, serviceNamesOf } from '@netreel/host';
import type { AnyRecord } from '@netreel/sim';
import { ContainerGaps, type EndCause, type Instance } from './container-gaps.js';

type Row = Parameters<typeof isNamed>[0];

/** The fields of the engine's events that matter here. */
type ContainerEvent = Row & {
  readonly type: string;
  readonly exitCode: number;
  readonly action: string;
  actor: string;
};

/** The status after SIGTERM. */
const TERMINATED = 143;
/** A signal longer before the end, such as one that reloads a server, has not caused it. */
const STOP_NS_MAX = 120e9;

export class RunContainers {
  readonly gaps = new ContainerGaps();
  private readonly rows = new Map<string, Row>();
  /** By id: the last signal of this run, and whether a fault has sent one. */
  private readonly signals = new Map<string, { readonly atNs: number; readonly fault: string | undefined }>();

  /** `rules` are those that hold on `host`. */
  see(atNs: number, host: string, body: AnyRecord, rules: ReadonlyMap<string, FaultRule>): void {
    const event = body as unknown as ContainerEvent;
    const { type, id = event.actor } = event;
    if (type === 'ContainerCreated') this.rows.set(id, event);
    const row = this.rows.get(id);
    if (row === undefined) return;
    if (type === 'ContainerRenamed') this.rows.set(id, { ...row, name: event.name });
    else if (type === 'ContainerRemoved') this.gaps.removed(id);
    else if (type === 'ContainerPaused') this.gaps.ended(atNs, instanceOf(row, host), 'struck', 'paused');
    else if (type === 'ContainerStarted' || type === 'ContainerUnpaused') {
      this.signals.delete(id);
      this.gaps.started(atNs, instanceOf(row, host));
    } else if (type === 'NoticePosted' && event.action === 'kill') {
      this.signals.set(id, { atNs, fault: this.signals.get(id)?.fault ?? faultOn(row, host, rules) });
    } else if (type === 'ContainerDied') {
      const signal = this.signals.get(id);
      const fault = signal?.fault ?? faultOn(row, host, rules);
      const isAsked = signal !== undefined && atNs - signal.atNs < STOP_NS_MAX;
      const cause: EndCause = fault ? 'struck' : isAsked ? 'asked' : event.exitCode === 0 ? 'finished' : 'failed';
      const isOrderly = fault ? fault === 'restart' : [0, TERMINATED].includes(event.exitCode);
      this.gaps.ended(atNs, instanceOf(row, host), cause, isOrderly ? 'stopped' : 'killed');
    }
  }
}

/** How a fault ends this container, if one does. */
function faultOn(row: Row, host: string, rules: ReadonlyMap<string, FaultRule>): string | undefined {
  for (const rule of rules.values()) {
    const { effect } = rule;
    if (effect.kind !== 'container' || !isFrom(rule, host) || !isNamed(row, effect.container)) continue;
    if (effect.action === 'kill' || effect.action === 'restart') return effect.action;
  }
  return undefined;
}

function instanceOf({ id, name, spec: { labels } }: Row, host: string): Instance {
  if (labels[TASK_NAME_LABEL] === undefined) return { id, host, container: name, kind: 'container' };
  const [service = name, replica = service] = serviceNamesOf(labels);
  // The task of a global service has its node's id in place of a slot.
  return /\.\d+$/.test(replica)
    ? { id, host, container: replica, kind: 'replica' }
    : { id, host, container: service, kind: 'global' };
}
