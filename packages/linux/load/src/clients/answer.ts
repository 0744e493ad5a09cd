// What an answer means: whether the operation took effect, and which value it returned.

import { type Match, javascriptExpression, unlessGivenUp } from '@netreel/patterns';
import { textOf } from '@netreel/process';
import { fromBase64 } from '@netreel/programs';
import type { Json } from '@netreel/sim';
import { type ClientOperation, DATA_TYPES, DECLINED, hasResult } from '@netreel/checkers';
import { parseJson } from '@netreel/text';
import type { AnswerPattern, ValuePlace } from '../http/plan.js';
import type { ClientsPlan, OperationPlan } from './plan.js';

/** What a transport returns. */
export type Reply = (Answer | NoAnswer) & {
  /** Of a client program: it has sent bytes to a server, or has tried to and got nothing anywhere. */
  readonly contact?: 'made' | 'failed';
};

export interface Answer {
  /** The HTTP or exit status. For a function, 0 if it returned and 1 if it threw. */
  readonly status: number;
  /** The body, the standard output, or the returned value as JSON. */
  readonly text: string;
  /** The standard error, or the message of an exception. */
  readonly errorText: string;
  /** What a session printed after the line that is its answer. */
  readonly surplus?: string;
  /** The server says that the session is inside a transaction. */
  readonly isInTransaction?: boolean;
  /** A member has read its own replica. */
  readonly isLocal?: boolean;
}

export interface NoAnswer {
  readonly reason: string;
  /** False only if the request certainly did not leave the client. */
  readonly wasSent: boolean;
  /** The message that a dequeue had got when its acknowledgement went unanswered. */
  readonly received?: string;
}

/** The most that a client takes of one answer. */
export const ANSWER_LENGTH_MAX = 1_048_576;
export const TOO_LONG: NoAnswer = { reason: 'The answer is longer than 1 MB', wasSent: true };

export type Completion = Pick<ClientOperation, 'outcome' | 'result' | 'reason' | 'statements' | 'position'>;

const REASON_LENGTH_MAX = 160;
const NESTING_MAX = 32;
/** Error replies of Redis, after which redis-cli exits with status 0. */
const ERROR_REPLY = new RegExp(
  '^(\\(error\\)|error:"|(ERR|ASK|BUSY|CLUSTERDOWN|CROSSSLOT|EXECABORT|LOADING|MASTERDOWN|'
    + 'MISCONF|MOVED|NOAUTH|NOPERM|NOREPLICAS|NOSCRIPT|OOM|READONLY|TRYAGAIN|UNBLOCKED|WRONGPASS|WRONGTYPE) )',
  'm',
);

/** PostgreSQL's warning that a commit is only local (syncrep.c), after which it still reports a success. */
const UNREPLICATED = /^WARNING\b.* wait for synchronous replication/m;

/** An operation is `failed` only on evidence that it had no effect. Whatever else is no success is `unknown`. */
export function completionOf(reply: Reply, operation: OperationPlan, plan: ClientsPlan): Completion {
  if ('reason' in reply) {
    const { wasSent, reason, received } = reply;
    const outcome = wasSent ? 'unknown' : 'failed';
    return { outcome, reason, ...(received !== undefined && { result: shaped(received, plan) }) };
  }
  return unlessGivenUp(
    () => completionOfAnswer(reply, operation, plan),
    (reason) => ({ outcome: 'unknown', reason }),
  );
}

function completionOfAnswer(reply: Answer, operation: OperationPlan, plan: ClientsPlan): Completion {
  const matches = (pattern: AnswerPattern): boolean => isMatch(pattern, reply);
  if (UNREPLICATED.test(reply.errorText)) return { outcome: 'unknown', reason: shortened(reply.errorText) };
  if (operation.declined.some(matches)) return { outcome: 'failed', reason: DECLINED };
  if (operation.failed.some(matches)) return { outcome: 'failed', reason: reasonOf(reply, operation) };
  const isAbsent = operation.absent.some(matches);
  if (!isAbsent && !isSuccess(reply, operation)) return { outcome: 'unknown', reason: reasonOf(reply, operation) };
  const position = operation.position && positionAt(reply.text, operation.position, plan);
  if (!hasResult(DATA_TYPES[plan.data], operation.type)) return { outcome: 'ok', ...(position && { position }) };
  const found = isAbsent ? null : extracted(reply.text.trim(), operation.value);
  if (found === undefined) return { outcome: 'unknown', reason: shortened(`The answer is not JSON: ${reply.text}`) };
  return { outcome: 'ok', result: shaped(found, plan) };
}

export function isMatch(pattern: AnswerPattern, { status, text, errorText }: Answer): boolean {
  if ('status' in pattern) return status === pattern.status;
  if ('text' in pattern) return text.includes(pattern.text) || errorText.includes(pattern.text);
  const expression = javascriptExpression(pattern.expression, pattern.flags);
  return expression.matches(text.trim()) || (errorText !== '' && expression.matches(errorText.trim()));
}

