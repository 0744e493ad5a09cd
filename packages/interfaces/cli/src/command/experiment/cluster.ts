// netreel cluster accounts: the users of a Redis and a NATS that several machines share.

import { createHmac, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { WrongAddress, WrongSetting, accountFiles } from '@netreel/runtime';
import { EXIT, UserError, writeUserFile } from '@netreel/errors';
import type { CommandContext } from '../context.js';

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
      writeUserFile(join(options.out, name), text, { mode: 0o600 });
      context.out(`${join(options.out, name)}\n`);
    }
  } catch (error) {
    if (error instanceof WrongSetting || error instanceof WrongAddress) throw new UserError(EXIT.wrong, error.message);
    throw error;
  }
}
