// The comparison of a rerun with its original, as lines of text.

import type { RerunResult } from '@netreel/requests';
import { writeQuantity } from '@netreel/views';

const NONE = '(none)';

export function comparisonLines({ checks, figures }: NonNullable<RerunResult['comparison']>): string[] {
  const written = (value: number | undefined, unit: string): string =>
    value === undefined ? NONE : writeQuantity(value, unit);
  const labelled = (label: string, lines: readonly string[]): string[] =>
    lines.map((line, place) => `${(place === 0 ? label : '').padEnd(9)}${line}`);
  const changes = checks.map(({ name, before = NONE, after = NONE }) => `${before} → ${after}: ${name}`);
  return [
    ...labelled('checks', changes.length > 0 ? changes : ['none has changed its state']),
    ...labelled(
      'figures',
      figures.map(({ name, unit, before, after }) => `${name}: ${written(before, unit)} → ${written(after, unit)}`),
    ),
  ];
}
