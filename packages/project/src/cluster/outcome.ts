// What a swarm adds to the verdict of a cell: its quorum, its updates, and data that a task has left behind.

import type { Observation, SwarmService } from '@netreel/explore';
import { isBelow, isScratch } from '../drill/lost-data.js';
import { isRunning } from '../drill/services.js';
import type { Subject, Variant } from '../drill/subject.js';
import { serviceIn } from './tasks.js';
import { fidelityOf, isServer } from './update.js';

export interface Move {
  readonly service: string;
  readonly from: string;
  readonly to: string;
  readonly folder: string;
  /** False if the user's nodes may share that folder, which the lab's nodes do not. */
  readonly isLocal: boolean;
}

export const hostsOfTasks = ({ containers }: Observation, name: string): string[] =>
  containers.filter((each) => each.service === name && isRunning(each)).map(({ host }) => host);

export function swarmProblems({ target, control, plan }: Subject, { release }: Variant, seen: Observation): string[] {
  const hadLeader = plan.full !== undefined && control.seen.swarm?.leader !== undefined;
  if (hadLeader && seen.swarm?.leader === undefined) return ['the managers have no quorum'];
  if (release === undefined) return [];
  const { updateState, pendingReason } = serviceIn(seen, target.containers[0]!.service)!;
  const hasOldTask = seen.containers.some((each) =>
    isRunning(each) && target.containers.some(({ name }) => name === each.name));
  if (release === 'broken') return updateState === 'updating' ? ['the broken update goes on'] : [];
  if (!['updating', 'completed'].includes(updateState)) return [`the update has failed: ${updateState}`];
  return hasOldTask ? [`the update does not end${pendingReason && `: ${pendingReason}`}`] : [];
}

/** What a service keeps: its volumes, and the binds that it writes. */
export function dataOf({ name, storage }: SwarmService, { containers, writes }: Observation): SwarmService['storage'] {
  const own = writes.filter(({ container }) =>
    containers.some((each) => each.name === container && each.service === name));
  return storage.filter(({ type, target }) => !isScratch(target)
    && (type === 'volume' || own.some(({ folder }) => isBelow(folder, target))));
}

/** Replicas on several nodes never had one volume, so only a service that ran on one node can leave its data. */
export function movesOf({ control, plan }: Subject, seen: Observation): Move[] {
  const services = plan.full === undefined ? [] : control.seen.swarm?.services ?? [];
  return services.flatMap((service) => {
    const [from, ...others] = new Set(hostsOfTasks(control.seen, service.name));
    const elsewhere = seen.containers.filter((each) => each.service === service.name && each.host !== from);
    // A task that has served on another node lacked its data there, even if its successor is back.
    const successor = elsewhere.find(isRunning)
      ?? elsewhere.find(({ startedAt, health }) => startedAt >= seen.faultAt && (!health || health.last?.hasPassed));
    const data = dataOf(service, control.seen);
    const kept = data.find(({ isLocal }) => isLocal) ?? data[0];
    if (from === undefined || others.length > 0 || successor === undefined || kept === undefined) return [];
    return [{ service: service.name, from, to: successor.host, folder: kept.target, isLocal: kept.isLocal }];
  });
}

export function swarmNotes(subject: Subject, { goneHost, release }: Variant, seen: Observation): string[] {
  const { control } = subject;
  if (release && isServer(subject) && fidelityOf(subject) === 'imitation') {
    return ['long requests need the real image, and were not tried'];
  }
  return (seen.swarm?.services ?? []).flatMap(({ name, pendingReason }) => {
    const [before, now] = [control.seen, seen].map((run) => new Set(hostsOfTasks(run, name)).size);
    if (pendingReason !== '' && now! > 0) return [`${name} runs with fewer tasks: ${pendingReason}`];
    return goneHost === undefined && before! > 1 && now === 1
      ? [`all tasks of ${name} are on one node afterwards, and stay there until its next update`] : [];
  });
}
