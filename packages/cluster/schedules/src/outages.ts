// The plainest troubles of a client: its server is stopped for long, is killed, or vanishes without a word.

import type { Target } from './application.js';
import { GRAIN_NS } from './choice.js';
import { clippedLength } from './draw.js';
import { mayHit, undoing } from './patterns.js';
import { type Budget, type Plan, planOf } from './plan.js';
import { byService } from './services.js';
import { type FaultStep, faultStep } from './step.js';

/** Clients have this part of `between` to connect. */
const CONNECTING_SHARE = 1 / 8;

/** The long stops of all services with clients, then a kill of one container of each, then its silent loss. */
export function outagePlans(budget: Budget): Plan[] {
  const {
    application,
    count: [least, most],
    between: [from, to],
    lastingNs,
    kinds,
  } = budget;
  const services = byService(application?.targets.filter(({ isServer }) => isServer) ?? []);
  const servers = services.map(([first]) => first!);
  const at = from + Math.floor(((to - from) * CONNECTING_SHARE) / GRAIN_NS) * GRAIN_NS;
  const longestNs = clippedLength(lastingNs[1], at, budget);
  const fault = (kind: string, target: Target, ns: number, afterNs = 0): FaultStep[] =>
    kinds.some((each) => each.name === kind && mayHit(each, target))
      ? [faultStep(budget.faultKinds, at + afterNs, undoing({ [kind]: target.name }, budget), ns)]
      : [];
  // The clients of a server that dies while it is cut off get neither a FIN nor a reset.
  const silentLoss = (server: Target): FaultStep[] => {
    const cut = fault('isolate', server, longestNs);
    const deadNs = Math.min(lastingNs[0], longestNs - 2 * GRAIN_NS);
    const mayDie = cut.length > 0 && most > 1 && deadNs > 0 && at + GRAIN_NS <= to;
    return [...cut, ...(mayDie ? fault('kill', server, deadNs, GRAIN_NS) : [])];
  };
  return [
    // A replica that goes on would hide the stop from its service's clients.
    ...services.map((replicas) => replicas.flatMap((each) => fault('restart', each, longestNs)).slice(0, most)),
    ...servers.map((server) => fault('kill', server, Math.min(lastingNs[0], longestNs))),
    ...servers.map(silentLoss),
  ]
    .filter(({ length }) => length >= Math.max(least, 1) && length <= most)
    .map(planOf);
}
