// A file that a person wrote, as text, or one line that says why it is none.

import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '@netreel/compose';
import { EXIT, UserError } from '@netreel/errors';

const SCENARIO_LIMIT = { kind: 'a scenario', megabytes: 32 };

const REASONS: Readonly<Record<string, string>> = { ENOENT: 'no such file', EISDIR: 'it is a folder',
  ENOTDIR: 'no such file', EACCES: 'you have no permission to read it', ELOOP: 'its symbolic links form a loop' };

/** What the system calls the error when a file is not there at all. */
export const isAbsent = (error: unknown): boolean => error instanceof UserError
  && ['ENOENT', 'ENOTDIR'].includes(String((error.cause as NodeJS.ErrnoException | undefined)?.code));

/** Throws a UserError for what cannot be read. */
export function readTextFile(file: string, limit = SCENARIO_LIMIT): string {
  let bytes: Uint8Array;
  try {
    const { size } = statSync(file);
    if (size > limit.megabytes * 1_000_000) {
      throw new UserError(EXIT.wrong, `${file}: ${Math.round(size / 1_000_000)} MB is too large for ${limit.kind}; ` +
        `the limit is ${limit.megabytes} MB`);
    }
    bytes = readFileSync(file);
  } catch (error) {
    if (error instanceof UserError) throw error;
    const { code = '', message } = error as NodeJS.ErrnoException;
    throw new UserError(EXIT.wrong, `${file}: cannot be read: ${REASONS[code] ?? message}`, { cause: error });
  }
  const text = decodeText(bytes);
  if (typeof text === 'string') return text;
  throw new UserError(EXIT.wrong, `${file}:${text.line}:${text.column}: ${text.problem}`);
}
