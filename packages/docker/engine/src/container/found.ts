// What dockerd does about containers when it finds on its disk that they ran, and they do not: after a power cut, or
// when its machine was reset. As seen at an engine 20.10: they are shown as ended with 255, those to be removed go, and
// restart policies have their say.

import { MILLISECOND, SECOND, startOperation, suspended, type Operation } from '@netreel/sim';
import type { EngineCore } from '../core.js';
import { renewDefaultBridge } from '../daemon/configure.js';
import { SWARM_ID } from '../network/join.js';
import { isRunning, type ContainerRow } from '../tables.js';
import { mainProcessEnded } from './died.js';
import { linksOf } from './link.js';
import { isContainerMode, sharedTarget } from './mode.js';
import { startLocked, takeDown } from './start.js';
import { stopContainer } from './stop.js';

/** Nobody saw how they ended. */
const UNSEEN_EXIT = 255;
/** dockerd's `swarmConnectTimeout`. */
const SWARM_CONNECT_TIMEOUT_NS = 20 * SECOND;
const SWARM_RETRY_NS = 250 * MILLISECOND;

/** Puts the tables in order; the containers that are to run again. */
export function findContainers(core: EngineCore): readonly ContainerRow[] {
  const again: ContainerRow[] = [];
  for (const row of [...core.tables.containers.values()]) {
    const ran = isRunning(row) || row.status === 'restarting';
    if (runsAgain(row, ran)) again.push(row);
    if (isRunning(row)) {
      // No policy yet: nothing can run before the networks are there.
      core.stoppedByHand.add(row.id);
      mainProcessEnded(core, row, UNSEEN_EXIT);
    } else if (row.netns !== '') {
      // It was about to start.
      takeDown(core, row, core.port.hasQuirk?.('half-started-ports-stay') === true);
    }
  }
  renewDefaultBridge(core);
  core.emit({ type: 'EngineRestarted' });
  return again.filter(({ id }) => core.tables.containers.has(id));
}

/** Whoever was stopped by hand stays so unless its policy is `always`; one that never ran does not begin now. */
function runsAgain({ spec, startedAt }: ContainerRow, ran: boolean): boolean {
  if (startedAt === undefined || startedAt === null) return false;
  const { name } = spec.host.restartPolicy;
  return name === 'always' || (ran && (name === 'unless-stopped' || name === 'on-failure'));
}

/**
 * Without live restore containers do not outlive their engine for long. As seen at an engine 20.10: they get their stop
 * signal, ten seconds later SIGKILL; those of `unless-stopped` count as stopped by hand. `stopped`: what an orderly
 * end left to be started. Returns the containers that are to run again.
 */
export function* restartEngine(core: EngineCore, stopped: readonly ContainerRow[]): Operation<readonly ContainerRow[]> {
  const rows = notRestored(core);
  const again = rows.filter((row) => !stopped.includes(row) && row.spec.host.restartPolicy.name !== 'unless-stopped'
    && runsAgain(row, isRunning(row)));
  yield* stopAll(core, rows.filter(isRunning));
  renewDefaultBridge(core);
  core.emit({ type: 'EngineRestarted' });
  return [...stopped, ...again].filter(({ id }) => core.tables.containers.has(id));
}

/** The engine is told to end, and ends its containers first; those that its next life is to start. */
export function* shutDownEngine(core: EngineCore): Operation<readonly ContainerRow[]> {
  const running = notRestored(core).filter(isRunning);
  yield* stopAll(core, running);
  return running.filter((row) =>
    runsAgain(row, row.spec.host.restartPolicy.name !== 'on-failure' || row.exitCode !== 0));
}

/** All containers except those that live restore keeps running. */
function notRestored({ tables, port }: EngineCore): readonly ContainerRow[] {
  return [...tables.containers.values()].filter((row) => !(port.settings?.liveRestore === true && isRunning(row)));
}

function stopAll(core: EngineCore, rows: readonly ContainerRow[]): Operation<void> {
  return concurrently(rows.map(({ id }) => stopContainer(core, id, undefined)));
}

/** Ends when every container has started, or has failed to. */
export function startAgain(core: EngineCore, rows: readonly ContainerRow[]): Operation<void> {
  return concurrently(rows.map((row) => core.locked(row.id, () => startInTurn(core, row))));
}

function* concurrently(operations: readonly Operation<unknown>[]): Operation<void> {
  let left = operations.length;
  if (left === 0) return;
  yield* suspended<undefined>((resume) => {
    for (const operation of operations) startOperation(operation, () => { if (--left === 0) resume(undefined); });
  });
}

/** dockerd starts a container on a swarm's network once the swarm has a leader, or the timeout has passed. */
function* waitForSwarm(core: EngineCore, { attachments }: ContainerRow): Operation<void> {
  const { port } = core;
  const shared = [...attachments.values()].find(({ networkId }) => SWARM_ID.test(networkId));
  const { cluster, locked } = port.swarm.membership();
  if (shared === undefined || cluster === '' || locked) return;
  const deadline = port.now() + SWARM_CONNECT_TIMEOUT_NS;
  while (!(yield* port.store.networks(shared.networkId)).ok && port.now() < deadline) yield* core.sleep(SWARM_RETRY_NS);
}

/** dockerd knows nothing of Compose's `depends_on`. It waits for the swarm, for links and for a namespace's owner. */
function* startInTurn(core: EngineCore, row: ContainerRow): Operation<unknown> {
  yield* waitForSwarm(core, row);
  const delayNs = core.port.turnDelayNs?.(row.id) ?? 0;
  if (delayNs > 0) yield* core.sleep(delayNs);
  const needed = linksOf(core.tables, row).flatMap(({ container }) => container ?? []);
  if (isContainerMode(row.spec)) needed.push(core.tables.containers.get(sharedTarget(row.spec)) ?? row);
  for (const other of needed) {
    // Only older containers are awaited, so no two wait for each other.
    const first = [...core.tables.containers.values()].find((each) => each === row || each === other);
    if (first !== row && !isRunning(other)) yield* core.locked(other.id, () => core.sleep(0));
  }
  return yield* startLocked(core, row);
}
