// A scenario as data: what a scenario file says once it has been read and found right.

import type { ActionOutcome, CheckName, DataSource, Model } from '@netreel/checkers';
import type { FaultRule } from '@netreel/host';
import type { LabSpec, Prose, SimTime } from '@netreel/sim';
import type { CommandsPlan, CommandsResult, TestPlan } from '../commands/plan.js';
import type { ScriptPlan } from '../scripts/plan.js';
import type { Deployment } from './deployment.js';
import type { Mismatch } from './expect.js';
import type { Measure } from './measure.js';
import type { AuthoredEffect } from '../workloads/side-effect-log.js';
import type { StepRole } from './step-role.js';

/**
 * What a command's end is compared with. A text is matched as a regular expression when it was written as /…/, else it
 * must occur.
 */
export interface Expectation {
  readonly exit?: number;
  readonly stdout?: TextMatch;
  readonly stderr?: TextMatch;
  /** Texts that must not occur in the standard output. */
  readonly not?: TextMatch;
}

export interface TextMatch {
  readonly source: string;
  /** Call it through `unlessGivenUp`: the search of a regular expression has a limit. */
  readonly matches: (text: string) => boolean;
}

interface StepHead {
  /** Line in the file, from 1. */
  readonly line: number;
  /** What the step shows, in a person's words. */
  readonly title: Prose;
  /** Set if its title is one by which Netreel marks a step. */
  readonly role?: StepRole;
  /** Starts at this moment instead of after the step before. */
  readonly at?: SimTime;
  /** A search or a drill has added it. It can take the targets and the work of all later steps away. */
  readonly isDrawn?: true;
}

export interface CommandStep extends StepHead {
  readonly kind: 'command';
  readonly host: string;
  /** As typed: `docker …`, or a shell line for the host itself. */
  readonly command: string;
  /** What reports show in place of a command that the user has not written. */
  readonly label?: string;
  readonly background: boolean;
  /** The next step begins at the same moment. */
  readonly abreast?: boolean;
  /** The hosts that begin a command at that moment, its own included. The seed decides their order. */
  readonly racers?: readonly string[];
  readonly expect?: Expectation;
  /** Repeats the command, a second of virtual time apart, until the expectation holds, for at most this long. */
  readonly withinNs?: number;
  /** Later commands find what it printed, without the newline at its end, where they say `${NAME}`. */
  readonly save?: string;
  /** The checked workloads that come to their end before it. It must keep the data of all others. */
  readonly resets?: readonly string[];
  /** One of many of a kind: what it printed is of interest only where it was not as expected. */
  readonly brief?: true;
  /** Set for `await: setup_complete`, which has no command: how long it waits. */
  readonly awaitsSetupNs?: number;
  /** Set for a ping of `unreachable`, with the names that the step gives. */
  readonly unanswered?: { readonly from: string; readonly to: string };
  /** Set if the command is the program `load`, which goes on beside the steps; none of them waits for it. */
  readonly workload?: Workload;
}

/** The members of one replicated server. */
export interface Group {
  readonly name: string;
  readonly members: readonly string[];
}

/** The most that a search adds to a checked workload in one burst; 0 for nothing. */
export interface LoadBounds {
  readonly clients: number;
  readonly operations: number;
  /** How many hot keys the added clients keep to; absent if they use the workload's. */
  readonly keys?: readonly [least: number, most: number];
  readonly maintenance: number;
  /** Of subscriptions: the habits and the operations that the workload has itself. */
  readonly feed?: { readonly readers: readonly string[]; readonly deletes: boolean; readonly trimEveryNs: number };
  /** Absent if nothing of its own operations can vary. */
  readonly shape?: ShapeBounds;
}

/** The values that a search may give to the fault `reshape`. An absent part cannot vary. */
export interface ShapeBounds {
  /** Two or more operations, each with the file's weight and those that it may get instead. */
  readonly weights?: readonly {
    readonly type: string;
    readonly isChange: boolean;
    readonly own: number;
    readonly others: readonly number[];
  }[];
  readonly keys?: readonly [least: number, most: number];
  readonly sizesBytes?: readonly number[];
  readonly statementPausesNs?: readonly number[];
  readonly trimsAll?: true;
}

