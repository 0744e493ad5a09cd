// What the services have logged that accept no connection.

import { lastLinesOf } from '@netreel/drill';
import { shellWord } from '@netreel/lab';
import type { ProjectSummary } from '@netreel/scenario';
import type { Answers, Endpoint } from './requests.js';
import type { LabScript } from './trial-lab.js';
import type { TrialView } from './trial.js';

export function closedEndpointsOf(answers: ReadonlyMap<Endpoint, Answers>): Endpoint[] {
  const open = [...answers].filter(([, { accepts }]) => accepts).map(([{ service }]) => service);
  return [...answers.keys()].filter(({ service, site }) => !site && !open.includes(service));
}

/** The last lines, by service. A stack's tasks have no names that are known before. */
export function* logsOfClosed(
  { lab, mask }: TrialView,
  { services }: ProjectSummary,
  answers: ReadonlyMap<Endpoint, Answers>,
): LabScript<Map<string, readonly string[]>> {
  const closed = closedEndpointsOf(answers).map(({ service }) => service);
  const logs = new Map<string, readonly string[]>();
  for (const { name, hosts, containers } of services) {
    if (!closed.includes(name) || containers.length === 0) continue;
    const { stdout } = yield* lab.command(
      hosts[0]!,
      `docker logs --tail 50 ${shellWord(containers[0]!)} 2>&1`,
    );
    logs.set(name, lastLinesOf(mask(stdout)));
  }
  return logs;
}
