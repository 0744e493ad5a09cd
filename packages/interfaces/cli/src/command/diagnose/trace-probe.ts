// Consent to the real attempts of trace: by --probe, or by an answer at the terminal.

import type { ProbePlan } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import { counted } from '@netreel/text';
import type { AskOptions } from './asked-lab.js';
import type { CommandContext } from '../context.js';
import { type Terminal, ask, hasTerminal } from '../question.js';

/** Why these options allow no attempt; undefined if they do. */
export function obstacleToProbe({ server, hostState, docker = [], try: steps }: AskOptions): string | undefined {
  if (server === undefined) return 'makes attempts on a real server, so it needs --server NAME';
  if (hostState !== undefined) return 'runs on the server, so it cannot take --host-state';
  if (steps !== undefined) return 'sees the server as it is, so it cannot take --try';
  const isOverTcp = [...server, ...docker].some((each) => /^([\w.-]+=)?tcp:/.test(each));
  return isOverTcp ? 'needs SSH or a local socket, not tcp://' : undefined;
}

export function mustAllowProbe(options: AskOptions): void {
  const obstacle = obstacleToProbe(options);
  if (obstacle !== undefined) throw new UserError(EXIT.wrong, `--probe ${obstacle}`);
}

/** Says whether the user agrees. Without a terminal it only prints a hint. */
export async function offerProbe(
  { out }: Pick<CommandContext, 'out'>,
  { handshakes, requests }: ProbePlan,
  terminal: Terminal = process,
): Promise<boolean> {
  const countedIfAny = (count: number, noun: string): string[] => (count === 0 ? [] : [counted(count, noun)]);
  const sent = [...countedIfAny(handshakes, 'TCP handshake'), ...countedIfAny(requests, 'GET request')].join(' and ');
  if (sent === '') return false;
  if (!hasTerminal(terminal)) {
    out(`To try it on the server, add --probe, which sends ${sent}.\n`);
    return false;
  }
  const question = `try it on the server? That looks up the names, and sends ${sent} without credentials [y/N]`;
  return /^y(es)?$/i.test((await ask(question, terminal)) ?? '');
}
