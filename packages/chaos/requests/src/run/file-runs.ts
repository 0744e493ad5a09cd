// The runs that a scenario file and a request ask for: one, or those of a sweep.

import { EXIT, UserError } from '@netreel/errors';
import { type Combination, type ShareFolders, type Sweep, readScenarioFile, sweptValues } from '@netreel/scenario';
import type { RunRequest } from './request.js';

type ReadFile = ReturnType<typeof readScenarioFile>;

export interface FileRuns {
  readonly file: string;
  readonly share: ShareFolders;
  /** Empty for a single run. */
  readonly sweep: Sweep;
  /** The single run, or one that stands for those of the sweep. */
  readonly first: ReadFile;
  read(combination: Combination): ReadFile;
}

export function openFile(file: string, share: ShareFolders, request: Partial<RunRequest>): FileRuns {
  const added = sweepOf(request.sweep ?? {});
  const given = request.vars ?? {};
  for (const name of added.keys()) {
    if (name === 'seed' ? request.seed === undefined : !Object.hasOwn(given, name)) continue;
    throw new UserError(EXIT.wrong, `--sweep and ${name === 'seed' ? '--seed' : '--var'} both set ${name}`);
  }
  const shareOnce = remembering(share);
  const read = ({ variables, seed = request.seed }: Combination): ReadFile => {
    const vars = Object.keys(variables).length === 0 ? request.vars : { ...given, ...variables };
    return readScenarioFile(file, seed, shareOnce, { override: request.engine, vars }, request.images);
  };
  const first = read({ variables: {}, seed: undefined });
  return { file, share, first, read, sweep: new Map([...first.sweep, ...added]) };
}

function sweepOf(given: NonNullable<RunRequest['sweep']>): Sweep {
  return new Map(
    Object.entries(given).map(([name, list]) => {
      const values = sweptValues(name, list);
      if (typeof values === 'string') throw new UserError(EXIT.wrong, `--sweep: ${values}`);
      return [name, values];
    }),
  );
}

/** The runs of a sweep read the same folders only once. */
function remembering(share: ShareFolders): ShareFolders {
  const known = new Map<string, ReturnType<ShareFolders>>();
  const once: ShareFolders = (wanted, file, text) => {
    const key = JSON.stringify(wanted);
    if (!known.has(key)) known.set(key, share(wanted, file, text));
    return known.get(key)!;
  };
  return Object.assign(once, share);
}
