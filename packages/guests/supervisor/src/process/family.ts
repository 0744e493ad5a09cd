// A process among its parent and its children: what wait(2) reports, and who adopts orphans.

import { signalNumber } from '@netreel/process';
import { SIGNAL } from '../abi/signals.js';
import { signalInfo } from '../signals/info.js';
import { IGNORED, SA } from '../signals/process-signals.js';
import type { GuestProcess } from './guest-process.js';

/** The values of `si_code` for SIGCHLD. */
const CLD = { EXITED: 1, KILLED: 2, STOPPED: 5, CONTINUED: 6 } as const;
const CONTINUED = 0xffff;

/** What kind of change a wait status reports. */
export function changeOf(status: number): 'ended' | 'stopped' | 'continued' {
  return status === CONTINUED ? 'continued' : (status & 0xff) === 0x7f ? 'stopped' : 'ended';
}

/** It outlasts its process until the parent has waited for that. */
export class Family {
  /** Those that have ended stay until they are waited for. */
  readonly children = new Set<Family>();
  /** The wait status of its last change, until the parent has taken it. */
  news: number | undefined = undefined;
  /** The virtual time that the calls of its reaped children have taken. */
  childrenUsedNs = 0;
  /** The signal that its parent gets when it ends, and the one that it gets when its parent does. */
  exitSignal: number = SIGNAL.CHLD;
  orphanSignal = 0;
  isSubreaper = false;
  /** Whether its parent waits in vfork(2). */
  holdsParent = false;

  /** A process that a simulated program or the engine has started has no parent here. */
  constructor(
    readonly process: GuestProcess,
    private parent: Family | undefined,
  ) {
    parent?.children.add(this);
  }

  get parentPid(): number {
    return this.parent?.process.pid ?? this.process.sys.parentPid;
  }

  /** The programs of the children that have ended. */
  zombies(): string[] {
    return [...this.children]
      .filter(({ news }) => news !== undefined && changeOf(news) === 'ended')
      .map(({ process }) => process.sys.argv[0] ?? '');
  }

  /** The `siginfo_t` for a wait status. */
  infoOf(status: number, signal: number = SIGNAL.CHLD): Buffer {
    const change = changeOf(status);
    const killer = status & 0x7f;
    const [code, value] =
      change === 'continued'
        ? [CLD.CONTINUED, SIGNAL.CONT]
        : change === 'stopped'
          ? [CLD.STOPPED, status >> 8]
          : killer === 0
            ? [CLD.EXITED, status >> 8]
            : [CLD.KILLED, killer];
    return signalInfo(signal, code, this.process.pid, this.process.identity.uid.real, value);
  }

  /** Tells the parent of a stop, a continuation or the end. */
  changed(status: number): void {
    const { parent } = this;
    this.news = status;
    if (parent === undefined) return;
    const { signals, threads } = parent.process;
    const { handler, flags } = signals.actionOf(SIGNAL.CHLD);
    const hasEnded = changeOf(status) === 'ended';
    const isIgnored = handler === IGNORED.handler;
    if (hasEnded && (isIgnored || (flags & SA.NOCLDWAIT) !== 0)) parent.children.delete(this);
    const signal = hasEnded ? this.exitSignal : (flags & SA.NOCLDSTOP) === 0 ? SIGNAL.CHLD : 0;
    if (signal !== 0 && !(isIgnored && signal === SIGNAL.CHLD)) signals.send(this.infoOf(status, signal));
    for (const thread of threads) thread.wake();
  }

  /** The process has ended, and its descriptors are closed. */
  ended(): void {
    const {
      status,
      sys: { endedBy, exitCode },
    } = this.process;
    this.changed(status ?? (endedBy === undefined ? exitCode! << 8 : signalNumber(endedBy)));
  }

  /** The process no longer runs a guest, so another one adopts its children. */
  giveUpChildren(): void {
    let heir = this.parent;
    while (heir?.isSubreaper === false) heir = heir.parent;
    const first = this.process.container.processes.get(1);
    if (first?.isInit === true && !this.process.sys.hasSubreaper) heir ??= first.family;
    for (const child of [...this.children]) {
      child.parent = heir;
      child.exitSignal = SIGNAL.CHLD;
      heir?.children.add(child);
      if (child.news !== undefined && changeOf(child.news) === 'ended') child.changed(child.news);
      else if (child.orphanSignal !== 0) child.process.signal(child.orphanSignal);
    }
    this.children.clear();
  }

  /** Lets a parent go on that waits in vfork(2). */
  leftParentsMemory(): void {
    if (!this.holdsParent) return;
    this.holdsParent = false;
    for (const thread of this.parent?.process.threads ?? []) thread.wake();
  }
}
