// `node` as a program of the simulation: starts the library, and lets its loop turn whenever there is something to do.

import { MILLISECOND, NEVER, type Operation, runGuest } from '@netreel/sim';
import type { Sys } from '@netreel/process';
import { bindingOf } from './bindings/table.js';
import type { DebuggedProgram } from './debugging.js';
import { type Machine, theMachine } from './internals/machine.js';
import { theStops } from './internals/stops.js';
import { readEnvFiles } from './process/env-files.js';
import { reportIgnoredOptions } from './process/ignored-options.js';
import { mainOf } from './process/main.js';
import { NodeProcess, type ProcessSettings } from './process/node-process.js';
import { readCommandLine } from './process/options.js';
import { Work } from './process/work.js';

export { unknownInternals } from './bindings/table.js';

/** What a round of the event loop takes that goes on at once, over and over. */
const ROUNDS_NS = 10 * MILLISECOND;

/** `given`: global values that the program finds. */
export function* run(
  sys: Sys,
  argv: readonly string[],
  given: Readonly<Record<string, unknown>>,
  settings: ProcessSettings,
  debugged?: DebuggedProgram,
): Operation<number> {
  const machine = theMachine();
  if (typeof machine === 'string') {
    sys.stderr(`node: ${machine}\n`);
    return 126;
  }
  const line = readCommandLine(machine.node, argv, sys.env.get('NODE_OPTIONS'));
  const flaw = line.flaw ?? readEnvFiles(sys, machine.node, line);
  if (flaw !== undefined) {
    sys.stderr(`node: ${flaw}\n`);
    return 9;
  }
  const main = mainOf(sys, line);
  if (typeof main === 'object') {
    sys.stdout(main.says);
    return 0;
  }
  const queuedNs = sys.queueInterpreter();
  if (queuedNs > 0) yield* sys.sleep(queuedNs);
  const node = new NodeProcess(sys, machine, line, bindingOf, settings, undefined, undefined, debugged);
  Object.assign(node.realm.global, given);
  reportIgnoredOptions(node);
  node.holdNative(() => node.limits.account.close());
  try {
    const status = yield* live(machine, sys, node, main);
    return node.isOutOfMemory ? sys.memoryGroup.killForMemory() : status;
  } finally {
    node.digest.markEnd();
    for (const action of node.onEnd) action();
  }
}

function* live(machine: Machine, sys: Sys, node: NodeProcess, main: string): Operation<number> {
  const { loop, threads } = node;
  sys.wakeObserver?.guestBegan(sys.net.netns);
  threads.driver = { end, step: (thread, action) => step(machine, thread, action) };
  node.onEnd.add(() => threads.end());
  // Node.js waits only for the children that it has started itself.
  sys.control.guestUsage = (orphans) => ({ threads: 1 + threads.loops.length, zombies: orphans });
  step(machine, node, () => loop.call(() => node.realm.run(main)));
  if (node.work !== undefined) return yield* liveMeasured(machine, node, node.work);
  for (;;) {
    if (node.exitCode === undefined) step(machine, node, () => loop.turn());
    threads.turn();
    if (!node.hasEnded) node.digest.markIfDue();
    yield* letPass(sys, node);
    if (node.exitCode === undefined && !loop.isAlive) step(machine, node, () => end(node));
    if (node.exitCode !== undefined) return node.exitCode;
    if (loop.isAlive) yield* sys.waitReadable([loop, ...threads.loops], Math.min(loop.nextAt, threads.nextAt));
  }
}

