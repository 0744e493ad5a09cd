// Notices data that was removed with a container, or left behind on a node.

import type { CellFacts, RunFacts } from '../facts/facts.js';
import { isRunning } from '../facts/services.js';
import { STEADY_SYNCS, dataOf, isBelow, isScratch } from '../facts/storage.js';
import { hostsOfTasks } from '../facts/tasks.js';
import type { ContainerState } from '../observe/containers.js';
import type { Judge, Symptom } from './symptom.js';

export interface Move {
  readonly service: string;
  readonly from: string;
  readonly to: string;
  readonly folder: string;
  /** False if the user's nodes may share that folder, which the lab's nodes do not. */
  readonly isLocal: boolean;
}

export const judgeRemovedData: Judge = (facts) => {
  const lost = lostDataOf(facts);
  if (lost === undefined) return { symptoms: [] };
  const [service, folder] = [facts.target.name, lost.folder];
  const text = `${service} saves files in ${folder}, which is in no volume and was removed`;
  return lost.isCertain
    ? { symptoms: [{ kind: 'lost-data', service, folder, text }] }
    : { symptoms: [], notes: [text] };
};

/**
 * Where the user's nodes may share a volume, the lab cannot tell how a task fares that has moved.
 */
export const judgeMoves: Judge = (facts) => {
  const moves = movesOf(facts);
  const symptoms = moves
    .filter(({ isLocal }) => isLocal)
    .map((move): Symptom => {
      const { service, folder, from } = move;
      return {
        kind: 'lost-data',
        service,
        folder,
        move,
        text: `${service} has left ${folder} on ${from}`,
      };
    });
  if (symptoms.length > 0) return { symptoms };
  return {
    symptoms,
    reservations: moves.map(
      ({ service, folder }) =>
        `${service} moved to a node with an empty ${folder}; `
        + 'it loses its data unless your nodes share that storage',
    ),
  };
};

/**
 * A program syncs what it wants to keep. Caches also save at their stop, so that alone is a certain
 * loss only if the service has a volume and does not use it.
 */
function lostDataOf({
  variant,
  target,
  control,
  run,
}: CellFacts): { readonly folder: string; readonly isCertain: boolean } | undefined {
  if (variant.effect !== 'replacement') return undefined;
  const [container] = target.containers as [ContainerState];
  const writesOf = ({ writes }: RunFacts) =>
    writes.filter((each) => each.container === container.name);
  const syncedInLayer = (each: RunFacts) =>
    writesOf(each).filter(
      ({ folder, syncs }) =>
        syncs > 0
        && !isScratch(folder)
        && !container.mounts.some((mount) => isBelow(folder, mount.target)),
    );
  const synced = syncedInLayer(run).sort((a, b) => b.syncs - a.syncs);
  if (synced.length === 0) return undefined;
  const volumes = container.mounts.filter(({ type }) => type === 'volume');
  const usesVolume = writesOf(run).some(({ folder }) =>
    volumes.some((mount) => isBelow(folder, mount.target)),
  );
  const isSteady = syncedInLayer(control).some(({ syncs }) => syncs >= STEADY_SYNCS);
  const busiest = synced[0]!.folder;
  const parents = writesOf(run)
    .map(({ folder }) => folder)
    .filter((each) => each !== '/' && isBelow(busiest, each));
  return {
    folder: parents.sort()[0] ?? busiest,
    isCertain: isSteady || (volumes.length > 0 && !usesVolume),
  };
}

/**
 * Replicas on several nodes never had one volume, so only a service that ran on one node can leave
 * its data.
 */
function movesOf({ control, plan, run }: CellFacts): Move[] {
  const services = plan.preset.judgesSwarm ? (control.swarm?.services ?? []) : [];
  return services.flatMap((service) => {
    const [from, ...others] = new Set(hostsOfTasks(control, service.name));
    const elsewhere = run.containers.filter(
      (each) => each.service === service.name && each.host !== from,
    );
    // A task that has served on another node lacked its data there, even if its successor is back.
    const successor =
      elsewhere.find(isRunning)
      ?? elsewhere.find(
        ({ startedAt, health }) => startedAt >= run.faultAt && (!health || health.last?.hasPassed),
      );
    const data = dataOf(service, control);
    const kept = data.find(({ isLocal }) => isLocal) ?? data[0];
    if (from === undefined || others.length > 0 || successor === undefined || kept === undefined) {
      return [];
    }
    return [
      {
        service: service.name,
        from,
        to: successor.host,
        folder: kept.target,
        isLocal: kept.isLocal,
      },
    ];
  });
}
