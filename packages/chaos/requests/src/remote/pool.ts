// Chooses where the trials of a search or a drill run.

import { machineFor } from '@netreel/lab';
import type { LabSpec } from '@netreel/sim';
import { type SharedStarts, type WorkerPool, fastPool, localPool } from '@netreel/trials';
import type { RequestContext } from '../context.js';
import type { OnOptions } from './submit.js';

/** The workers of `--on`, this thread for `--parallel 0`, or else this machine's cores. */
export async function poolFor(
  context: RequestContext,
  lab: LabSpec,
  options: OnOptions & { readonly parallel?: number | undefined },
  starts?: SharedStarts,
): Promise<WorkerPool> {
  const { on, parallel } = options;
  if (on !== undefined) return (await import('./on-workers.js')).poolOnWorkers(context, lab, options);
  machineFor(lab);
  return parallel === 0 ? localPool() : (starts?.pool(lab, parallel) ?? fastPool(lab, context.notice, parallel));
}
