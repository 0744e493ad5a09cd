// The rows of the faults that stop or pause whole hosts and containers.

import type { FaultOptions, FaultParameter } from './keys.js';
import { type PartialRule, type PatternRow, type ProgramPatternRow, row } from './row.js';
import { names } from '../values.js';

const restoring = (restore: boolean | undefined) => (restore === true ? { restore } : {});

function powerLoss(from: readonly string[], options: FaultOptions): PartialRule[] {
  const { restore, unsynced, 'container': containers = [], 'after-file-calls': calls } = options;
  const strike = { kind: 'power-loss', ...(unsynced === undefined ? {} : { unsynced }) } as const;
  if (calls === undefined) return [{ effect: { ...strike, ...restoring(restore) }, from }];
  return containers.map((container, index) => ({
    id: `power-loss-${index + 1}`,
    from,
    effect: { kind: 'after-file-calls', container, calls, strike, ...restoring(restore) },
  }));
}

/** Its pattern has the name of its key. */
export const onHosts = (
  kind: 'power-loss' | 'pause' | 'engine-killed',
  parameters: readonly FaultParameter[],
  description: string,
  pattern: Omit<PatternRow, 'draw'>,
  drawnForPrograms: readonly ProgramPatternRow[] = [],
) =>
  row({
    scope: 'host',
    family: kind === 'pause' ? 'network' : 'crash',
    // A disk that keeps all has no part in the failure.
    simpler: { unsynced: ['kept', 'lost', 'torn', 'random'] },
    description,
    value: names,
    example: 'host1',
    names: 'hosts',
    drawnForPrograms,
    parameters,
    rules: (from, options) =>
      kind === 'power-loss'
        ? powerLoss(from, options)
        : [{ effect: kind === 'pause' ? { kind } : { kind, ...restoring(options.restore) }, from }],
    drawn: [{ ...pattern, isHostWide: true, draw: ({ victim }) => ({ [pattern.name]: [victim] }) }],
  });

export const onContainers = (
  action: 'kill' | 'pause' | 'restart',
  parameters: readonly FaultParameter[],
  description: string,
  drawnForPrograms: readonly ProgramPatternRow[] = [],
) =>
  row({
    scope: 'host',
    ...(action === 'pause' ? { family: 'network', silences: true } : { family: 'crash' }),
    description,
    value: names,
    example: 'web',
    names: 'containers',
    drawnForPrograms,
    parameters,
    rules: (containers, { every = 0, restore, 'after-file-calls': calls }) =>
      containers.map((container, index) => ({
        id: `${action}-${index + 1}`,
        effect:
          action === 'kill' && calls !== undefined
            ? { kind: 'after-file-calls', container, calls, strike: { kind: 'kill' }, ...restoring(restore) }
            : {
                kind: 'container',
                container,
                action,
                everyNs: action === 'restart' ? 0 : every,
                ...restoring(action === 'kill' ? restore : action === 'restart'),
              },
      })),
  });
