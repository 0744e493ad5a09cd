// Re-executes a run with a meter on every link and a watch on all calls, since no history holds those.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { CallWatch, type NodeMaker, attachMeters } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import { CallTable, LinkLog, type LinkSamples } from '@netreel/views';
import type { World } from '@netreel/world';
import { runInputs } from './growing-plan.js';
import type { ReplayPlan } from './recorded-inputs.js';
import { Reexecution } from './reexecution.js';

export class LinkWatch {
  readonly calls = new CallTable();
  private readonly copy: Reexecution;
  private readonly log: LinkLog;

  /** The plan may still grow. */
  constructor(private readonly plan: ReplayPlan) {
    this.copy = new Reexecution(plan);
    this.log = logLinks(this.copy.maker, this.copy.world);
    CallWatch.add(this.copy.maker, this.copy.world.machines, [this.calls]);
  }

  /** They can be read while `advance` works. */
  get samples(): LinkSamples {
    return this.log.samples;
  }

  /** The plan must have all inputs before `until`. From then to `quietUntil`, nothing happens. */
  async advance(until: SimTime, quietUntil = until): Promise<void> {
    const { world } = this.copy;
    await runInputs(world, this.plan.inputs, until, () => {
      this.log.settle(Math.min(world.until, until));
      return nextTurn();
    });
    this.log.settle(quietUntil);
  }

  close(): void {
    this.copy.maker.close();
  }
}

/** Must be called before the world's first window. */
export function logLinks(maker: NodeMaker, world: World): LinkLog {
  const log = new LinkLog(world.lab.underlay.links?.length ?? 0);
  for (const [index, node] of maker.nodes) attachMeters(world.machines[index]!, node, [{ kind: 'links', sink: log }]);
  return log;
}
