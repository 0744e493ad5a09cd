// What people do once the faults of a schedule are over, so that the next one finds the lab as it has to be: hosts that
// were without power have stopped containers, and what was typed at them has not been done.

import type { SimTime } from '@netreel/sim';
import type { Cluster } from './cluster.js';
import { type CommandStep, type ScheduleStep, isCommand, isFault } from './step.js';

/** An engine that starts again first ends the containers that it finds, which takes ten seconds. */
export const AWAIT_ENGINE = 'until docker volume ls; do sleep 1; done';

/** Lines for the hosts on which something may be missing, or too much. `after`: what there should be. */
export function repairs(drawn: readonly ScheduleStep[], after: Cluster, at: SimTime): CommandStep[] {
  const victims = drawn
    .filter(isFault)
    .flatMap(({ kinds, keys }) =>
      kinds.flatMap(({ name, family, names }) => (family === 'crash' && names === 'hosts' ? keys[name] : [])),
    );
  return after.hosts.flatMap((host): CommandStep[] => {
    const typed = drawn.filter(isCommand).flatMap((step) => (step.host === host ? step.line : []));
    const own = after.containers.filter((each) => each.host === host);
    const gone = [...new Set(typed.flatMap((line) => /^docker rm -f (\S+)$/.exec(line)?.[1] ?? []))].filter((name) =>
      own.every((each) => each.name !== name),
    );
    const missing = own.filter(
      ({ name }) =>
        victims.includes(host)
        || typed.some((line) => line.startsWith('systemctl stop docker') || line.split(/[ =]/).includes(name)),
    );
    const lines = [
      ...gone.map((name) => `docker rm -f ${name}`),
      ...missing.map(({ name, line }) => `docker start ${name}${line === '' ? '' : ` || ${line}`}`),
    ];
    if (lines.length === 0) return [];
    return [
      { type: 'command', at, host, line: (victims.includes(host) ? [AWAIT_ENGINE, ...lines] : lines).join('; ') },
    ];
  });
}
