// Finds in the tables why the deployment of a Compose project has failed.

import { findImage } from '@netreel/engine';
import type { LabFold } from '@netreel/views';
import type { Deployment } from '@netreel/world';
import type { StartFailure } from '../outcome.js';

/** Causes come before their consequences. */
const ORDER: readonly StartFailure[] = ['no-image', 'exited', 'unhealthy', 'not-started'];

/** The container that most likely keeps the project from starting. */
export function startFailureOf({ services }: Deployment, fold: LabFold):
  { readonly kind: StartFailure; readonly container: string } | undefined {
  const failures = services.flatMap(({ image, containers }) => containers.flatMap(({ name, host }) => {
    const kind = failureOf(fold, host, name, image);
    return kind === undefined ? [] : [{ kind, container: name }];
  }));
  return failures.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind))[0];
}

function failureOf(fold: LabFold, host: string, name: string, image: string): StartFailure | undefined {
  const { engine } = fold.host(host)!;
  const row = engine.containersByName.get(name);
  if (row === undefined) return findImage(engine, image) === undefined ? 'no-image' : 'not-started';
  if (row.status === 'created') return 'not-started';
  if (row.status === 'restarting' || (row.status === 'exited' && row.exitCode !== 0)) return 'exited';
  const isUnhealthy = row.status === 'running' && row.health !== undefined && row.health.status !== 'healthy';
  return isUnhealthy ? 'unhealthy' : undefined;
}
