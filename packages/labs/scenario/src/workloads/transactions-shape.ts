// The key `transactions` of a workload, and the statements that follow from it.

import { type CheckName, DATA_TYPES } from '@netreel/checkers';
import {
  type DatabaseLogin,
  type OperationPlan,
  type SessionSource,
  type StatementPlan,
  usesPlaceholder,
} from '@netreel/load';
import { MILLISECOND } from '@netreel/sim';
import { z } from 'zod';
import { databaseUrlShape } from './client-session-shape.js';
import { type GivenOperation, type WrittenOperation, longForm } from './operation-shape.js';
import type { Mistake } from './session-plan.js';
import { flag, oneOf, word } from '../values.js';

const ISOLATIONS = ['read uncommitted', 'read committed', 'repeatable read', 'serializable'] as const;
const STATEMENTS = ['setup', 'begin', 'append', 'read', 'commit', 'rollback'] as const;
const ACTIVE_LISTS = 3;
/** A serialization failure or a deadlock, after which a transaction has certainly not committed. */
const CONFLICT = { expression: String.raw`^ERROR (\d+ \()?40(001|P01)\b`, flags: '' };
/** A statement has waited too long for a lock, or MariaDB's snapshot of its row is outdated. */
const ROW_CONFLICT = { expression: String.raw`^ERROR (55P03|1205|1020)\b`, flags: '' };

const statement = (description: string) =>
  word
    .transform((run): WrittenOperation => ({ run }))
    .or(
      longForm
        .pick({ value: true, ok: true, failed: true, declined: true, absent: true })
        .extend({ run: word.describe('The line') }),
    )
    .optional()
    .describe(description);

export const transactionsShape = z.strictObject({
  client: databaseUrlShape.optional().describe('A postgres:// or mysql:// URL, in place of a session and statements'),
  isolation: z
    .preprocess(
      (given) => (typeof given === 'string' ? given.toLowerCase().replace(/[-_]/g, ' ') : given),
      oneOf(ISOLATIONS),
    )
    .optional()
    .describe("With client: the isolation level to ask for (default: the server's)"),
  setup: statement('Is sent once, before all others, and may create a table'),
  begin: statement('Begins a transaction'),
  append: statement('Appends $value to the list $key'),
  read: statement('Returns the values of the list $key, in their order'),
  commit: statement('Commits the transaction'),
  rollback: statement('Ends a transaction after an error (default: the session is replaced)'),
  pipelined: flag.optional().describe('All statements are sent at once, and the commit answers with a JSON list'),
});

type Transactions = z.output<typeof transactionsShape>;
type Statements = Pick<Transactions, (typeof STATEMENTS)[number]>;

interface Written {
  readonly name: string;
  readonly timeout: number;
  readonly session?: SessionSource | undefined;
  readonly transactions: Transactions;
}

/** How many lists are in use at a time, and how many so many transactions use in all. */
export function listsOf(
  keys: number | readonly string[] | undefined,
  transactions: number,
  mistake: Mistake,
): { active: number; count: number } {
  if (typeof keys === 'object')
    throw mistake(['keys'], 'transactions number their lists; give how many are in use at a time');
  const active = keys ?? ACTIVE_LISTS;
  return { active, count: active + Math.floor(transactions / DATA_TYPES.transactions.operationsPerKey!) };
}

/** What the server's manual promises for `isolation`. MySQL's repeatable read has no snapshot for writes. */
export function promisedLevelOf({ client, isolation }: Transactions, mistake: Mistake): CheckName {
  if (client === undefined || isolation === 'serializable') return 'serializable';
  if (client.kind === 'postgres') return isolation === 'repeatable read' ? 'snapshot-isolation' : 'read-committed';
  if (isolation !== 'read uncommitted') return 'read-committed';
  throw mistake(['transactions', 'isolation'], 'read uncommitted promises none of the checks; name one under check');
}

