// The rows of the fault kinds that damage a container's files. They join the table of faults/kinds.ts.

import type { RandomStream } from '@netreel/sim';
import { type ProgramPatternRow, perContainer, row } from './row.js';
import { names, whole, word } from '../values.js';

const path = word
  .refine((given) => given.startsWith('/'), 'expected an absolute path in the container, such as /data or /data/*.log')
  .describe(
    'With bitflip or truncate: a file, a folder or a pattern, of which one random file is hit (default: the files '
      + 'that the container has written to its volumes and bind mounts)',
  );

/** A fault's random stream follows from its name. With a name of its own, shrinking leaves it the same choices. */
const idOf = (name: string, stream: RandomStream): string => `${name}-${stream.below(1_000_000)}`;

/** A program seldom reads its files again before its next start. */
const whileDown = (name: string, rank: number, description: string): ProgramPatternRow => ({
  name,
  rank,
  description,
  isOptional: true,
  stopsTarget: true,
  drawFor: ({ target, stream }) => ({ kill: target.name, [name]: target.name, id: idOf(name, stream) }),
});

/** By their keys. */
export const FILE_FAULTS = {
  bitflip: row({
    scope: 'host',
    family: 'disk',
    description: 'Flip random bits in one file of each of these containers or services',
    value: names,
    example: 'db',
    names: 'containers',
    ownParameters: { path, bits: whole(1, 1000).describe('With bitflip: number of flipped bits (default: 1)') },
    selectors: ['from'],
    rules: (containers, { path = '', bits = 1 }) =>
      perContainer('bitflip', containers, (container) => ({ kind: 'bitflip', container, path, bits })),
    drawnForPrograms: [whileDown('bitflip', 6, 'A container is killed, and a bit of its data is flipped')],
  }),
  truncate: row({
    scope: 'host',
    family: 'disk',
    description: 'Cut off the end of one file of each of these containers or services',
    value: names,
    example: 'db',
    names: 'containers',
    parameters: ['bytes'],
    ownParameters: { path },
    selectors: ['from'],
    rules: (containers, { path = '', bytes = 0 }) =>
      perContainer('truncate', containers, (container) => ({ kind: 'truncate', container, path, bytes })),
    drawnForPrograms: [whileDown('truncate', 7, 'A container is killed, and a file of its data loses its end')],
  }),
};
