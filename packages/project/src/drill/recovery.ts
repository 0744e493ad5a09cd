// Whether and when all containers ran and all requests succeeded again.

import type { ContainerState, Observation } from '@netreel/explore';
import { MILLISECOND, type SimTime } from '@netreel/sim';
import { serviceIn } from '../cluster/tasks.js';
import type { Control } from './control.js';
import { endOf, lastFailure } from './requests.js';
import { byService, isRunning, serviceTrouble, staysDown } from './services.js';
import type { Cell } from './table.js';

/** Requests a few times a second cannot tell the moment of a recovery more exactly. */
const RECOVERY_GRAIN_NS = 100 * MILLISECOND;

/** `overAt`: the end of the fault. From `deadline` on, all has to be well. `goneHost` runs no task any more. */
export function recoveryOf(control: Control, seen: Observation, overAt: SimTime, deadline: SimTime,
  goneHost?: string): Pick<Cell, 'problems' | 'troubled' | 'isStillFailing'> & { readonly recoveryNs: number } {
  const usual = control.seen.containers;
  const hadExited = ({ host, name }: ContainerState): boolean =>
    usual.some((each) => each.host === host && each.name === name && !isRunning(each));
  const services = byService(seen.containers.filter((each) => !hadExited(each)));
  const troubles = [...control.wanted].flatMap(([service, usualCount]) => {
    const swarm = serviceIn(seen, service);
    const lacksNode = goneHost !== undefined && swarm !== undefined
      && (swarm.replicas === undefined || swarm.pendingReason !== '');
    const count = lacksNode ? 1 : usualCount;
    const containers = services.get(service) ?? [];
    const trouble = serviceTrouble(service, containers, count, { runningSince: deadline, checkedSince: overAt });
    if (trouble === undefined) return [];
    if (lacksNode && !containers.some(isRunning) && (swarm.pendingReason !== '' || swarm.wantedTasks === 0)) {
      return [{ service, trouble: `${service} has no node to run on`, isDown: true }];
    }
    if (swarm?.replicas !== undefined && swarm.wantedTasks < count) return [{ service, trouble, isDown: true }];
    const isOfSwarm = usual.some((each) => each.service === service && each.owner === 'swarm');
    return [{ service, trouble, isDown: !isOfSwarm && (containers.length < count || containers.some(staysDown)) }];
  });
  // A service that stays down is the likely cause of the other troubles, and is named first.
  const problems = [...troubles].sort((a, b) => Number(b.isDown) - Number(a.isDown)).map(({ trouble }) => trouble);
  const troubled = troubles.map(({ service, isDown }) => ({ service, staysDown: isDown }));
  let backAt = seen.containers.filter((each) => isRunning(each) && control.wanted.has(each.service))
    .reduce((last, { startedAt }) => Math.max(last, startedAt), overAt);
  for (const { name } of control.seen.workloads.filter(({ load }) => load !== undefined)) {
    const load = seen.workloads.find((each) => each.name === name)?.load;
    const failure = load && lastFailure(load);
    if (load === undefined) problems.push(`the workload ${name} ended without a result`);
    else if (failure !== undefined && failure.overAt > Math.min(deadline, endOf(load) - load.intervalNs)) {
      problems.push(`requests of ${name} still fail at the end: ${failure.reason}`);
    }
    backAt = Math.max(backAt, failure?.overAt ?? 0);
  }
  return { problems, troubled, isStillFailing: problems.length > troubled.length,
    recoveryNs: Math.round((backAt - overAt) / RECOVERY_GRAIN_NS) * RECOVERY_GRAIN_NS };
}
