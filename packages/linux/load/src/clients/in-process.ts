// load --clients: the clients of a workload as processes in a container or on a host.

import type { Child, ReadOrder, Sys } from '@netreel/process';
import { NEVER, type Operation, type SimTime, reportCaveat } from '@netreel/sim';
import { Sessions } from '../http/sessions.js';
import { HttpTransport } from '../http/transport.js';
import type { Completion, Reply } from './answer.js';
import { Awaited } from './awaited.js';
import { byCommand } from './by-command.js';
import { FunctionHost } from './by-function.js';
import { byHttp } from './by-http.js';
import { byProtocol } from './by-protocol.js';
import { runClients } from './clients.js';
import { type ClientHistory, encodeHistory } from '@netreel/checkers';
import type { Exchanges } from './exchanges.js';
import { withPadding } from './padding.js';
import type { ClientsPlan, Transport } from './plan.js';
import { Progress } from './progress.js';
import { type Call, type ClientRuntime, type ScenarioLink, type Task, filledFor } from './runtime.js';
import { SessionPool } from './sessions/pool.js';
import { SoleSession, mayNeedSoleSession, programOf } from './sessions/sole-session.js';
import { TransactionClient } from './sessions/transaction.js';
import { type Streams, streamsOf } from './streams.js';
import { listenByCommand, listenByHttp, listenByPostgres } from './subscriptions/listen.js';
import type { Listener } from './subscriptions/plan.js';

/**
 * Runs the workload in `sys` and its children, or goes on where a crash has ended it, and returns its history.
 * Undefined if its earlier processes still run.
 */
export function* runClientProcesses(sys: Sys, given: ClientsPlan): Operation<ClientHistory | undefined> {
  const { name, link = name } = given;
  const earlier = sys.net.workloads?.progressOf(link) as Progress | undefined;
  if (earlier?.hasProcesses) return undefined;
  earlier?.resume();
  if (earlier !== undefined) sys.net.workloads!.keepProgress(link, earlier);
  const progress = earlier ?? new Progress(given);
  progress.follow(sys);
  // The history has what the clients do, so it is no side effect of their command.
  sys.tracer = progress;
  const { plan, recorder } = progress;
  const { exchanges } = recorder;
  reportIgnored(sys, plan);
  const names = [...plan.operations, ...(plan.maintenance ?? [])].flatMap(({ transport }) =>
    transport.kind === 'function' ? [transport] : [],
  );
  const functions = new FunctionHost(names);
  const problem = names.length === 0 ? undefined : yield* functions.start(sys, sys.now() + plan.recoverNs);
  if (problem !== undefined) return recorder.history({ kind: 'the functions cannot be loaded', detail: problem });
  const sessions = new Sessions(sys, new HttpTransport(sys, plan), plan.session);
  const pool = new SessionPool(sys, plan);
  const transaction = plan.operations.map(({ transport }) => transport).find(({ kind }) => kind === 'transaction');
  const failure = yield* transaction?.kind === 'transaction' && earlier === undefined
    ? new TransactionClient(sys, plan, pool, transaction, exchanges).setUp()
    : sessions.setUp({ target: plan.targets[0] ?? '', client: '0', id: `${plan.name}-0` });
  const sole = mayNeedSoleSession(plan) ? new SoleSession(pool) : undefined;
  const soleSession = () => (progress.hasReachedServer ? undefined : sole);
  const runtime = {
    ...runtimeOf(sys, plan, { functions, sessions, pool, exchanges, progress, soleSession }),
    scenario: scenarioLinkOf(sys, plan, progress),
  };
  const history =
    failure === undefined ? yield* runClients(runtime, plan, newStreams(sys), progress) : recorder.history(failure);
  yield* pool.end();
  return history;
}

const newStreams = (sys: Sys): Streams => streamsOf(sys.draws.word(), () => sys.net.workloads?.clientSeed() ?? 0);

function reportIgnored(sys: Sys, { name, operations, maintenance = [] }: ClientsPlan): void {
  const urls = [...operations, ...maintenance].map(({ transport }) =>
    transport.kind === 'line' ? transport.session : transport,
  );
  const ignored = new Set(urls.flatMap((url) => ('ignored' in url ? url.ignored : [])));
  if (ignored.size > 0)
    sys.caveat('workload-lacks', `the client of workload ${name} ignores ${[...ignored].join(', ')} in its URL`);
}

/** All processes share the functions and the HTTP sessions. Each has a pool of its own. */
interface Transports {
  readonly functions: FunctionHost;
  readonly sessions: Sessions;
  readonly exchanges: Exchanges;
  readonly pool: SessionPool;
  readonly progress: Progress;
  /** Returns what this process uses in place of its pool, if it must share one session. */
  readonly soleSession: () => SoleSession | undefined;
}

