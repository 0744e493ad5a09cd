// Programs for containers of the image `postgres`: files that Node.js runs, and where they lie on this machine.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { GIVEN_CAVEAT, type ReportCaveat } from './caveat.js';
import { engineParts, GIVEN_PARTS } from './engine/parts.js';
import { OWN_FOLDER, PGLITE_FOLDER } from './places.js';

export interface PlacedFolder {
  /** Where a program sees it. */
  readonly path: string;
  /** Where it is on this machine. */
  readonly folder: string;
}

export interface PostgresFiles {
  readonly folders: readonly PlacedFolder[];
  /** By name, the file to run. */
  readonly programs: ReadonlyMap<string, string>;
  /** Global values that a program is given, so that not each has to read them, and the way to its caveats. */
  readonly given: (reportCaveat: ReportCaveat) => Readonly<Record<string, unknown>>;
}

/** The programs that this package provides. */
export const POSTGRES_PROGRAMS: readonly string[] = ['postgres', 'psql', 'createdb', 'dropdb'];

/** Undefined where PGlite is not installed. */
export function postgresFiles(): PostgresFiles | undefined {
  // Code that is not bundled takes the programs from the checkout's bundle.
  const own = [join(__dirname, 'postgres'), join(__dirname, '../../../../dist/postgres')].find((folder) =>
    existsSync(join(folder, 'cluster.image')),
  );
  const engine = engineFolder();
  if (own === undefined || engine === undefined) return undefined;
  return {
    folders: [
      { path: OWN_FOLDER, folder: own },
      { path: PGLITE_FOLDER, folder: engine },
    ],
    programs: new Map(POSTGRES_PROGRAMS.map((name) => [name, `${OWN_FOLDER}/${name}.js`])),
    given: (reportCaveat) => ({ [GIVEN_PARTS]: engineParts(own), [GIVEN_CAVEAT]: reportCaveat }),
  };
}

function engineFolder(): string | undefined {
  try {
    return dirname(createRequire(__filename).resolve('@electric-sql/pglite'));
  } catch {
    return undefined;
  }
}
