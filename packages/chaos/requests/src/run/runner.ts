// Chooses where scenarios run when they do not run in this process.

import { availableParallelism } from 'node:os';
import { type ScenarioRunner, localRunner, sharingRunner } from '@netreel/queue';
import { RunStore } from '@netreel/run-store';
import { type RequestContext, signalOf } from '../context.js';
import type { RunRequest } from './request.js';

type Placement = Omit<RunRequest, 'reports'>;

export async function openRunner(context: RequestContext, request: Placement): Promise<ScenarioRunner> {
  const signal = signalOf(context);
  if (request.on !== undefined)
    return (await import('../remote/on-workers.js')).runnerOnWorkers(context, request, signal);
  const store = request.store === undefined ? undefined : await RunStore.openForWriting(request.store);
  return localRunner(context.paths, processesOf(request), store, signal, request.withSecrets !== true);
}

/** Its runs share their starts. */
export async function openSweepRunner(context: RequestContext, request: Placement): Promise<ScenarioRunner> {
  return sharingRunner(await openRunner(context, request), request.on === undefined ? processesOf(request) : undefined);
}

/** Runs over processes share the Redis data of the home folder. */
const processesOf = ({ mode, parallel }: Placement): number =>
  mode === 'processes' ? 1 : (parallel ?? availableParallelism());