export interface Workload {
  readonly name: string;
  /** Its name in records, if that is another one: the workloads of a test may share a name. */
  readonly recordName?: string;
  /** How long it sends requests. The first and final reads of a checked workload come on top. */
  readonly lastsNs: number;
  /** The time from one request to the next; 0 if each follows the last answer. Absent for tests. */
  readonly intervalNs?: number;
  /** How long it then reads its writes back, and whether a missing one fails the run. */
  readonly readBackNs?: number;
  readonly checksReadBack?: true;
  /** Set if its final reads wait for the scenario's last step: how long they may then take. */
  readonly finalReadsNs?: number;
  /** It proves its operations before its work, and later faults and waits wait for that. */
  readonly calibrates?: true;
  /** Set for a workload with operations. */
  readonly source?: DataSource;
  readonly bounds?: LoadBounds;
  /** Set if the command is one run of tests, which the operator repeats. */
  readonly test?: TestPlan;
  /** Set if the operator runs these in place of the step's command. */
  readonly commands?: CommandsPlan;
  /** Set if the operator runs this in place of the step's command. The next step waits for it. */
  readonly script?: ScriptPlan;
  /** The container in which it runs, on the step's host; empty for that host itself. */
  readonly container: string;
  /** It only connects, and asks nothing. */
  readonly isBare?: true;
  /** The values of `$target` in its operations. */
  readonly targets?: readonly string[];
  readonly group?: Group;
  /** Set for a workload with operations. */
  readonly check?: WorkloadCheck;
}

/** A check or a model of the user's: `FILE#EXPORT`, and the text of that file. */
export interface OwnCode {
  readonly name: string;
  readonly source: string;
  /** The texts of the files that it imports, by their paths from the scenario. */
  readonly imports?: Readonly<Record<string, string>>;
}

/** What the history of a workload's clients must be. */
export interface WorkloadCheck {
  readonly name: CheckName;
  readonly model?: OwnCode;
  /** A model that a test has given as an object. */
  readonly loadedModel?: Model<unknown>;
  /** The sum of all balances. */
  readonly total?: number;
  /** A fault may take the acknowledged writes of so much time. */
  readonly toleratedLossNs?: number;
}

export interface FaultStep extends StepHead {
  readonly kind: 'fault';
  /** Their `until` counts from the moment at which the step is taken. */
  readonly rules: readonly FaultRule[];
  /** How long the rules hold; undefined until they are lifted. */
  readonly forNs?: number;
  /** It need not meet anything. */
  readonly isOptional?: true;
  /** In a result: a quiet period has covered all of its time, so it has no rules. */
  readonly isSkipped?: true;
  /**
   * Set if the rules name the leader of a group. In a result they name `member`, who has led; without one there are no
   * rules.
   */
  readonly leader?: { readonly fault: string; readonly group: string; readonly members: readonly string[];
    readonly member?: string };
}

export interface LiftStep extends StepHead {
  readonly kind: 'lift';
  readonly ids: readonly string[];
}

/** From here on chance takes another way. */
export interface SeedStep extends StepHead {
  readonly kind: 'seed';
  readonly seed: number;
}

export interface WaitStep extends StepHead {
  readonly kind: 'wait';
  readonly ns: number;
}

/** A part of the scenario begins: chaos, healing … */
export interface PhaseStep extends StepHead {
  readonly kind: 'phase';
  readonly name: string;
}

/** Waits until all background commands that something is expected of have ended. */
export interface GatherStep extends StepHead {
  readonly kind: 'gather';
}

/** The lab has so long to come to a state in which the checks hold; they are asked when that time is over. */
export interface CheckStep extends StepHead {
  readonly kind: 'check';
  readonly checks: readonly NamedCheck[];
  readonly withinNs: number;
}

/** What probes of listening ports must find. Names are those that `netreel reach` prints. */
export interface ReachExpectation {
  readonly isReachable: boolean;
  readonly from: readonly string[];
  readonly to: readonly string[];
  /** Any port, and either protocol, where absent. */
  readonly port?: number;
  readonly protocol?: 'tcp' | 'udp';
}

export type Step = CommandStep | FaultStep | LiftStep | SeedStep | WaitStep | PhaseStep | GatherStep | CheckStep;

export const isWorkload = (step: Step): boolean => step.kind === 'command' && step.workload !== undefined;

/** A check of the whole lab: one that is known by its name, or one of the user's, by file and export. */
export interface NamedCheck extends Pick<OwnCode, 'imports'> {
  readonly name: string;
  /** What the user wrote it in, TypeScript; absent for known ones. */
  readonly source?: string;
  /** Set for a check that probes a copy of the lab. */
  readonly reach?: ReachExpectation;
}

