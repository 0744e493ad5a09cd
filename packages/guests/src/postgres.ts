// `postgres`, `psql` and their relatives: Netreel's own Node.js programs around PGlite.

import type { NodejsRuntime } from '@netreel/nodejs';
import { POSTGRES_PROGRAMS, postgresFiles } from '@netreel/postgres';
import type { GuestRuntime, Program, Sys } from '@netreel/process';
import { withFolders } from './machine-folders.js';

/** Takes no program where PGlite is not installed. */
export function postgresRuntime(nodejs: NodejsRuntime): GuestRuntime {
  return { programFor: (executable) => (executable.kind === 'named' && POSTGRES_PROGRAMS.includes(executable.name)
    ? programNamed(executable.name, nodejs) : undefined) };
}

function programNamed(name: string, nodejs: NodejsRuntime): Program | undefined {
  const found = postgresFiles();
  if (found === undefined) return undefined;
  return (sys, argv) => {
    const files = withFolders(sys.files, found.folders);
    const seeing: Sys = new Proxy(sys, { get: (target, key, receiver) =>
      (key === 'files' ? files : Reflect.get(target, key, receiver) as unknown) });
    return nodejs.runBuiltIn(seeing, ['node', found.programs.get(name)!, ...argv.slice(1)],
      name === 'postgres' ? found.given() : {});
  };
}
