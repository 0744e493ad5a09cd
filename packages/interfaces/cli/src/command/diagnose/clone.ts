// netreel clone: a real cluster as a scenario, and on request as a live lab.

import { type CloneOptions, type ConnectionOptions, HOST_SCRIPT, cloneCluster, withEngines } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import { fileWord } from '@netreel/lab';
import { type OutputOptions, writeGenerated } from '../../report/generated.js';
import type { CommandContext } from '../context.js';
import { type ServerOptions, serversOf } from '../experiment/servers.js';
import { detach, mustBeDown } from '../experiment/up.js';

export async function cloneCommand(
  context: CommandContext,
  urls: readonly string[],
  options: CloneOptions
    & ConnectionOptions
    & ServerOptions
    & OutputOptions & { readonly up?: boolean; readonly hostScript?: boolean },
): Promise<void> {
  const { targets, ...hosts } = await serversOf(context, urls, options);
  if (options.hostScript === true ? urls.length > 0 || options.server !== undefined : targets.length === 0) {
    throw new UserError(EXIT.wrong, 'give either the engines, by --server or their URLs, or --host-script');
  }
  if (options.hostScript === true) return context.out(HOST_SCRIPT);
  if (options.up === true) await mustBeDown(context);
  const file = await writeGenerated(context, 'clone', options, () =>
    withEngines(targets, options, (engines) => cloneCluster(context, engines, { ...options, ...hosts })),
  );
  // On one of the cloned hosts, an open port could take the place of a real container's.
  if (options.up === true) await detach(context, ['up', fileWord(file), '--no-ports']);
}
