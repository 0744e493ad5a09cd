// Turns the names of engines in a lab's keys into releases, for scenario files and for the library's options.

import { engineRemarks, withReleases } from './engine-shape.js';
import { pinnedEngines, withFormerReleases } from '../stored/migration.js';

type Keys = Readonly<Record<string, unknown>>;

interface EngineOrigin {
  /** Its NETREEL_ENGINE gets a notice too, where that has decided. */
  readonly environment?: NodeJS.ProcessEnv;
  /** The file that names the engines. One that an earlier Netreel wrote keeps the releases of that time. */
  readonly source?: { readonly file: string; readonly text: string } | undefined;
  /** The keys are those of a run up to 0.11.0. */
  readonly isFormerRun?: boolean | undefined;
}

/** The notices say where a release is not what its name suggests. */
export function resolveEngines(
  named: Keys,
  { environment = {}, source, isFormerRun }: EngineOrigin,
): { readonly keys: Keys; readonly notices: string[] } {
  const pinned = source && pinnedEngines(named, source.text);
  return {
    keys: isFormerRun ? withFormerReleases(named) : withReleases(pinned?.keys ?? named),
    notices: [
      ...engineRemarks(named, environment),
      ...(pinned?.notices ?? []).map((each) => `${source!.file}: ${each}`),
    ],
  };
}
