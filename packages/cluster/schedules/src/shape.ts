// Draws the shape of a workload's operations. Each part of it is on or off at random (swarm testing).

import { type RandomStream, writeDuration } from '@netreel/sim';
import type { ShapeBounds } from '@netreel/world';
import type { VariedWorkload } from './application.js';
import { between, pick } from './choice.js';
import type { WrittenFault } from './step.js';

/** A fault `reshape` with at least one part, and without `for`. Undefined if nothing of the workload can vary. */
export function drawShape(stream: RandomStream, { name, shape = {} }: VariedWorkload): WrittenFault | undefined {
  const { weights, keys, sizesBytes, statementPausesNs, trimsAll } = shape;
  const parts: WrittenFault[] = [
    ...(weights ? [{ weights: drawWeights(stream, weights) }] : []),
    ...(keys ? [{ keys: stream.chance(1, 2) ? keys[0] : between(stream, keys) }] : []),
    ...(sizesBytes ? [{ size: pick(stream, sizesBytes) }] : []),
    ...(statementPausesNs ? [{ 'statement-pause': writeDuration(pick(stream, statementPausesNs)) }] : []),
    ...(trimsAll ? [{ 'trim-all': true }] : []),
  ];
  if (parts.length === 0) return undefined;
  const chosen = parts.filter(() => stream.chance(1, 2));
  return (chosen.length > 0 ? chosen : [pick(stream, parts)]).reduce((all, part) => ({ ...all, ...part }), {
    reshape: name,
  });
}

/** Some change keeps a weight, and the proportions differ from the file's. */
function drawWeights(stream: RandomStream, all: NonNullable<ShapeBounds['weights']>): Record<string, number> {
  for (;;) {
    const drawn = all.map((each) => ({ ...each, weight: pick(stream, [each.own, ...each.others]) }));
    const change = drawn.find(({ isChange, weight }) => isChange && weight > 0);
    if (change && drawn.some(({ own, weight }) => weight * change.own !== own * change.weight))
      return Object.fromEntries(drawn.map(({ type, weight }) => [type, weight]));
  }
}
