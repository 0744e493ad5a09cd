// Keeps samples of what the clients sent and got, for a result that blames the scenario's operations.

import { DECLINED, type Exchange, describeValue } from '@netreel/checkers';
import type { Completion, Reply } from './answer.js';
import type { ClientsPlan, OperationPlan } from './plan.js';
import { type Call, filledFor } from './runtime.js';

const TEXT_LENGTH_MAX = 200;
/** A server whose answers always vary must not fill the history. */
const ODD_MAX = 1000;

type Sample = readonly [operation: OperationPlan, call: Call, reply: Reply, completion: Completion];

export class Exchanges {
  /** By the type of an operation or statement: its latest sample, but rather one with an answer. */
  private readonly latest = new Map<string, Sample>();
  /** By type and target: the form of its first acknowledgement. */
  private readonly usualForms = new Map<string, string>();
  private oddCount = 0;

  constructor(private readonly plan: ClientsPlan) {}

  note(...sample: Sample): void {
    const [{ type }, { client }, reply, { result }] = sample;
    // A transaction's reads and the plain ones of client 0 may fare differently.
    const name = this.plan.data === 'transactions' && client === 0 ? `plain ${type}` : type;
    // A drain always ends with an empty queue, which says less than a message does.
    const isTelling = !('reason' in reply) && !(type === 'dequeue' && result === null);
    const [, , earlier] = this.latest.get(name) ?? [];
    if (isTelling || earlier === undefined || 'reason' in earlier) this.latest.set(name, sample);
  }

  /** The changes come first. */
  samples(): Exchange[] {
    const all = [...this.latest.values()].filter(([{ type }]) => type !== 'leader');
    const rankOf = ([{ type }, { client }]: Sample): number =>
      Number(client === 0 || (type === 'read' && this.plan.data !== 'transactions'));
    return all.sort((a, b) => rankOf(a) - rankOf(b)).map((sample) => this.describe(...sample));
  }

  /** Describes an acknowledgement that only its status vouches for, if its words differ from the first one's. */
  ifOdd(...sample: Sample): Exchange | undefined {
    const [{ type, ok }, { target }, reply, { outcome, result }] = sample;
    if ('reason' in reply || outcome !== 'ok' || result !== undefined || ok.length > 0) return undefined;
    const form =
      reply.text
        .slice(0, TEXT_LENGTH_MAX)
        .match(/\b[a-z]+\b/gi)
        ?.join() ?? '';
    const name = `${type} ${target}`;
    if (!this.usualForms.has(name)) this.usualForms.set(name, form);
    if (form === this.usualForms.get(name) || this.oddCount === ODD_MAX) return undefined;
    this.oddCount++;
    return this.describe(...sample);
  }

  private describe(...[operation, call, reply, completion]: Sample): Exchange {
    const sent = oneLine(filledFor(call, this.plan, templateOf(operation, call)));
    if ('reason' in reply) return { sent, reading: `${readingOf(completion)} (${reply.reason})` };
    const { status, text, errorText, surplus = '' } = reply;
    const { kind } = operation.transport;
    const head = kind === 'http' ? `HTTP ${status} ` : kind === 'command' && status !== 0 ? `exit ${status} ` : '';
    const hint = surplus.trim() === '' ? '' : ': without "echo" under "session", an answer ends with its first line';
    return { sent, answer: oneLine(head + text + surplus + errorText), reading: readingOf(completion) + hint };
  }
}

function templateOf({ type, transport }: OperationPlan, { key, value }: Call): string {
  if ('line' in transport) return transport.line;
  if (transport.kind === 'http') return `${transport.method} ${transport.url} ${transport.body ?? ''}`;
  if (transport.kind === 'protocol') return `${transport.scheme}://${transport.address} ${type} $value`;
  return `${type}(${JSON.stringify({ key, value })})`;
}

function readingOf({ outcome, result, reason }: Completion): string {
  if (outcome === 'ok') return result === undefined ? 'a success' : describeValue(result);
  return outcome === 'unknown' ? 'an unknown outcome' : reason === DECLINED ? 'a refusal' : 'a failure';
}

function oneLine(text: string): string {
  const line = text
    .trim()
    .replaceAll('\r', '\\r')
    .replaceAll('\n', '\\n')
    .replace(/\p{Cc}/gu, ' ');
  return line.length > TEXT_LENGTH_MAX ? `${line.slice(0, TEXT_LENGTH_MAX)}…` : line;
}
