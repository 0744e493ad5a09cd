// Runs and searches with --on. Loaded only then, because it brings in the queue's client.

import { type ScenarioRunner, remoteExecutor, remoteRunner } from '@netreel/queue';
import { ReportRedaction } from '@netreel/share';
import type { LabSpec } from '@netreel/sim';
import { type WorkerPool, poolOf } from '@netreel/trials';
import { type RequestContext, signalOf } from '../context.js';
import { mustKeepSecrets } from './leaving.js';
import { type OnOptions, submitOptions } from './submit.js';

/** After Ctrl-C a search waits for its running trials, so that it can print its summary. */
const SEARCH_GRACE_MS = 10_000;

export function runnerOnWorkers(
  context: RequestContext,
  options: OnOptions & { readonly fetch?: boolean | undefined },
  signal: AbortSignal,
): Promise<ScenarioRunner> {
  return remoteRunner(submitOptions(context, options, signal), options.fetch === false ? undefined : context.paths);
}

export async function poolOnWorkers(
  context: RequestContext,
  lab: LabSpec,
  options: OnOptions & { readonly parallel?: number | undefined },
): Promise<WorkerPool> {
  // An upgrade's lab also has the files of the old version.
  mustKeepSecrets(new ReportRedaction({ lab }), options);
  const submit = submitOptions(
    context,
    { ...options, priority: options.priority ?? 60 },
    signalOf(context, SEARCH_GRACE_MS),
  );
  return poolOf(await remoteExecutor(submit, lab, options.parallel));
}