/** The transaction, and the plain read that makes the first and the final reads. */
export function transactionOperationsOf(
  written: Written,
  planOf: (operation: GivenOperation, session: SessionSource) => OperationPlan,
  mistake: Mistake,
): OperationPlan[] {
  const { session, statements } = sourceOf(written, mistake);
  const given = (type: keyof Statements): StatementPlan | undefined => {
    if (statements[type] === undefined) return undefined;
    const plan = planOf({ path: ['transactions', type], type, given: statements[type] }, session) as StatementPlan;
    if (session.kind === 'program' || type === 'setup') return plan;
    return { ...plan, declined: [...plan.declined, CONFLICT, ...(type === 'commit' ? [] : [ROW_CONFLICT])] };
  };
  const needed = (type: keyof Statements, ...placeholders: string[]): StatementPlan => {
    const plan = given(type);
    if (plan === undefined) throw mistake(['transactions'], `${type} is missing; give begin, append, read and commit`);
    const missing = placeholders.find((name) => !usesPlaceholder(plan, name));
    if (missing !== undefined) throw mistake(['transactions', type], `${type} must use $${missing}`);
    return plan;
  };
  const [begin, append, read] = [needed('begin'), needed('append', 'key', 'value'), needed('read', 'key')];
  const [commit, setup, rollback] = [needed('commit'), given('setup'), given('rollback')];
  const transport = {
    kind: 'transaction' as const,
    begin,
    append,
    read,
    commit,
    ...(setup && { setup }),
    ...(rollback && { rollback }),
    ...(written.transactions.pipelined && { isPipelined: true as const }),
  };
  return [
    // A final read that is declined would stand for a shard without the key.
    { ...read, weight: 0, declined: [] },
    { type: 'transaction', transport, weight: 1, ok: [], failed: [], declined: [], absent: [] },
  ];
}

function sourceOf(written: Written, mistake: Mistake): { session: SessionSource; statements: Statements } {
  const { session, transactions } = written;
  const { client, isolation } = transactions;
  if (client !== undefined) {
    const own = [...STATEMENTS, 'pipelined' as const].find((key) => transactions[key] !== undefined);
    if (own !== undefined)
      throw mistake(['transactions', own], `${own} needs the URL under session, in place of client`);
    if (session !== undefined) throw mistake(['session'], 'transactions have either a client or a session');
    return (client.kind === 'postgres' ? forPostgres : forMysql)(client, written);
  }
  if (session === undefined) {
    throw mistake(['transactions'], 'transactions need a client, such as postgres://postgres@db, or the key session');
  }
  if (isolation !== undefined)
    throw mistake(['transactions', 'isolation'], 'isolation belongs to client; put it into begin');
  // A built-in client rolls back after the server's errors, but not after an answer that a pattern refuses.
  const rollback = transactions.rollback ?? (session.kind === 'program' ? undefined : { run: 'rollback' });
  return { session, statements: { ...transactions, rollback } };
}

const tableOf = (workload: string): string => `netreel_${workload.replaceAll('-', '_').slice(0, 50)}`;

/** PostgreSQL looks for a deadlock only after a second, so a short wait for locks ends one sooner. */
function forPostgres(login: DatabaseLogin, { name, timeout, transactions: { isolation } }: Written) {
  const table = tableOf(name);
  const opening = `set lock_timeout = ${Math.ceil(timeout / 5 / MILLISECOND)}`;
  const statements = {
    setup: { run: `create table if not exists ${table} (k int primary key, v text)` },
    begin: { run: isolation === undefined ? 'begin' : `begin isolation level ${isolation}` },
    append: {
      run: `insert into ${table} as t values ($key, '$value') on conflict (k) do update set v = t.v || ',$value'`,
    },
    read: { run: `select v from ${table} where k = $key` },
    commit: { run: 'commit' },
  };
  return { session: { ...login, opening }, statements };
}

function forMysql(login: DatabaseLogin, { name, transactions: { isolation } }: Written) {
  const [create, table] = login.database
    ? ['', tableOf(name)]
    : ['create database if not exists netreel; ', `netreel.${tableOf(name)}`];
  const statements = {
    setup: { run: `${create}create table if not exists ${table} (k int primary key, v text)` },
    begin: { run: 'start transaction' },
    append: { run: `insert into ${table} values ($key, '$value') on duplicate key update v = concat(v, ',$value')` },
    read: { run: `select v from ${table} where k = $key` },
    commit: { run: 'commit' },
  };
  const level = isolation && `; set session transaction isolation level ${isolation}`;
  // Without autocommit, a plain read would keep its snapshot for all later ones.
  return { session: { ...login, opening: `set autocommit = 1${level ?? ''}` }, statements };
}
