// The services of a machine as a program sees them: what it starts or stops goes on when the program ends.

import { type Operation, startOperation } from '@netreel/sim';
import type { ServiceControl } from './contract.js';
import type { Waiting } from './waiting.js';

export function awaitedServices(services: ServiceControl, waiting: Waiting): ServiceControl {
  const through = (operation: Operation<void>): Operation<void> => waiting.park<void>((wake) => {
    const waker = waiting.once(() => wake());
    startOperation(operation, waker.call);
    return waker.cancel;
  });
  return { state: (name) => services.state(name), start: (name) => through(services.start(name)),
    stop: (name) => through(services.stop(name)), command: (name, words) => services.command(name, words) };
}
