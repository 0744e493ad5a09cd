// Changes of state, in the order of time, as the downtimes of a history.

import type { Downtime } from '@netreel/host';

export class DowntimeLog {
  private readonly ended: Downtime[] = [];
  /** By host and container. */
  private readonly open = new Map<string, Omit<Downtime, 'untilNs'>>();

  /** What is down already stays in its first state, unless that is a pause. */
  note(atNs: number, host: string, container: string, state: Downtime['state'] | 'up'): void {
    const key = `${host}\n${container}`;
    const open = this.open.get(key);
    if (open !== undefined && state !== 'up' && (open.state !== 'paused' || state === 'paused')) return;
    if (open !== undefined) this.ended.push({ ...open, untilNs: atNs });
    if (state === 'up') this.open.delete(key);
    else this.open.set(key, { host, container, state, fromNs: atNs });
  }

  /** What has not come back is down until `lengthNs`. */
  until(lengthNs: number): Downtime[] {
    const open = [...this.open.values()].map((downtime) => ({ ...downtime, untilNs: lengthNs }));
    return [...this.ended, ...open].sort((one, other) => one.fromNs - other.fromNs);
  }
}
