// The flows that lost packets in a span of a run. No journal holds single frames, so the run is executed again.

import { FlowWatcher, type LostFlow } from '@netreel/reach';
import type { SimTime } from '@netreel/sim';
import { type LabFold, type Trace, liveLab } from '@netreel/views';
import type { ReplayPlan } from './recorded-inputs.js';
import { Reexecution } from './reexecution.js';

/** Only with the packets that `isWanted`. Flows that a program noticed come first, and harmless ones last. */
export function findLostFlows(
  plan: ReplayPlan,
  { from, upTo }: { readonly from: SimTime; readonly upTo: SimTime },
  isWanted: (trace: Trace) => boolean,
): (LostFlow & { readonly isNoticed: boolean })[] {
  const reexecution = new Reexecution(plan);
  const { maker, world } = reexecution;
  let fold: LabFold | undefined;
  // A host that gets its power back is a new node.
  maker.onReborn = () => {
    fold = undefined;
  };
  const watcher = new FlowWatcher(() => (fold ??= liveLab(plan.lab, maker.nodes)));
  reexecution.watch(watcher, from);
  reexecution.runUntil(upTo);
  return watcher
    .finish(world.until)
    .map((flow) => ({ ...flow, packets: flow.packets.filter(({ trace }) => isWanted(trace)) }))
    .filter(({ packets }) => packets.length > 0)
    .map((flow) => ({ ...flow, isNoticed: flow.packets.some(({ isNoticed }) => isNoticed()) }))
    .sort(
      (a, b) =>
        Number(b.isNoticed) - Number(a.isNoticed)
        || Number(a.isHarmless) - Number(b.isHarmless)
        || a.packets[0]!.at - b.packets[0]!.at,
    );
}
