// What the console's server answers: one set of types for it and for the page. Times are virtual nanoseconds, nodes are
// indexes into the run's list of nodes.

import type { LabState, LabStatus } from '@netreel/lab';
import type { ItemChange, Packet, Station } from '@netreel/views';

export type { Packet, Station } from '@netreel/views';

export interface RunList {
  readonly live: readonly { readonly run: string; readonly name: string | null; readonly hosts: readonly string[] }[];
  /** Oldest first. */
  readonly runs: readonly ListedRun[];
}

export interface ListedRun {
  readonly run: string;
  readonly createdAt: string;
  /** `held`, `failed`, or `unfinished`. */
  readonly verdict: string;
}

/** What a host looks like from a moment on. */
export interface PictureChange {
  readonly at: number;
  readonly node: number;
  readonly changes: readonly ItemChange[];
}

export interface FaultSpan {
  /** `fault-1`, as `netreel fault rm` knows it. */
  readonly name: string;
  readonly from: number;
  /** Null as long as it holds. */
  readonly until: number | null;
  /** `loss 30%`, `partition`. */
  readonly kind: string;
  /** `host2`, `host1 | host2, host3`. */
  readonly where: string;
  /** Hosts that it strikes; empty for all. */
  readonly hosts: readonly string[];
}

/** What came since the last look; the first look has everything so far. */
export interface Growth {
  readonly end: number;
  readonly records: number;
  readonly changes: readonly PictureChange[];
  /** All of them, when one has changed. */
  readonly faults?: readonly FaultSpan[];
  /** The whole history has been read; a live run goes on growing. */
  readonly isRead: boolean;
  readonly isLive: boolean;
}

/** The first message of a run that is followed; growths come after it. */
export interface RunHead {
  readonly run: string;
  readonly nodes: readonly { readonly name: string; readonly kind: string }[];
  readonly checks: readonly { readonly name: string; readonly held: boolean; readonly at?: number;
    readonly detail: string }[];
}

/** By lane: how many records fall into each of the equal parts of a span. */
export type Density = Readonly<Record<string, readonly number[]>>;

export interface EventLine {
  readonly at: number;
  readonly node: number;
  readonly sequence: number;
  readonly kind: string;
  readonly text: string;
  /** Where a message goes. */
  readonly target?: number;
}

/** Lines on both sides of a moment. */
export interface EventLines {
  readonly lines: readonly EventLine[];
  /** Nothing that was asked for is before the first line, or behind the last. */
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

/** Packets of one kind between two places. */
export interface Flow {
  readonly from: Station;
  readonly to: Station;
  readonly count: number;
  /** Why they were lost; empty for those that arrived. */
  readonly lost: string;
}

export interface Flows {
  readonly flows: readonly Flow[];
  /** Losses are known up to this moment; until then flows are those between hosts. */
  readonly knownUntil: number;
  /** Why losses are not known. */
  readonly trouble: string;
}

export interface Packets {
  readonly packets: readonly Packet[];
  /** There are more in this span than were asked for. */
  readonly isCut: boolean;
  readonly knownUntil: number;
  readonly trouble: string;
}

export interface CaptureFile {
  readonly name: string;
  readonly base64: string;
}

/** What a command printed. */
export interface Printed {
  readonly isOk: boolean;
  readonly text: string;
}

export interface CommandResult extends Printed {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface LabInfo extends Pick<LabState, 'run' | 'mode' | 'pace' | 'apiVersion'>,
  Pick<LabStatus, 'virtualNs' | 'faults' | 'ports'> {
  readonly name: string | null;
  readonly hosts: readonly string[];
}
