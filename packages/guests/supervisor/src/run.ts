// A real executable as a program of the simulation.

import { type ProcessControl, SIGNAL_NAMES, type Signal, errnoText } from '@netreel/process';
import { MICROSECOND, type Operation } from '@netreel/sim';
import { HANDLERS } from './calls/table.js';
import { AT_FDCWD, bufferOf, execute } from './exec/exec.js';
import { ownStreams } from './files/description-status.js';
import { whyGuestsCannotRun } from './machine.js';
import { GuestContainer } from './process/container.js';
import { GuestProcess } from './process/guest-process.js';
import { GuestThread } from './process/guest-thread.js';
import { Ids } from './process/identity.js';
import { Registers } from './real/registers.js';
import type { SupervisorSettings } from './settings.js';
import { IGNORED } from './signals/process-signals.js';

export { presentCaller } from './cores/caller.js';
export { readCoverage } from './functions/results.js';
export { machineFacts, whyGuestsCannotRun } from './machine.js';
export { suspendGuests } from './memory/address-space.js';
export { hasTracees } from './real/template.js';

/** Programs seed their random numbers with the clock. Three etcd members that start in the same nanosecond never elect
 * a leader, so each start is delayed by a draw. */
const START_DELAY_NS_MAX = 100 * MICROSECOND;
const CANNOT_EXECUTE = 126;
const NOT_FOUND = 127;

/** Runs the file at `path` in a process that the engine or a simulated program has started. */
export function* run(
  sys: ProcessControl,
  path: string,
  argv: readonly string[],
  settings: SupervisorSettings,
): Operation<number> {
  const obstacle = whyGuestsCannotRun();
  if (obstacle !== undefined) {
    sys.stderr(`netreel: cannot run ${path}: ${obstacle.cause}; ${obstacle.remedy}\n`);
    sys.caveat('program-not-run', path, obstacle.cause);
    return CANNOT_EXECUTE;
  }
  const container = GuestContainer.of(sys, settings, HANDLERS);
  const { confines } = container;
  sys.limits ??= confines?.limits;
  const process = new GuestProcess(
    sys,
    container,
    Ids.of(sys.credentials, confines?.capabilities, confines?.noNewPrivileges ?? false),
  );
  ownStreams(sys);
  sys.wakeObserver?.guestBegan(sys.net.netns);
  SIGNAL_NAMES.forEach((name, signal) => {
    if (sys.ignores(`SIG${name}` as Signal)) process.signals.setAction(signal, IGNORED);
  });
  container.clock.advance(container.draws.below(START_DELAY_NS_MAX));
  const error = execute(new GuestThread(process, sys.pid, '', new Registers()), {
    folder: AT_FDCWD,
    flags: 0,
    path,
    argv: argv.map(bufferOf),
    env: [...sys.env].map(([name, value]) => bufferOf(`${name}=${value}`)),
  });
  if (error === undefined) return yield* process.run();
  sys.stderr(`exec ${path}: ${errnoText(error).toLowerCase()}\n`);
  return error === 'ENOENT' ? NOT_FOUND : CANNOT_EXECUTE;
}
