// What a cell is about, and the variants in which it is run.

import type { ContainerState, Observation } from '@netreel/explore';
import type { DRILL_FAULT_NAMES, DrillShape, ProjectSummary } from '@netreel/scenario';
import { type Json, MILLISECOND, writeDuration } from '@netreel/sim';
import type { Conditions } from './conditions.js';
import type { Control } from './control.js';

export type DrillFaultName = (typeof DRILL_FAULT_NAMES)[number];

/** A mapping of a scenario file. */
export type Written = { readonly [key: string]: Json };

/** A node is a host in a swarm, and the cluster is that swarm as a whole. */
export type TargetKind = 'service' | 'replica' | 'host' | 'node' | 'cluster' | 'outside';

/** A row of the table: a name that faults can use, and the containers that run under it. */
export interface Target {
  readonly name: string;
  readonly containers: readonly ContainerState[];
  readonly kind: TargetKind;
}

export interface DrillSettings {
  readonly lastingNs: number;
  readonly delayNs: number;
  /** The time in which the system must recover after a fault. */
  readonly withinNs: number;
}

/** What a drill knows of its scenario. */
export interface DrillPlan extends DrillSettings {
  /** The scenario's key `drill`. Without it a cell is one run, and only requests, containers and checks fail it. */
  readonly full: DrillShape | undefined;
  readonly project: ProjectSummary | undefined;
  readonly startTimesNs: ReadonlyMap<string, number>;
}

export interface Subject {
  readonly target: Target;
  readonly fault: DrillFaultName;
  readonly plan: DrillPlan;
  readonly control: Control;
}

/** One way in which a fault happens. */
export interface Variant {
  /** A word for file names; empty for the plain one. */
  readonly name: string;
  /** What happens, such as `db is frozen for 10s`. */
  readonly action: string;
  /** Steps of a scenario, each with its time after the beginning. */
  readonly steps: readonly { readonly afterNs: number; readonly step: Written }[];
  /** Recovery counts from the end of this time. A variant without any begins just before a request. */
  readonly lastingNs: number;
  /** It begins this much later than the others. */
  readonly offsetNs?: number;
  /** The longest time that its stop may take. Recovery counts from the end of that stop. */
  readonly graceNs?: number;
  /** The run goes on for at least this long after the last request. */
  readonly tailNs?: number;
  /** No request is sent while it lasts. */
  readonly isIdle?: true;
  /** The time that a swarm needs to act on it: in a short run, and at the most. */
  readonly reactionNs?: { readonly usual: number; readonly longest: number };
  /** The node that runs no task afterwards. */
  readonly goneHost?: string;
  /** It is a rolling update to such a release. */
  readonly release?: 'good' | 'broken';
  readonly conditions?: Conditions;
}

/** A column, for one kind of row. */
export interface DrillFault {
  /** What it acts on. A fault on packets or lookups hits nothing while there are none. */
  readonly hits: 'processes' | 'packets' | 'lookups' | 'hosts';
  plain(subject: Subject): Variant;
  /** The other variants that can end differently. `seen` is the run of the plain one. */
  more?(subject: Subject, plain: Variant, seen: Observation): Variant[];
  /** Why it has nothing to act on in this row. */
  needless?(subject: Subject): string | undefined;
}

export type DrillFaults = Readonly<Partial<Record<DrillFaultName, DrillFault>>>;

/** A kill is over at once, but a fault needs a duration to end. */
export const INSTANT_NS = MILLISECOND;

export function faultStep(fault: Written, forNs = INSTANT_NS, afterNs = 0): Variant['steps'][number] {
  return { afterNs, step: { fault: { ...fault, for: writeDuration(forNs) } } };
}

export function lasting({ plan }: Subject, words: string, fault: Written, lastingNs = plan.lastingNs): Variant {
  return { name: '', action: `${words} for ${writeDuration(lastingNs)}`, lastingNs,
    steps: [faultStep({ ...fault, id: 'drill' }, lastingNs)] };
}

export const isOfService = ({ kind }: Pick<Target, 'kind'>): boolean => kind === 'service' || kind === 'replica';

/** The hosts of a target's containers, each once. */
export const hostsOf = ({ name, kind, containers }: Target): string[] =>
  (kind === 'node' ? [name] : [...new Set(containers.map(({ host }) => host))]);

export const longestGraceNs = ({ containers }: Target): number =>
  Math.max(0, ...containers.map(({ graceNs }) => graceNs));

export const servicesOf = ({ containers }: Pick<Target, 'containers'>): string[] =>
  [...new Set(containers.map(({ service }) => service))];