function isSuccess(answer: Answer, { ok, transport }: OperationPlan): boolean {
  const statuses = ok.filter((pattern) => 'status' in pattern);
  const texts = ok.filter((pattern) => !('status' in pattern));
  const matches = (pattern: AnswerPattern): boolean => isMatch(pattern, answer);
  const hasStatus =
    statuses.length > 0
      ? statuses.some(matches)
      : transport.kind === 'http'
        ? answer.status >= 200 && answer.status < 300
        : answer.status === 0;
  const isProgram = transport.kind === 'command' || (transport.kind === 'line' && transport.session.kind === 'program');
  if (!hasStatus || (isProgram && ERROR_REPLY.test(answer.text))) return false;
  if (transport.kind === 'command' && ok.length === 0) return !hidesError(answer);
  return texts.length === 0 || texts.some(matches);
}

/** A pipeline, or psql with a script, exits with status 0 after an error too. */
export function hidesError({ text, errorText }: Answer): boolean {
  return complaintsOf(errorText).some((line) => text.trim() === '' || /\b(ERROR|FATAL)\b/.test(line));
}

/** The lines of a standard error that are more than a warning. */
export const complaintsOf = (errorText: string): string[] =>
  errorText.split('\n').filter((line) => line.trim() !== '' && !/warning|notice/i.test(line));

function reasonOf({ status, text, errorText }: Answer, { transport }: OperationPlan): string {
  const said = errorText.trim() === '' ? text.trim() : errorText.trim();
  const hasExited = status !== 0 && (transport.kind === 'command' || (transport.kind === 'line' && said === ''));
  const how = transport.kind === 'http' ? `HTTP ${status}` : hasExited ? `exit ${status}` : '';
  return shortened([how, said].filter((part) => part !== '').join(' ') || 'An empty answer');
}

/** One line of bounded length. */
export function shortened(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  return line.length > REASON_LENGTH_MAX ? `${line.slice(0, REASON_LENGTH_MAX)}…` : line;
}

/** Null if the answer has nothing at that place; undefined if a path is given and the answer is not JSON. */
export function extracted(text: string, value: ValuePlace | undefined): Json | undefined {
  if (value === undefined) return parsed(text) ?? (text === 'null' ? null : text);
  if ('path' in value) {
    const whole = parsed(text);
    return whole === undefined ? undefined : valueAt(whole, value.path);
  }
  const expression = javascriptExpression(value.expression, value.flags);
  const valueOf = (match: Match | undefined): Json => match?.group(1) ?? match?.text ?? null;
  return value.flags.includes('g') ? expression.all(text).map(valueOf) : valueOf(expression.find(text));
}

/** Undefined also for a number that JSON may have rounded, and for a text that a shell or SQL would take for code. */
export function positionAt(text: string, place: ValuePlace | undefined, plan: ClientsPlan): string | undefined {
  const found = place === undefined ? text : extracted(text.trim(), place);
  const parts = [found].flat();
  if (!parts.every((part) => typeof part === 'string' || Number.isSafeInteger(part))) return undefined;
  const hasLines = plan.operations.some(({ transport }) => 'line' in transport);
  const position = parts.join('-');
  return (hasLines ? /^[\w.:+/=,@-]{1,500}$/ : /^\P{Cc}{1,500}$/u).test(position) ? position : undefined;
}

function parsed(text: string): Json | undefined {
  return parseJson(text) as Json | undefined;
}

/** The part `[]` stands for each item of a list. */
function valueAt(value: Json | undefined, path: readonly string[]): Json {
  if (path.length === 0) return value ?? null;
  if (typeof value !== 'object' || value === null) return null;
  const [part, ...rest] = path as [string, ...string[]];
  if (part === '[]') return Object.values(value).map((item: Json | undefined) => valueAt(item, rest));
  return Object.hasOwn(value, part) ? valueAt((value as Record<string, Json>)[part], rest) : null;
}

/** A result in the one form that the checkers compare. */
export function shaped(found: Json, { data, isBase64 }: ClientsPlan): Json {
  const value = normalised(found, isBase64, 0);
  const { resultOf } = DATA_TYPES[data];
  return resultOf ? resultOf(value, (word) => normalised(word, false, 0)) : value;
}

/** Servers return numbers as texts, and an empty text for no value. */
function normalised(value: Json, isBase64: boolean, depth: number): Json {
  if (typeof value === 'string') {
    const text = (isBase64 ? textOf(fromBase64(value)) : value).trim();
    return text === '' ? null : /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (depth === NESTING_MAX) return '…';
  const inner = (item: Json | undefined): Json => normalised(item ?? null, isBase64, depth + 1);
  return Array.isArray(value)
    ? (value as readonly Json[]).map(inner)
    : Object.fromEntries(Object.entries(value).map(([name, item]) => [name, inner(item as Json)]));
}
