// The secrets of workloads. A scenario only names them; a run keeps their values as private variables of its lab.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EXIT, UserError } from '@netreel/errors';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import { readTextFile } from '../source/text-file.js';

export const SECRETS_FILE = '.netreel/secrets.yaml';

/** A secret travels with its scenario as an included file, whose name begins so. */
export const SECRET_PREFIX = 'secret:';

const fileShape = z.record(z.string(), z.string()).nullable();

/** From the environment, or else from the file beside the scenario or in the working folder. */
export function findSecret(name: string, scenarioFile: string, environment: NodeJS.ProcessEnv): string | undefined {
  // CI services set a secret that is missing to the empty text.
  if (typeof environment[name] === 'string' && environment[name] !== '') return environment[name];
  return readSecrets(join(dirname(scenarioFile), SECRETS_FILE)).get(name) ?? readSecrets(SECRETS_FILE).get(name);
}

export function readSecrets(file: string): ReadonlyMap<string, string> {
  if (!existsSync(file)) return new Map();
  const document = parseDocument(readTextFile(file), { schema: 'failsafe' });
  const [flaw] = [...document.errors, ...document.warnings];
  try {
    if (flaw !== undefined) throw flaw;
    return new Map(Object.entries(fileShape.parse(document.toJS()) ?? {}));
  } catch {
    // The parser's message would quote the secrets.
    const place = [file, flaw?.linePos?.[0].line ?? []].flat().join(':');
    throw new UserError(EXIT.wrong, `${place}: expected lines such as PASSWORD: "its value in quotes"`);
  }
}
