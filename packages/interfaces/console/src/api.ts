// What the console's server answers: one set of types for it and for the page. Times are virtual nanoseconds, nodes are
// indexes into the run's list of nodes.

import type { SearchRecord } from '@netreel/explore';
import type { Density, EventLine, FaultSpan, LabState, LabStatus, PictureChange, RecordedWorkload } from '@netreel/lab';
import type { Anomaly } from '@netreel/checkers';
import type { StoryEffect } from '@netreel/sim';
import type {
  CallEdge,
  CallRow,
  CallSample,
  ExplainedCheck,
  Figures,
  LinkLoads,
  LinkMap,
  LinkSamples,
  Measurement,
  Packet,
  PlayedHistory,
  Station,
  Topology,
  WatchedTimeline,
} from '@netreel/views';

export type { FindingRecord, Likelihood, SearchRecord } from '@netreel/explore';
export type {
  Density,
  EventLine,
  EventLines,
  FaultSpan,
  PictureChange,
  PictureItem,
  RecordedWorkload,
  Trace,
} from '@netreel/lab';
export type { Branch, Hop, ReachCell, ReachMatrix, TracedFix } from '@netreel/reach';
export type { FactDifference, Packet, Station } from '@netreel/views';

export interface RunList {
  /** The lab that this console belongs to comes first. */
  readonly live: readonly { readonly run: string; readonly name: string | null; readonly hosts: readonly string[] }[];
  /** Oldest first. */
  readonly runs: readonly ListedRun[];
}

