// A workload whose traffic comes from a Compose service with tests.

import { SECOND, pausedNs } from '@netreel/sim';
import type { CommandStep, TestPlan } from '@netreel/world';
import { selectionOf } from '../compose/snapshot.js';
import { projectKeyOf } from '../compose/shape.js';
import { type WrittenPauses, pausesOf } from './pause-shape.js';
import type { ScenarioSource } from '../source/position.js';
import type { Mistake } from './session-plan.js';

interface Written {
  readonly name: string;
  readonly test?: string | undefined;
  readonly for: number;
  readonly timeout: number;
  readonly pause?: WrittenPauses | undefined;
}

const KEYS = ['name', 'from', 'test', 'for', 'rate', 'timeout', 'pause'];

/** One run. Without --no-deps, Compose would start the services that a fault has ended. */
export function testCommand(service: string, timeoutNs: number, ...options: string[]): string {
  return [
    `timeout -s KILL ${Math.ceil(timeoutNs / SECOND)} docker compose run --rm --no-deps -T`,
    ...options,
    service,
  ].join(' ');
}

export function testWorkloadOf(
  source: ScenarioSource,
  written: Written,
  intervalNs: number,
  mistake: Mistake,
): Pick<CommandStep, 'command' | 'label' | 'workload'> {
  const { name, test: service = '', timeout: timeoutNs, pause } = written;
  const stray = Object.keys(written).find((key) => !KEYS.includes(key));
  if (stray !== undefined) {
    throw mistake([stray], `${stray} does not belong to a workload with test`);
  }
  if (!projectKeyOf(source.value) || !selectionOf(source).tests?.includes(service)) {
    throw mistake(['test'], `name ${service} under tests in the key compose too`);
  }
  const container = `netreel-${name}`;
  // A timeout, a restart of Docker or a power loss leaves the container behind.
  const remove = `docker rm -fv ${container} >/dev/null 2>&1`;
  const run = testCommand(service, timeoutNs, '--name', container);
  const test: TestPlan = { service, intervalNs, timeoutNs, ...(pause && { pause: pausesOf(pause) }) };
  return {
    command: `${remove}; ${run}; status=$?; ${remove}; exit $status`,
    label: `workload ${name}, which runs ${service} again and again`,
    workload: { name, lastsNs: written.for + pausedNs(test.pause), container: '', test },
  };
}
