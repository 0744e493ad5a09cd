// netreel cluster prepare|accounts: what a run over several machines needs before its processes start.

import { createHmac, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newManifest, withJournal } from '@netreel/lab';
import { missedFolders, sharing, unusedEntries } from '@netreel/share';
import { WrongAddress, WrongSetting, accountFiles, checkName, keepFiles } from '@netreel/runtime';
import { EXIT, UserError } from '@netreel/errors';
import { readScenarioFile } from '@netreel/scenario';
import type { CommandContext } from './context.js';

export interface PrepareOptions {
  readonly redis: string;
  readonly seed?: number;
}

/** Idempotent, because supervisors repeat it: a run that exists is left alone. */
export async function prepareCommand(
  context: CommandContext,
  run: string,
  file: string,
  options: PrepareOptions,
): Promise<void> {
  checkName('run', run);
  const { scenario, text } = readScenarioFile(file, options.seed, sharing(context));
  [...missedFolders(file, scenario), ...unusedEntries(scenario)].forEach(context.notice);
  const manifest = newManifest(run, scenario, text, 'processes', new Date());
  await withJournal(context.paths, options, context.notice, async (journal) => {
    const stored = await journal.manifest(run);
    if (stored !== undefined && (stored.scenario !== text || stored.seed !== manifest.seed)) {
      throw new UserError(EXIT.wrong, `run ${run} exists with another scenario or seed; choose another name`);
    }
    // Files first: agents that are already waiting start as soon as they see the manifest.
    await keepFiles(journal, manifest);
    if (stored === undefined) await journal.create(manifest);
    context.out(`${run}: ${stored === undefined ? 'prepared' : 'there already'}\n`);
  });
}

export interface AccountsOptions {
  readonly redis: string;
  readonly nats?: string;
  readonly out: string;
}

/** Passwords derive from this file, so that adding an agent changes no other account. */
const KEY_FILE = 'accounts.key';

export function accountsCommand(context: CommandContext, agents: readonly string[], options: AccountsOptions): void {
  const keyFile = join(options.out, KEY_FILE);
  const key = existsSync(keyFile) ? readFileSync(keyFile, 'utf8').trim() : randomBytes(32).toString('hex');
  if (!/^[\da-f]{64}$/.test(key)) {
    throw new UserError(EXIT.wrong, `${keyFile} is damaged; delete it to give every account a new password`);
  }
  try {
    const files = accountFiles({
      agents: agents.map((nodes) => nodes.split(',')),
      redisUrl: options.redis,
      natsUrl: options.nats,
      passwordOf: (account) => createHmac('sha256', key).update(account).digest('hex'),
    });
    mkdirSync(options.out, { recursive: true });
    for (const [name, text] of new Map([[KEY_FILE, `${key}\n`], ...files])) {
      writeFileSync(join(options.out, name), text, { mode: 0o600 });
      context.out(`${join(options.out, name)}\n`);
    }
  } catch (error) {
    if (error instanceof WrongSetting || error instanceof WrongAddress) throw new UserError(EXIT.wrong, error.message);
    throw error;
  }
}