/** Each thread takes its next turn once the host's cores have done the work of its last. */
function* liveMeasured(machine: Machine, node: NodeProcess, work: Work): Operation<number> {
  const { sys, loop, threads } = node;
  for (;;) {
    if (!node.hasEnded && !work.isAhead && loop.isDueAt(sys.now())) step(machine, node, () => loop.turn());
    threads.turn();
    if (!node.hasEnded) node.digest.markIfDue();
    yield* letPass(sys, node);
    if (!node.hasEnded && !work.isAhead && !loop.isAlive) step(machine, node, () => end(node));
    if (node.hasEnded && !work.isAhead) return node.exitCode!;
    const all = node.hasEnded ? [node] : [node, ...threads.nodes];
    const free = all.filter((each) => each.work?.isAhead !== true);
    const nextAt = Math.min(
      NEVER,
      ...free.map((each) => (each.loop.isDueAt(0) || !each.loop.isAlive || each.hasEnded ? 0 : each.loop.nextAt)),
    );
    yield* sys.waitReadable(
      all.map((each) => (free.includes(each) ? each.loop : each.work!)),
      nextAt,
    );
  }
}

/** Time that the program has spent already, and that in which others take what it wrote. */
function* letPass(sys: Sys, { clock, budget, loop, threads, work }: NodeProcess): Operation<void> {
  const spentNs =
    clock.aheadNs + (work === undefined && (loop.hasImmediates || threads.haveImmediates) ? ROUNDS_NS : 0);
  clock.aheadNs = 0;
  if (budget.takeExhausted()) yield* sys.yieldProcessor();
  if (spentNs > 0 || budget.takeWritten()) yield* sys.sleep(spentNs);
}

/** Nothing is left to do, unless the program finds something now. */
function end(node: NodeProcess): void {
  const {
    loop,
    realm: { process },
  } = node;
  const code = (): unknown => process['exitCode'] ?? 0;
  loop.call(() => process['emit']!('beforeExit', code()));
  if (node.hasEnded || loop.isAlive || loop.readable()) return;
  loop.call(() => {
    process['_exiting'] = true as never;
    process['emit']!('exit', code());
  });
  node.ended();
}

/** What it does at one moment. */
function step(machine: Machine, node: NodeProcess, action: () => void): void {
  node.digest.moment(node.sys.now());
  const { work, clock } = node;
  const cpuSink = node.cpuSink ?? node.sys.control.cpuPayer;
  if (cpuSink === undefined) return enter(machine, node, action);
  const outer = { running: Work.switchTo(undefined), shown: clock.work };
  clock.work = work;
  try {
    enter(machine, node, () => {
      Work.switchTo(cpuSink);
      action();
      Work.switchTo(undefined);
    });
  } finally {
    Work.switchTo(outer.running);
    clock.work = outer.shown;
  }
  work?.stepEnded();
}

function debug(machine: Machine, { debugged, sources }: NodeProcess, action: () => void): boolean {
  const stops = theStops();
  try {
    return machine.node.confined(() => stops.within(debugged!, sources!.hasBegun, action));
  } finally {
    stops.over();
  }
}

/** All code of the program runs in here. What V8 has once for a process is the program's meanwhile. */
function enter(machine: Machine, node: NodeProcess, action: () => void): void {
  const { limits } = node;
  if (!limits.beforeStep()) return;
  const { asyncHooks, callbacks, evalCache, frames, promiseHooks } = machine;
  const outer = {
    callbacks: callbacks.current,
    frame: frames.get(),
    hooks: promiseHooks.get(),
    hookCounts: asyncHooks.suspend(),
  };
  callbacks.install();
  callbacks.current = node.callbacks;
  evalCache.beginStep();
  frames.set(undefined);
  if (outer.hooks !== undefined || node.promiseHooks !== undefined) promiseHooks.set(node.promiseHooks);
  let isDone: boolean;
  try {
    isDone = runGuest(() =>
      node.debugged === undefined
        ? machine.node.confined(() => limits.account.owner.charge(action), limits)
        : debug(machine, node, action),
    );
  } finally {
    // Also when a bug of the simulator ended the step: the process goes on, and V8's callbacks are its own again.
    callbacks.current = outer.callbacks;
    evalCache.endStep();
    frames.set(outer.frame);
    asyncHooks.resume(outer.hookCounts);
    if (outer.hooks !== undefined || node.promiseHooks !== undefined) promiseHooks.set(outer.hooks);
  }
  if (!node.main.hasEnded) limits.afterStep(!isDone && !node.hasEnded);
}
