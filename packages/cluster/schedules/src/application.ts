// The user's application as a search sees it: what may be hit, and by when all must be well again.

import type { SimTime } from '@netreel/sim';
import type { Group, LoadBounds } from '@netreel/world';

/** A container that faults may hit. */
export interface Target {
  /** Its name in a fault: the container's, or `SERVICE.SLOT` for a task. */
  readonly name: string;
  readonly host: string;
  /** A command of the scenario runs in it, which no restart would bring back. */
  readonly mustRun?: true;
  /** Without faults, a program of another service connects to it. */
  readonly isServer?: true;
  /** The requests of HTTP that such programs send it, such as `POST /payments`. */
  readonly routes?: readonly string[];
}

/** The group of a workload, all of whose members are targets. */
export interface TargetGroup extends Group {
  /** Whether the hosts of all members have only targets. */
  readonly hasOwnHosts: boolean;
}

/** How far the application claims to tolerate wrong clocks; 0 where it does not. */
export interface ClockBounds {
  readonly stepNs: number;
  readonly driftPpm: number;
}

export interface VariedWorkload extends LoadBounds {
  readonly name: string;
  /** When its clients work, from their start on. */
  readonly work: readonly [from: SimTime, to: SimTime];
}

/** The containers or the workloads of each variation, by its key under `explore`. */
export interface Variations {
  readonly 'stalls': readonly string[];
  readonly 'slow-syncs': readonly string[];
  readonly 'surges': readonly VariedWorkload[];
  readonly 'maintenance': readonly VariedWorkload[];
  readonly 'subscribers': readonly VariedWorkload[];
  readonly 'shapes': readonly VariedWorkload[];
}

/** Present in the budget of a scenario that judges an application, and not only Docker's tables. */
export interface Application {
  readonly targets: readonly Target[];
  /** The outside services that faults may hit, on the router. */
  readonly outside?: readonly Target[];
  readonly groups?: readonly TargetGroup[];
  /** The hosts that have targets and nothing else. Only these lose power, pause or restart their engine. */
  readonly ownHosts: readonly string[];
  /** Each run's seed holds from here on. */
  readonly workAt: SimTime;
  /** When the set-up's last command ends. Absent if a search cannot draw the set-up anew. */
  readonly setUpEndsAt?: SimTime;
  /** Every fault has ended by then, and the operations are undone. */
  readonly healedAt: SimTime;
  /** Whether it has programs of the user's. Their disks forget at a power loss, and faults are aimed at them. */
  readonly hasPrograms: boolean;
  readonly hasRealPrograms?: boolean;
  readonly clocks: ClockBounds;
  /** Absent if only imitations run, or nothing is left to vary. */
  readonly variations?: Variations;
  /** Whether crashes are aimed at unsynced writes and at crash points. */
  readonly aimsCrashes?: boolean;
  /** When the clients' work ends, if only their final reads judge the recovery, and so a fault may last until then. */
  readonly workEndsAt?: SimTime;
}
