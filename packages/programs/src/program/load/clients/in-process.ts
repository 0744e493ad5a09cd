// load --clients: the clients of a workload as processes in a container or on a host.

import { type Sys, bytesOf } from '@netreel/process';
import type { Operation, SimTime } from '@netreel/sim';
import { toBase64 } from '../../bytes/base64.js';
import { HttpTransport } from '../http/transport.js';
import type { Reply } from './answer.js';
import { byCommand } from './by-command.js';
import { FunctionHost } from './by-function.js';
import { byHttp } from './by-http.js';
import { historyOf, runClients } from './clients.js';
import type { ClientHistory } from '@netreel/checkers';
import { type ClientsPlan, type Transport, fillPlaceholders } from './plan.js';
import type { Call, ClientRuntime } from './runtime.js';

const ENCODED: ReadonlySet<string> = new Set(['key', 'value', 'old']);

/** Runs the workload in `sys` and its children, and returns its history. */
export function* runClientProcesses(sys: Sys, plan: ClientsPlan): Operation<ClientHistory> {
  const names = plan.operations.flatMap(({ transport }) => (transport.kind === 'function' ? [transport] : []));
  const functions = new FunctionHost(names);
  const problem = names.length === 0 ? undefined : yield* functions.start(sys, sys.now() + plan.recoverNs);
  if (problem !== undefined) return historyOf(plan, [], `the functions cannot be loaded: ${problem}`);
  return yield* runClients(runtimeOf(sys, plan, functions, new HttpTransport(sys, plan)), plan, sys.draws.word());
}

function runtimeOf(sys: Sys, plan: ClientsPlan, functions: FunctionHost, http: HttpTransport): ClientRuntime {
  return {
    now: () => sys.now(),
    trueNow: () => sys.trueNow(),
    sleep: (ns) => sys.sleep(ns),
    faultEnds: () => sys.net.faultEnds?.() ?? [],
    caveat: (kind, detail) => sys.caveat(kind, detail),
    send: ({ transport }, call, until) => (transport.kind === 'function' ? functions.call(sys, transport, call, until)
      : sendFilled(sys, http, transport, call, plan.isBase64, until)),
    * together(tasks) {
      const children = tasks.map((task) => sys.fork(function* (own) {
        yield* task(runtimeOf(own, plan, functions, http));
        return 0;
      }, ['load', 'client'], { input: '' }));
      for (const child of children) {
        const status = yield* child.wait();
        if (status !== 0) return `exit status ${status}`;
      }
      return undefined;
    },
  };
}

function sendFilled(sys: Sys, http: HttpTransport, transport: Exclude<Transport, { kind: 'function' }>, call: Call,
  isBase64: boolean, until: SimTime): Operation<Reply> {
  const isEncoded = (name: string): boolean => isBase64 && ENCODED.has(name);
  const valueOf = (name: string): string => {
    const text = String((call[name as keyof Call] ?? '') as string | number);
    return isEncoded(name) ? toBase64(bytesOf(text)) : text;
  };
  const filled = (text: string): string => fillPlaceholders(text, valueOf);
  if (transport.kind === 'command') return byCommand(sys, filled(transport.line), until);
  const url = fillPlaceholders(transport.url,
    (name) => (isEncoded(name) ? encodeURIComponent(valueOf(name)) : valueOf(name)));
  const headers = Object.fromEntries(Object.entries(transport.headers).map(([name, text]) => [name, filled(text)]));
  const body = transport.body === undefined ? undefined : filled(transport.body);
  return byHttp(sys, http, { method: transport.method, url, body, headers, isIdempotent: call.type === 'read' }, until);
}
