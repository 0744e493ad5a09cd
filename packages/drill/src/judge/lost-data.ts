// Notices data that was removed with a container, or left behind on a node.

import type { CellFacts } from '../facts/facts.js';
import { anonymousDataOf, layerDataOf } from '../facts/removed-data.js';
import { isRunning } from '../facts/services.js';
import { dataOf } from '../facts/storage.js';
import { hostsOfTasks } from '../facts/tasks.js';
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
  const emptied = facts.variant.effect === 'down-up' ? anonymousDataOf(facts) : [];
  const losses = [...layerDataOf(facts), ...emptied].map((data) => {
    const [service, folder] = [data.container.service, data.folders[0]!];
    const fate = emptied.includes(data)
      ? 'whose anonymous volume was replaced by an empty one'
      : 'which is in no volume and was removed';
    const text = `${service} saves files in ${folder}, ${fate}`;
    return { ...data, symptom: { kind: 'lost-data', service, folder, text } as const };
  });
  return {
    symptoms: losses.filter(({ isCertain }) => isCertain).map(({ symptom }) => symptom),
    notes: losses.filter(({ isCertain }) => !isCertain).map(({ symptom }) => symptom.text),
  };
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
