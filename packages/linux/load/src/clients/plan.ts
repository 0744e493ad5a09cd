// What the clients of a workload do. A scenario's reader writes this plan, and `load --clients` gets it as JSON.

import type { DataTypeName, Group } from '@netreel/checkers';
import type { Pauses } from '@netreel/sim';
import type { AnswerPattern, RequestPlan, RequestTemplate, SessionPlan, ValuePlace } from '../http/plan.js';
import type { ConnectionPlan } from '../http/transport.js';
import { FEED_PLACEHOLDERS, type FeedPlan } from './subscriptions/plan.js';

export interface HttpOperation extends RequestTemplate {
  readonly kind: 'http';
  readonly before?: readonly RequestPlan[];
}

/** An operation of a built-in client. The parts of its URL may name secrets. */
export interface ProtocolOperation {
  readonly kind: 'protocol';
  readonly scheme: 'amqp' | 'nats' | 'redis' | 'zookeeper';
  readonly user: string;
  readonly password: string;
  readonly address: string;
  readonly path: string;
  /** For maintenance: a command of Redis. */
  readonly command?: string;
  /** The parameters of its URL. */
  readonly options?: Readonly<Record<string, string>>;
  /** The names of those that have no effect. */
  readonly ignored?: readonly string[];
}

/** A program that reads operations from its standard input. */
export interface ClientProgram {
  readonly kind: 'program';
  readonly command: string;
  /** A line that makes it print `$mark`, if it is no known client. */
  readonly echo?: string;
}

/** A connection of a built-in SQL client. The parts of its URL may name secrets. */
export interface DatabaseLogin {
  readonly kind: 'postgres' | 'mysql';
  readonly user: string;
  readonly password: string;
  readonly address: string;
  readonly database: string;
  /** Statements that begin each connection. */
  readonly opening?: string;
  /** Further parameters of PostgreSQL's start-up message. */
  readonly settings?: Readonly<Record<string, string>>;
  /** libpq's `target_session_attrs`: which of the servers in `address` will do. */
  readonly serverKind?: 'read-write' | 'read-only' | 'primary' | 'standby';
  /** The parameters of its URL that have no effect. */
  readonly ignored?: readonly string[];
}

export type SessionSource = ClientProgram | DatabaseLogin;

export interface LineOperation {
  readonly kind: 'line';
  readonly session: SessionSource;
  readonly line: string;
}

export type StatementPlan = OperationPlan & { readonly transport: LineOperation };

export interface TransactionOperation extends Readonly<Record<'begin' | 'append' | 'read' | 'commit', StatementPlan>> {
  readonly kind: 'transaction';
  /** Sent once, before the first reads. */
  readonly setup?: StatementPlan;
  readonly rollback?: StatementPlan;
  /** All statements are sent at once, and the commit answers for them. */
  readonly isPipelined?: true;
}

/** How an operation reaches the system. Texts may hold placeholders such as `$key`. */
export type Transport =
  | HttpOperation
  | ProtocolOperation
  | LineOperation
  | TransactionOperation
  | { readonly kind: 'command'; readonly line: string }
  | { readonly kind: 'function'; readonly file: string; readonly name: string };

/** The operation that reads a member's own replica after the work, in place of `read`. */
export const FINAL_READ = 'final-read';
export const MAINTENANCE = 'maintenance';

export interface OperationPlan {
  /** `read`, a change of the data type, `transaction`, or a name from the user's model. */
  readonly type: string;
  readonly transport: Transport;
  /** How often it is drawn, relative to the others. */
  readonly weight: number;
  /** Where the result is in the answer: a path into JSON, or a regular expression. Absent for the whole answer. */
  readonly value?: ValuePlace;
  /** Where the answer to a change of a feed has its position. */
  readonly position?: ValuePlace;
  /** What a success must look like. Without a status here, it has HTTP 2xx or exit status 0. */
  readonly ok: readonly AnswerPattern[];
  /** The operation certainly had no effect. */
  readonly failed: readonly AnswerPattern[];
  /** The system worked, and refused because the operation's condition did not hold. */
  readonly declined: readonly AnswerPattern[];
  /** The key has no value. */
  readonly absent: readonly AnswerPattern[];
}

export interface ClientsPlan extends ConnectionPlan {
  readonly name: string;
  readonly data: DataTypeName;
  readonly operations: readonly OperationPlan[];
  readonly maintenance?: readonly OperationPlan[];
  /** Empty if the operations name their servers themselves. */
  readonly targets: readonly string[];
  /** For `accounts`, their names. */
  readonly keys: readonly string[];
  /** How many keys are in use at a time, if the data type gives up old ones. */
  readonly activeKeys?: number;
  readonly clients: number;
  /** Each client begins one operation in each round. */
  readonly roundNs: number;
  readonly forNs: number;
  /** No operation begins in this time, which `forNs` does not count. */
  readonly pause?: Pauses;
  /** One client proves the operations before the work. */
  readonly calibrates?: true;
  /** The final reads do not wait for acknowledged changes. */
  readonly mayForget?: true;
  readonly timeoutNs: number;
  /** How long the first and the final reads are retried. */
  readonly recoverNs: number;
  /** How long the final reads must stay the same; 0 if absent. */
  readonly settleNs?: number;
  /** How long a client keeps a lock, and how long it trusts one from the start of its acquire. */
  readonly holdNs?: number;
  readonly leaseNs?: number;
  /** Keys and values are sent and received in base64. */
  readonly isBase64: boolean;
  readonly session?: SessionPlan;
  readonly group?: Group;
  readonly feed?: FeedPlan;
  /** Set by the library, whose clients stay for later orders: their unique name in those. */
  readonly link?: string;
}

/** Undefined for a text that is no plan. */
export function readClientsPlan(json: string): ClientsPlan | undefined {
  try {
    const plan = JSON.parse(json) as ClientsPlan;
    const numbers = [plan.clients, plan.roundNs, plan.forNs, plan.timeoutNs, plan.keys.length, plan.operations.length];
    return numbers.every((each) => each > 0) && Array.isArray(plan.targets) ? plan : undefined;
  } catch {
    return undefined;
  }
}

export const OPERATION_PLACEHOLDERS: readonly string[] = [
  'target',
  'key',
  'value',
  'old',
  'from',
  'to',
  'amount',
  'client',
  'id',
];
const NAMES = [...OPERATION_PLACEHOLDERS, ...FEED_PLACEHOLDERS].join('|');

/** `text` with each placeholder, written as `$key` or `${key}`, replaced by `valueOf` its name, if it has one. */
export function fillPlaceholders(text: string, valueOf: (name: string) => string | undefined): string {
  return text.replace(
    new RegExp(`\\$(?:\\{(${NAMES})\\}|(${NAMES})\\b)`, 'g'),
    (all, braced?: string, bare?: string) => valueOf((braced ?? bare)!) ?? all,
  );
}

/** Whether the operation's texts hold that placeholder. A function gets all values, and is taken to use them. */
export function usesPlaceholder({ transport }: OperationPlan, name: string): boolean {
  const isImplied = name === 'value' || (name === 'key' && !(transport as ProtocolOperation).options?.['queue']);
  if (transport.kind === 'protocol' && transport.command === undefined && isImplied) return true;
  const text = JSON.stringify(transport);
  const filled = (value: string): string => fillPlaceholders(text, (each) => (each === name ? value : ''));
  return transport.kind === 'function' || filled('a') !== filled('b');
}
