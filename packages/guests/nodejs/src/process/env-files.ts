// `--env-file`: variables from files, for a program that begins. Those that are set already stay.

import { type Sys, absolutePath } from '@netreel/process';
import type { NodeInternals } from '../internals/node.js';
import type { CommandLine } from './options.js';

/** Answers what Node.js says of a file that is not there. */
export function readEnvFiles(sys: Sys, { binding }: NodeInternals, { values }: CommandLine): string | undefined {
  const parse = binding('util')['parseEnv'] as (text: string) => Record<string, string>;
  const files = (option: string): string[] => (values[option] as string[]).filter((path) => path !== '');
  const optional = files('--env-file-if-exists');
  for (const path of [...files('--env-file'), ...optional]) {
    const text = sys.files.read(absolutePath(sys.cwd, path));
    if (text === undefined && !optional.includes(path)) return `${path}: not found`;
    for (const [name, value] of Object.entries(parse(text ?? ''))) if (!sys.env.has(name)) sys.env.set(name, value);
  }
  return undefined;
}
