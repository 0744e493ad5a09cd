// What the clients of a workload did and saw: the output of `load --clients`, and the input of the checkers.

export type DataTypeName =
  | 'register'
  | 'set'
  | 'list'
  | 'counter'
  | 'accounts'
  | 'queue'
  | 'lock'
  | 'transactions'
  | 'subscriptions'
  | 'custom';

export interface Span {
  readonly from: number;
  readonly until: number;
}

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/** One statement of a transaction. A read that was answered has its list, also if the transaction did not commit. */
export type Statement =
  | readonly [type: 'append', key: string, value: number]
  | readonly [type: 'read', key: string, list?: readonly Json[]];

/** The arguments of an operation. */
export interface Invocation {
  readonly type: string;
  /** The server that was asked. */
  readonly target?: string;
  readonly key?: string;
  /** What is written, added or appended. */
  readonly value?: Json;
  /** What a `cas` expects to find. */
  readonly old?: Json;
  /** The accounts of a `transfer`, and its amount. */
  readonly from?: string;
  readonly to?: string;
  readonly amount?: number;
  /** Of an operation of the type `transaction`, in their order. */
  readonly statements?: readonly Statement[];
  /** In a feed: before which a trim removes the events, or where the server has put a change. */
  readonly position?: string;
}

/** How a reader of a feed behaves. */
export const HABITS = ['stay', 'resume', 'oldest', 'slow', 'ahead'] as const;
export type Habit = (typeof HABITS)[number];
export const choosesPosition = (habit: Habit): boolean => habit === 'oldest' || habit === 'ahead';

/** What a reader asked for on one connection, and what it got. */
export interface Subscription {
  readonly habit: Habit;
  /** Empty, like the positions of its events, if the reader has no cursor of its own. */
  readonly after: string;
  /** An empty id of a server-sent event had reset the last event ID, so the request had no `Last-Event-ID`. */
  readonly wasIdReset?: true;
  /** An event is a published value or a deletion; null if it is not the workload's. */
  readonly events: readonly (readonly [at: number, position: string, event: number | string | null])[];
  /** Why it broke off. */
  readonly ending?: string;
  /** The reader broke it off, at a limit of its own or at a message that it could not read. */
  readonly hasHungUp?: true;
  /** The reader left by killing its command, which may have acknowledged an event and not printed it yet. */
  readonly wasKilled?: true;
  /** The server said that the next events are gone, and perhaps which is its oldest position. */
  readonly hasExpired?: true;
  readonly oldest?: string;
}

export interface FeedTraits {
  /** Even numeric positions have no order of their own. */
  readonly isOpaque: boolean;
  /** The server tells a reader that a trim has passed it, and so may skip nothing in silence. */
  readonly announcesTrims: boolean;
  /** Who knows where a reader stands: the server, or nobody in a feed without a past. Absent for the reader itself. */
  readonly cursor?: 'server' | 'none';
}

/** One operation of one client. */
export interface ClientOperation extends Invocation {
  /** From 1. Client 0 makes the first and the final reads. */
  readonly client: number;
  /** When it was invoked, and when the client got the answer or gave up. */
  readonly start: number;
  readonly end: number;
  /** `failed`: it certainly had no effect. `unknown`: it may take effect at any time after `start`, or never. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** What an operation that is `ok` returned; null for a key without a value. An unknown dequeue may have one too. */
  readonly result?: Json;
  /** Why it is not `ok`. */
  readonly reason?: string;
  /** Set before and after the clients' work. `repeated` is a final read that later ones replaced. */
  readonly phase?: 'first' | 'calibration' | 'repeated' | 'final';
  /** A read that its target answered from its own replica. */
  readonly isLocal?: true;
  /** Of an acknowledgement whose words differ from those of the first one. */
  readonly oddExchange?: Exchange;
  /** When the round began to which a write to a group belongs. */
  readonly roundAt?: number;
  readonly subscription?: Subscription;
}

/** One operation in its raw form, shortened. */
export interface Exchange {
  readonly sent: string;
  /** Absent if none came. */
  readonly answer?: string;
  /** What the client took it for, such as `a success` or `[1, 2]`. */
  readonly reading: string;
}

/** The trial of the operations before the work. */
export interface CalibrationResult {
  readonly endedAt: number;
  readonly exchanges: readonly Exchange[];
  readonly problem?: string;
}

/** Replicated servers that a workload writes to as one. */
export interface Group {
  readonly name: string;
  /** The kind of server, whose settings a finding names. */
  readonly server?: string | undefined;
  /** In the order of the targets. */
  readonly members: readonly string[];
}

export interface GroupHistory extends Group {
  readonly targets: readonly string[];
  /** Each change of the answers to the operation `leader`. */
  readonly leaders: readonly { readonly at: number; readonly member: string }[];
}

/** The reason of an operation that a working system refused, such as a `cas` that found another value. */
export const DECLINED = 'declined';

export interface ClientHistory {
  readonly data: DataTypeName;
  /** The workload's name. */
  readonly name: string;
  readonly keys: readonly string[];
  /** A fault has added clients. */
  readonly hasSurged?: true;
  /** A fault has changed the weights or the keys, so a key may have more values than the workload would give it. */
  readonly wasReshaped?: true;
  readonly roundNs: number;
  readonly timeoutNs: number;
  /** How long a client trusts a lock, from the start of its acquire. */
  readonly leaseNs?: number;
  readonly feed?: FeedTraits;
  /** In the order in which they ended. Times are nanoseconds of the lab's clock. */
  readonly operations: readonly ClientOperation[];
  readonly unfinished?: Unfinished;
  readonly calibration?: CalibrationResult;
  /** The latest of each type of operation. */
  readonly exchanges?: readonly Exchange[];
  readonly group?: GroupHistory;
  /** Set if every key was answered after the scenario's end. Absent in runs of releases up to 0.7.0. */
  readonly settling?: Settling;
  /** Its clients were ended after their work, and before their last reads. */
  readonly isInterrupted?: true;
}

/** Why a workload did not come to its end. */
export interface Unfinished {
  readonly kind:
    | 'the functions cannot be loaded'
    | 'setup failed'
    | 'no setup'
    | 'no first read'
    | 'no final read'
    | 'unreadable answer'
    | 'not settled'
    | 'nothing succeeded'
    | 'a client was ended';
  readonly detail: string;
}

export interface Settling {
  /** The start of the final read that showed the last change of a copy, or its first answer. */
  readonly unchangedSince: number;
}

/** The sum of the balances that a read of accounts returned, rounded to millionths; undefined for other results. */
export function sumOf(balances: Json | undefined): number | undefined {
  if (typeof balances !== 'object' || balances === null) return undefined;
  const amounts: unknown[] = Object.values(balances);
  if (!amounts.every((amount) => typeof amount === 'number')) return undefined;
  return Math.round(amounts.reduce((sum, amount) => sum + amount, 0) * 1_000_000) / 1_000_000;
}

export const followsWork = ({ phase }: ClientOperation): boolean => phase === 'repeated' || phase === 'final';
