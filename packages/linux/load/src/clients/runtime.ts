// What clients need of the place where they run: a process in the lab, or the process of a test.

import { type AddedLoad, type ReadOrder, type RequestEnd, bytesOf } from '@netreel/process';
import type { Caveat, Operation, SimTime } from '@netreel/sim';
import type { Completion, Reply } from './answer.js';
import type { HistoryPart, Invocation } from '@netreel/checkers';
import { type ClientsPlan, OPERATION_PLACEHOLDERS, type OperationPlan, fillPlaceholders } from './plan.js';
import type { LocalStore } from './progress.js';
import type { Shape } from './shape.js';
import type { Streams } from './streams.js';
import { FEED_PLACEHOLDERS, type Listener } from './subscriptions/plan.js';

/** What a transport gets: the invocation, its client, and a text that no other operation has. */
export interface Call extends Invocation {
  readonly client: number;
  readonly id: string;
  /** Set on a read after the work, which a member should answer from its own replica. */
  readonly wantsLocal?: true;
  /** What a fault has changed in the way that it is sent. */
  readonly shape?: Pick<Shape, 'sizeBytes' | 'statementPauseNs'>;
  /** Of a subscription: the last position that its reader has, and the number that follows it. */
  readonly after?: string;
  readonly next?: string;
}

/** The invocation, with the shape if that concerns its transport. */
export const inShape = (invocation: Invocation, shape: Shape): Invocation & Pick<Call, 'shape'> =>
  (shape.sizeBytes ?? shape.statementPauseNs) === undefined ? invocation : { ...invocation, shape };

export const isEncoded = (name: string, { isBase64 }: ClientsPlan): boolean =>
  isBase64 && ['key', 'value', 'old'].includes(name);

export function placeholdersOf(call: Call, plan: ClientsPlan): Record<string, string> {
  return Object.fromEntries(
    [...OPERATION_PLACEHOLDERS, ...FEED_PLACEHOLDERS.filter((name) => name in call)].map((name) => {
      const text = String((call[name as keyof Call] ?? '') as string | number);
      return [name, isEncoded(name, plan) ? bytesOf(text).toBase64() : text];
    }),
  );
}

/** `text` with the call's values in place of its placeholders. */
export function filledFor(call: Call, plan: ClientsPlan, text: string): string {
  const values = placeholdersOf(call, plan);
  return fillPlaceholders(text, (name) => values[name]);
}

export type Task = (own: ClientRuntime) => Operation<void>;

/** The further tasks that a fault calls for. */
export type TasksOfLoad = (
  load: AddedLoad,
  isInForce: () => boolean,
  streams: Streams,
  noteMet: () => void,
) => readonly Task[];

export interface ClientRuntime {
  /** The clock of timers, which a fault may make wrong. */
  now(): SimTime;
  /** The lab's clock, for the history. */
  trueNow(): SimTime;
  sleep(ns: number): Operation<void>;
  /**
   * Carries out one operation, and gives up at `until`. One of several requests judges its own answers. A transport
   * that can stream passes its messages to `listener`, for as long as that wants them.
   */
  send(operation: OperationPlan, call: Call, until: SimTime, listener?: Listener): Operation<Reply | Completion>;
  /** Set while somebody observes what requests wait for. The result is called at the operation's end. */
  readonly beginRequest?: (() => (end: RequestEnd) => void) | undefined;
  /** Ends the sessions that `send` has kept open. */
  closeSessions?(): Operation<void>;
  /** Runs all tasks at the same time. Returns how one was ended, unless all came to their end. */
  together(tasks: readonly Task[], tasksOfLoad?: TasksOfLoad): Operation<string | undefined>;
  /** When each fault that is in force will end, by the lab's clock. */
  faultEnds(): readonly SimTime[];
  /** Without a subject, it concerns the clients' container. */
  caveat(caveat: Caveat, subject?: string): void;
  /** Absent unless a scenario or a test has started the workload. */
  readonly scenario?: ScenarioLink | undefined;
}

export interface ScenarioLink {
  /** Whether the scenario's last step has been taken. */
  readonly isOver: () => boolean;
  /** The latest order since the last call. Undefined if none comes within `ns`, which may be NEVER. */
  awaitOrder(ns: number): Operation<ReadOrder | undefined>;
  /** Hands over the next part of the history, which counts if the workload cannot come to its end. */
  keepInterim(part: HistoryPart): void;
  /** Lets the scenario's faults begin. */
  endCalibration?(): void;
  /** Lets the workload go on after the end of its processes. */
  readonly openLocalStore?: () => LocalStore;
  /** Hands over the function that names a group's present leader, for the faults that hit it. */
  followLeader?(group: string, leader: () => string | undefined): void;
}
