// netreel workers: the workers of a queue, and how busy they are.

import { buildName, listWorkers, openLink, refusalOf } from '@netreel/queue';
import { columns } from '@netreel/reports';
import type { CommandContext } from '../context.js';

export async function workersCommand(
  { out }: CommandContext,
  options: { readonly on: string; readonly json?: boolean },
): Promise<void> {
  const link = await openLink(options.on);
  const workers = await listWorkers(link.redis)
    .catch((error: Error) => {
      throw refusalOf(link, error) ?? error;
    })
    .finally(() => link.redis.disconnect());
  if (options.json === true) return out(`${JSON.stringify({ build: buildName(), workers })}\n`);
  out(
    columns([
      ['WORKER', 'JOBS', 'LABS', 'QUEUED', 'BUILD', 'NODE', 'STORE'],
      ...workers.map((each) => [
        each.name,
        `${each.jobs}/${each.jobsMax}`,
        `${each.labs}/${each.labsMax}`,
        String(each.waiting),
        `${each.build}${each.build === buildName() ? '' : ' (not yours)'}`,
        each.node,
        each.store,
      ]),
    ]),
  );
}
