// Carries out single operations over their transports, and keeps the history.

import { type Sys, bytesOf } from '@netreel/process';
import type { Json, Operation, SimTime } from '@netreel/sim';
import { toBase64 } from '../../bytes/base64.js';
import { type Reply, completionOf } from './answer.js';
import { byCommand } from './by-command.js';
import { FunctionHost } from './by-function.js';
import { byHttp } from './by-http.js';
import type { ClientOperation, Invocation } from './history.js';
import { type ClientsPlan, type OperationPlan, fillPlaceholders } from './plan.js';

/** One record of the run has to hold the history. */
const HISTORY_LENGTH_MAX = 16 * 1_048_576;
const ENCODED: ReadonlySet<string> = new Set(['key', 'value', 'old']);

export class Recorder {
  readonly operations: ClientOperation[] = [];
  private length = 0;
  private invoked = 0;
  private readonly functions: FunctionHost | undefined;

  constructor(private readonly plan: ClientsPlan) {
    const names = plan.operations.flatMap(({ transport }) => (transport.kind === 'function' ? [transport] : []));
    this.functions = names.length === 0 ? undefined : new FunctionHost(names);
  }

  get isFull(): boolean {
    return this.length > HISTORY_LENGTH_MAX;
  }

  /** Returns what is wrong if operations cannot be carried out. */
  *start(sys: Sys): Operation<string | undefined> {
    return this.functions === undefined ? undefined : yield* this.functions.start(sys, sys.now() + this.plan.recoverNs);
  }

  /** Returns the operation once it has ended. The caller records it. */
  *perform(sys: Sys, client: number, invocation: Invocation): Operation<ClientOperation> {
    const { plan } = this;
    const operation = plan.operations.find(({ type }) => type === invocation.type)!;
    const start = sys.trueNow();
    const argument = { ...invocation, client, id: `${plan.name}-${++this.invoked}` };
    const reply = yield* this.send(sys, operation, argument, sys.now() + plan.timeoutNs);
    return { client, ...invocation, start, end: sys.trueNow(), ...completionOf(reply, operation, plan) };
  }

  record(operation: ClientOperation): void {
    this.operations.push(operation);
    this.length += JSON.stringify(operation).length;
  }

  private send(sys: Sys, { transport }: OperationPlan, argument: Readonly<Record<string, Json | undefined>>,
    until: SimTime): Operation<Reply> {
    if (transport.kind === 'function') return this.functions!.call(sys, transport, argument, until);
    const valueOf = (name: string): string => {
      const text = String((argument[name] ?? '') as string | number);
      return this.plan.isBase64 && ENCODED.has(name) ? toBase64(bytesOf(text)) : text;
    };
    const filled = (text: string): string => fillPlaceholders(text, valueOf);
    if (transport.kind === 'command') return byCommand(sys, filled(transport.line), until);
    const url = fillPlaceholders(transport.url, (name) =>
      (this.plan.isBase64 && ENCODED.has(name) ? encodeURIComponent(valueOf(name)) : valueOf(name)));
    const headers = Object.fromEntries(Object.entries(transport.headers).map(([name, text]) => [name, filled(text)]));
    const body = transport.body === undefined ? undefined : filled(transport.body);
    return byHttp(sys, { method: transport.method, url, body, headers }, until);
  }
}
