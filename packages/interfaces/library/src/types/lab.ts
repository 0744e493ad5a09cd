// pnpm reference generates this file from the shapes of scenarios.

import type { Duration } from '../duration.js';
import type { Images } from '../image.js';
import type { ComposeOptions, OutsideOptions, SwarmOptions, StackOptions } from './project.js';
import type { DaemonOptions, HostOptions, UnderlayOptions } from './network.js';
import type { Names } from './fault.js';

/** A time that is drawn for each event. */
export interface Distribution {
  /** Exponentially distributed, with this mean. */
  readonly exponential?: Duration;
  /** Evenly distributed, such as 10ms to 90ms. */
  readonly uniform?: string | readonly [Duration, Duration];
  /** Log-normally distributed. */
  readonly logNormal?: {
    /** With p99: half of the times are shorter. */
    readonly median?: Duration;
    /** With median: 99% of the times are shorter. */
    readonly p99?: Duration;
    /** With deviation: the mean of the times. */
    readonly mean?: Duration;
    /** With mean: their standard deviation. */
    readonly deviation?: Duration;
  };
  /** One of these measured times: a list, or a file with one in each line. */
  readonly samples?: string | readonly (string | number)[];
  /** With a file of samples that is a table: the heading of the times. */
  readonly column?: string;
  /** With samples: the unit of numbers that have none, such as ms. */
  readonly unit?: string;
}

/**
 * Options of {@link startLab}: the keys of a scenario that describe a lab. Paths count from the working
 * folder.
 */
