// Reads the options of labs, faults, workloads and measures by the shapes and the readers of scenarios.

import {
  type KnownNodes,
  ScenarioData,
  UPLOAD_PREFIX,
  fromOptions,
  historyLookup,
  includeHistory,
  isAbsent,
  knownOf,
  knownUnderlay,
  readHistoryFile,
  readTextFile,
  readUpload,
} from '@netreel/scenario';
import { type LabSpec, isClusterHost } from '@netreel/sim';
import { nanosecondsOf } from './duration.js';
import { LACKING } from './lacking-keys.js';

/** Options as a scenario writes them under `key`. Throws for an unknown one. The caller reads `own` itself. */
export const asWritten = (
  shape: Parameters<typeof fromOptions>[0],
  options: unknown,
  key?: string,
  own: readonly string[] = [],
): Record<string, unknown> =>
  fromOptions(shape, options, key === undefined ? [] : [key], { lacking: LACKING, own, nanosecondsOf }) as Record<
    string,
    unknown
  >;

/** The keys of a test. The files that they name count from the working folder. */
export class TestSource extends ScenarioData {
  override textOf(path: string, kind?: 'history'): string | undefined {
    if (kind === 'history') return super.textOf(path) ?? includeHistory(path, undefined)?.text;
    try {
      const isUpload = path.startsWith(UPLOAD_PREFIX);
      return (
        super.textOf(path) ?? (isUpload ? readUpload(path.slice(UPLOAD_PREFIX.length), 'test') : readTextFile(path))
      );
    } catch (error) {
      if (isAbsent(error)) return undefined;
      throw error;
    }
  }
}

/** What the faults and the workloads of a lab may name. */
export function knownIn(lab: LabSpec): KnownNodes {
  const outsideHost = lab.nodes.find(({ isOutside }) => isOutside)?.name;
  return {
    ...knownOf(lab.nodes.filter(isClusterHost).map(({ name }) => name)),
    ...(outsideHost !== undefined && { outsideHost }),
    underlay: knownUnderlay(lab),
    place: 'this lab',
    historyOf: historyLookup(readHistoryFile),
    outside: lab.outside?.services.map(({ name }) => name) ?? [],
  };
}
