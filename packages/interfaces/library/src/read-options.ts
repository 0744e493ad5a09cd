// Reads the options of labs, faults, workloads and measures by the shapes and the readers of scenarios.

import type { UserError } from '@netreel/errors';
import { type OtherHistories, readHistoryFile } from '@netreel/network-history';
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
  readTextFile,
  readUpload,
} from '@netreel/scenario';
import { recordedHistories } from '@netreel/share';
import { type LabSpec, isClusterHost } from '@netreel/sim';
import { nanosecondsOf } from './duration.js';
import type { IncludedLab } from './included-lab.js';
import { LACKING } from './lacking-keys.js';
import { nearestPlaces } from './recording.js';

const otherHistories: OtherHistories = (path, written) => recordedHistories(nearestPlaces())(path, written);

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
  constructor(
    value: unknown,
    files?: Readonly<Record<string, string>>,
    private readonly included?: IncludedLab,
  ) {
    super(value, files);
  }

  override error(path: readonly PropertyKey[], message: string): UserError {
    return this.included?.error(path, message) ?? super.error(path, message);
  }

  override textOf(path: string, kind?: 'history'): string | undefined {
    if (kind === 'history') return super.textOf(path) ?? includeHistory(path, { readHistory: otherHistories })?.text;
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
    historyOf: historyLookup((file) => readHistoryFile(file, otherHistories)),
    outside: lab.outside?.services.map(({ name }) => name) ?? [],
  };
}