function scenarioLinkOf(sys: Sys, { name, link = name }: ClientsPlan, progress: Progress): ScenarioLink | undefined {
  const { workloads } = sys.net;
  let arrival = new Awaited<true>();
  let latest: ReadOrder | undefined;
  const onOrder = (order: ReadOrder): void => {
    latest = order;
    arrival.resolve(true);
  };
  if (!workloads?.followOrders(link, onOrder)) return undefined;
  return {
    isOver: () => !workloads.isDeferred(link),
    *awaitOrder(ns) {
      const hasArrived = yield* arrival.wait(sys, Math.min(NEVER, sys.now() + ns));
      arrival = new Awaited();
      return hasArrived && latest;
    },
    keepInterim: (part) => workloads.keepInterim(link, encodeHistory(part)),
    endCalibration: () => workloads.keepInterim(link, ''),
    openLocalStore() {
      workloads.keepProgress(link, progress);
      return { noteWrite: () => workloads.noteEmbedded(link) };
    },
    followLeader: (group, leader) => workloads.followLeader(group, leader),
  };
}

function runtimeOf(sys: Sys, plan: ClientsPlan, transports: Transports): ClientRuntime {
  const { pool, progress, soleSession } = transports;
  const { wakeObserver } = sys;
  return {
    beginRequest: wakeObserver && (() => wakeObserver.beginRequest(sys.net.netns, 0)),
    now: () => sys.now(),
    trueNow: () => sys.trueNow(),
    sleep: (ns) => sys.sleep(ns),
    faultEnds: () => sys.net.workloads?.faultEnds() ?? [],
    caveat: (caveat, subject) => (subject === undefined ? sys.caveat(...caveat) : reportCaveat(caveat, { subject })),
    send({ transport }, call, until, listener) {
      const [sole, program] = [soleSession(), programOf(transport)];
      const send = (own: SessionPool, limit: SimTime) =>
        sendBy(sys, plan, { ...transports, pool: own }, transport, call, limit, listener);
      return sole && program !== undefined ? sole.use(sys, program, until, send) : send(pool, until);
    },
    *closeSessions() {
      yield* soleSession()?.end(sys) ?? [];
      yield* pool.end();
    },
    *together(tasks, tasksOfLoad) {
      const sole = soleSession();
      yield* sole?.end(sys) ?? [];
      const start = (task: Task): Child =>
        sys.fork(
          function* (own) {
            progress.follow(own);
            const ownPool = new SessionPool(own, plan);
            const runtime = runtimeOf(own, plan, { ...transports, pool: ownPool, soleSession: () => sole });
            yield* task(runtime);
            yield* runtime.closeSessions!();
            return 0;
          },
          ['load', 'client'],
          { input: '' },
        );
      const children = tasks.map(start);
      const unfollow =
        tasksOfLoad
        && sys.net.workloads?.followLoad(plan.name, (load, isInForce, noteMet) => {
          for (const task of tasksOfLoad(load, isInForce, newStreams(sys), noteMet)) {
            if (sys.canFork) children.push(start(task));
          }
        });
      if (unfollow) sys.onEnd(unfollow);
      let status = 0;
      for (const child of children) status ||= yield* child.wait();
      unfollow?.();
      pool.lendTo(sys);
      return status === 0 ? undefined : `exit status ${status}`;
    },
  };
}

function sendBy(
  sys: Sys,
  plan: ClientsPlan,
  { functions, sessions, pool, exchanges }: Transports,
  transport: Transport,
  call: Call,
  until: SimTime,
  listener: Listener | undefined,
): Operation<Reply | Completion> {
  if (listener && transport.kind === 'http') return listenByHttp(sys, sessions, plan, transport, call, listener);
  if (listener && transport.kind === 'command')
    return listenByCommand(sys, plan, filledFor(call, plan, transport.line), listener);
  if (
    listener
    && transport.kind === 'line'
    && transport.session.kind === 'postgres'
    && plan.feed!.traits.cursor === 'none'
  )
    return listenByPostgres(sys, plan, transport.session, transport.line, call, listener);
  if (transport.kind === 'function') return functions.call(sys, transport, call, until);
  if (transport.kind === 'http')
    return byHttp(sys, sessions, plan, withPadding(transport, call.shape?.sizeBytes), call, until);
  if (transport.kind === 'protocol') return byProtocol(sys, plan, transport, call, until, listener);
  if (transport.kind === 'line') return pool.send(transport, call, until);
  if (transport.kind === 'transaction')
    return new TransactionClient(sys, plan, pool, transport, exchanges).run(call, until);
  return byCommand(sys, filledFor(call, plan, transport.line), until, plan.session?.secrets);
}
