// When containers have ended, from the first `meanwhile` step on.

import { engineEvents } from '@netreel/engine/events';
import { type SimTime, isRecord } from '@netreel/sim';
import { referenceOf } from './inventory.js';
import type { Probe, ProbedLab } from './probe.js';

/** The first exit of each container, by its name in a fault. */
export function exitsProbe({ fold, firstStepAt = 0 }: ProbedLab, _order: true): Probe<Record<string, SimTime>> {
  const exits = new Map<string, SimTime>();
  return {
    watches: ({ type }) => type === 'ContainerDied',
    see(node, { body, at }) {
      if (at < firstStepAt || !isRecord(engineEvents, body, 'ContainerDied')) return;
      const row = fold.host(fold.lab.nodes[node]!.name)?.engine.containers.get(body.id);
      if (row !== undefined && !exits.has(referenceOf(row))) exits.set(referenceOf(row), at);
    },
    end: () => Object.fromEntries(exits),
  };
}
