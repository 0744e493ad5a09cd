// The files in which Docker and Podman keep the user's configuration.

import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isPlainObject } from '@netreel/text';
import type { Fields } from './read/document.js';
import { SourceError } from './resolve/resolution.js';

/** Where engines, logins and mirrors are looked for. */
export interface UserMachine {
  readonly environment: NodeJS.ProcessEnv;
  readonly home: string;
  /** The folder that holds `etc`, `run` and `var`. */
  readonly root: string;
}

export const thisMachine = (): UserMachine => ({ environment: process.env, home: homedir(), root: '/' });

export const dockerFolder = ({ environment, home }: UserMachine): string =>
  environment['DOCKER_CONFIG'] || join(home, '.docker');

export const configFolder = ({ environment, home }: UserMachine): string =>
  environment['XDG_CONFIG_HOME'] || join(home, '.config');

export const runtimeFolder = ({ environment, root }: UserMachine): string =>
  environment['XDG_RUNTIME_DIR'] || join(root, `run/user/${process.getuid?.()}`);

export const fieldsOf = (value: unknown): Fields => (isPlainObject(value) ? value : {});

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** A file that is missing or empty has no fields. */
export const readConfig = (file: string): Fields => parseConfig(readIfPresent(file) ?? '', file);

export function parseConfig(text: string, what: string): Fields {
  try {
    // `trim` also removes a byte order mark.
    return fieldsOf(JSON.parse(text.trim() || '{}'));
  } catch {
    throw new SourceError('invalid', `${what} is not JSON`);
  }
}

export function readIfPresent(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new SourceError('invalid', `${file} cannot be read: ${code}`);
  }
}
