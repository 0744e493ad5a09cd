// netreel ca: certificates for servers and clients in labs.

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { dirname, join } from 'node:path';
import { EXIT, UserError, pathError, writeWhole } from '@netreel/errors';
import { authorityCertificate, issue } from '@netreel/scenario';
import type { CommandContext } from '../context.js';

/** RFC 1035, with the underscores that people use, and one star in front. */
const LABEL = '[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?';
const DNS_NAME = new RegExp(`^(?=.{1,253}$)(\\*\\.)?${LABEL}(\\.${LABEL})*$`, 'i');

export function caCommand(context: CommandContext, { out }: { readonly out?: string }): void {
  const certificate = authorityCertificate();
  if (out === undefined) return context.out(certificate);
  spare(out, certificate);
  write(out, certificate, 0o644);
}

export interface IssueOptions {
  readonly out?: string;
  /** Milliseconds since 1970. */
  readonly from?: number;
  readonly until?: number;
}

export function issueCommand(context: CommandContext, names: readonly string[], options: IssueOptions): void {
  for (const name of names) {
    if (isIP(name) === 0 && !DNS_NAME.test(name)) {
      throw new UserError(EXIT.wrong, `${JSON.stringify(name)} is neither a host name nor an address`);
    }
  }
  const [from, until] = [options.from, options.until].map((ms) =>
    ms === undefined ? undefined : Math.floor(ms / 1000),
  );
  if (from !== undefined && until !== undefined && from >= until) {
    throw new UserError(EXIT.wrong, '--until must come after --from');
  }
  const { certificate, key } = issue(names, from, until);
  // A star is a pattern to shells, a colon a drive to Windows.
  const file = join(options.out ?? '.', names[0]!.replace('*', '_').replaceAll(':', '-'));
  const files = [
    [`${file}.crt`, certificate, 0o644],
    [`${file}.key`, key, 0o600],
  ] as const;
  for (const [path, text] of files) spare(path, text);
  for (const [path, text, mode] of files) write(path, text, mode);
  context.out(`${file}.crt\n${file}.key\n`);
}

/** The same certificate may be written again; no other file is lost for one. */
function spare(path: string, text: string): void {
  if (existsSync(path) && readFileSync(path, 'utf8') !== text) {
    throw new UserError(
      EXIT.wrong,
      `${path} holds something else; delete it first, or choose another place with --out`,
    );
  }
}

function write(path: string, text: string, mode: number): void {
  try {
    if (!existsSync(dirname(path))) mkdirSync(dirname(path), { recursive: true });
    writeWhole(path, text, { mode });
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}
