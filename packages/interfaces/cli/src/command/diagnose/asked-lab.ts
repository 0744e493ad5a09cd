// The options --server and --docker of trace and reach: a new clone is the run that they ask.

import type { Clone, CloneOptions, ConnectionOptions } from '@netreel/clone';
import { EXIT, UserError, mustBeHome, mustTakeRuns } from '@netreel/errors';
import type { JournalChoice } from '@netreel/lab';
import type { CommandContext } from '../context.js';
import { type ServerOptions, serversOf } from '../experiment/servers.js';

export interface AskOptions extends JournalChoice, CloneOptions, ConnectionOptions, ServerOptions {
  readonly docker?: readonly string[];
  readonly try?: readonly string[];
  readonly at?: string;
  readonly json?: boolean;
}

export interface Cloned extends Pick<Clone, 'nameOf' | 'probePlan'> {
  readonly run: string;
  /** Where the clone differs from the real cluster. */
  readonly caveats: readonly string[];
}

const CLONE_OPTIONS = {
  hostState: '--host-state',
  withLogs: '--with-logs',
  anonymous: '--anonymous',
  subnet: '--subnet',
  tls: '--tls',
  timeout: '--timeout',
} as const;
const DIFFERENCES_SHOWN = 3;

/** Undefined if the options name no engine. */
export async function cloneAsked(context: CommandContext, options: AskOptions): Promise<Cloned | undefined> {
  const { targets, ...hosts } = await serversOf(context, options.docker ?? [], options);
  if (targets.length === 0) {
    const [, flag] = Object.entries(CLONE_OPTIONS).find(([key]) => key in options) ?? [];
    if (flag === undefined) return undefined;
    throw new UserError(EXIT.wrong, `${flag} needs the engines to clone: add --server NAME or --docker URL`);
  }
  mustBeHome(context.paths.home);
  mustTakeRuns(context.paths.home);
  const { cloneCluster, flawsOf, withEngines } = await import('@netreel/clone');
  const { report, nameOf, probePlan } = await withEngines(targets, options, (engines) =>
    cloneCluster(context, engines, { ...options, ...hosts, workloads: false }),
  );
  const flaws = flawsOf(report);
  const caveats = flaws.slice(0, DIFFERENCES_SHOWN).map((flaw) => `the clone differs: ${flaw}`);
  if (flaws.length > caveats.length)
    caveats.push(`netreel clone lists ${flaws.length - caveats.length} more differences`);
  return { run: report.run, nameOf, probePlan, caveats };
}
