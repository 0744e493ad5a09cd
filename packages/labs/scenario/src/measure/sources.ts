// The table of the sources of measures. The keys of `measure`, the editor schema and the reference follow from it.

import { METERS, type SourceOf, readUnit } from '@netreel/views';
import type { CommandStep } from '@netreel/world';
import type { z } from 'zod';
import { place } from '../workloads/request-shape.js';
import { text, textMatch, word } from '../values.js';
import { CALLS_SOURCE } from './calls.js';
import { COMPUTED_SOURCE } from './computed.js';
import type { MeasureNames } from './names.js';
import { NETWORK_SOURCES } from './network.js';
import {
  type ReadSource,
  type SourceRow,
  type Taking,
  REQUEST_PARAMETERS,
  figureOrStatisticOf,
  row,
  takeOfRequests,
} from './source-row.js';

/** `^` and `$` match at every line. */
const pattern = textMatch
  .refine(
    ({ source }) => /^\/[^]+\/[imsu]*$/.test(source),
    "expected a pattern between slashes, such as '/tps = (\\S+)/'",
  )
  .transform(({ source }) => textMatch.parse(/m[isu]*$/.test(source) ? source : `${source}m`));

const jsonPath = text
  .refine((given) => !given.startsWith('/'), 'expected a path such as .end.streams[0].seconds')
  .transform((given) => given.replace(/^\$(?=[.[])/, '').replaceAll('[*]', '[]'))
  .pipe(place);

const OUTPUT_PARAMETERS = {
  match: pattern.describe('With step or log: a /regular expression/ whose first group is the number'),
  json: jsonPath.describe('With step or log: the path to the number, such as .end.streams[0].seconds'),
  unit: word.describe('With step or log: the unit of a number that is printed without one'),
};

type OutputKeys = Taking & { [Key in keyof typeof OUTPUT_PARAMETERS]?: z.output<(typeof OUTPUT_PARAMETERS)[Key]> };

/** By their keys. The first key that a measure has decides. */
export const SOURCES: ReadonlyMap<string, SourceRow> = new Map(
  Object.entries({
    workload: row({
      value: word.describe('Measures the requests of this workload'),
      parameters: {
        operation: word.describe('With workload: only this operation, such as write'),
        ...REQUEST_PARAMETERS,
      },
      read(workload, given, names) {
        const { name, indexes } = names.find('workload', workload, ['workload']);
        const { operation, within } = given;
        const { check, commands } = (names.steps[indexes[0]!] as CommandStep).workload!;
        if (commands !== undefined)
          throw names.mistake(['workload'], `the workload ${name} has commands, and no requests`);
        if (operation !== undefined && check === undefined) {
          throw names.mistake(['operation'], `the workload ${name} has no operations`);
        }
        const { take, unit } = takeOfRequests(METERS.workload.units, given, names);
        const source = { kind: 'workload', workload: name, operation, take } as const;
        return { source: within === undefined ? source : { ...source, withinNs: within }, unit };
      },
    }),
    calls: CALLS_SOURCE,
    step: row({
      value: word.describe('Reads the output of the steps with this title, saved name or number'),
      parameters: OUTPUT_PARAMETERS,
      read(step, given, names) {
        const of = names.find('step', step, ['step']);
        if (of.indexes.some((index) => names.steps[index]!.kind !== 'command')) {
          throw names.mistake(['step'], `the step ${of.name} is no command, so it has no output`);
        }
        return readOutput(of, given, names);
      },
    }),
    log: row({
      value: word.describe('Reads the log of this container or service'),
      parameters: OUTPUT_PARAMETERS,
      read: (container, given, names) => readOutput({ container }, given, names),
    }),
    ...NETWORK_SOURCES,
    of: COMPUTED_SOURCE,
  }),
);

function readOutput(of: SourceOf<'output'>['of'], given: OutputKeys, names: MeasureNames): ReadSource {
  const { match, json, unit, every } = given;
  if ((match === undefined) === (json === undefined)) {
    throw names.mistake([], "expected either match, such as '/tps = (\\S+)/', or json, such as .end.seconds");
  }
  const figures = every === undefined ? ['count', 'series'] : ['count'];
  const take = (given.take ?? every) === undefined ? undefined : figureOrStatisticOf(figures, given, names);
  if (take === 'count' && unit !== undefined) throw names.mistake(['unit'], 'a count has no unit');
  const scale = unit === undefined ? undefined : readUnit(unit);
  const found = (match ?? json) as SourceOf<'output'>['place'];
  return { source: { kind: 'output', of, place: found, scale, take }, unit: scale?.unit ?? '' };
}