/** A check that is asked after every moment at which a table changed. */
export interface AlwaysCheck extends NamedCheck {
  /** How long it may be untrue at a time. */
  readonly withinNs: number;
}

/** Something that may happen: a record of some node. */
export interface Happening {
  /** Type of the record, such as NetworkPeerLeft. */
  readonly record: string;
  /** On one of these; on any if empty. */
  readonly nodes: readonly string[];
  /** A word that it has to speak of; empty for none. */
  readonly about: string;
  /** So often at least. */
  readonly times: number;
}

/** How well the requests of a workload have to be answered. */
export interface Availability {
  /** Name of the workload. */
  readonly of: string;
  /** In parts of a million. */
  readonly atLeastPpm: number;
  /** Greatest latencies of answered requests by p50, p90, p95, p99, max. */
  readonly mostNs: { readonly [percentile: string]: number };
  /** Only while this phase lasts. */
  readonly during?: string;
  readonly from?: SimTime;
  readonly until?: SimTime;
}

export interface Scenario {
  readonly name: string;
  /** What commands that read files of their client find: texts by path. */
  readonly files?: { readonly [path: string]: string };
  readonly lab: LabSpec;
  /** The Compose project that the first steps deploy. */
  readonly compose?: Deployment;
  /** The images that the key `images` describes itself, and not by a file that other scenarios may share. */
  readonly describedImages?: readonly string[];
  /** Its first steps form a swarm of all hosts. */
  readonly formsSwarm?: true;
  /** Between the end of a step and the start of the next one. */
  readonly thinkTimeNs: number;
  /** Of an export, whose times are those of a recording: a step that starts late delays all later ones. */
  readonly keepsIntervals?: true;
  /** A step that has not ended by then has failed. */
  readonly stepLimitNs: number;
  readonly steps: readonly Step[];
  /**
   * Happens beside the steps, each at its `at`, in order of time. From the first drawn step on, a command of these is
   * judged only if it says what is expected.
   */
  readonly meanwhile?: readonly Step[];
  readonly always: readonly AlwaysCheck[];
  /** Must hold when the scenario is over. */
  readonly eventually?: readonly NamedCheck[];
  readonly availability?: readonly Availability[];
  readonly never?: readonly Happening[];
  /** Must happen at least once. */
  readonly sometimes?: readonly Happening[];
  readonly measures?: readonly Measure[];
}

export const hasDrawnSteps = ({ meanwhile = [] }: Pick<Scenario, 'meanwhile'>): boolean =>
  meanwhile.some(({ isDrawn }) => isDrawn);

/** How one step ended. */
export interface StepResult {
  readonly step: Step;
  readonly index: number;
  /** The number of the fork that has added the step, from 1. */
  readonly fork?: number;
  readonly startedAt: SimTime;
  /** Of a command with `within` that has failed several times: when its last attempt began. */
  readonly retriedAt?: SimTime;
  readonly endedAt: SimTime;
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Empty when every expectation held; else what was expected and what came, a line each. */
  readonly complaints: readonly string[];
  /** The same as data, in the same order; absent for none. */
  readonly mismatches?: readonly Mismatch[];
  /** The programs of the command that a stand-in did not run. */
  readonly skipped?: readonly string[];
  /** Of a checked workload: when it had first read its data after the work. All later time is its checker's. */
  readonly readAt?: SimTime;
  /** Of a workload with `commands` or `test`. */
  readonly commands?: CommandsResult;
  /** Of a workload with a script. */
  readonly script?: readonly ActionOutcome[];
  /** Of a workload that calibrates its clients, or has `commands`: when its work began. */
  readonly calibratedAt?: SimTime;
  /** Of a checked workload in a lab: what commands and faults have done to its servers. */
  readonly sideEffects?: readonly AuthoredEffect[];
  /** Of a checked workload in a lab: the nodes that its traffic has reached, directly or through others. */
  readonly reachedNodes?: readonly string[];
  /** Of a checked workload: its own programs have written its store's files, and have reached no server. */
  readonly isEmbedded?: true;
  /** Of a checked workload: when each fault rule with a count had ended, by its id. */
  readonly spentAt?: Readonly<Record<string, SimTime>>;
  /** It is the first that failed before the first workload, and no step has started since. */
  readonly failsSetUp?: true;
}
