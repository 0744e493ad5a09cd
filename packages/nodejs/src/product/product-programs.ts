// Programs of images that are Netreel's own and written for Node.js: `postgres` and `psql`.

import { postgresFiles } from '@netreel/postgres';
import type { Program, Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { withFolders } from './machine-folders.js';

/** `node`, with global values that the program finds. */
export type NodeWith = (sys: Sys, argv: readonly string[], given: Readonly<Record<string, unknown>>)
  => Operation<number>;

/** Undefined when there is no such program, or what it needs is not installed. */
export function productProgram(name: string, node: NodeWith): Program | undefined {
  const found = postgresFiles();
  const file = found?.programs.get(name);
  if (file === undefined) return undefined;
  return (sys, argv) => {
    const files = withFolders(sys.files, found!.folders);
    const seeing = new Proxy(sys, { get: (target, key, receiver) =>
      (key === 'files' ? files : Reflect.get(target, key, receiver) as unknown) }) as Sys;
    return node(seeing, ['node', file, ...argv.slice(1)], name === 'postgres' ? found!.given() : {});
  };
}
