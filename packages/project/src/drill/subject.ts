// What a cell is about, and the variants in which it is run.

import type { ContainerState } from '@netreel/explore';
import type { DRILL_FAULT_NAMES, DrillShape, ProjectSummary } from '@netreel/scenario';
import type { Json } from '@netreel/sim';
import type { Control } from './control.js';

export type DrillFaultName = (typeof DRILL_FAULT_NAMES)[number];

/** A mapping of a scenario file. */
export type Written = { readonly [key: string]: Json };

/** A row of the table: a name that faults can use, and the containers that run under it. */
export interface Target {
  readonly name: string;
  readonly containers: readonly ContainerState[];
  readonly isHost?: true;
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
  /** No request is sent while it lasts. */
  readonly isIdle?: true;
}

/** The hosts of a target's containers, each once. */
export const hostsOf = ({ containers }: Target): string[] => [...new Set(containers.map(({ host }) => host))];

export const longestGraceNs = ({ containers }: Target): number => Math.max(...containers.map(({ graceNs }) => graceNs));

export const servicesOf = ({ containers }: Pick<Target, 'containers'>): string[] =>
  [...new Set(containers.map(({ service }) => service))];
