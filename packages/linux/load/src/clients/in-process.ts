// load --clients: the clients of a workload as processes in a container or on a host.

import type { Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { Sessions } from '../http/sessions.js';
import { HttpTransport } from '../http/transport.js';
import { byCommand } from './by-command.js';
import { FunctionHost } from './by-function.js';
import { byHttp } from './by-http.js';
import { byProtocol } from './by-protocol.js';
import { runClients } from './clients.js';
import type { ClientHistory } from '@netreel/checkers';
import { type ClientsPlan, fillPlaceholders } from './plan.js';
import { Recorder } from './recorder.js';
import { type ClientRuntime, type ScenarioEnd, placeholdersOf } from './runtime.js';

/** Runs the workload in `sys` and its children, and returns its history. */
export function* runClientProcesses(sys: Sys, plan: ClientsPlan): Operation<ClientHistory> {
  const names = plan.operations.flatMap(({ transport }) => (transport.kind === 'function' ? [transport] : []));
  const functions = new FunctionHost(names);
  const problem = names.length === 0 ? undefined : yield* functions.start(sys, sys.now() + plan.recoverNs);
  if (problem !== undefined) return new Recorder(plan).history(`the functions cannot be loaded: ${problem}`);
  const sessions = new Sessions(sys, new HttpTransport(sys, plan), plan.session);
  const failure = yield* sessions.setUp({ target: plan.targets[0] ?? '', client: '0', id: `${plan.name}-0` });
  if (failure !== undefined) return new Recorder(plan).history(failure);
  const runtime = { ...runtimeOf(sys, plan, functions, sessions), scenario: scenarioEndOf(sys, plan) };
  return yield* runClients(runtime, plan, sys.draws.word());
}

const scenarioEndOf = ({ net: { workloads } }: Sys, { name }: ClientsPlan): ScenarioEnd | undefined =>
  workloads && {
    isOver: () => !workloads.isDeferred(name),
    keepInterim: (history) => workloads.keepInterim(name, `${JSON.stringify(history)}\n`),
  };

function runtimeOf(sys: Sys, plan: ClientsPlan, functions: FunctionHost, sessions: Sessions): ClientRuntime {
  return {
    now: () => sys.now(),
    trueNow: () => sys.trueNow(),
    sleep: (ns) => sys.sleep(ns),
    faultEnds: () => sys.net.workloads?.faultEnds() ?? [],
    caveat: (kind, detail) => sys.caveat(kind, detail),
    send({ transport }, call, until) {
      if (transport.kind === 'function') return functions.call(sys, transport, call, until);
      if (transport.kind === 'http') return byHttp(sys, sessions, plan, transport, call, until);
      if (transport.kind === 'protocol') return byProtocol(sys, plan, transport, call, until);
      const values = placeholdersOf(call, plan);
      return byCommand(
        sys,
        fillPlaceholders(transport.line, (name) => values[name]!),
        until,
        plan.session?.secrets,
      );
    },
    *together(tasks) {
      const children = tasks.map((task) =>
        sys.fork(
          function* (own) {
            yield* task(runtimeOf(own, plan, functions, sessions));
            return 0;
          },
          ['load', 'client'],
          { input: '' },
        ),
      );
      for (const child of children) {
        const status = yield* child.wait();
        if (status !== 0) return `exit status ${status}`;
      }
      return undefined;
    },
  };
}