export interface ListedRun {
  readonly run: string;
  readonly createdAt: string;
  /** `held`, `failed`, or `unfinished`. */
  readonly verdict: string;
  /** The number of undecided checks; absent for none. */
  readonly undecided?: number;
  readonly seed?: number;
  /** Of a fork: the run and the moment that it started from. */
  readonly forkOf?: { readonly run: string; readonly at: number };
  /** The values that a sweep or `--var` gave, with secrets masked. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** What came since the last look; the first look has everything so far. */
export interface Growth {
  readonly end: number;
  /** The latest moment at which the run can be forked. */
  readonly lastWindow: number;
  /** Why the run could not be read to its end; else empty. */
  readonly trouble: string;
  readonly records: number;
  readonly changes: readonly PictureChange[];
  /** Those that have ended. */
  readonly workloads: readonly RecordedWorkload[];
  /** All of them, when one has changed. */
  readonly faults?: readonly FaultSpan[];
  /** With `faults`, in a run that has a topology: the links that each cuts, by their indexes. */
  readonly cuts?: readonly (Pick<FaultSpan, 'from' | 'until'> & { readonly links: readonly number[] })[];
  /** With `faults`: what those play that are replays. */
  readonly played?: readonly PlayedHistory[];
  /** The whole history has been read; a live run goes on growing. */
  readonly isRead: boolean;
  readonly isLive: boolean;
}

/** An effect of a replay's story, with its times as moments of the run. */
export interface Outage {
  readonly effect: StoryEffect;
  /** Its change, and the real time of that. */
  readonly change: string;
  readonly changeMs: number;
  readonly from: number;
  readonly until: number | null;
  /** The lab's tables show it once the steps of its change have ended. */
  readonly shownAt: number;
}

/** The first message of a run that is followed; growths come after it. */
export interface RunHead {
  readonly run: string;
  readonly nodes: readonly {
    readonly name: string;
    readonly kind: string;
    readonly site?: string;
    readonly links?: readonly LinkMap[];
  }[];
  readonly topology?: Topology | undefined;
  /** Of a run that replays a recording. `beganMs` is the real time of moment 0, and `from` the recording's start. */
  readonly replay?: {
    readonly beganMs: number;
    readonly unwatched?: readonly string[];
    /** The real time of the story's first state. */
    readonly startMs: number;
    readonly from: number;
    readonly isFork: boolean;
    readonly outages: readonly Outage[];
  };
  /** Both are absent until the run has ended. */
  readonly measures?: readonly Measurement[] | undefined;
  readonly workloadFigures?: Figures['workloads'];
  readonly checks: readonly (ExplainedCheck & {
    readonly name: string;
    readonly held: boolean;
    readonly at?: number;
    readonly detail: string;
    readonly anomaly?: Anomaly;
    readonly undecided?: { readonly reason: string; readonly remedy: string };
    readonly skipped?: readonly string[];
  })[];
}

/** Packets of one kind between two places. */
export interface Flow {
  readonly from: Station;
  readonly to: Station;
  readonly count: number;
  /** Why they were lost; empty for those that arrived. */
  readonly lost: string;
  /** They were discarded because their TCP connection had closed meanwhile. */
  readonly isLate?: true;
}

export interface Flows {
  readonly flows: readonly Flow[];
  /** Losses are known up to this moment; until then flows are those between hosts. */
  readonly knownUntil: number;
  /** Why losses are not known. */
  readonly trouble: string;
}

export interface Calls {
  /** Null while the re-execution has not come so far. */
  readonly edges: readonly CallEdge[] | null;
  readonly trouble: string;
}

export interface Links {
  /** Null until the run is re-executed so far, or for the reason in `trouble`. */
  readonly loads: LinkLoads | null;
  readonly trouble: string;
}

export interface Packets {
  readonly packets: readonly Packet[];
  /** There are more in this span than were asked for. */
  readonly isCut: boolean;
  readonly knownUntil: number;
  readonly trouble: string;
}

/** Where a page is in a run. */
export interface ShownMoment {
  readonly at: number;
  /** It plays, or follows a live lab. */
  readonly isMoving: boolean;
}

/** How far a fork is prepared. */
export interface ForkProgress {
  readonly reached: number;
  readonly isBusy: boolean;
}

export interface CaptureFile {
  readonly name: string;
  readonly base64: string;
}

export interface Balancer {
  /** Why it lacks running tasks of the service; null if it has them all. */
  readonly missing: string | null;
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

export interface LabInfo
  extends Pick<LabState, 'run' | 'mode' | 'pace' | 'apiVersion'>, Pick<LabStatus, 'virtualNs' | 'faults' | 'ports'> {
  readonly name: string | null;
  readonly hosts: readonly string[];
}

export interface Namespace {
  readonly id: string;
  /** `the host`, a container's name, `network front`, `balancer of front`. */
  readonly owner: string;
}

export interface Difference {
  /** Null if the histories are equal. `sequence` is null where this run has no record at that moment. */
  readonly first: { readonly at: number; readonly node: number; readonly sequence: number | null } | null;
  /** The first fault or change that only one of the runs has. Null if they differ in none. */
  readonly change: {
    readonly run: string;
    readonly at: number;
    readonly node: number;
    readonly sequence: number;
  } | null;
  /** What `netreel diff OTHER RUN` lists. `entries` are the first of `count`, each as its lines. */
  readonly outcomes: readonly {
    readonly part: 'checks' | 'commands' | 'answers';
    readonly count: number;
    readonly entries: readonly (readonly string[])[];
  }[];
  /** What was not compared. */
  readonly limits: readonly string[];
}

export interface ExportedScenario {
  readonly text: string;
  /** What was done in the run and cannot be written as a step. */
  readonly warnings: readonly string[];
}

/** A run as an HTML report holds it, in place of a server. */
export interface RunSnapshot {
  readonly head: RunHead;
  readonly growth: Growth;
  readonly density: Density;
  readonly lines: readonly EventLine[];
  /** Flows in short spans that end at `at`. */
  readonly traffic: readonly { readonly at: number; readonly flows: readonly Flow[] }[];
  /** The report has no traffic after this moment. */
  readonly trafficUntil: number;
  readonly linkSamples?: LinkSamples | undefined;
  readonly calls?: {
    readonly rows: readonly CallRow[];
    readonly samples: readonly CallSample[];
    readonly timelines: readonly WatchedTimeline[];
    /** Of more failed requests than `timelines` has. */
    readonly failed: readonly WatchedTimeline[];
  };
}

export interface ReportData {
  readonly runs: readonly RunSnapshot[];
  readonly searches: readonly SearchRecord[];
}
