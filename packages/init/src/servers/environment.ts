// The settings of a service from which logins and health checks follow.

import { readFileSync } from 'node:fs';
import type { ServiceSummary } from '@netreel/scenario';
import type { Environment } from './protocol.js';

const OPTION = /(--[\w-]+)[ =]+(?:"([^"]*)"|'([^']*)'|([^\s-]\S*))/g;
export const VARIABLE = /\$\{?([A-Za-z_]\w*)\}?/g;

/**
 * Its variables that are not empty, `NAME` for a secret in `NAME_FILE`, and its command's
 * `--options`.
 */
export function environmentOf({ settings, secretFiles }: ServiceSummary): Environment {
  const variables = Object.entries(settings.environment ?? {}).flatMap(([name, value]) =>
    value ? [[name, value] as const] : [],
  );
  const ofFiles = variables
    .filter(([name, path]) => name.endsWith('_FILE') && Object.hasOwn(secretFiles, path))
    .map(
      ([name, path]) =>
        [name.replace(/_FILE$/, ''), readFileSync(secretFiles[path]!, 'utf8').replace(/\n+$/, '')] as const,
    );
  const known = new Map([...ofFiles, ...variables]);
  const options = (settings.command ?? []).flatMap((word, place, words) => {
    if (/^--[\w-]+$/.test(word)) return [[word, words[place + 1]] as const];
    // The word may be the script of a shell.
    return [...word.matchAll(OPTION)].map(
      ([, option, double, single, bare]) =>
        [
          option!,
          single ?? (double ?? bare)!.replace(VARIABLE, (all, name: string) => known.get(name) ?? all),
        ] as const,
    );
  });
  return Object.fromEntries([...known, ...options]);
}