export interface LabOptions {
  /** Name of the recording; the running test's name by default. */
  readonly name?: string;
  /** The seed of all random numbers. The environment's `NETREEL_SEED` by default, else 1. */
  readonly seed?: number;
  /** Files that commands can read, as a mapping from path to content. */
  readonly files?: { readonly [name: string]: string };
  /**
   * Images of your own by name, with programs that the test defines. Or `'any'`, which runs a stand-in for
   * every unknown image, `'real'`, a file of images, or a list of these. `{ postgres: 'real' }` chooses for one
   * image.
   */
  readonly images?: Images | Names;
  /** Where real images are looked for first: in your Docker engine, or in the image store (default). */
  readonly imageLookup?: 'engine-first' | 'store-first';
  /** Processor that real programs see (default: x86-64-v3 where the machine can show it, else native). */
  readonly processor?: 'x86-64-v2' | 'x86-64-v3' | 'native';
  /** With fine, real Go programs get two cores and cost twice as much (default: coarse; explore tries both). */
  readonly interleaving?: 'coarse' | 'fine';
  /** With measured, the CPU time of real and Node.js programs takes virtual time (default: free). */
  readonly computing?: 'free' | 'measured';
  /** Cores of each host, from 1 to 64, with computing: measured (default: 2). */
  readonly cores?: number;
  /** A Compose project to deploy before the steps: a file, a folder, a list of files, or settings. */
  readonly compose?: Names | ComposeOptions;
  /** Services outside the lab, such as a payment API, by host name. */
  readonly outside?: { readonly [name: string]: OutsideOptions };
  /** Adds the host internet, for clients. It is in no project or swarm, and no drill hits it. */
  readonly outsideHost?: boolean;
  /** Forms a swarm of all hosts before the steps: true, or settings. */
  readonly swarm?: true | SwarmOptions;
  /** A stack to deploy on that swarm before the steps: a file, a folder, a list of files, or settings. */
  readonly stack?: Names | StackOptions;
  /** Folders of this machine that every host has: ./shop appears as /shop. */
  readonly share?: Names | { readonly [name: string]: string };
  /** Files to leave out, as in .dockerignore, from each shared folder and from the project's. */
  readonly shareIgnore?: Names;
  /** UID or UID:GID that owns shared folders and a Compose project's files (default: 0). */
  readonly shareOwner?: string;
  /** Programs of this machine that every host runs, by their names on PATH, and the paths of their data. */
  readonly programs?: readonly string[] | string;
  /**
   * Whether programs get a file for assertions (default: if the scenario has share, compose or images, or names
   * an ANTITHESIS_ variable).
   */
  readonly assertions?: boolean;
  /** How many hosts, `host1` and so on, their names, or their settings by name. One by default. */
  readonly hosts?: number | { readonly [name: string]: HostOptions } | readonly string[];
  /** The physical network between the hosts. */
  readonly underlay?: UnderlayOptions;
  /** Settings of every host's Docker daemon, named as in daemon.json. */
  readonly daemon?: DaemonOptions;
  /**
   * The version of Docker Engine: of all hosts, or of each by its name. The environment's `NETREEL_ENGINE` by
   * default, else 29.
   */
  readonly engine?: number | string | { readonly [host: string]: number | string };
  /** Docker API version that the engines offer (default: their highest). Alone, it picks the engine too. */
  readonly api?: string;
  /** Date and time at 0s, in UTC unless a zone is given, or { earliest: DATE } (default: 2024-01-01). */
  readonly began?:
    | string
    | {
        /** The date, unless the Compose project's images or a shared certificate are newer. */
        readonly earliest: string;
      };
  /** Known Docker bugs to simulate: faithful (all), fixed (none) or by name (default: the engine's own). */
  readonly behaviour?:
    | 'faithful'
    | 'fixed'
    | {
        /** Known bugs to switch off. */
        readonly fixed: readonly string[];
      }
    | {
        /** The only known bugs to reproduce. */
        readonly faithful: readonly string[];
      };
  /** Settings of the gossip protocol. */
  readonly gossip?: {
    /** Size above which a bulk sync fails with large-syncs-refused (Docker: 20MB). */
    readonly largestSync?: string | number;
    /** How often hosts compare their tables, which repairs what a fault has made them miss (Docker: 30s). */
    readonly syncEvery?: Duration;
  };
  /** Volumes, by their names in Docker, and absolute folders that all hosts have in common. */
  readonly sharedStorage?: readonly string[];
  /** Settings of the hosts' disks. */
  readonly disk?: {
    /**
     * What a power loss does to unsynced writes, unless it says: lost, data-lost, kept, torn or random (default:
     * lost).
     */
    readonly unsynced?: 'lost' | 'data-lost' | 'kept' | 'torn' | 'random';
    /** How long a sync takes: a time or a distribution (default: no time). */
    readonly sync?: TimeDistribution;
    /** How fast a disk writes, such as 100MB/s (default: no limit). */
    readonly rate?: string;
  };
  /**
   * Whether the overlay service joins hosts without a swarm. With false, hosts share overlay networks only
   * after docker swarm join, as real engines do (default: true, with a caveat, but false with swarm or stack).
   */
  readonly coordinator?: boolean;
  /** The pull of an image takes no time (default: false). */
  readonly instantPulls?: boolean;
  /** Only the sync of a folder saves its names, as POSIX allows (default: false, as on ext4). */
  readonly strictDisk?: boolean;
  /**
   * Every container gets ANTITHESIS_STOP_FAULTS and /usr/lib/libvoidstar.so. It implies assertions (default:
   * false).
   */
  readonly antithesis?: boolean;
  /** By service or container: how long its server takes for each request, or settings. */
  readonly serviceTimes?: {
    readonly [name: string]:
      | Duration
      | {
          /** How long a worker takes for a request: a time or a distribution. */
          readonly time: TimeDistribution;
          /** How many requests a container serves at once (default: 1). */
          readonly workers?: number;
        };
  };
  /** By service or container: how long its program computes at each start. */
  readonly startTimes?: { readonly [name: string]: Duration };
  /** The moment from which start-times apply (default: 0s). The first workload waits for it. */
  readonly startTimesFrom?: Duration;
  /** With false, every packet takes the kernel's slow path. The history is the same. */
  readonly flowCache?: boolean;
  /**
   * Whether the router's DNS knows the hosts by name (default: all but those named like a container or a
   * service). It knows none in a clone.
   */
  readonly hostNames?: boolean;
  /** Files that describe the lab, as for the key `include` of a scenario. Another option replaces their key. */
  readonly include?: Names;
  /** Values of the variables of those files. */
  readonly vars?: { readonly [name: string]: string | number | boolean };
  /** Timeout of a command line: 10 minutes of virtual time by default. */
  readonly within?: Duration;
  /** @deprecated It has no effect. */
  readonly defaults?: number;
}

/** A fixed time, or one that is drawn. */
export type TimeDistribution = Duration | Distribution;
