// Who runs where, by the numbers that the processes see of each other. pid_namespaces(7).

import type { SimTime } from '@netreel/sim';
import type { Credentials, ProcessRow, Signal } from './contract.js';
import type { ControlGroup } from './control-group.js';
import type { SeenProcess } from './proc-pid.js';

/** What a namespace knows of one of its processes. */
export interface Numbered {
  readonly pid: number;
  readonly parentPid: number;
  readonly command: readonly string[];
  readonly startedAt: SimTime;
  readonly stopped: boolean;
  readonly credentials: Credentials;
  deliver(signal: Signal): void;
  /** What its files in /proc tell. */
  seen(): SeenProcess;
}

/** More than that are found by their number. */
const FEW = 16;

export class PidNamespace {
  /** In most one process sleeps. */
  private members: readonly Numbered[] = [];
  /** Instead of them, since there were many. */
  private crowd: Map<number, Numbered> | undefined = undefined;
  /** What was written below /proc/sys. */
  settings: Map<string, string> | undefined = undefined;

  constructor(private last: number, readonly group: ControlGroup) {}

  next(): number {
    return ++this.last;
  }

  enter(process: Numbered): void {
    if (this.crowd === undefined && this.members.length === FEW) {
      this.crowd = new Map(this.members.map((member) => [member.pid, member]));
      this.members = [];
    }
    if (this.crowd === undefined) this.members = this.members.concat(process);
    else this.crowd.set(process.pid, process);
  }

  leave(process: Numbered): void {
    if (this.crowd === undefined) this.members = this.members.filter((member) => member !== process);
    else this.crowd.delete(process.pid);
  }

  /** Whether nobody but its first process was ever here. */
  get isNew(): boolean {
    return this.last === 1 && this.members.length === 1;
  }

  get empty(): boolean {
    return this.members.length === 0 && (this.crowd?.size ?? 0) === 0;
  }

  find(pid: number): Numbered | undefined {
    return this.crowd === undefined ? this.members.find((member) => member.pid === pid) : this.crowd.get(pid);
  }

  /** In the order of their numbers. */
  rows(): readonly ProcessRow[] {
    return [...this.crowd?.values() ?? this.members].sort((a, b) => a.pid - b.pid).map((member) => ({ pid: member.pid,
      uid: member.credentials.uid, gid: member.credentials.gid,
      parentPid: member.parentPid, command: [...member.command], startedAt: member.startedAt,
      state: member.stopped ? 'T' : 'S' }));
  }
}
