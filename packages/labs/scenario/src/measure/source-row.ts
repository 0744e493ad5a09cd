// What a row of the table of sources consists of.

import { didYouMean } from '@netreel/text';
import { STATISTIC_NAMES, type SourceOf, statisticNamed } from '@netreel/views';
import type { z } from 'zod';
import { duration } from '../values.js';
import type { MeasureNames } from './names.js';

type Shapes = Readonly<Record<string, z.ZodType>>;

/** The keys that a measure with any source may have, and that the source reads. */
export interface Taking {
  readonly take?: string | undefined;
  /** In nanoseconds. */
  readonly every?: number | undefined;
}

export interface ReadSource {
  readonly source: SourceOf;
  /** Empty for a count, and where the output names the unit. */
  readonly unit: string;
}

/** One key that names what is measured, such as `workload`. */
export interface SourceRow<Value extends z.ZodType = z.ZodType, Own extends Shapes = Shapes> {
  /** The shape of that key, with its description. */
  readonly value: Value;
  /** Further keys, each with its description. Rows that share a key must give it the same shape. */
  readonly parameters?: Own;
  read(
    value: z.output<Value>,
    given: Taking & { readonly [Key in keyof Own]?: z.output<Own[Key]> },
    names: MeasureNames,
  ): ReadSource;
}

/** Infers the types of a row's value and parameters. */
export const row = <Value extends z.ZodType, Own extends Shapes = Record<never, never>>(
  source: SourceRow<Value, Own>,
): SourceRow<Value, Own> => source;

/** The value of `take`, which must be a key of `units`. */
export function figureOf<Take extends string>(
  units: Readonly<Record<Take, string>>,
  given: Taking,
  names: MeasureNames,
): Take {
  const takes = Object.keys(units) as Take[];
  const take = takes.find((each) => each === given.take?.trim().toLowerCase());
  if (take === undefined) {
    throw names.mistake(
      ['take'],
      `take must be one of ${takes.join(', ')}${given.take ? didYouMean(given.take, takes) : ''}`,
    );
  }
  return take;
}

/** The value of `take`, which must be one of `figures` or a statistic. */
export function figureOrStatisticOf(figures: readonly string[], given: Taking, names: MeasureNames): string {
  const take = given.take?.trim().toLowerCase() ?? '';
  if (figures.includes(take) || statisticNamed(take) !== undefined) return take;
  const all = [...STATISTIC_NAMES, ...figures];
  const problem = take === '' ? 'take is missing' : `${JSON.stringify(take)} is no figure of this measure`;
  throw names.mistake(['take'], `${problem}; expected one such as ${all.join(', ')}${take && didYouMean(take, all)}`);
}

export const REQUEST_PARAMETERS = {
  within: duration.describe('With workload or calls: the share of requests that are answered within this time'),
};

/** The value of `take` for requests, with its unit. `within` implies it. */
export function takeOfRequests(
  units: Readonly<Record<string, string>>,
  given: Taking & { readonly within?: number | undefined },
  names: MeasureNames,
): { readonly take: string; readonly unit: string } {
  const hasLimit = given.within !== undefined;
  const isImplied = hasLimit && given.take === undefined;
  const take = isImplied ? 'availability' : figureOrStatisticOf(Object.keys(units), given, names);
  if (hasLimit && take !== 'availability')
    throw names.mistake(['take'], 'within gives a share of the requests; remove take');
  return { take, unit: units[take] ?? 's' };
}
