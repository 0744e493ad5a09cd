// The logins for a member of a group, which often stand in its configuration file.

import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ServiceSummary } from '@netreel/scenario';
import { VARIABLE, environmentOf } from '../servers/environment.js';
import type { Environment } from '../servers/protocol.js';

const FILE_BYTES_MAX = 65_536;
const FILES_MAX = 50;
const CONFIGURATION = /\.(conf|cfg|ya?ml|sh)$/;
/** With a dot, the name is that of a section and of a key near its beginning. */
const SETTINGS = [
  'requirepass',
  'superuser.username',
  'superuser.password',
  'default_user',
  'default_pass',
  'default_vhost',
  'authorization.user',
  'authorization.password',
];
const VALUE = String.raw`[ \t:=]+(?:"([^"\n]*)"|'([^'\n]*)'|([^\s,}]+(?:(?<=\$\{\w+)\})?))`;

/** Its environment, and the settings above from its command, its variables and its bound files. */
export function configurationOf(service: ServiceSummary): Environment {
  const environment = environmentOf(service);
  const { command, entrypoint } = service.settings;
  const text = [command, entrypoint, Object.values(environment), service.binds.flatMap(textsAt)]
    .flat()
    .join('\n')
    .replace(/^[ \t]*#.*/gm, '');
  const settings = SETTINGS.map((name) => {
    const place = name.replace('.', String.raw`\s*[:={][^]{0,200}?\b`);
    const [, double, single, bare] = new RegExp(`\\b${place}${VALUE}`).exec(text) ?? [];
    const value = double ?? single ?? bare;
    return [name, value?.replace(VARIABLE, (all, key: string) => environment[key] ?? all)] as const;
  });
  return { ...Object.fromEntries(settings), ...environment };
}

function textsAt(path: string): string[] {
  try {
    const files = statSync(path).isDirectory() ? readdirSync(path).map((name) => join(path, name)) : [path];
    return files
      .filter((file) => CONFIGURATION.test(file))
      .slice(0, FILES_MAX)
      .filter((file) => statSync(file).isFile() && statSync(file).size <= FILE_BYTES_MAX)
      .map((file) => readFileSync(file, 'utf8'));
  } catch (error) {
    // Docker creates a bind that is missing, and a server's data may belong to another user.
    if (error instanceof Error && 'code' in error) return [];
    throw error;
  }
}
