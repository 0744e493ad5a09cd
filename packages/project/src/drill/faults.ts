// The faults of a drill, which are the columns of its table.

import type { ContainerState } from '@netreel/explore';
import { writeDuration } from '@netreel/sim';
import type { Written } from './script.js';

/** A row of the table: a name that faults can use, and the containers that run under it. */
export interface Target {
  readonly name: string;
  readonly containers: readonly ContainerState[];
}

/** How hard the faults are. */
export interface FaultSettings {
  readonly lastingNs: number;
  readonly delayNs: number;
}

interface DrillFault {
  /** What it acts on. A fault on packets or lookups hits nothing while there are none. */
  readonly hits: 'processes' | 'packets' | 'lookups' | 'hosts';
  /** It is over as soon as it has struck. */
  readonly isInstant?: true;
  /** The fault as a scenario writes it, without its duration. */
  written(target: Target, settings: FaultSettings): Written;
  /** What happens, without its duration. */
  words(target: Target, settings: FaultSettings): string;
}

/** The hosts of a target's containers, each once. */
export const hostsOf = ({ containers }: Target): string[] => [...new Set(containers.map(({ host }) => host))];

const TABLE = {
  kill: { hits: 'processes', isInstant: true, written: ({ name }) => ({ kill: name }),
    words: ({ name }) => `${name} crashes` },
  freeze: { hits: 'processes', written: ({ name }) => ({ freeze: name }), words: ({ name }) => `${name} is frozen` },
  partition: { hits: 'packets', written: ({ name }) => ({ isolate: name }),
    words: ({ name }) => `${name} is cut off from the network` },
  delay: { hits: 'packets', written: ({ name }, { delayNs }) => ({ delay: writeDuration(delayNs), container: name }),
    words: ({ name }, { delayNs }) => `packets to and from ${name} are ${writeDuration(delayNs)} late` },
  dns: { hits: 'lookups', written: ({ name }) => ({ dns: 'servfail', container: name }),
    words: ({ name }) => `the name lookups of ${name} fail` },
  'power-loss': { hits: 'hosts', written: (target) => ({ 'power-loss': hostsOf(target) }),
    words: (target) => `the power of ${hostsOf(target).join(', ')} is off` },
} satisfies Record<string, DrillFault>;

export type DrillFaultName = keyof typeof TABLE;

/** By name, in the order of the columns. */
export const DRILL_FAULTS: Readonly<Record<DrillFaultName, DrillFault>> = TABLE;
